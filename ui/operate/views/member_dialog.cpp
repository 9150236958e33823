#include "ui/operate/views/member_dialog.h"

#include "ui/bridge/text.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/connections/views/lock_button.h"
#include "ui/operate/views/member_form.h"
#include "ui/operate/views/member_preview.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace viv {

static constexpr const char* kMembersZnode = "/zookeeper/config";

MemberDialog::MemberDialog(EnsembleHealth& health, Kind kind, std::optional<zk::Sid> server, QWidget* parent)
    : QDialog(parent), health_(health), kind_(kind), selected_(server),
      change_(new MemberChange(health, this)), preview_(new MemberPreview(this)), note_(new QLabel(this)),
      problem_(new QLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    if (kind == Kind::Add)
        setWindowTitle(tr("Add a member"));
    else if (kind == Kind::Remove)
        setWindowTitle(tr("Remove a member"));
    else
        setWindowTitle(tr("Change a member's role"));

    note_->setObjectName(QStringLiteral("memberNote"));
    note_->setWordWrap(true);
    problem_->setObjectName(QStringLiteral("memberProblem"));
    makeProblemText(*problem_);
    problem_->setTextInteractionFlags(Qt::TextSelectableByMouse);

    QVBoxLayout* column = makeDialogColumn(*this);
    column->addLayout(makeContent(), 1);
    column->addWidget(note_);
    column->addWidget(problem_);
    column->addLayout(makeButtons());
    if (!change_->isLab()) addWriteTarget(*this, health.session(), kMembersZnode);
    setMinimumWidth(choice_ != nullptr ? 520 : 900);

    connect(change_, &MemberChange::changed, this, &MemberDialog::refresh);
    connect(change_, &MemberChange::applied, this, [this] {
        Q_EMIT applied(resultText());
        accept();
    });

    change_->load();
    ensurePolished();
    resize(minimumWidth(), choice_ != nullptr ? 0 : 470); // The form needs room for an error below it.
    refresh();
    fields_->setFocus();
}

QLayout* MemberDialog::makeContent() {
    if (kind_ == Kind::Add && !change_->isLab()) {
        fields_ = new MemberForm(*change_, health_.session().options().tls.has_value(), this);
        auto* row = new QHBoxLayout;
        row->setSpacing(24);
        row->addWidget(fields_, 6);
        row->addWidget(preview_, 5);
        return row;
    }

    fields_ = choice_ = new QComboBox(this);
    choice_->setObjectName(QStringLiteral("memberChoice"));
    choice_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    if (kind_ == Kind::Add)
        choice_->addItems(
            {MemberForm::tr("Participant (votes)"), MemberForm::tr("Observer (does not vote)")});
    connect(choice_, &QComboBox::currentIndexChanged, this, &MemberDialog::choose);
    connect(change_, &MemberChange::loaded, this, &MemberDialog::listChoices);

    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(kind_ == Kind::Add ? MemberForm::tr("R&ole") : tr("&Server"), choice_);

    auto* column = new QVBoxLayout;
    column->setSpacing(16);
    column->addLayout(form);
    column->addWidget(preview_, 1);
    return column;
}

// Enter must not change an ensemble by accident, so the button that does is never the default.
QLayout* MemberDialog::makeButtons() {
    auto* lock = new LockButton(this);
    lock->setSession(&health_.session());

    authenticate_ = new QPushButton(tr("A&uthenticate…"), this);
    authenticate_->setObjectName(QStringLiteral("memberAuthenticate"));
    connect(authenticate_, &QPushButton::clicked, this, [this] {
        (new AuthenticateDialog(health_.session(), QLatin1String(kMembersZnode), this))->open();
    });

    auto* buttons = new QDialogButtonBox(this);
    cancel_ = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    apply_ = buttons->addButton(QString(), QDialogButtonBox::YesRole);
    apply_->setObjectName(QStringLiteral("applyMembers"));
    makePrimary(*apply_);
    for (QPushButton* button : {authenticate_, cancel_, apply_})
        button->setAutoDefault(false);

    connect(cancel_, &QPushButton::clicked, this, &QDialog::reject);
    connect(apply_, &QPushButton::clicked, this, &MemberDialog::confirm);

    auto* row = new QHBoxLayout;
    row->addWidget(lock);
    row->addWidget(authenticate_);
    row->addWidget(buttons, 1);
    return row;
}

void MemberDialog::listChoices() {
    const auto& servers = change_->servers();
    if (kind_ != Kind::Add && !servers.empty()) {
        const QSignalBlocker blocker(choice_);
        choice_->clear();
        for (const auto& [sid, server] : servers) {
            const QString text =
                server.role == zk::config::Role::Observer ? tr("Observer %1 (%2)") : tr("Server %1 (%2)");
            choice_->addItem(text.arg(sid).arg(fromUtf8(server.quorum.host)), qint64(sid));
        }

        // If the selected server is not a member, no other one takes its place.
        if (!selected_ && kind_ == Kind::Remove) selected_ = change_->firstServerDown();
        if (!selected_) selected_ = servers.rbegin()->first;
        choice_->setCurrentIndex(choice_->findData(qint64(selected_.value_or(0))));
    }
    choose();
}

void MemberDialog::choose() {
    using zk::config::Role;
    const auto& servers = change_->servers();
    MemberChange::Edit edit{kind_};

    if (kind_ == Kind::Add) {
        edit.server.sid = servers.empty() ? 1 : servers.rbegin()->first + 1;
        edit.server.role = choice_->currentIndex() == 0 ? Role::Participant : Role::Observer;
    } else {
        if (choice_->currentIndex() >= 0) selected_ = choice_->currentData().toLongLong();
        edit.server.sid = selected_.value_or(0);
        const auto found = servers.find(edit.server.sid);
        if (found != servers.end() && found->second.role == Role::Participant)
            edit.server.role = Role::Observer;
    }

    change_->setEdit(edit);
}

QString MemberDialog::actionText() const {
    const zk::config::Server& server = change_->edit().server;
    const bool observer = server.role == zk::config::Role::Observer;
    if (change_->servers().empty()) {
        if (kind_ == Kind::Add) return tr("&Add server");
        if (kind_ == Kind::Remove) return tr("&Remove server");
        return tr("Change &role");
    }

    QString text;
    if (kind_ == Kind::Add)
        text = observer ? tr("&Add observer %1") : tr("&Add server %1");
    else if (kind_ == Kind::Remove)
        text = tr("&Remove server %1");
    else
        text = observer ? tr("&Make server %1 an observer") : tr("&Make server %1 a participant");
    return text.arg(server.sid);
}

QString MemberDialog::noteText() const {
    if (change_->isApplying())
        return tr("Changing the members… Closing this dialog does not cancel the change.");
    if (!change_->preview()) return change_->problem().isEmpty() ? tr("Reading the members…") : QString();
    const zk::Sid sid = change_->edit().server.sid;
    if (kind_ == Kind::ChangeRole)
        return tr("The clients of server %1 will reconnect and keep their sessions.").arg(sid);
    if (change_->isJoinerReady()) return tr("Server %1 is running and has synchronised.").arg(sid);
    if (kind_ == Kind::Add)
        return change_->isLab() ? tr("The lab creates the server and chooses its ports.") : QString();
    return change_->isLab() ? tr("Server %1 and its directory will be deleted. The other servers keep their "
                                 "copies of the data.")
                                  .arg(sid)
                            : tr("Removing server %1 does not stop it or delete its data.").arg(sid);
}

QString MemberDialog::resultText() const {
    const zk::config::Server& server = change_->edit().server;
    if (kind_ == Kind::Add) return tr("Added server %1.").arg(server.sid);

    if (kind_ == Kind::Remove) {
        if (change_->isLab()) return tr("Removed server %1.").arg(server.sid);
        return tr("Removed server %1. Stop it, and remove it from your clients' connect strings.")
            .arg(server.sid);
    }

    if (server.role == zk::config::Role::Observer) return tr("Server %1 is now an observer.").arg(server.sid);
    return tr("Server %1 is now a participant.").arg(server.sid);
}

void MemberDialog::refresh() {
    preview_->setPreview(change_->preview());
    note_->setText(noteText());
    note_->setVisible(!note_->text().isEmpty());
    problem_->setText(change_->problem());
    problem_->setVisible(!problem_->text().isEmpty());
    if (change_->isApplying())
        formLock_.lock({fields_});
    else
        formLock_.unlock();
    authenticate_->setVisible(change_->needsAuthentication());
    cancel_->setText(change_->isApplying() ? tr("Close") : tr("Cancel"));
    apply_->setText(actionText());
    apply_->setEnabled(change_->canApply());
    layout()->activate();
    if (const int needed = heightForWidth(width()); needed > height()) resize(width(), needed);
}

void MemberDialog::confirm() {
    const QString action = withoutItsKey(actionText());
    confirmZnodeWrite(*this, health_.session(), kMembersZnode,
                      tr("Change the members of this production ensemble?"), action, [this] {
                          setFocus(); // Otherwise the focus passes to Cancel, which Enter would press.
                          change_->apply();
                      });
}

} // namespace viv
