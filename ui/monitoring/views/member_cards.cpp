#include "ui/monitoring/views/member_cards.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/labs/views/server_card.h"
#include "ui/monitoring/models/health_summary.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStyle>
#include <QVBoxLayout>

namespace viv {

MemberCard::MemberCard(QWidget* parent)
    : QFrame(parent), sign_(new StateSign(this)), id_(new QLabel(this)), state_(new ElidedLabel(this)),
      address_(new ElidedLabel(this)), zxid_(new ElidedLabel(this)) {
    setObjectName(QStringLiteral("card"));
    const QFont bold = inBold(font());
    id_->setFont(bold);
    state_->setFont(bold);
    address_->setFont(scaled(fixedFont(), 0.94));
    zxid_->setFont(scaled(fixedFont(), 0.88));
    makeQuiet(*zxid_);

    auto* head = new QHBoxLayout;
    head->setSpacing(6);
    head->addWidget(sign_);
    head->addWidget(id_);
    head->addWidget(state_, 1);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(10, 6, 8, 6);
    column->setSpacing(2);
    column->addLayout(head);
    column->addWidget(address_);
    column->addWidget(zxid_);
}

void MemberCard::setMember(const zk::health::Member& member) {
    const zk::trace::ServerState shape = memberShape(member.state);
    sign_->setState(shape, false);
    id_->setText(member.id ? QString::number(*member.id) : QString());
    id_->setVisible(member.id.has_value());
    state_->setText(memberStateText(member));
    setTextColour(*state_, withNeutralStates(themeOf(*this)).state(shape));

    address_->setText(memberAddressText(member));
    if (member.zxid)
        zxid_->setText(tr("zxid %1").arg(zxidText(*member.zxid)));
    else if (member.polled.ms != 0)
        zxid_->setText(tr("seen since %1").arg(momentText(member.since)));
    else
        zxid_->setText(QString());

    setToolTip(memberToolTip(member));
    setAccessibleName(tr("Server %1: %2").arg(member.id ? id_->text() : address_->text(), state_->text()));
    if (const bool leading = shape == zk::trace::ServerState::Leading;
        property("leading").toBool() != leading) {
        setProperty("leading", leading);
        style()->polish(this);
    }
}

MemberCards::MemberCards(QWidget* parent)
    : QFrame(parent), title_(new ElidedLabel(this)), responding_(new QLabel(this)),
      problem_(new QLabel(this)), operate_(new QPushButton(this)) {
    setObjectName(QStringLiteral("sidebar"));
    setAccessibleName(tr("Servers"));

    makeCaption(*title_);
    title_->setMinimumHeight(28); // This aligns it with the captions that have buttons.
    responding_->setObjectName(QStringLiteral("responding"));
    responding_->setWordWrap(true);
    problem_->setObjectName(QStringLiteral("worstFinding"));
    problem_->setWordWrap(true);
    problem_->setMinimumWidth(100); // A long path must not widen the sidebar.

    operate_->setObjectName(QStringLiteral("showInOperate"));
    makeLink(*operate_);
    connect(operate_, &QPushButton::clicked, this, &MemberCards::operateRequested);

    auto* content = new QWidget(this);
    content->setObjectName(QStringLiteral("cards"));
    auto* head = new QVBoxLayout;
    head->setContentsMargins(12, 8, 12, 0);
    head->setSpacing(2);
    head->addWidget(title_);
    head->addWidget(responding_);
    head->addWidget(problem_);

    auto* linkRow = new QHBoxLayout;
    linkRow->setContentsMargins(5, 0, 5, 4); // The link's own padding aligns its text with the labels.
    linkRow->addWidget(operate_, 0, Qt::AlignLeft);

    cardsColumn_ = new QVBoxLayout(content);
    cardsColumn_->setContentsMargins(12, 0, 12, 4);
    cardsColumn_->setSpacing(8);
    cardsColumn_->addStretch(1);
    auto* scroll = new QScrollArea(this);
    makeSeamless(*scroll);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setWidget(content);

    auto* column = makeInnerColumn(this, 0);
    column->addLayout(head);
    column->addLayout(linkRow);
    column->addWidget(scroll, 1);
}

void MemberCards::setHealth(EnsembleHealth* health) {
    if (health_) health_->disconnect(this);
    health_ = health;
    if (health != nullptr) connect(health, &EnsembleHealth::updated, this, &MemberCards::refresh);
    refresh();
}

void MemberCards::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    refresh();
}

void MemberCards::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) refresh();
}

void MemberCards::refresh() {
    if (!health_ || !isVisible()) return;
    const zk::health::Report& report = *health_->report();
    const HealthSummary summary = summarizeHealth(report);

    title_->setText(tr("ENSEMBLE · %1").arg(health_->session().name()));
    // A poll that waits for the SSH login has not reached its server.
    const bool isLoggingIn =
        health_->session().options().tunnel && !health_->session().connected() &&
        std::ranges::count(report.members, zk::health::State::Unknown, &zk::health::Member::state) > 0;
    responding_->setText(respondingText(isLoggingIn ? zk::health::Report() : report));
    // If no server responds, the worst finding already reports that.
    responding_->setVisible(summary.responding > 0 || summary.problems == 0);

    problem_->setVisible(summary.problems > 0);
    if (summary.problems > 0) problem_->setText(fromCore(report.findings.front().title));
    setTextColour(*problem_, healthColour(summary.level, themeOf(*this)));
    operate_->setText(summary.problems > 0 ? tr("Show %Ln problems", nullptr, summary.problems)
                                           : tr("Show health"));

    while (cards_.size() > report.members.size()) {
        delete cards_.back();
        cards_.pop_back();
    }
    for (std::size_t row = 0; row < report.members.size(); ++row) {
        if (row == cards_.size()) {
            cards_.push_back(new MemberCard(cardsColumn_->parentWidget()));
            cardsColumn_->insertWidget(int(row), cards_.back());
        }
        cards_[row]->setMember(report.members[row]);
    }
}

} // namespace viv
