#include "ui/labs/views/server_card.h"

#include "health/chart.h"
#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/labs/views/server_menu.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace viv {

using zk::ensemble::ServerView;
using zk::trace::ServerState;

StateSign::StateSign(QWidget* parent) : QWidget(parent) {
    setFixedSize(18, 18);
    breath_.setStartValue(0.0);
    breath_.setKeyValueAt(0.5, 1.0);
    breath_.setEndValue(0.0);
    breath_.setDuration(1600);
    breath_.setLoopCount(-1);
    connect(&breath_, &QVariantAnimation::valueChanged, this, [this] { update(); });
}

void StateSign::setState(ServerState state, bool inferred) {
    state_ = state;
    inferred_ = inferred;
    if (state != ServerState::Looking || !moves(*this))
        breath_.stop();
    else if (breath_.state() != QAbstractAnimation::Running)
        breath_.start();
    update();
}

void StateSign::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const bool breathing = breath_.state() == QAbstractAnimation::Running;
    paintState(painter, QRectF(rect()).adjusted(1, 1, -1, -1), state_, inferred_,
               withNeutralStates(themeOf(*this)), breathing ? breath_.currentValue().toDouble() : 0);
}

ServerCard::ServerCard(OpenLab& lab, zk::Sid sid, QWidget* parent)
    : QFrame(parent), sign_(new StateSign(this)), menu_(new ServerMenu(lab, sid, *this)),
      word_(new QLabel(this)), brief_(new ElidedLabel(this)), problem_(new QLabel(this)),
      faults_(new ElidedLabel(this)), button_(new QPushButton(this)) {
    setObjectName(QStringLiteral("card"));
    setFocusPolicy(Qt::StrongFocus);
    auto* number = new QLabel(QString::number(sid), this);
    number->setFont(inBold(font()));
    word_->setFont(number->font());
    brief_->setObjectName(QStringLiteral("brief"));
    brief_->setFont(scaled(font(), 0.88));
    makeQuiet(*brief_);
    makeProblemText(*problem_);
    faults_->setObjectName(QStringLiteral("serverFaults"));
    faults_->setProperty("fault", true);
    faults_->hide();
    button_->installEventFilter(this);
    connect(button_, &QPushButton::clicked, this, [this] {
        CommandAction& command = menu_->mainCommand(shown_.state);
        command.refresh();
        command.trigger();
    });
    auto* more = makeIconButton(QStringLiteral("more"), tr("Commands for server %1").arg(sid), this);
    more->setPopupMode(QToolButton::InstantPopup);
    more->setMenu(menu_);
    auto* grid = new QGridLayout(this);
    const int margin = lab.servers().rowCount() > 5 ? 1 : 6;
    grid->setContentsMargins(12, margin, 4, margin);
    grid->setHorizontalSpacing(4);
    grid->setVerticalSpacing(margin / 2);
    grid->setColumnStretch(2, 1);
    grid->addWidget(sign_, 0, 0);
    grid->addWidget(number, 0, 1);
    grid->addWidget(word_, 0, 2);
    grid->addWidget(brief_, 1, 0, 1, -1);
    grid->addWidget(button_, 0, 3);
    grid->addWidget(more, 0, 4);
    grid->addWidget(problem_, 2, 0, 1, -1);
    grid->addWidget(faults_, 3, 0, 1, -1);
}

void ServerCard::setServer(const ServerView& server) {
    const bool hasPosition = hasReportedPosition(server);
    brief_->setText(hasPosition ? tr("port %1  epoch %2  zxid %3")
                                      .arg(server.clientPort)
                                      .arg(server.epoch)
                                      .arg(fromUtf8(zk::health::zxidLabel(server.zxid)))
                                : tr("port %1").arg(server.clientPort));

    ServerView lasting = server; // zxids move on ten times a second
    lasting.zxid = {};
    if (lasting == shown_) return;
    shown_ = lasting;
    sign_->setState(server.state, server.inferred);
    word_->setText(stateWord(server.state));
    colour();
    setAccessibleName(tr("Server %1: %2").arg(server.sid).arg(word_->text()));
    setToolTip(tr("%1, epoch %2\nClient port %3, quorum port %4, election port %5\nDouble-click for details")
                   .arg(server.observer ? tr("Observer") : tr("Voting server"))
                   .arg(hasPosition ? QString::number(server.epoch) : tr("unknown"))
                   .arg(server.clientPort)
                   .arg(server.quorumPort)
                   .arg(server.electionPort));
    problem_->setText(server.problem || server.isMember ? fromCore(server.problem) : tr("not a member"));
    problem_->setVisible(!problem_->text().isEmpty());
    button_->setText(menu_->mainCommand(server.state).text());
    button_->setAccessibleName(tr("%1, server %2").arg(button_->text()).arg(server.sid));
}

void ServerCard::setFaults(const QString& labels) {
    faults_->setText(labels);
    faults_->setVisible(!labels.isEmpty());
    setAccessibleDescription(labels);
}

void ServerCard::colour() {
    setTextColour(*word_, withNeutralStates(themeOf(*this)).state(shown_.state));
}

void ServerCard::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && shown_.sid != 0) colour();
}

void ServerCard::paintEvent(QPaintEvent* event) {
    QFrame::paintEvent(event);
    QPainter(this).fillRect(0, 6, 3, height() - 12, themeOf(*this).lineOf(shown_.sid));
}

// The second click of a double click on Start must not stop the server again.
bool ServerCard::eventFilter(QObject*, QEvent* event) {
    return event->type() == QEvent::MouseButtonDblClick;
}

void ServerCard::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) Q_EMIT menu_->detailsRequested();
}

void ServerCard::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT menu_->detailsRequested();
    else
        QFrame::keyPressEvent(event);
}

void ServerCard::contextMenuEvent(QContextMenuEvent* event) {
    menu_->popup(event->globalPos());
}

} // namespace viv
