#include "viv/common/server_log.h"

#include "host/log_queue.h"
#include "host/rotating_log.h"
#include "trace/log_filter.h"
#include "viv/common/colours.h"

#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <mutex>
#include <utility>

namespace zk::viv {

namespace {

// Writes formatted lines to a RotatingLog. spdlog's own sink empties the file if it cannot rotate it.
class LogFileSink : public spdlog::sinks::base_sink<std::mutex> {
  public:
    explicit LogFileSink(const std::string& path)
        : file_(path, kLogBytes, kLogFiles, [this](const Sentence& warning) {
              return formatted({"server", spdlog::level::warn, warning.english()});
          }) {}

    Result<void> open() { return file_.open(); }

  private:
    std::string formatted(const spdlog::details::log_msg& message) {
        spdlog::memory_buf_t line;
        formatter_->format(message, line);
        return {line.data(), line.size()};
    }
    void sink_it_(const spdlog::details::log_msg& message) override { file_.write(formatted(message)); }
    void flush_() override {}

    host::RotatingLog file_;
};

spdlog::level::level_enum logLevelOf(trace::Severity severity) {
    if (severity == trace::Severity::Info) return spdlog::level::info;
    return severity == trace::Severity::Warning ? spdlog::level::warn : spdlog::level::err;
}

} // namespace

struct ServerLog::Impl {
    explicit Impl(spdlog::sink_ptr sink) : logger("server", std::move(sink)) {
        logger.set_pattern("%Y-%m-%d %H:%M:%S,%e %^%-5l%$ %v");
        logger.flush_on(spdlog::level::info);
    }
    spdlog::logger logger;
    host::LogQueue queue{[this](const host::LogQueue::Line& line) {
        logger.log(line.time, {}, logLevelOf(line.severity), line.text);
    }};
};

ServerLog::ServerLog(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

ServerLog::~ServerLog() {
    // A blocked write cannot be cancelled, so its thread and everything that it uses are abandoned.
    if (!impl_->queue.flush(isStalled_ ? std::chrono::seconds(0) : kStallTimeout)) {
        [[maybe_unused]] const Impl* const abandoned = impl_.release();
    }
}

Result<std::unique_ptr<ServerLog>> ServerLog::toFile(const std::string& file) {
    auto sink = std::make_shared<LogFileSink>(file);
    if (const auto opened = sink->open(); !opened)
        return Error{opened.error().code,
                     Core::tr("Cannot write the log to %1: %2. Choose another file with --log-file.", file,
                              opened.error())};
    return std::unique_ptr<ServerLog>(new ServerLog(std::make_unique<Impl>(std::move(sink))));
}

std::unique_ptr<ServerLog> ServerLog::toStandardOutput() {
    auto sink = std::make_shared<spdlog::sinks::stdout_color_sink_mt>(
        Colours::ofStandardOutput().areEnabled() ? spdlog::color_mode::automatic : spdlog::color_mode::never);
    return std::unique_ptr<ServerLog>(new ServerLog(std::make_unique<Impl>(std::move(sink))));
}

std::unique_ptr<ServerLog> ServerLog::toStandardError() {
    auto sink = std::make_shared<spdlog::sinks::stderr_color_sink_mt>();
    return std::unique_ptr<ServerLog>(new ServerLog(std::make_unique<Impl>(std::move(sink))));
}

void ServerLog::event(const trace::Event& event) {
    this->event(event, {});
}

void ServerLog::event(const trace::Event& event, const std::string& prefix) {
    if (!trace::belongsInLog(event)) return;
    say(trace::severityOf(event), prefix + trace::sentence(event).english());
}

void ServerLog::say(trace::Severity severity, const std::string& text) {
    impl_->queue.add(severity, text);
}

bool ServerLog::flush() const {
    const bool isWritten = impl_->queue.flush(kStallTimeout);
    isStalled_ = !isWritten;
    return isWritten;
}

std::unique_ptr<host::HostSignals> ServerLog::logSignals(std::function<void()> reportState) {
    return std::make_unique<host::HostSignals>(std::move(reportState), [this](const std::string& signal) {
        say(trace::Severity::Error, "Received " + signal + "; the process ends without shutting down");
        flush();
    });
}

} // namespace zk::viv
