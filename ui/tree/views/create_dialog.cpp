#include "ui/tree/views/create_dialog.h"

#include "plan/follow_up.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/deferred_creation.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/value_check.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/changes/views/mask_warning.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/obstacle_bar.h"
#include "ui/labs/views/ttl_offer.h"
#include "ui/tree/models/inherited_acl.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/value_display.h"

#include <QCloseEvent>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>
#include <limits>

namespace viv {

using zk::jute::CreateMode;

// Returns a warning if the name has characters that the user may have pasted without seeing them.
static QString invisibleCharactersWarning(QString name) {
    name.replace(u'%', u'_'); // Otherwise the password in an encoded URL would be masked.
    const QString shown = displayedName(name.toStdString(), false);
    if (shown == name) return {};
    if (shown.size() == name.size())
        return CreateDialog::tr("The name begins or ends with a space, which is shown as ␣. "
                                "Applications will find the znode only if they include the space.");
    return CreateDialog::tr(
        "The name contains an invisible character, whose code is shown above. Applications "
        "will find the znode only if they include that character.");
}

CreateDialog::CreateDialog(Session& session, std::string parentPath, QWidget* parent)
    : QDialog(parent), session_(&session), parentPath_(std::move(parentPath)), name_(new QLineEdit(this)),
      form_(new QFormLayout), modes_(new QComboBox(this)), ttl_(new QSpinBox(this)),
      ttlOffer_(new TtlOffer(session, this)), acl_(new QComboBox(this)), value_(new QPlainTextEdit(this)),
      preview_(new QLabel(this)), problem_(new QLabel(this)) {
    setWindowTitle(tr("Create a znode under %1").arg(fromUtf8(parentPath_)));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
    name_->setFont(fixedFont());
    name_->setObjectName(QStringLiteral("name"));
    name_->setPlaceholderText(tr("A name, or a path such as a/b or /app/a"));
    value_->setFont(fixedFont());
    value_->setTabChangesFocus(true);
    value_->setMinimumHeight(60);
    value_->setAccessibleName(tr("Value"));
    value_->setObjectName(QStringLiteral("newValue"));
    preview_->setFont(fixedFont());
    preview_->setWordWrap(true);
    preview_->setMinimumWidth(200); // A long name must not widen the dialog.
    preview_->setObjectName(QStringLiteral("writeTarget"));
    preview_->setProperty(session.isProduction() ? "problem" : "quiet", true);
    problem_->setObjectName(QStringLiteral("createProblem"));
    problem_->setMinimumWidth(200);
    makeProblemText(*problem_);
    ttl_->setRange(1, std::numeric_limits<int>::max());
    ttl_->setValue(60000);
    ttl_->setSuffix(tr(" ms"));
    ttl_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    ttl_->setObjectName(QStringLiteral("ttl"));
    ttl_->setToolTip(tr("The znode is deleted if it has no children and is not modified for this long"));
    acl_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    acl_->addItem(tr("Same as the parent"));
    for (const AclPreset& preset : aclPresets({}))
        acl_->addItem(preset.name);
    showPresets();
    connect(&session, &Session::identified, this, &CreateDialog::showPresets);
    whoAmI(session, this, [this](const auto& reported) {
        if (reported) reportedIdentities_ = *reported;
        showPresets();
    });
    acl_->setObjectName(QStringLiteral("newAcl"));
    addModes();

    form_->setHorizontalSpacing(12);
    form_->setVerticalSpacing(8);
    form_->addRow(tr("&Name"), name_);
    form_->addRow(QString(), preview_);
    form_->addRow(tr("&Value"), value_);
    form_->addRow(tr("M&ode"), modes_);
    form_->addRow(tr("Ti&me to live"), ttl_);
    form_->addRow(QString(), ttlOffer_);
    form_->addRow(tr("&ACL"), acl_);
    setTabOrder(name_, value_);

    auto* column = makeDialogColumn(*this);
    column->addLayout(form_);
    column->addWidget(problem_);
    auto* obstacle = new ObstacleBar(this);
    obstacle->setSession(&session);
    column->addWidget(obstacle);
    column->addWidget(makeButtons());
    connect(&session, &Session::availabilityChanged, this, &CreateDialog::enableButtons);
    connect(name_, &QLineEdit::textChanged, this, &CreateDialog::judge);
    connect(modes_, &QComboBox::currentIndexChanged, this, &CreateDialog::judge);
    connect(&session, &Session::unknownWritesChanged, this, [this] {
        if (!submitted_ || !session_ || session_->unknownWrites().empty()) return;
        problem_->setText(unknownWritesText(*session_));
        problem_->show();
    });
    name_->setFocus();
    judge();
    resize(640, 380);
}

QWidget* CreateDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    keep_ = buttons->addButton(tr("Add to pending &changes"), QDialogButtonBox::ActionRole);
    keep_->setObjectName(QStringLiteral("keepCreation"));
    keep_->setAutoDefault(false);
    keep_->setToolTip(tr("Create the znode later, in one transaction with the other pending changes"));
    create_ = addAcceptButton(*buttons, tr("Create"), "create");
    create_->setToolTip(tr("Create the znode (Ctrl+Enter)"));
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(QKeySequence(Qt::CTRL | key), this), &QShortcut::activated, create_,
                &QPushButton::click);
    connect(create_, &QPushButton::clicked, this, [this] { confirm(&CreateDialog::create); });
    connect(keep_, &QPushButton::clicked, this, [this] { confirm(&CreateDialog::keep); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    return buttons;
}

void CreateDialog::addModes() {
    modes_->setObjectName(QStringLiteral("mode"));
    modes_->addItem(tr("Persistent"), int(CreateMode::Persistent));
    modes_->addItem(tr("Persistent sequential"), int(CreateMode::PersistentSequential));
    modes_->addItem(tr("Ephemeral: deleted with this session"), int(CreateMode::Ephemeral));
    modes_->addItem(tr("Ephemeral sequential"), int(CreateMode::EphemeralSequential));
    modes_->addItem(tr("Container: deleted when it becomes empty"), int(CreateMode::Container));
    modes_->addItem(tr("Persistent with TTL"), int(CreateMode::Ttl));
    modes_->addItem(tr("Sequential with TTL"), int(CreateMode::TtlSequential));
}

CreateMode CreateDialog::mode() const {
    return static_cast<CreateMode>(modes_->currentData().toInt());
}

std::string CreateDialog::path() const {
    const std::string name = name_->text().toStdString();
    return name.starts_with('/') ? name : zk::tree::join(parentPath_, name);
}

zk::client::CreateOp CreateDialog::op() const {
    const bool lives = mode() == CreateMode::Ttl || mode() == CreateMode::TtlSequential;
    // toPlainText() would turn no-break spaces into spaces.
    const QString value =
        value_->document()->toRawText().replace(QChar(QChar::ParagraphSeparator), QLatin1Char('\n'));
    const int preset = acl_->currentIndex() - 1;
    return {path(), value.toStdString(),
            preset < 0 ? inheritedAcl_ : aclPresets(identities_)[std::size_t(preset)].acl, mode(),
            std::chrono::milliseconds(lives ? ttl_->value() : 0)};
}

std::string CreateDialog::directParent() const {
    if (!name_->text().contains(QLatin1Char('/'))) return parentPath_;
    const std::string whole = path();
    return whole.substr(0, std::max<std::size_t>(1, whole.rfind('/')));
}

void CreateDialog::showInheritedAcl() {
    if (!session_ || aclParent_ == directParent()) return;
    aclParent_ = directParent();
    inheritedAcl_.clear();
    acl_->setItemText(0, tr("Same as the parent"));
    readInheritedAcl(*session_, aclParent_, this, [this, parent = aclParent_](const auto& acl) {
        if (!acl || parent != aclParent_) return; // submit() tries again and reports the error.
        inheritedAcl_ = *acl;
        acl_->setItemText(0, tr("Same as the parent: %1").arg(aclText(*acl)));
    });
}

void CreateDialog::showPresets() {
    if (!session_) return;

    identities_ = identitiesOf(reportedIdentities_, session_->options());
    int index = 0;
    for (const AclPreset& preset : aclPresets(identities_))
        acl_->setItemText(++index, preset.name);
}

void CreateDialog::confirm(void (CreateDialog::*then)(const zk::client::CreateOp&)) {
    if (!session_) return reject();

    const auto write = [this, then] {
        if (!submitted_) submit(then);
    };
    const auto proceed = [this, then, write] {
        // The review of the pending changes shows the follow-up of a deferred creation.
        const std::string value = op().data.value_or("");
        if (then != &CreateDialog::create || !zk::plan::followUpOf(path(), value)) return write();
        addFollowUp(*openConfirmation(*this, tr("Create this znode?"), tr("Create"), write), path(), value);
    };
    confirmIfMasked(*this, *session_, path(), *op().data, [this, proceed] {
        if (!session_) return proceed();

        const std::optional<ValueProblem> problem = problemOfNewValue(path(), op().data);
        const ValueDecoder decode = decoderFor(ZnodeEdits::of(*session_).choices());
        const std::string created = isSequential(mode()) ? path() + "0000000000" : path();
        const QString warning = problem ? fromCore(problem->message) : decode(op().data, created).notice();
        if (warning.isEmpty()) return proceed();
        openWriteWarning(*this, *session_, path(), warning, tr("Use the invalid value"), proceed);
    });
}

void CreateDialog::submit(void (CreateDialog::*then)(const zk::client::CreateOp&)) {
    if (!session_) return reject();
    submitted_ = true;
    formLock_.lock({name_, value_, modes_, ttl_, ttlOffer_, acl_});
    create_->setEnabled(false);
    keep_->setEnabled(false);
    if (!op().acl.empty()) return (this->*then)(op());
    readInheritedAcl(*session_, directParent(), this, [this, then, wanted = op()](const auto& acl) {
        if (!session_) return reject();
        if (!acl && zk::client::is(acl.error(), zk::jute::ErrorCode::NoAuth))
            return refuse(
                tr("%1 was not created. Copying the parent's ACL requires the admin permission on the "
                   "parent. Choose another ACL, or authenticate as a user who has that permission.")
                    .arg(fromUtf8(wanted.path)));
        if (!acl) return refuse(failureSentence(OperationType::ReadAcl, directParent(), acl.error()));
        zk::client::CreateOp complete = wanted;
        complete.acl = *acl;
        (this->*then)(complete);
    });
}

void CreateDialog::confirmDiscard() {
    openConfirmation(*this, tr("Discard the value that you typed?"), tr("Discard value"),
                     [this] { reject(); });
}

void CreateDialog::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Cancel) && !value_->document()->isEmpty()) return confirmDiscard();
    QDialog::keyPressEvent(event);
}

void CreateDialog::closeEvent(QCloseEvent* event) {
    if (!event->spontaneous() || value_->document()->isEmpty()) return QDialog::closeEvent(event);
    event->ignore();
    confirmDiscard();
}

void CreateDialog::judge() {
    const bool sequential = isSequential(mode());
    const QString name = name_->text();
    QString fault;
    if (!name.isEmpty() || sequential)
        fault = fromCore(zk::tree::pathFault(sequential ? path() + "1" : path()));
    QString preview = displayedName(path(), false) +
                      (sequential ? tr("0000000000 (number assigned by the server)") : QString());
    const bool below = name.contains(QLatin1Char('/'));
    if (below && fault.isEmpty())
        preview += tr("\nMissing parents are persistent, and take their own parent's ACL.");
    preview_->setText(session_ ? session_->describe(preview) : preview);
    if (fault.isEmpty()) showInheritedAcl();

    problem_->setText(fault.isEmpty() ? invisibleCharactersWarning(name) : fault);
    problem_->setVisible(!problem_->text().isEmpty());

    ttl_->setEnabled(mode() == CreateMode::Ttl || mode() == CreateMode::TtlSequential);
    form_->setRowVisible(ttl_, ttl_->isEnabled());
    ttlOffer_->setNeeded(ttl_->isEnabled());
    hasValidName_ = fault.isEmpty() && (sequential || (!name.isEmpty() && name != u"/"));
    enableButtons();
}

void CreateDialog::enableButtons() {
    const bool isReady = hasValidName_ && !submitted_ && session_;
    create_->setEnabled(isReady && !session_->whyNot(Need::Write));
    keep_->setEnabled(isReady && !name_->text().contains(QLatin1Char('/')));
}

void CreateDialog::reject() {
    if (!write_.withdraw() && submitted_ && session_)
        Q_EMIT session_->commandRefused(alreadySentText(path()));
    session_.clear(); // A response that arrives before the dialog is deleted must not start the write.
    QDialog::reject();
}

void CreateDialog::refuse(const QString& sentence) {
    submitted_ = false;
    create_->setText(tr("Create"));
    enableButtons(); // The button may have had the focus.
    formLock_.unlock();
    aclParent_.clear(); // The parent's ACL may have changed, so judge() reads it again.
    judge();
    problem_->setText(sentence);
    problem_->show();
}

void CreateDialog::create(const zk::client::CreateOp& op) {
    create_->setText(tr("Creating…"));
    const auto send = acl_->currentIndex() == 0 ? createWithCurrentAcl : createWithParents;
    write_ = send(*session_, op, this, [this, path = op.path, size = op.data->size()](const auto& result) {
        if (!session_) return reject(); // its tab has been closed
        if (!result && ttl_->isVisibleTo(this) &&
            zk::client::toErrorCode(result.error()) == zk::jute::ErrorCode::Unimplemented)
            return refuse(tr("%1 was not created: TTL znodes are disabled on these servers. Start the "
                             "servers with extendedTypesEnabled=true, or choose another mode.")
                              .arg(fromUtf8(path)));
        if (!result) return refuse(failureSentence(OperationType::Create, path, result.error(), size));
        Q_EMIT created(result->znode.path, size > 0 || zk::jute::isEphemeral(mode()));
        accept();
    });
}

void CreateDialog::keep(const zk::client::CreateOp& op) {
    const Image inheritedFrom = acl_->currentIndex() == 0 ? Image{directParent(), {}, op.acl, {}} : Image();
    const QString why = PendingChanges::of(*session_).add(op, inheritedFrom);
    if (!why.isEmpty()) return refuse(why);
    accept();
}

} // namespace viv
