#include "ui/labs/views/server_card.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/cut_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QStyle>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

using zk::ensemble::ServerView;
using zk::ensemble::Verb;
using zk::trace::ServerState;

namespace {
constexpr int kButtonWidth = 22, kApartFromCrash = 4;
}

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
    paintState(painter, QRectF(rect()).adjusted(1, 1, -1, -1), state_, inferred_, themeOf(*this),
               breathing ? breath_.currentValue().toDouble() : 0);
}

ServerCard::ServerCard(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("card"));
    setFocusPolicy(Qt::StrongFocus);
    auto* column = new QVBoxLayout(this);
    column->addWidget(makeHead());
    brief_ = new CutLabel(this);
    brief_->setObjectName(QStringLiteral("brief"));
    brief_->setFont(scaled(fixedFont(), 0.88));
    makeQuiet(*brief_);
    column->addWidget(brief_);
    facts_ = makeFacts();
    column->addWidget(facts_);
    problem_ = new QLabel(this);
    makeProblemText(*problem_);
    problem_->hide();
    column->addWidget(problem_);
    faults_ = new CutLabel(this);
    faults_->setObjectName(QStringLiteral("serverFaults"));
    faults_->setProperty("fault", true);
    faults_->hide();
    column->addWidget(faults_);
    setSmall(false);
}

QWidget* ServerCard::makeHead() {
    auto* head = new QWidget(this);
    sign_ = new StateSign(head);
    sid_ = new QLabel(head);
    word_ = new QLabel(head);
    const QFont bold = inBold(word_->font());
    sid_->setFont(bold);
    word_->setFont(bold);
    start_ = button(Verb::Start, QStringLiteral("play"), tr("Start"));
    pause_ = button(Verb::Pause, QStringLiteral("pause"), tr("Pause or resume"));
    pause_->setCheckable(true);
    // The button follows the server's state, not the click.
    connect(pause_, &QToolButton::clicked, this, [this] { pause_->setChecked(paused_); });
    stop_ = button(Verb::Stop, QStringLiteral("stop"), tr("Stop"));
    restart_ = button(Verb::Restart, QStringLiteral("restart"), tr("Restart"));
    crash_ = button(Verb::Crash, QStringLiteral("crash"), tr("Crash (like kill -9)"));
    auto* row = makeInnerRow(head, 6);
    row->addWidget(sign_);
    row->addWidget(sid_);
    row->addWidget(word_, 1);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(0);
    for (QToolButton* each : {start_, pause_, stop_, restart_, crash_})
        buttons->addWidget(each);
    buttons->insertSpacing(int(buttons->count()) - 1, kApartFromCrash);
    row->addLayout(buttons);
    return head;
}

QWidget* ServerCard::makeFacts() {
    auto* facts = new QWidget(this);
    progress_ = new QLabel(facts);
    progress_->setFont(scaled(fixedFont(), 0.94));
    ports_ = new QLabel(facts);
    ports_->setFont(scaled(fixedFont(), 0.88));
    makeQuiet(*ports_);
    auto* copy = makeIconButton(QStringLiteral("copy"), tr("Copy this server's address"), facts);
    connect(copy, &QToolButton::clicked, this, &ServerCard::copyAddress);
    folder_ = makeIconButton(QStringLiteral("folder"), tr("Open this server's directory"), facts);
    connect(folder_, &QToolButton::clicked, this, &ServerCard::openFolder);
    auto* text = new QVBoxLayout;
    text->setSpacing(2);
    text->addWidget(progress_);
    text->addWidget(ports_);
    auto* row = makeInnerRow(facts, 0);
    row->addLayout(text, 1);
    row->addWidget(copy, 0, Qt::AlignBottom);
    row->addWidget(folder_, 0, Qt::AlignBottom);
    return facts;
}

QToolButton* ServerCard::button(Verb verb, const QString& iconName, const QString& text) {
    auto* made = new QToolButton(this);
    made->setIcon(icon(iconName));
    made->setToolTip(text);
    made->setProperty("verb", text);
    made->setFixedWidth(kButtonWidth);
    connect(made, &QToolButton::clicked, this,
            [this, verb] { Q_EMIT asked(verb == Verb::Pause && paused_ ? Verb::Resume : verb); });
    return made;
}

void ServerCard::setServer(const ServerView& server) {
    const QString sid = QString::number(server.sid), word = stateWord(server.state);
    progress_->setText(tr("epoch %1   zxid %2").arg(server.epoch).arg(zxidText(server.zxid)));
    brief_->setText(tr("port %1   zxid %2").arg(server.clientPort).arg(zxidText(server.zxid)));
    progress_->setToolTip(fromUtf8(zk::hex(server.zxid)));
    setToolTip(tr("Server %1, %2\n%3\nClient port %4\nDouble-click for details")
                   .arg(sid, word, progress_->text())
                   .arg(server.clientPort));
    ServerView lasting = server; // zxids move on ten times a second
    lasting.zxid = {};
    if (lasting == shown_) return;
    shown_ = lasting;
    sign_->setState(server.state, server.inferred);
    sid_->setText(sid);
    word_->setText(word);
    colour();
    ports_->setText(QStringLiteral("%1\u2002\u00b7\u2002%2\u2002\u00b7\u2002%3%4")
                        .arg(server.clientPort)
                        .arg(server.quorumPort)
                        .arg(server.electionPort)
                        .arg(!server.isMember  ? tr("   not a member")
                             : server.observer ? tr("   observer")
                                               : QString()));
    ports_->setToolTip(tr("Client port %1, quorum port %2, election port %3")
                           .arg(server.clientPort)
                           .arg(server.quorumPort)
                           .arg(server.electionPort));
    problem_->setText(fromCore(server.problem));
    problem_->setVisible(!server.problem.empty());
    folder_->setVisible(!server.directory.empty());
    setAccessibleName(tr("Server %1: %2").arg(sid, word));

    const bool down = !zk::ensemble::isRunning(server.state);
    paused_ = server.state == ServerState::Paused;
    start_->setEnabled(down);
    for (QToolButton* each : {pause_, stop_, restart_, crash_})
        each->setEnabled(!down);
    pause_->setChecked(paused_);
    for (QToolButton* each : {start_, pause_, stop_, restart_, crash_})
        each->setAccessibleName(tr("%1, server %2").arg(each->property("verb").toString(), sid));
    setProperty("leading", server.state == ServerState::Leading);
    style()->polish(this);
}

void ServerCard::setFaults(const QString& labels) {
    faults_->setText(labels);
    faults_->setVisible(!labels.isEmpty());
    setAccessibleDescription(labels);
}

void ServerCard::colour() {
    const QColor colour = themeOf(*this).state(shown_.state);
    QPalette coloured = word_->palette();
    coloured.setColor(QPalette::WindowText, colour);
    word_->setPalette(coloured);
    word_->setStyleSheet(QStringLiteral("color: %1").arg(colour.name()));
}

void ServerCard::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && shown_.sid != 0) colour();
}

void ServerCard::setSmall(bool small) {
    facts_->setVisible(!small);
    brief_->setVisible(small);
    layout()->setSpacing(small ? 0 : 4);
    layout()->setContentsMargins(12, small ? 0 : 8, 8, small ? 2 : 8);
}

int ServerCard::wholeHeight() const {
    const int problem = problem_->isHidden() ? 0 : problem_->heightForWidth(width()) + 4;
    const int faults = faults_->isHidden() ? 0 : faults_->sizeHint().height() + 4;
    return sign_->parentWidget()->sizeHint().height() + facts_->sizeHint().height() + problem + faults + 22;
}

void ServerCard::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) Q_EMIT pageAsked();
}

void ServerCard::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT pageAsked();
    else
        QFrame::keyPressEvent(event);
}

void ServerCard::contextMenuEvent(QContextMenuEvent* event) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setDefaultAction(menu->addAction(tr("&Open server details…"), this, &ServerCard::pageAsked));
    menu->addAction(icon(QStringLiteral("copy")), tr("&Copy address"), this, &ServerCard::copyAddress);
    menu->addAction(icon(QStringLiteral("folder")), tr("Open &directory"), this, &ServerCard::openFolder)
        ->setEnabled(!folder_->isHidden());
    Q_EMIT faultActionsRequested(menu);
    menu->addSeparator();
    menu->addAction(icon(QStringLiteral("trash")), tr("&Remove server…"), this, &ServerCard::removeAsked)
        ->setEnabled(removable_);
    menu->popup(event->globalPos());
}

} // namespace viv
