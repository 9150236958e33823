#include "ui/znode/views/acl_page.h"

#include "formats/digest_id.h"
#include "tree/acl.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/seen_versions.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"
#include "ui/znode/views/acl_confirmation.h"
#include "ui/znode/views/acl_table.h"
#include "values/acl_validity.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace viv {

using zk::jute::Acl;

// The same ACL of the same znode.
static bool isSameAcl(const zk::jute::Stat& one, const zk::jute::Stat& other) {
    return one.czxid == other.czxid && one.aversion == other.aversion;
}

namespace {

// A write of an ACL that has no result yet. It is withdrawn when its draft ends, which happens when the user
// returns to the stored ACL. It belongs to the session's edits, because the page may show another znode by
// then.
struct AclWrite : QObject {
    AclWrite(ZnodeEdits& edits, std::string znode) : QObject(&edits), path(std::move(znode)) {
        connect(&edits, &ZnodeEdits::edited, this, [this, &edits] {
            if (!edits.aclDraft(path)) withdraw();
        });
    }

    // Deletes this object, unless the write has already been sent.
    void withdraw() {
        if (handle.withdraw()) delete this;
    }

    std::string path;
    WriteHandle handle;
};

std::vector<AclWrite*> aclWritesOf(Session& session) {
    std::vector<AclWrite*> writes;
    for (QObject* child : ZnodeEdits::of(session).children())
        if (auto* write = dynamic_cast<AclWrite*>(child)) writes.push_back(write);
    return writes;
}

bool isWritingAcl(Session* session, const std::string& path) {
    return session != nullptr && std::ranges::count(aclWritesOf(*session), path, &AclWrite::path) > 0;
}

} // namespace

AclPage::AclPage(QWidget* parent)
    : QWidget(parent), model_(new AclModel(this)), table_(new AclTable(*model_, this)),
      mine_(new QLabel(this)), problem_(new QLabel(this)), lockOut_(new QLabel(this)),
      readBack_(new QLabel(tr("Applied. The table shows the ACL as read back from the server."), this)) {
    shrinkBeforePageScrolls(*table_, 88);
    for (QLabel* label : {mine_, problem_, lockOut_, readBack_})
        label->setWordWrap(true);
    makeQuiet(*mine_);
    mine_->setObjectName(QStringLiteral("mayDo"));
    problem_->setObjectName(QStringLiteral("aclProblem"));
    markAsProblem(*problem_, true);
    lockOut_->setObjectName(QStringLiteral("aclLockOut"));
    lockOut_->setText(tr("This ACL does not grant this connection the admin permission. After you apply it, "
                         "you cannot change or undo it from here."));
    markAsProblem(*lockOut_, true);
    readBack_->setObjectName(QStringLiteral("aclReadBack"));
    readBack_->hide();
    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(12, 8, 12, 12);
    column->setSpacing(8);
    column->addWidget(mine_);
    column->addWidget(table_, 1);
    column->addLayout(makeEntryButtons());
    column->addWidget(problem_);
    column->addWidget(lockOut_);
    column->addWidget(readBack_);
    column->addWidget(makeButtons());
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &AclPage::enable);
    connect(model_, &AclModel::dataChanged, this, &AclPage::enable);
    connect(model_, &AclModel::rowsInserted, this, &AclPage::enable);
    connect(model_, &AclModel::rowsRemoved, this, &AclPage::enable);
    connect(model_, &AclModel::modelReset, this, &AclPage::enable);
    poll_.setInterval(std::chrono::seconds(1));
    connect(&poll_, &QTimer::timeout, this, &AclPage::pollVersion);
    enable();
}

QLayout* AclPage::makeEntryButtons() {
    auto* row = new PageRow;
    add_ = appendButton(*row, tr("A&dd entry"), "aclAdd");
    me_ = appendButton(*row, tr("Add me"), "aclMe");
    generate_ = appendButton(*row, tr("&Generate digest…"), "aclDigest");
    remove_ = appendButton(*row, tr("R&emove entry"), "aclRemove");
    me_->setAccessibleDescription(tr("Use the identity of this connection"));
    connect(add_, &QPushButton::clicked, this,
            [this] { addEntry({zk::jute::kPermRead, {"digest", ""}}, AclModel::Scheme); });
    connect(me_, &QPushButton::clicked, this, &AclPage::addOwnIdentity);
    connect(generate_, &QPushButton::clicked, this, &AclPage::generateDigest);
    connect(remove_, &QPushButton::clicked, this, [this] { model_->remove(table_->currentIndex().row()); });
    presets_ = new QToolButton(this);
    presets_->setText(tr("Presets") + QStringLiteral(" \u25be"));
    presets_->setAccessibleName(tr("Use a common ACL"));
    presets_->setToolTip(tr("Use a common ACL (Alt+P)"));
    CommandSet{*this, MenuSection::EditValue, CommandContext::Visible}.addButton(
        *presets_, "acl.presets", presets_->accessibleName(), "Alt+P");
    presets_->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(presets_);
    for (std::size_t index = 0; index < aclPresets({}).size(); ++index) // showPermissions() names them.
        menu->addAction(QString(), this,
                        [this, index] { model_->setAcl(aclPresets(identities())[index].acl); });
    presets_->setMenu(menu);
    row->addWidget(presets_);
    return row;
}

QWidget* AclPage::makeButtons() {
    auto* place = new QWidget(this);
    auto* row = new PageRow(PageRow::Last::AtRightEdge, place);
    below_ = appendButton(*row, tr("Apply to su&btree…"), "aclBelow");
    auto* right = new QWidget(place);
    auto* pair = makeInnerRow(right, 8);
    row->addWidget(right);
    hash_ = appendButton(*pair, tr("&Hash password"), "aclHash");
    connect(hash_, &QPushButton::clicked, this, &AclPage::hashPasswords);
    discard_ = appendButton(*pair, tr("D&iscard"), "aclDiscard");
    apply_ = appendButton(*pair, tr("&Apply"), "aclApply");
    makePrimary(*apply_);
    connect(below_, &QPushButton::clicked, this, &AclPage::applyBelow);
    connect(discard_, &QPushButton::clicked, this, [this] {
        table_->setFocus(); // The button is about to be disabled.
        write_.withdraw();
        if (session_ && std::ranges::count(Journal::of(*session_).unconfirmedWrites(), path_) > 0)
            Q_EMIT said(alreadySentText(path_));
        model_->setAcl(read_.acl);
    });
    connect(apply_, &QPushButton::clicked, this, &AclPage::apply);
    return place;
}

void AclPage::addEntry(const Acl& entry, AclModel::Column focus) {
    model_->add(entry);
    table_->setFocus();
    table_->editCell(model_->index(model_->rowCount() - 1, focus));
}

// Servers accept any digest password, so only the user knows which of several identities is the right one.
void AclPage::addOwnIdentity() {
    const auto add = [this, change = currentChange()](const zk::jute::Id& id) {
        if (shows(change)) addEntry({zk::jute::kPermAll, id}, AclModel::Create);
    };
    const std::vector<OwnIdentity> own = ownIdentities(identities());
    if (own.size() == 1) return add(own.front().id);

    auto* menu = new QMenu(me_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(me_->accessibleDescription());
    for (const OwnIdentity& each : own)
        menu->addAction(withoutKeys(each.label), this, [add, id = each.id] { add(id); });
    menu->popup(me_->mapToGlobal(QPoint(0, me_->height())));
}

void AclPage::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    isPolling_ = false;
    told_.clear();
    path_.clear();
    read_ = {};
    model_->setAcl({});
    if (session == nullptr) return;
    askWho();
    connect(session, &Session::identified, this, &AclPage::askWho);
    connect(session, &Session::renewed, this, &AclPage::askWho);
    connect(session, &Session::lockChanged, this, &AclPage::enable);
    connect(&ZnodeEdits::of(*session), &ZnodeEdits::aclDraftAdopted, this,
            [this, session](const std::string& path) {
                const auto draft = ZnodeEdits::of(*session).aclDraft(path);
                if (session != session_ || path != path_ || !draft) return;
                read_ = draft->read;
                model_->setAcl(draft->acl);
            });
    connect(&ZnodeEdits::of(*session), &ZnodeEdits::aclDraftDiscarded, this,
            [this, session](const std::string& path) {
                if (session == session_ && path == path_) model_->setAcl(read_.acl);
            });
}

void AclPage::showEvent(QShowEvent*) {
    poll_.start();
    pollVersion();
}

// The table is reloaded only if the version has changed, because that closes the editor of a cell.
void AclPage::pollVersion() {
    if (path_.empty() || !session_ || !session_->connected() || std::exchange(isPolling_, true)) return;

    session_->stat(path_, this, [this, path = path_](const zk::Result<std::optional<zk::jute::Stat>>& read) {
        isPolling_ = false;
        const bool isDenied = !read && zk::client::is(read.error(), zk::jute::ErrorCode::NoAuth);
        if (path != path_ || (!read && !isDenied)) return;

        const zk::jute::Stat now = read ? read->value_or(zk::jute::Stat()) : zk::jute::Stat();
        if (!isSameAcl(now, std::exchange(latest_, now))) Q_EMIT changed(path);
    });
}

void AclPage::askWho() {
    whoAmI(*session_, this, [this](const auto& told) {
        if (told) told_ = *told;
        enable();
    });
}

void AclPage::show(const std::string& path, const zk::Result<zk::client::AclAndStat>& read) {
    if (path != path_) {
        freeze();
        const AclDraft draft = ZnodeEdits::of(*session_).aclDraft(path).value_or(AclDraft());
        read_ = draft.read;
        model_->setAcl(draft.acl);
        path_ = path;
    }
    // What somebody has begun to change stays in sight, and on what it stood on, while it is read again.
    const zk::client::AclAndStat now = read ? *read : zk::client::AclAndStat();
    if (read) latest_ = now.stat;
    const bool begun = modified() && model_->acl() != now.acl;
    const bool isExpected = read && isSameAcl(now.stat, read_.stat);
    const bool outdated = begun && !isExpected;
    if (!outdated) read_ = now;
    if (!begun) model_->setAcl(now.acl);
    readProblem_ = !read ? failureSentence(OperationType::ReadAcl, path, read.error())
                   : outdated
                       ? tr("Another client has changed this ACL. Click “Apply” to compare both versions.")
                       : QString();
    readBack_->setVisible(std::exchange(written_, false) && isExpected);
    if (read && !outdated) SeenVersions::of(*session_).record(SeenVersions::Part::Acl, path, now.stat);
    enable();
}

int AclPage::unsaved() const {
    if (!session_) return 0;

    const auto& drafts = ZnodeEdits::of(*session_).aclDrafts();
    const auto isRevertedTooLate = [&drafts](const AclWrite* write) { return !drafts.contains(write->path); };
    return int(drafts.size()) + int(std::ranges::count_if(aclWritesOf(*session_), isRevertedTooLate));
}

void AclPage::freeze() {
    read_.acl = model_->acl();
    path_.clear();
    written_ = false;
    table_->reset(); // This closes the editor of a cell.
    enable();
}

void AclPage::recordStep() {
    if (!modified())
        steps_.clear();
    else if (steps_.empty() || steps_.back() != model_->acl())
        steps_.push_back(model_->acl());
}

void AclPage::undo() {
    table_->setFocus(); // This closes the editor of a cell.
    if (steps_.empty()) return;

    const QModelIndex cell = table_->currentIndex();
    steps_.pop_back();
    model_->setAcl(steps_.empty() ? read_.acl : steps_.back());
    table_->setCurrentIndex(model_->index(cell.row(), cell.column()));
}

void AclPage::enable() {
    recordStep();
    if (session_ && !path_.empty()) ZnodeEdits::of(*session_).setAclDraft(path_, {model_->acl(), read_});
    const bool locked = !session_ || session_->readOnly();
    const bool editable = !locked && !path_.empty();
    model_->setEditable(editable);
    presets_->setEnabled(editable);
    for (QPushButton* each : {add_, me_, generate_})
        each->setEnabled(editable);
    for (QPushButton* each : {add_, me_, generate_, remove_, apply_, below_})
        each->setToolTip(locked ? tr("Read-only connection.") : QString());
    QString fault = aclFault(model_->acl(), read_.acl);
    if (fault.isEmpty()) fault = authEntryFault(model_->acl(), identities());
    remove_->setEnabled(editable && table_->currentIndex().isValid());
    apply_->setEnabled(editable && fault.isEmpty() && modified());
    below_->setEnabled(editable && fault.isEmpty());
    if (editable) below_->setToolTip(fault);
    hash_->setVisible(editable &&
                      std::ranges::any_of(model_->acl(), zk::formats::hasPlainPassword, &Acl::id));
    discard_->setEnabled(modified() || isWritingAcl(session_, path_));
    problem_->setText(modified() && !fault.isEmpty() ? fault : readProblem_);
    problem_->setVisible(!problem_->text().isEmpty());
    if (modified()) readBack_->hide();
    Q_EMIT unsavedChanged();
    showPermissions();
}

std::vector<zk::jute::Id> AclPage::identities() const {
    if (!session_) return {};
    return identitiesOf(told_, session_->options());
}

void AclPage::showPermissions() {
    const std::vector<zk::jute::Id> all = identities();
    const std::vector<AclPreset> presets = aclPresets(all);
    for (std::size_t index = 0; index < presets.size(); ++index)
        presets_->menu()->actions().at(qsizetype(index))->setText(withoutKeys(presets[index].name));
    me_->setVisible(!ownIdentities(all).empty());
    lockOut_->setVisible(apply_->isEnabled() && zk::values::locksOut(model_->acl(), all));
    if (!session_ || path_.empty() || !readProblem_.isEmpty()) return mine_->clear();
    QStringList who;
    for (const zk::jute::Id& identity : all)
        who += fromUtf8(identity.scheme + ":" + zk::tree::userName(identity));
    who.removeDuplicates();
    mine_->setText(tr("Current permissions of this connection (%1): %2.")
                       .arg(who.isEmpty() ? tr("not authenticated") : who.join(QStringLiteral(", ")),
                            permissionWords(permissionsOf(read_.acl, all))));
}

void AclPage::hashPasswords() {
    table_->setFocus(); // This closes the editor of a cell, and the button is about to be hidden.
    model_->setAcl(withHashedPasswords(model_->acl()));
}

AclChange AclPage::currentChange() const {
    return {session_, path_, read_, model_->acl()};
}

bool AclPage::shows(const AclChange& change) const {
    return session_ && session_ == change.session && path_ == change.path;
}

QString AclPage::lockOutWarning() const {
    return zk::values::locksOut(model_->acl(), identities()) ? lockOut_->text() : QString();
}

void AclPage::apply() {
    if (!apply_->isEnabled() || !session_->admits(Need::Write, tr("The ACL was not changed."))) return;
    const AclChange change = currentChange();
    if (lockOutWarning().isEmpty() && !session_->isProduction()) return write(change);
    confirmAclChange(*this, change, lockOutWarning(), [this, change] { write(change); });
}

void AclPage::write(const AclChange& change) {
    if (window()->focusWidget() == apply_) table_->setFocus();
    apply_->setEnabled(false);

    for (AclWrite* earlier : aclWritesOf(*change.session))
        if (earlier->path == change.path) earlier->withdraw();

    const QPointer pending(new AclWrite(ZnodeEdits::of(*change.session), change.path));
    write_ = pending->handle = saveAcl(
        *change.session, change.path, change.before, change.after, this,
        [this, change, pending](const auto& result) {
            if (!pending) return; // It has been withdrawn.
            delete pending.data();
            if (!change.session) return; // Its tab has been closed.
            if (!result) {
                enable();
                if (shows(change) && zk::client::is(result.error(), zk::jute::ErrorCode::BadVersion))
                    return onConflict();
                return Q_EMIT said(failureSentence(OperationType::Write, change.path, result.error()));
            }
            written_ = shows(change);
            if (written_) latest_ = *result;
            if (written_) read_ = {change.after, *result}; // The server's version is read back later.
            ZnodeEdits& edits = ZnodeEdits::of(*change.session);
            if (const auto draft = edits.aclDraft(change.path))
                edits.setAclDraft(change.path, {draft->acl, {change.after, *result}});
            Q_EMIT changed(change.path);
            enable();
        });
}

void AclPage::onConflict() {
    session_->acl(path_, this, [this, path = path_](const auto& theirs) {
        if (path != path_)
            return Q_EMIT said(failureSentence(OperationType::Write, path,
                                               zk::acts::refusal(zk::jute::ErrorCode::BadVersion, {})));
        if (!theirs) return Q_EMIT said(failureSentence(OperationType::Write, path, theirs.error()));
        auto* dialog = new ConflictDialog(
            fromUtf8(path), {aclLines(read_.acl), aclLines(model_->acl()), aclLines(theirs->acl), true, true},
            read_.stat, theirs->stat, this);
        dialog->setObjectName(QStringLiteral("aclConflict"));
        if (session_) addWriteTarget(*dialog, *session_, path);
        connect(dialog, &ConflictDialog::chosen, this,
                [this, path, dialog, theirs = *theirs](ConflictDialog::Choice choice) {
                    if (path == path_) onChoice(choice, dialog->merged(), theirs);
                });
        dialog->open();
    });
}

void AclPage::onChoice(ConflictDialog::Choice choice, const std::string& merged,
                       const zk::client::AclAndStat& theirs) {
    read_ = theirs;
    readProblem_.clear();
    if (choice == ConflictDialog::Choice::Discard) model_->setAcl(theirs.acl);
    if (choice == ConflictDialog::Choice::TakeMerged) model_->setAcl(aclOfLines(merged));
    enable();
    if (choice == ConflictDialog::Choice::Overwrite && apply_->isEnabled()) write(currentChange());
}

void AclPage::applyBelow() {
    if (!below_->isEnabled()) return;
    const AclChange change = currentChange();
    const auto preview = [this, change] {
        ReviewRequest request = recursiveAclRequest(change.path, change.after);
        auto* dialog = new ReviewDialog(std::make_unique<Review>(*change.session, std::move(request)), this);
        connect(dialog, &QDialog::finished, this, [this, change, dialog] {
            if (change.session && dialog->review().performed() > 0)
                ZnodeEdits::of(*change.session).discardAclDraft(change.path);
            Q_EMIT changed(change.path);
        });
        dialog->open();
    };
    if (lockOutWarning().isEmpty()) return preview();
    confirmAclChange(*this, change, lockOutWarning(), preview);
}

void AclPage::generateDigest() {
    auto* dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("digest"));
    dialog->setWindowTitle(tr("Generate a digest"));
    auto* user = new QLineEdit(dialog);
    auto* password = new QLineEdit(dialog);
    auto* made = new QLineEdit(dialog);
    user->setObjectName(QStringLiteral("digestUser"));
    password->setObjectName(QStringLiteral("digestPassword"));
    setSecret(*password);
    made->setReadOnly(true);
    made->setFont(fixedFont());
    made->setMinimumWidth(360);
    auto* form = new QFormLayout;
    form->addRow(tr("&User"), user);
    form->addRow(tr("&Password"), password);
    form->addRow(tr("&Id"), made);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    QPushButton* take = buttons->button(QDialogButtonBox::Ok);
    take->setText(tr("Us&e this id"));
    const auto judge = [user, password, made, take] {
        const bool whole = !user->text().isEmpty() && !user->text().contains(QLatin1Char(':')) &&
                           !password->text().isEmpty();
        made->setText(whole ? fromUtf8(zk::tree::digestId(
                                  (user->text() + QLatin1Char(':') + password->text()).toStdString()))
                            : QString());
        take->setEnabled(whole);
    };
    connect(user, &QLineEdit::textChanged, dialog, judge);
    connect(password, &QLineEdit::textChanged, dialog, judge);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, this, [this, made, change = currentChange()] {
        if (!shows(change))
            return Q_EMIT said(
                tr("The digest was not added, because %1 is no longer open.").arg(fromUtf8(change.path)));
        // If the current entry is a digest without an id, the generated id completes it.
        const QModelIndex id = table_->currentIndex().siblingAtColumn(AclModel::Id);
        if (id.isValid() && model_->acl()[std::size_t(id.row())].id == zk::jute::Id{"digest", ""})
            model_->setData(id, made->text(), Qt::EditRole);
        else
            addEntry({zk::jute::kPermRead, {"digest", made->text().toStdString()}}, AclModel::Create);
    });
    judge();
    auto* column = makeDialogColumn(*dialog);
    column->addLayout(form);
    column->addWidget(buttons);
    dialog->open();
}

} // namespace viv
