#include "ui/operate/views/commands_page.h"

#include "base/error_message.h"
#include "health/command_risk.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/operate/views/commands_response.h"
#include "ui/operate/views/session_notice.h"

#include <QClipboard>
#include <QComboBox>
#include <QDateTime>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

// Fails if the command is already known to be refused for all of its recipients, so that the
// user is not asked to confirm it. Otherwise the monitor decides, after it has read each server's version.
static zk::Result<void> checkRecipients(const zk::health::Command& command,
                                        const std::vector<zk::health::Member>& members,
                                        const std::optional<zk::client::Address>& recipient) {
    zk::Result<void> safe;
    for (const zk::health::Member& member : members) {
        if (recipient && member.address != *recipient) continue;
        safe = zk::health::checkSafeToSend(command, member.product, member.version);
        if (safe || (member.version.empty() && zk::health::needsVersion(command))) return {};
    }
    return safe;
}

CommandsPage::CommandsPage(EnsembleHealth& health, QWidget* parent)
    : QWidget(parent), health_(health), kind_(new QComboBox(this)), command_(new QComboBox(this)),
      member_(new QComboBox(this)), send_(new QPushButton(tr("Send"), this)),
      settings_(new QPushButton(tr("Set the AdminServer port\u2026"), this)),
      copy_(new QPushButton(icon(QStringLiteral("copy")), tr("Copy"), this)), filter_(new QLineEdit(this)),
      description_(new ElidedLabel(this)),
      empty_(new QLabel(tr("Send a command to see the responses of the members side by side."), this)),
      question_(new Question(this)), notice_(new SessionNotice(this)), columns_(new QHBoxLayout) {
    setUpControls();
    arrange();
    offerCommands();

    connect(&health_, &EnsembleHealth::updated, this, [this] {
        if (isVisible()) refresh();
    });
    connect(kind_, &QComboBox::currentIndexChanged, this, &CommandsPage::offerCommands);
    connect(command_, &QComboBox::currentTextChanged, this, &CommandsPage::describe);
    connect(member_, &QComboBox::currentIndexChanged, question_, &Question::end);

    connect(command_->lineEdit(), &QLineEdit::returnPressed, this, &CommandsPage::submit);
    connect(send_, &QPushButton::clicked, this, &CommandsPage::submit);
    connect(settings_, &QPushButton::clicked, this, &CommandsPage::settingsRequested);
    connect(copy_, &QPushButton::clicked, this, &CommandsPage::copy);
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        for (ResponsePane* pane : responses_)
            pane->setFilter(text);
    });
}

void CommandsPage::setUpControls() {
    kind_->setObjectName(QStringLiteral("commandKind"));
    kind_->setAccessibleName(tr("Kind of command"));
    kind_->addItems({tr("Four-letter word"), tr("AdminServer")});

    command_->setObjectName(QStringLiteral("commandName"));
    command_->setAccessibleName(tr("Command"));
    command_->setEditable(true);
    command_->setInsertPolicy(QComboBox::NoInsert);
    command_->setMaxVisibleItems(20);

    member_->setObjectName(QStringLiteral("commandMember"));
    member_->setAccessibleName(tr("Member to send the command to"));
    member_->addItem(tr("All members"));
    for (QComboBox* box : {command_, member_}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(8);
    }

    send_->setObjectName(QStringLiteral("commandSend"));
    makePrimary(*send_);
    settings_->setObjectName(QStringLiteral("commandSettings"));
    copy_->setObjectName(QStringLiteral("commandCopy"));
    copy_->setToolTip(tr("Copy the matching lines of all responses."));
    copy_->setEnabled(false);

    filter_->setObjectName(QStringLiteral("commandFilter"));
    filter_->setAccessibleName(tr("Filter the lines"));
    filter_->setPlaceholderText(tr("Filter the lines"));
    filter_->setClearButtonEnabled(true);
    filter_->lower(); // Makes it the first line edit, which Ctrl+F focuses.

    description_->setObjectName(QStringLiteral("commandDescription"));
    makeQuiet(*description_);
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    makeQuiet(*empty_);
}

void CommandsPage::arrange() {
    auto* bar = new QHBoxLayout;
    bar->addWidget(kind_);
    bar->addWidget(command_, 3);
    bar->addWidget(member_, 4);
    bar->addWidget(send_);
    bar->addSpacing(8);
    bar->addWidget(filter_, 3);
    bar->addWidget(copy_);

    auto* below = new QHBoxLayout;
    below->addWidget(description_, 1);
    below->addWidget(settings_);

    auto* area = new QScrollArea(this);
    auto* content = new QWidget(area);
    content->setObjectName(QStringLiteral("panel")); // For the style sheet.
    content->setLayout(columns_);
    columns_->setContentsMargins(0, 0, 0, 0);
    columns_->setSpacing(12);
    columns_->addWidget(empty_);
    area->setWidget(content);
    makeSeamless(*area);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addLayout(bar);
    column->addLayout(below);
    column->addWidget(question_);
    column->addWidget(notice_);
    column->addWidget(area, 1);
    chainTabOrder({send_, filter_, copy_});
}

void CommandsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void CommandsPage::refresh() {
    const std::vector<zk::health::Member>& reported = health_.report()->members;
    // The product is unknown while a member is down, so the page keeps a dialect that it has seen.
    for (const zk::health::Member& member : reported)
        if (dialect_.hasZooKeeperWords && !member.dialect().hasZooKeeperWords) {
            dialect_ = member.dialect();
            offerCommands();
        }
    settings_->setVisible(command().kind == zk::health::Command::Kind::AdminServer &&
                          !health_.options().adminPort);

    std::vector<zk::health::MemberInfo> members;
    for (const zk::health::MemberInfo& member : reported)
        members.push_back(member);
    // A chosen member that has left stays in the list, so that its command does not go to all members.
    const std::optional<zk::client::Address> chosen = target();
    if (chosen && std::ranges::count(members, *chosen, &zk::health::MemberInfo::address) == 0)
        members.push_back(members_[std::size_t(member_->currentIndex()) - 1]);
    if (members == members_) return;
    members_ = std::move(members);
    while (member_->count() > 1)
        member_->removeItem(1);
    for (const zk::health::MemberInfo& member : members_) {
        member_->addItem(commandTargetText(member));
        if (member.address == chosen) member_->setCurrentIndex(member_->count() - 1);
    }
}

void CommandsPage::offerCommands() {
    const bool isWord = command().kind == zk::health::Command::Kind::Word;
    command_->clear();
    command_->addItems(serverCommandNames(command().kind, dialect_));
    command_->setCurrentIndex(
        command_->findText(isWord ? QStringLiteral("srvr") : QStringLiteral("server_stats")));
    settings_->setVisible(!isWord && !health_.options().adminPort);
    describe();
}

void CommandsPage::describe() {
    question_->end();
    notice_->setText({});
    description_->setText(serverCommandDescription(command()));
}

zk::health::Command CommandsPage::command() const {
    using Kind = zk::health::Command::Kind;
    return {kind_->currentIndex() == 0 ? Kind::Word : Kind::AdminServer,
            command_->currentText().trimmed().toStdString()};
}

std::optional<zk::client::Address> CommandsPage::target() const {
    if (member_->currentIndex() <= 0) return std::nullopt;
    return members_[std::size_t(member_->currentIndex()) - 1].address;
}

// Returns true if the command may be sent now. Otherwise shows the reason.
bool CommandsPage::isAllowed(const zk::health::Command& wanted) {
    auto allowed = checkCommandSyntax(wanted);
    if (allowed && wanted.kind == zk::health::Command::Kind::AdminServer && !health_.options().adminPort)
        allowed = translatedError(tr("The port of the AdminServer is not set. It is usually 8080."));
    if (allowed) allowed = checkRecipients(wanted, health_.report()->members, target());
    if (allowed && health_.session().readOnly() &&
        zk::health::riskOf(wanted) == zk::health::CommandRisk::ChangesState)
        allowed = translatedError(
            tr("“%1” was not sent, because it may change the server and this connection is read-only. "
               "Unlock the connection first.")
                .arg(fromUtf8(wanted.name)));
    notice_->setText(errorText(allowed));
    return allowed.has_value();
}

void CommandsPage::submit() {
    using zk::health::CommandRisk;
    const zk::health::Command wanted = command();
    const std::optional<zk::client::Address> member = target();
    const CommandRisk risk = zk::health::riskOf(wanted);
    if (risk == CommandRisk::None) return send(wanted, member);
    if (!isAllowed(wanted)) return;

    const QString name = fromUtf8(wanted.name);
    const QString question = member ? tr("Send %1 to %2?").arg(name, member_->currentText())
                                    : tr("Send %1 to all members?").arg(name);
    QString warning;
    if (risk == CommandRisk::Expensive)
        warning = tr("This command can stall a server that has many watches or sessions.");
    else if (description_->text().isEmpty())
        warning = tr("The console does not know this command. It may change the server.");
    else
        warning = tr("This command changes the server.");

    question_->ask(
        oneAfterTheOther({health_.session().describe(question), warning}),
        tr("Send %1").arg(withoutKeys(name.left(40))), [this, wanted, member] { send(wanted, member); },
        Question::Focus::Takes);
}

void CommandsPage::send(const zk::health::Command& wanted, const std::optional<zk::client::Address>& member) {
    if (!isAllowed(wanted)) return; // The connection may have been locked during the confirmation.

    qDeleteAll(std::exchange(responses_, {}));
    request_ = tr("%1 at %2").arg(fromUtf8(wanted.name), momentText({QDateTime::currentMSecsSinceEpoch()}));
    for (const zk::health::MemberInfo& each : members_)
        if (!member || each.address == *member) responseOf(each);

    const int current = ++sent_;
    const auto take = [this, current](zk::health::Reply reply) {
        if (current != sent_) return;
        ResponsePane& pane = responseOf(reply.member);
        pane.setReply(std::move(reply));
    };
    const auto finish = [this, current] {
        if (current != sent_) return;
        for (ResponsePane* pane : responses_)
            if (pane->isWaiting()) pane->setReply({{}, {}, zk::Core::tr("No response."), {}});
    };
    health_.monitor().send(wanted, member, guarded(this, take), guarded(this, finish));
}

// Returns the member's pane, and adds it if there is none.
ResponsePane& CommandsPage::responseOf(const zk::health::MemberInfo& member) {
    const auto found = std::ranges::find(responses_, member.address, &ResponsePane::address);
    if (found != responses_.end()) return **found;

    auto* pane = new ResponsePane(member, request_, this);
    pane->setFilter(filter_->text());
    responses_.push_back(pane);
    columns_->addWidget(pane, 1);
    pane->show();
    empty_->hide();
    copy_->setEnabled(true);

    // The panes scroll together, so that the same lines stay side by side.
    connect(&pane->scrollBar(), &QScrollBar::valueChanged, this, [this](int line) {
        if (scrolling_) return;
        const QScopedValueRollback guard(scrolling_, true);
        for (const ResponsePane* each : responses_)
            each->scrollBar().setValue(line);
    });
    return *pane;
}

void CommandsPage::copy() {
    QStringList all;
    for (const ResponsePane* pane : responses_)
        all += pane->asText();
    QGuiApplication::clipboard()->setText(all.join(QLatin1Char('\n')));
}

} // namespace viv
