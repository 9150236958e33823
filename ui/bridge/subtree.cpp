#include "ui/bridge/subtree.h"

#include "ui/bridge/progress.h"
#include "ui/bridge/text.h"

namespace viv {

using zk::client::Client;

Subtree::Subtree(Session* session, std::vector<std::string> roots, QObject* parent)
    : QObject(parent), session_(session), roots_(withoutDescendants(std::move(roots))),
      subtree_(std::make_shared<zk::acts::Subtree>(session->status().session,
                                                   [cancelled = cancelled_] { return cancelled->load(); })) {}

Subtree::Subtree(Session& session, std::vector<std::string> roots, QObject* parent, std::size_t atMost,
                 Seen seen)
    : Subtree(&session, std::move(roots), parent) {
    begin([roots = roots_, atMost, seen = std::move(seen)](zk::acts::Subtree& subtree, Client& client) {
        subtree.count(client, roots, atMost, seen);
    });
}

Subtree::Subtree(Session& session, std::vector<std::string> roots, Known known, QObject* parent)
    : Subtree(&session, std::move(roots), parent) {
    begin([known = std::move(known)](zk::acts::Subtree& subtree, Client& client) {
        subtree.count(client, known);
    });
}

Subtree::~Subtree() {
    *cancelled_ = true;
}

QString Subtree::problem() const {
    return report_.problem ? failureSentence(*report_.problem) : QString();
}

void Subtree::begin(Work count) {
    use(std::move(count));
    watchProgress();
}

void Subtree::use(Work work) {
    if (session_)
        session_->use(
            [subtree = subtree_, work = std::move(work)](Client& client) { work(*subtree, client); });
}

void Subtree::perform(Act act) {
    if (report_.stage != Stage::Counted) return;
    report_.stage = Stage::Working;
    use([act = std::move(act)](zk::acts::Subtree& subtree, Client& client) { subtree.perform(client, act); });
    watchProgress();
}

void Subtree::cancel() {
    *cancelled_ = true;
    use([](zk::acts::Subtree& subtree, Client& client) { subtree.stop(client); });
}

void Subtree::watchProgress() {
    if (session_)
        follow(
            *session_, this, [subtree = subtree_] { return subtree->report(); },
            [this](const Report& report) { return take(report); });
}

bool Subtree::take(const Report& report) {
    const bool verifyingLater = report_.unverified > 0;
    // Each call gets the session's current client, which is a new one after an expiry.
    if (report.waiting && (verifyingLater || report.stage == Stage::Working))
        use([verifyingLater](zk::acts::Subtree& subtree, Client& client) {
            if (verifyingLater || subtree.report().stage == Stage::Working) subtree.verify(client);
        });
    if (verifyingLater && report.unverified > 0) return true;
    const auto facts = [](const Report& of) {
        return std::tuple(of.stage, of.survey.znodes, of.done, of.failed, of.kept, of.waiting, of.inspected,
                          of.unknown, of.unverified);
    };
    const bool changed = facts(report) != facts(report_);
    report_ = report;
    const bool more = !resting(); // who is told may let it perform, which is followed by itself
    if (changed) Q_EMIT progressed();
    return more;
}

} // namespace viv
