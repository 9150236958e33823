#include "viv/ensemble/lab_log.h"

#include "viv/common/state_report.h"
#include "viv/ensemble/ensemble_text.h"

#include "base/parse.h"

namespace zk::viv {

Result<std::shared_ptr<LabLog>> LabLog::follow(ensemble::Ensemble& lab, bool writesFile) {
    auto log = std::make_shared<LabLog>();
    if (writesFile) {
        auto file = ServerLog::toFile(lab.view().directory + "/" + kLabLogName);
        if (!file) return file.error();
        log->file_ = std::move(*file);
    }

    log->watch_.emplace(std::bind_front(&LabLog::add, log.get()));
    log->subscription_ = lab.subscribe(*log->watch_);
    return log;
}

void LabLog::logProcess(ensemble::Ensemble& lab) {
    signals_ = file_->logSignals([&lab, file = file_] {
        logStateRequest(*file);
        for (const ensemble::ServerView& server : lab.view().servers)
            lab.status(server.sid, [file, prefix = labLogPrefix({{}, {}, server.sid, {}})](
                                       const auto& status) { logState(*file, prefix, status); });
    });
}

LabLog::~LabLog() {
    if (signals_) file_->say(trace::Severity::Info, "Shutting down the lab");
}

void LabLog::add(const trace::Event& event) {
    if (file_) file_->event(event, labLogPrefix(event));
    if (trace::severityOf(event) == trace::Severity::Info) return;

    warnings_.emplace_back(trimmed(eventLine(event)));
    if (warnings_.size() <= kRememberedWarnings) return;
    warnings_.pop_front();
    ++forgotten_;
}

std::vector<std::string> LabLog::finish() {
    subscription_.reset();
    watch_.reset();
    signals_.reset();
    file_.reset();

    if (forgotten_ > 0)
        warnings_.push_front(
            Core::tr("(%1 earlier {warning is|warnings are} not shown.)", forgotten_).english());
    return {warnings_.begin(), warnings_.end()};
}

} // namespace zk::viv
