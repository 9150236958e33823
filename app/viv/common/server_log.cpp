#include "viv/common/server_log.h"

#include "host/log_queue.h"
#include "viv/common/colours.h"

#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <csignal>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kFatalSignalFlushTimeout{1};
std::atomic<const host::LogQueue*> flushedOnFatalSignal = nullptr;

void flushAndRaise(int number) {
    if (const host::LogQueue* const queue = flushedOnFatalSignal) queue->flush(kFatalSignalFlushTimeout);
    std::signal(number, SIG_DFL);
    std::raise(number);
}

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
    if (flushedOnFatalSignal == &impl_->queue) flushedOnFatalSignal = nullptr;
}

Result<std::unique_ptr<ServerLog>> ServerLog::toFile(const std::string& file) {
    try {
        auto sink = std::make_shared<spdlog::sinks::rotating_file_sink_mt>(file, kLogBytes, kLogFiles);
        return std::unique_ptr<ServerLog>(new ServerLog(std::make_unique<Impl>(std::move(sink))));
    } catch (const spdlog::spdlog_ex& error) {
        return Error{boost::system::errc::make_error_code(boost::system::errc::io_error),
                     Core::tr("Cannot write the log to %1: %2. Choose another file with --log-file.", file,
                              error.what())};
    }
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
    if (!trace::isOfLog(event)) return;
    say(trace::severityOf(event), prefix + trace::sentence(event).english());
}

void ServerLog::say(trace::Severity severity, const std::string& text) {
    impl_->queue.add(severity, text);
}

void ServerLog::flush(std::chrono::milliseconds timeout) const {
    impl_->queue.flush(timeout);
}

void ServerLog::flushOnFatalSignals() const {
    flushedOnFatalSignal = &impl_->queue;
    for (const int number : {SIGABRT, SIGFPE, SIGILL, SIGSEGV})
        if (const auto previous = std::signal(number, flushAndRaise); previous != SIG_DFL)
            std::signal(number, previous); // A sanitizer reports this signal.
}

} // namespace zk::viv
