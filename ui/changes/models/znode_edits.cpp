#include "ui/changes/models/znode_edits.h"

#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

ZnodeEdits::ZnodeEdits(Session& session) : QObject(&session), session_(session) {
    const auto reload = [this] {
        for (ZnodeEdit* edit : {open_, child_})
            if (edit != nullptr) edit->reload();
    };
    connect(&session, &Session::watchFired, this, [this](zk::jute::EventType, const std::string& path) {
        for (ZnodeEdit* edit : {open_, child_})
            if (edit != nullptr && edit->path() == path) edit->noticeChange();
    });
    connect(&session, &Session::renewed, this, reload);
    connect(&session, &Session::identified, this, reload); // A denied read may be allowed now.
    connect(&session, &Session::statusChanged, this, [this] {
        for (ZnodeEdit* edit : {open_, child_})
            if (edit != nullptr && edit->isResponseLost() && session_.connected()) edit->reload();
    });
}

ZnodeEdits& ZnodeEdits::of(Session& session) {
    auto* there = session.findChild<ZnodeEdits*>(QString(), Qt::FindDirectChildrenOnly);
    return there != nullptr ? *there : *new ZnodeEdits(session);
}

ZnodeEdit& ZnodeEdits::open(const std::string& path) {
    close();
    open_ = &editOf(path);
    open_->reload();
    return *open_;
}

void ZnodeEdits::close() {
    if (open_ != nullptr) dropIfDone(std::exchange(open_, nullptr));
}

ZnodeEdit& ZnodeEdits::openChild(const std::string& path) {
    if (child_ != nullptr && child_->path() != path) closeChild();
    child_ = &editOf(path);
    child_->reload();
    return *child_;
}

void ZnodeEdits::closeChild() {
    if (child_ != nullptr) dropIfDone(std::exchange(child_, nullptr));
}

ZnodeEdit& ZnodeEdits::editOf(const std::string& path) {
    if (const auto existing = all_.find(path); existing != all_.end()) return *existing->second;
    auto* edit = new ZnodeEdit(session_, path, choices_, this);
    all_[path] = edit;
    connect(edit, &ZnodeEdit::refused, this, &ZnodeEdits::refused);
    connect(edit, &ZnodeEdit::versionMismatch, this, [this, edit] {
        // The edit is not displayed, so the conflict dialog waits for the next save.
        if (edit != open_ && edit != child_)
            Q_EMIT refused(
                failureSentence(OperationType::Write, edit->path(),
                                zk::Error{zk::client::toErrorCode(zk::jute::ErrorCode::BadVersion), {}}));
    });
    connect(edit, &ZnodeEdit::changed, this, [this, edit] { dropIfDone(edit); });
    connect(edit, &ZnodeEdit::changed, this, &ZnodeEdits::edited);
    connect(edit, &ZnodeEdit::textEdited, this, &ZnodeEdits::edited);
    return *edit;
}

void ZnodeEdits::dropIfDone(ZnodeEdit* edit) {
    if (edit == open_ || edit == child_ || edit->modified() || edit->isWriting()) return;
    // A dropped edit can still emit signals, while a newer edit already has its path.
    if (std::erase_if(all_, [edit](const auto& each) { return each.second == edit; }) > 0)
        edit->deleteLater(); // This call may come from a signal of `edit`.
}

std::vector<const ZnodeEdit*> ZnodeEdits::modified() const {
    std::vector<const ZnodeEdit*> edits;
    for (const auto& [path, edit] : all_)
        if (edit->modified()) edits.push_back(edit);
    return edits;
}

std::optional<AclDraft> ZnodeEdits::aclDraft(const std::string& path) const {
    const auto found = aclDrafts_.find(path);
    if (found == aclDrafts_.end()) return std::nullopt;
    return found->second;
}

void ZnodeEdits::setAclDraft(const std::string& path, const AclDraft& draft) {
    if (draft.acl != draft.read.acl)
        aclDrafts_[path] = draft;
    else if (aclDrafts_.erase(path) == 0)
        return;
    Q_EMIT edited();
}

void ZnodeEdits::discardAclDraft(const std::string& path) {
    setAclDraft(path, {});
    Q_EMIT aclDraftDiscarded(path);
}

} // namespace viv
