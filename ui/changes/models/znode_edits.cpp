#include "ui/changes/models/znode_edits.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/session_models.h"

#include <algorithm>

namespace viv {

ZnodeEdits::ZnodeEdits(Session& session, QObject* parent) : QObject(parent), session_(session) {
    const auto reload = [this] {
        for (ZnodeEdit* edit : displayed())
            edit->reload();
    };

    connect(&session, &Session::watchFired, this, [this](zk::jute::EventType, const std::string& path) {
        for (ZnodeEdit* edit : displayed())
            if (edit->path() == path) edit->noticeChange();
    });
    connect(&session, &Session::renewed, this, reload);
    connect(&session, &Session::identified, this, reload); // A denied read may be allowed now.
    connect(&session, &Session::statusChanged, this, [this] {
        for (ZnodeEdit* edit : displayed())
            if (edit->isResponseLost() && session_.connected()) edit->reload();
    });
}

ZnodeEdits& ZnodeEdits::of(Session& session) {
    return SessionModels::of(session).znodeEdits();
}

std::set<ZnodeEdit*> ZnodeEdits::displayed() const {
    std::set<ZnodeEdit*> edits{open_, child_};
    for (const std::string& path : {tabs_.mainPath(), tabs_.besidePath()})
        if (const auto edit = all_.find(path); edit != all_.end()) edits.insert(edit->second);

    edits.erase(nullptr);
    return edits;
}

// Runs `change`, reads the znodes that it has brought into view, and deletes the edits of closed tabs.
void ZnodeEdits::changeTabs(const std::function<void()>& change) {
    const std::set<ZnodeEdit*> before = displayed();
    change();
    if (open_ != nullptr) tabs_.open(open_->path());

    for (const std::string& path : {tabs_.mainPath(), tabs_.besidePath()}) {
        ZnodeEdit* const edit = path.empty() ? nullptr : &editOf(path);
        if (edit != nullptr && edit != open_ && !before.contains(edit)) edit->reload();
    }
    for (const auto& [path, edit] : std::map(all_))
        dropIfDone(edit);
    Q_EMIT tabsChanged();
}

ZnodeEdit& ZnodeEdits::open(const std::string& path) {
    changeTabs([&] { open_ = &editOf(path); });
    open_->reload();
    return *open_;
}

void ZnodeEdits::keepTab(const std::string& path) {
    const TabList::Tab* const tab = tabs_.find(path);
    if (tab == nullptr || !tab->isKept) changeTabs([&] { tabs_.keep(path); });
}

void ZnodeEdits::setBeside(const std::string& path) {
    changeTabs([&] { tabs_.setBeside(path); });
}

void ZnodeEdits::closeTab(const std::string& path) {
    if (aclDrafts_.contains(path)) discardAclDraft(path);
    if (ZnodeEdit& edit = editOf(path); edit.modified()) edit.discard();

    changeTabs([&] {
        if (path == openPath()) open_ = nullptr;
        tabs_.close(path);
    });
}

void ZnodeEdits::closeTabIfUnused(const std::string& path) {
    if (path != openPath() && !aclDrafts_.contains(path) && !editOf(path).modified()) closeTab(path);
}

void ZnodeEdits::keepIfUnsaved(ZnodeEdit& edit) {
    const bool isEditedInPlace = &edit == child_ || edit.isWriting();
    if (edit.modified() && (!isEditedInPlace || tabs_.find(edit.path()) != nullptr)) keepTab(edit.path());
}

ZnodeEdit& ZnodeEdits::openChild(const std::string& path) {
    if (child_ != nullptr && child_->path() != path) closeChild();
    child_ = &editOf(path);
    child_->reload();
    return *child_;
}

void ZnodeEdits::closeChild() {
    ZnodeEdit* const edit = std::exchange(child_, nullptr);
    if (edit == nullptr) return;

    keepIfUnsaved(*edit);
    dropIfDone(edit);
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
    connect(edit, &ZnodeEdit::changed, this, [this, edit] {
        keepIfUnsaved(*edit);
        dropIfDone(edit);
    });
    connect(edit, &ZnodeEdit::changed, this, &ZnodeEdits::edited);
    connect(edit, &ZnodeEdit::textEdited, this, &ZnodeEdits::edited);
    return *edit;
}

void ZnodeEdits::dropIfDone(ZnodeEdit* edit) {
    const bool isInUse = edit == child_ || tabs_.find(edit->path()) != nullptr;
    if (isInUse || edit->modified() || edit->isWriting()) return;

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
    if (draft.acl != draft.read.acl) {
        aclDrafts_[path] = draft;
        keepTab(path);
    } else if (aclDrafts_.erase(path) == 0) {
        return;
    }
    Q_EMIT edited();
}

void ZnodeEdits::discardAclDraft(const std::string& path) {
    setAclDraft(path, {});
    Q_EMIT aclDraftDiscarded(path);
}

void ZnodeEdits::followMove(const std::vector<std::string>& sources, const std::vector<std::string>& targets,
                            ZnodeEdits& destination) {
    std::set<std::string> paths;
    for (const ZnodeEdit* edit : modified())
        paths.insert(edit->path());
    for (const auto& [path, draft] : aclDrafts_)
        paths.insert(path);

    for (const std::string& from : paths) {
        const auto containsIt = [&from](const std::string& root) {
            return zk::tree::isAtOrBelow(from, root);
        };
        const auto index = std::size_t(std::ranges::find_if(sources, containsIt) - sources.begin());
        if (index >= std::min(sources.size(), targets.size())) continue;

        const std::string to = targets[index] + from.substr(sources[index].size());
        session_.stat(from, this, [this, from, to, heir = QPointer(&destination)](const auto& stat) {
            const bool isDeleted = stat && !*stat;
            if (!isDeleted || !heir) return;
            if (all_.contains(from)) heir->adoptValue(*this, from, to);
            if (aclDrafts_.contains(from)) heir->adoptAcl(*this, from, to);
        });
    }
}

// If the moved value is not the draft's base, the draft keeps its old stat, so that saving reports a
// conflict.
void ZnodeEdits::adoptValue(ZnodeEdits& edits, const std::string& from, const std::string& to) {
    const QPointer old(&edits.editOf(from));
    session_.data(to, false, this,
                  [this, old, source = &edits, to](const zk::Result<zk::client::Data>& moved) {
                      if (!moved || !old || !old->modified() || editOf(to).modified()) return;

                      zk::undo::Draft draft = old->draft();
                      if (old->isRead() && draft.base.bytes == moved->bytes) draft.base.stat = moved->stat;
                      editOf(to).restore(draft);
                      old->discard();
                      source->closeTabIfUnused(old->path());
                  });
}

void ZnodeEdits::adoptAcl(ZnodeEdits& source, const std::string& from, const std::string& to) {
    const QPointer old(&source);
    session_.acl(to, this, [this, old, from, to](const zk::Result<zk::client::AclAndStat>& moved) {
        std::optional<AclDraft> draft = old ? old->aclDraft(from) : std::nullopt;
        if (!moved || !draft || aclDrafts_.contains(to)) return;

        if (draft->read.acl == moved->acl) draft->read = *moved;
        setAclDraft(to, *draft);
        Q_EMIT aclDraftAdopted(to);
        old->discardAclDraft(from);
        old->closeTabIfUnused(from);
    });
}

} // namespace viv
