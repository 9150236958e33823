#include "ui/value/models/znode_edits.h"

#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

ZnodeEdits::ZnodeEdits(Session& session) : QObject(&session), session_(session) {
    const auto reload = [this] {
        if (open_ != nullptr) open_->reload();
    };
    connect(&session, &Session::watchFired, this, [this](zk::jute::EventType, const std::string& path) {
        if (open_ != nullptr && open_->path() == path) open_->noticeChange();
    });
    connect(&session, &Session::renewed, this, reload);
    connect(&session, &Session::identified, this, reload); // A denied read may be allowed now.
    connect(&session, &Session::statusChanged, this, [this, reload] {
        if (open_ != nullptr && open_->lost() && session_.connected()) reload();
    });
}

ZnodeEdits& ZnodeEdits::of(Session& session) {
    auto* there = session.findChild<ZnodeEdits*>(QString(), Qt::FindDirectChildrenOnly);
    return there != nullptr ? *there : *new ZnodeEdits(session);
}

ZnodeEdit& ZnodeEdits::open(const std::string& path) {
    close();
    const auto there = all_.find(path);
    open_ = there != all_.end() ? there->second : &add(path);
    open_->reload();
    return *open_;
}

void ZnodeEdits::close() {
    if (open_ != nullptr) dropIfDone(std::exchange(open_, nullptr));
}

ZnodeEdit& ZnodeEdits::openChild(const std::string& path) {
    closeChild();
    child_ = all_.contains(path) ? all_[path] : &add(path);
    child_->reload();
    return *child_;
}

void ZnodeEdits::closeChild() {
    if (child_ != nullptr) dropIfDone(std::exchange(child_, nullptr));
}

ZnodeEdit& ZnodeEdits::add(const std::string& path) {
    auto* edit = new ZnodeEdit(session_, path, choices_, this);
    all_[path] = edit;
    connect(edit, &ZnodeEdit::refused, this, &ZnodeEdits::refused);
    connect(edit, &ZnodeEdit::overtaken, this, [this, edit] {
        // The edit is not displayed, so the conflict dialog waits for the next save.
        if (edit != open_ && edit != child_)
            Q_EMIT refused(
                failureSentence(Deed::Write, edit->path(),
                                zk::Error{zk::client::toErrorCode(zk::jute::ErrorCode::BadVersion), {}}));
    });
    connect(edit, &ZnodeEdit::changed, this, [this, edit] { dropIfDone(edit); });
    return *edit;
}

void ZnodeEdits::dropIfDone(ZnodeEdit* edit) {
    if (edit == open_ || edit == child_ || edit->modified() || edit->isWriting()) return;
    if (all_.erase(edit->path()) > 0) edit->deleteLater(); // This call may come from a signal of `edit`.
}

int ZnodeEdits::unsaved() const {
    return int(
        std::count_if(all_.begin(), all_.end(), [](const auto& each) { return each.second->modified(); }));
}

} // namespace viv
