#include "ui/znode/views/acl_page.h"

#include "tree/acl.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/seen.h"
#include "ui/changes/views/acl_below_dialog.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/models/login_text.h"
#include "ui/value/models/znode_edits.h"
#include "ui/znode/views/page_layout.h"
#include "ui/znode/views/write_confirmation.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

using zk::jute::Acl;

// The same ACL of the same znode.
static bool isSameAcl(const zk::jute::Stat& one, const zk::jute::Stat& other) {
    return one.czxid == other.czxid && one.aversion == other.aversion;
}

AclPage::AclPage(QWidget* parent)
    : QWidget(parent), model_(new AclModel(this)),
      table_(new Table(tr("ACL"), {AclModel::Id, AclModel::Letters}, this)), mine_(new QLabel(this)),
      problem_(new QLabel(this)), lockOut_(new QLabel(this)) {
    table_->setModel(model_);
    table_->header()->setSectionResizeMode(AclModel::Scheme, QHeaderView::ResizeToContents);
    table_->header()->resizeSection(AclModel::Id, 160);
    table_->header()->setSectionResizeMode(AclModel::Letters, QHeaderView::ResizeToContents);
    shrinkBeforePageScrolls(*table_, 88);
    makeQuiet(*mine_);
    mine_->setWordWrap(true);
    mine_->setObjectName(QStringLiteral("mayDo"));
    problem_->setWordWrap(true);
    problem_->setProperty("problem", true);
    problem_->hide();
    lockOut_->setObjectName(QStringLiteral("aclLockOut"));
    lockOut_->setText(tr("This ACL does not grant this connection the admin permission. After you apply it, "
                         "you cannot change or undo it from here."));
    lockOut_->setWordWrap(true);
    lockOut_->setProperty("problem", true);
    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(12, 8, 12, 12);
    column->setSpacing(8);
    column->addWidget(mine_);
    column->addWidget(table_, 1);
    column->addWidget(makeForm());
    column->addWidget(problem_);
    column->addWidget(lockOut_);
    column->addWidget(makeButtons());
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& now) {
                if (now.isValid()) setEntry(model_->acl()[std::size_t(now.row())]);
                enable();
            });
    setEntry({zk::jute::kPermAll, {"world", "anyone"}});
    enable();
}

QLayout* AclPage::makeIdRow(QWidget* place) {
    scheme_ = new QComboBox(place);
    scheme_->setEditable(true);
    scheme_->setAccessibleName(tr("Scheme"));
    scheme_->setObjectName(QStringLiteral("aclScheme"));
    id_ = new QLineEdit(place);
    id_->setFont(fixedFont());
    id_->setAccessibleName(tr("Id"));
    id_->setObjectName(QStringLiteral("aclId"));
    connect(scheme_, &QComboBox::currentTextChanged, this, [this](const QString& name) {
        const std::vector<AclScheme> schemes = aclSchemes();
        const auto known = std::ranges::find(schemes, name.trimmed(), &AclScheme::name);
        scheme_->setToolTip(known != schemes.end() ? known->description : QString());
        id_->setPlaceholderText(known != schemes.end() ? known->idHint : QString());
    });
    for (const AclScheme& scheme : aclSchemes()) {
        scheme_->addItem(scheme.name);
        scheme_->setItemData(scheme_->count() - 1, scheme.description, Qt::ToolTipRole);
    }
    me_ = new QPushButton(tr("&Me"), place);
    me_->setObjectName(QStringLiteral("aclMe"));
    me_->setAutoDefault(false);
    me_->setToolTip(tr("Use the identity of this connection"));
    connect(me_, &QPushButton::clicked, this, [this] {
        if (const auto own = ownIdentity(identities())) setEntry({entry().perms, *own});
    });
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(scheme_);
    row->addWidget(id_, 1);
    row->addWidget(me_);
    return row;
}

QWidget* AclPage::makeForm() {
    auto* place = new QWidget(this);
    QLayout* row = makeIdRow(place);
    auto* boxes = new PageRow;
    boxes->setSpacing(12);
    for (const std::int32_t bit : {zk::jute::kPermCreate, zk::jute::kPermDelete, zk::jute::kPermRead,
                                   zk::jute::kPermWrite, zk::jute::kPermAdmin}) {
        auto* box = new QCheckBox(permissionWords(bit), place);
        box->setObjectName(QStringLiteral("perm") + permissionLetters(bit));
        permissions_.emplace_back(box, bit);
        boxes->addWidget(box);
    }
    auto* buttons = new PageRow;
    const auto button = [&](const QString& text, const char* name, auto slot) {
        auto* made = new QPushButton(text, place);
        made->setObjectName(QString::fromLatin1(name));
        made->setAutoDefault(false);
        connect(made, &QPushButton::clicked, this, slot);
        buttons->addWidget(made);
        return made;
    };
    add_ =
        button(tr("A&dd"), "aclAdd", [this] { take(aclFault(entry()), [this] { model_->add(entry()); }); });
    replace_ = button(tr("R&eplace"), "aclReplace", [this] {
        take(aclFault(entry()), [this] { model_->replace(table_->currentIndex().row(), entry()); });
    });
    remove_ = button(tr("Remove"), "aclRemove",
                     [this] { take({}, [this] { model_->remove(table_->currentIndex().row()); }); });
    generate_ = button(tr("&Generate digest…"), "aclDigest", [this] { generateDigest(); });
    presets_ = new QToolButton(place);
    presets_->setText(tr("Presets") + QStringLiteral(" \u25be"));
    presets_->setAccessibleName(tr("Use a common ACL"));
    presets_->setToolTip(tr("Use a common ACL (Alt+P)"));
    presets_->setShortcut(QKeySequence(Qt::ALT | Qt::Key_P));
    presets_->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(presets_);
    for (const AclPreset& preset : aclPresets())
        menu->addAction(preset.name, this,
                        [this, acl = preset.acl] { take({}, [&] { model_->setAcl(acl); }); });
    presets_->setMenu(menu);
    buttons->addWidget(presets_);
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addLayout(row);
    column->addLayout(boxes);
    column->addLayout(buttons);
    return place;
}

QWidget* AclPage::makeButtons() {
    auto* place = new QWidget(this);
    const auto button = [place](QLayout& layout, const QString& text, const char* name) {
        auto* made = new QPushButton(text, place);
        made->setObjectName(QString::fromLatin1(name));
        made->setAutoDefault(false);
        layout.addWidget(made);
        return made;
    };
    auto* row = new PageRow(PageRow::Last::AtRightEdge, place);
    below_ = button(*row, tr("Apply to su&btree…"), "aclBelow");
    auto* right = new QWidget(place);
    auto* pair = new QHBoxLayout(right);
    pair->setContentsMargins(0, 0, 0, 0);
    pair->setSpacing(8);
    row->addWidget(right);
    discard_ = button(*pair, tr("D&iscard"), "aclDiscard");
    apply_ = button(*pair, tr("&Apply"), "aclApply");
    makePrimary(*apply_);
    connect(below_, &QPushButton::clicked, this, &AclPage::applyBelow);
    connect(discard_, &QPushButton::clicked, this, [this] {
        table_->setFocus(); // The button is about to be disabled.
        take({}, [this] { model_->setAcl(read_.acl); });
    });
    connect(apply_, &QPushButton::clicked, this, &AclPage::apply);
    return place;
}

void AclPage::take(const QString& refusal, const std::function<void()>& change) {
    problem_->setText(refusal);
    problem_->setVisible(!refusal.isEmpty());
    if (refusal.isEmpty()) change();
    enable();
}

Acl AclPage::entry() const {
    Acl entry{0, {scheme_->currentText().trimmed().toStdString(), id_->text().trimmed().toStdString()}};
    for (const auto& [box, bit] : permissions_)
        if (box->isChecked()) entry.perms |= bit;
    return entry;
}

void AclPage::setEntry(const Acl& entry) {
    scheme_->setCurrentText(fromUtf8(entry.id.scheme));
    id_->setText(fromUtf8(entry.id.id));
    for (const auto& [box, bit] : permissions_)
        box->setChecked(entry.perms & bit);
}

void AclPage::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    told_.clear();
    path_.clear();
    read_ = {};
    model_->setAcl({});
    if (session == nullptr) return;
    askWho();
    connect(session, &Session::identified, this, &AclPage::askWho);
    connect(session, &Session::renewed, this, &AclPage::askWho);
    connect(session, &Session::lockChanged, this, &AclPage::enable);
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
        const auto draft = ZnodeEdits::of(*session_).aclDrafts().extract(path);
        read_ = draft ? draft.mapped().read : zk::client::AclAndStat();
        model_->setAcl(draft ? draft.mapped().acl : read_.acl);
        path_ = path;
    }
    // What somebody has begun to change stays in sight, and on what it stood on, while it is read again.
    const zk::client::AclAndStat now = read ? *read : zk::client::AclAndStat();
    const bool begun = modified() && model_->acl() != now.acl;
    const bool outdated = begun && !(read && isSameAcl(now.stat, read_.stat));
    if (!begun) model_->setAcl(now.acl);
    if (!outdated) read_ = now;
    problem_->setText(!read ? failureSentence(Deed::ReadAcl, path, read.error())
                      : outdated
                          ? tr("Another client has changed this ACL. Click “Apply” to compare both versions.")
                          : QString());
    problem_->setVisible(!problem_->text().isEmpty());
    if (read && !outdated) Seen::of(*session_).saw(Seen::Part::Acl, path, now.stat);
    enable();
}

int AclPage::unsaved() const {
    return (session_ ? int(ZnodeEdits::of(*session_).aclDrafts().size()) : 0) + int(modified());
}

void AclPage::freeze() {
    if (session_ && !path_.empty() && modified())
        ZnodeEdits::of(*session_).aclDrafts()[path_] = {model_->acl(), read_};
    read_.acl = model_->acl();
    path_.clear();
    apply_->setEnabled(false);
    below_->setEnabled(false);
}

void AclPage::enable() {
    const bool locked = !session_ || session_->readOnly();
    const bool chosen = table_->currentIndex().isValid();
    const QString why = locked ? tr("Read-only connection.") : QString();
    for (QWidget* each :
         std::initializer_list<QWidget*>{add_, replace_, remove_, presets_, apply_, below_, discard_}) {
        each->setEnabled(!locked);
        if (each != presets_) each->setToolTip(why);
    }
    replace_->setEnabled(!locked && chosen);
    remove_->setEnabled(!locked && chosen);
    apply_->setEnabled(!locked && modified() && !model_->acl().empty() && !path_.empty());
    discard_->setEnabled(!locked && modified());
    below_->setEnabled(!locked && !model_->acl().empty() && !path_.empty());
    Q_EMIT unsavedChanged();
    showPermissions();
}

std::vector<zk::jute::Id> AclPage::identities() const {
    if (!session_) return {};
    std::vector<std::pair<std::string, std::string>> given;
    for (const auto& identity : session_->options().identities)
        given.emplace_back(identity.scheme, identity.auth);
    std::vector<zk::jute::Id> all = identitiesOf(told_, given);
    // Servers before 3.7 do not report a connection's identities.
    if (const QString name = saslNameOf(session_->options()); told_.empty() && !name.isEmpty())
        all.push_back({"sasl", name.toStdString()});
    return all;
}

void AclPage::showPermissions() {
    const std::vector<zk::jute::Id> all = identities();
    me_->setVisible(ownIdentity(all).has_value());
    lockOut_->setVisible(!path_.empty() && modified() && locksOut(model_->acl(), all));
    if (!session_ || path_.empty()) return mine_->clear();
    QStringList who;
    for (const zk::jute::Id& identity : all)
        who += fromUtf8(identity.scheme + ":" + zk::tree::userName(identity));
    mine_->setText(tr("Current permissions of this connection (%1): %2.")
                       .arg(who.isEmpty() ? tr("not authenticated") : who.join(QStringLiteral(", ")),
                            permissionWords(permissionsOf(read_.acl, all))));
}

void AclPage::apply() {
    if (!apply_->isEnabled()) return;
    confirmZnodeWrite(*this, *session_, path_, tr("Change the ACL of this znode?"), tr("Apply ACL"),
                      [this, path = path_] {
                          if (session_ && path == path_ && modified()) write();
                      });
}

void AclPage::write() {
    if (window()->focusWidget() == apply_) table_->setFocus();
    apply_->setEnabled(false);
    setAclOf(*session_, path_, model_->acl(), read_.stat, this,
             [this, path = path_, acl = model_->acl(), before = read_.acl](const auto& result) {
                 if (!session_) return; // its tab has been closed
                 if (!result) {
                     enable();
                     if (path == path_ &&
                         zk::client::toErrorCode(result.error()) == zk::jute::ErrorCode::BadVersion)
                         return onConflict();
                     return Q_EMIT said(failureSentence(Deed::Write, path, result.error()));
                 }
                 Journal::of(*session_).changedAcl(path, before, *result);
                 // Until it is read again: the server words some of it otherwise.
                 if (path == path_) read_ = {acl, *result};
                 auto& drafts = ZnodeEdits::of(*session_).aclDrafts();
                 if (const auto draft = drafts.find(path); draft != drafts.end()) {
                     draft->second.read = {acl, *result};
                     if (draft->second.acl == acl) drafts.erase(draft);
                 }
                 Q_EMIT changed(path);
                 enable();
             });
}

void AclPage::onConflict() {
    session_->acl(path_, this, [this, path = path_](const auto& theirs) {
        if (path != path_) return;
        if (!theirs) return Q_EMIT said(failureSentence(Deed::Write, path, theirs.error()));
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
    problem_->hide();
    if (choice == ConflictDialog::Choice::Discard) model_->setAcl(theirs.acl);
    if (choice == ConflictDialog::Choice::TakeMerged) model_->setAcl(aclOfLines(merged));
    enable();
    if (choice == ConflictDialog::Choice::Overwrite && apply_->isEnabled()) write();
}

void AclPage::applyBelow() {
    if (!below_->isEnabled()) return;
    auto* dialog = new AclBelowDialog(*session_, path_, model_->acl(), this);
    connect(dialog, &QDialog::finished, this, [this, path = path_, dialog] {
        if (dialog->performed() > 0) model_->setAcl(read_.acl); // it is applied, and read again now
        Q_EMIT changed(path);
    });
    dialog->open();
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
    password->setEchoMode(QLineEdit::Password);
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
    connect(dialog, &QDialog::accepted, this, [this, made] {
        scheme_->setCurrentText(QStringLiteral("digest"));
        id_->setText(made->text());
    });
    judge();
    auto* column = makeDialogColumn(*dialog);
    column->addLayout(form);
    column->addWidget(buttons);
    dialog->open();
}

} // namespace viv
