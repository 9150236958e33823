#include "ui/operate/views/logs_page.h"

#include "ui/bridge/text.h"
#include "ui/chart/views/history_plot.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/history/views/directory_progress.h"
#include "ui/monitoring/views/finding_cards.h"

#include <QClipboard>
#include <QDateTime>
#include <QFileDialog>
#include <QGridLayout>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QScrollArea>
#include <QTimeZone>

namespace viv {
namespace {

// To find its preferred size, a QLabel wraps its whole text at several widths. The page needs only the height
// for its own width.
class LogText : public QLabel {
  public:
    using QLabel::QLabel;

    QSize sizeHint() const override { return {minimumWidth(), fontMetrics().height()}; }
    QSize minimumSizeHint() const override { return sizeHint(); }
};

QLabel* makeLogText(const char* name, QWidget* parent) {
    auto* label = new LogText(parent);
    label->setObjectName(QLatin1String(name));
    label->setWordWrap(true);
    label->setMinimumWidth(160); // A long path must not widen the page.
    label->setAlignment(Qt::AlignTop);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

// Returns one line for each of the last items.
template <class Item, class Text>
QString latestLogItems(const std::vector<Item>& items, const Text& textOf) {
    constexpr std::size_t kShown = 200;
    const std::size_t omitted = items.size() - std::min(items.size(), kShown);
    QStringList lines;
    if (items.empty()) lines += LogsPage::tr("The logs show none.");
    if (omitted > 0) lines += LogsPage::tr("Earlier entries not shown: %L1").arg(omitted);
    for (std::size_t index = omitted; index < items.size(); ++index)
        lines += fromCore(textOf(items[index]));
    return lines.join(u'\n');
}

} // namespace

LogsPage::LogsPage(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("page"));
    setAccessibleName(tr("Server logs"));
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(makeHeader());

    auto* content = new QFrame(this);
    content->setObjectName(QStringLiteral("page"));
    progress_ = new DirectoryProgress(content);
    hint_ = makeLogText("logsHint", content);
    makeQuiet(*hint_);
    auto* body = new QVBoxLayout(content);
    body->setContentsMargins(20, 0, 20, 12);
    body->addWidget(progress_);
    body->addWidget(hint_);
    body->addWidget(makeResult());
    body->addStretch(1);

    auto* scroll = new QScrollArea(this);
    makeSeamless(*scroll);
    scroll->setWidget(content);
    column->addWidget(scroll, 1);

    connect(&analysis_, &LogAnalysis::changed, this, &LogsPage::refresh);
    connect(&analysis_.task(), &BackgroundTask::progressChanged, this, [this] {
        progress_->setProgress(analysis_.task().progress());
        if (analysis_.task().isRunning()) clear_->show();
    });
    setTarget(nullptr, std::nullopt);
    refresh();
}

QLayout* LogsPage::makeHeader() {
    auto* title = new QLabel(tr("Server logs"), this);
    title->setFont(inBold(scaled(font(), 1.35)));
    names_ = new ElidedLabel(this);
    names_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*names_);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(20, 10, 20, 4);
    row->setSpacing(8);
    row->addWidget(title);
    row->addWidget(names_, 1);

    const auto addButton = [this, row](const char* name, const QString& text,
                                       const std::function<void()>& run) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        connect(button, &QPushButton::clicked, this, run);
        row->addWidget(button);
        return button;
    };
    replay_ = addButton("replayLogs", tr("Replay"), [this] { replay(); });
    replay_->setToolTip(tr("Watch a logged election in Classroom"));
    clear_ = addButton("clearLogs", tr("Close logs"), [this] { analysis_.clear(); });
    fetch_ = addButton("fetchLogs", tr("Fetch recent logs"), [this] {
        if (finder_ && target_) analysis_.fetch(finder_, *target_);
    });
    setFocusProxy(addButton("addLogs", tr("Add logs…"), [this] { askForFiles(); }));
    addButton("pasteLog", tr("Paste log"), [this] { paste(); });
    return row;
}

QWidget* LogsPage::makeResult() {
    result_ = new QWidget(this);
    servers_ = makeLogText("logServers", result_);
    findings_ = new FindingCards(result_);
    summary_ = makeLogText("logSummary", result_);
    summary_->setFont(inBold(font()));
    notes_ = makeLogText("logNotes", result_);
    makeQuiet(*notes_);
    states_ = new HistoryPlot(result_);
    states_->setAccessibleName(tr("States of the servers over time"));
    states_->setFocusPolicy(Qt::NoFocus);
    leaders_ = makeLogText("logLeaders", result_);
    events_ = makeLogText("logEvents", result_);

    auto* lists = new QGridLayout;
    lists->setVerticalSpacing(4);
    int place = 0;
    for (const auto& [title, list] : {std::pair(tr("EVENTS"), events_), {tr("LEADERS"), leaders_}}) {
        auto* caption = new QLabel(title, result_);
        makeCaption(*caption);
        lists->addWidget(caption, 0, place);
        lists->addWidget(list, 1, place);
        lists->setColumnStretch(place++, list == events_ ? 2 : 1);
    }

    auto* column = makeInnerColumn(result_, 10);
    for (QWidget* part : std::initializer_list<QWidget*>{findings_, summary_, servers_, states_})
        column->addWidget(part);
    column->addLayout(lists);
    column->addWidget(notes_);
    return result_;
}

void LogsPage::setTarget(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder,
                         std::optional<zk::client::Target> target) {
    finder_ = std::move(finder);
    target_ = std::move(target);
    fetch_->setVisible(finder_ && target_);
    if (target_) fetch_->setToolTip(fromUtf8(toString(*target_)));
}

void LogsPage::noteEarlierLogs() {
    if (analysis_.explanation() == nullptr) return;

    hint_->setText(
        tr("These logs were added earlier. If they belong to another ensemble, click Close logs first."));
    hint_->show();
}

void LogsPage::askForFiles() {
    auto* dialog = new QFileDialog(this, tr("Server logs"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, &analysis_, &LogAnalysis::addPaths);
    dialog->open();
}

void LogsPage::paste() {
    QStringList paths;
    if (const QMimeData* copied = QGuiApplication::clipboard()->mimeData())
        for (const QUrl& url : copied->urls())
            if (url.isLocalFile()) paths += url.toLocalFile();

    if (paths.isEmpty())
        analysis_.addText(QGuiApplication::clipboard()->text());
    else
        analysis_.addPaths(paths);
}

void LogsPage::keyPressEvent(QKeyEvent* event) {
    if (!event->matches(QKeySequence::Paste)) return QFrame::keyPressEvent(event);
    if (!event->isAutoRepeat()) paste();
}

void LogsPage::replay() {
    if (analysis_.explanation() == nullptr || analysis_.explanation()->elections.empty()) return;

    auto* menu = new QMenu(this);
    connect(menu, &QMenu::aboutToHide, menu, &QObject::deleteLater);
    for (const zk::explain::Election& election : analysis_.explanation()->elections) {
        // The recording is named by the time alone, because its name outlasts a change of language.
        const QString name = fromCore(election.title.values().front());
        const auto recorded = std::make_shared<const zk::recording::Recorded>(recordingOf(election));
        menu->addAction(fromCore(election.title), this,
                        [this, recorded, name] { Q_EMIT replayRequested(recorded, name); });
    }

    if (menu->actions().size() > 1) return menu->popup(replay_->mapToGlobal(replay_->rect().bottomLeft()));
    menu->deleteLater();
    menu->actions().front()->trigger();
}

void LogsPage::refresh() {
    const zk::explain::Explanation* const explanation = analysis_.explanation();
    progress_->setProblem(fromCore(analysis_.problem()));
    names_->setText(listed(analysis_.names()));
    hint_->setText(tr("To find the cause of a problem, drop, open or paste the text logs of one or more "
                      "servers or clients. An excerpt is often enough. The logs stay on this computer."));
    hint_->setVisible(explanation == nullptr);
    result_->setVisible(explanation != nullptr);
    clear_->setVisible(explanation != nullptr);
    replay_->setVisible(explanation != nullptr && !explanation->elections.empty());
    if (explanation == nullptr) return;

    findings_->setExplanation(*explanation);
    findings_->setVisible(!explanation->diagnoses.empty());
    summary_->setText(fromCore(explanation->summary));

    QStringList servers, notes;
    for (const zk::explain::ServerSummary& server : explanation->servers)
        servers += fromCore(server.text);
    if (!explanation->omissions.empty())
        servers += fromCore(zk::explain::omissionsText(explanation->omissions));
    servers_->setText(servers.join(u'\n'));

    for (const auto* const sentences : {&explanation->harmless, &explanation->notes})
        for (const zk::Sentence& note : *sentences)
            notes += fromCore(note);
    notes_->setText(notes.join(u'\n'));
    notes_->setVisible(!notes.isEmpty());

    events_->setText(latestLogItems(explanation->events, zk::explain::eventText));
    leaders_->setText(latestLogItems(explanation->leaders, zk::explain::leaderText));
    showStates(explanation->states);
}

// The plot labels its axis in local time, but must show the times as they appear in the logs.
void LogsPage::showStates(zk::health::MetricHistory states) {
    states_->setVisible(!states.members.empty());
    if (states.members.empty()) return;

    const auto makeLocal = [](zk::WallTime& time) {
        const QDateTime logged = QDateTime::fromMSecsSinceEpoch(time.ms, QTimeZone::utc());
        if (const QDateTime local(logged.date(), logged.time()); local.isValid())
            time.ms = local.toMSecsSinceEpoch();
    };
    makeLocal(states.from);
    makeLocal(states.to);
    states.to.ms = std::max(states.to.ms, states.from.ms + 1);
    for (zk::health::MemberHistory& member : states.members) {
        for (zk::health::StatePhase& phase : member.phases) {
            makeLocal(phase.from);
            makeLocal(phase.to);
        }
    }

    states_->setFixedHeight(zoomed(24) * int(states.members.size() + 1));
    states_->displayStates(std::make_shared<const zk::health::MetricHistory>(std::move(states)));
}

} // namespace viv
