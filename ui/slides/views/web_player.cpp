#include "ui/slides/views/web_player.h"

#include "ui/bridge/error_text.h"

#include <QJsonValue>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace viv {

namespace {

constexpr SlideWalk::Sampling kPageSampling{SlideWalk::ScreenTime(80), 60, 400};
constexpr std::array kPageDiagramSizes{QSize(1040, 420), QSize(540, 760)};
// The reader of a recording chooses among these views. A lesson's step has its own. The chart needs the same
// room as the votes.
constexpr std::array kPageViews{View::Votes, View::Logs, View::Timeline, View::Votes};
constexpr std::array kPageViewNames{"votes", "logs", "timeline", "chart"};
constexpr std::size_t kPageChartView = 3;

// Returns the size at which to lay out a diagram. The page scales a larger diagram down.
QSizeF pageDiagramSize(const DiagramInput& input, QSizeF usual) {
    if (input.captioned) usual.rheight() += 100;
    const QSizeF least = minimumDiagramSize(input, usual);
    return usual * std::max({1.0, least.width() / usual.width(), least.height() / usual.height()});
}

QJsonObject questionAsJson(const SlideQuestion& question) {
    return {{QStringLiteral("ask"), question.ask},
            {QStringLiteral("why"), question.why},
            {QStringLiteral("answers"), QJsonArray::fromStringList(question.answers)},
            {QStringLiteral("keys"), QJsonArray::fromStringList(question.keys)},
            {QStringLiteral("right"), int(question.right)}};
}

} // namespace

WebPlayer::WebPlayer(std::unique_ptr<SlideWalk> walk, QString file, CourseLinks links,
                     std::unique_ptr<ExportedChart> chart)
    : walk_(std::move(walk)), file_(std::move(file)), links_(std::move(links)), chart_(std::move(chart)) {}

std::size_t WebPlayer::viewCount() const {
    if (walk_->isLesson()) return 1;
    return chart_ ? kPageViews.size() : kPageChartView;
}

void WebPlayer::render() {
    if (const auto allowed = WebPage::checkReplaceable(file_, false); !allowed)
        return Q_EMIT finished(allowed);
    connect(walk_.get(), &SlideWalk::reached, this, &WebPlayer::add);
    connect(walk_.get(), &SlideWalk::progressed, this, &WebPlayer::progressed);
    connect(walk_.get(), &SlideWalk::finished, this, &WebPlayer::finish);
    walk_->includeExercise();
    walk_->start(kPageSampling);
}

void WebPlayer::add(const SlideWalk::Stop& stop) {
    using enum SlideWalk::Stop::Kind;
    steps_.resize(stop.step + 1);
    Step& step = steps_.back();
    if (stop.kind == Playing || stop.kind == End) step.samples.append(sample(stop));
    if (stop.kind == End || stop.kind == Answer) step.texts = stepTexts();
    if (frames_.size() <= kMaxMegabytes * 1000 * 1000) return;
    walk_->cancel();
    Q_EMIT finished(translatedError(
        tr("The HTML page would be larger than %1 MB. Use fewer steps or notes.").arg(kMaxMegabytes)));
}

QJsonObject WebPlayer::sample(const SlideWalk::Stop& stop) {
    QJsonArray frames, status, descriptions;
    Duration elapsed{};
    page_.inEachLanguage([&] {
        DiagramInput input = walk_->diagramInput();
        input.captioned = !input.lesson; // The page reflows a lesson's text, and its answers are buttons.
        elapsed = input.moment - input.recording.start();
        for (std::size_t view = 0; view < viewCount(); ++view) {
            if (!walk_->isLesson()) input.view = kPageViews[view];
            input.showsChart = view == kPageChartView;
            status.append(frames_.addText(statusOf(input)));

            QString description;
            for (const QSize size : kPageDiagramSizes) {
                Frame frame = layOutDiagram(input, pageDiagramSize(input, size));
                if (chart_) chart_->addTo(frame, input);
                frames.append(frames_.add(frame));
                // A screen reader cannot keep up with playback, so only the end of a step is described.
                if (stop.kind != SlideWalk::Stop::Kind::Playing) description = frame.description;
            }
            descriptions.append(frames_.addText(description));
        }
    });

    const double milliseconds = std::chrono::duration<double, std::milli>(elapsed).count();
    return {{QStringLiteral("ms"), qint64(stop.start.count())},
            {QStringLiteral("at"), std::round(milliseconds * 100) / 100},
            {QStringLiteral("frames"), frames},
            {QStringLiteral("status"), status},
            {QStringLiteral("description"), descriptions}};
}

// Returns the texts of an exercise's task, or of one step of its solution.
QJsonObject WebPlayer::exerciseTexts(const SlideStep& step) const {
    const SlideExercise& exercise = step.exercise.value();
    const QString action = walk_->solutionText();
    const bool isTask = action.isEmpty();
    const QString heading = isTask ? step.title : action;
    const QString note = isTask || exercise.isSolved() ? exercise.note : QString();

    const QJsonObject progress{{QStringLiteral("isTask"), isTask},
                               {QStringLiteral("goals"), QJsonArray::fromStringList(exercise.goals)},
                               {QStringLiteral("met"), int(exercise.met)}};
    return {{QStringLiteral("title"), isTask ? tr("Exercise") : tr("Solution")},
            {QStringLiteral("playing"), heading},
            {QStringLiteral("caption"), note.isEmpty() ? heading : heading + u'\n' + note},
            {QStringLiteral("exercise"), progress}};
}

QJsonArray WebPlayer::stepTexts() const {
    QJsonArray all;
    page_.inEachLanguage([&] {
        const Slide slide = walk_->slide();
        // The steps of several replays are named after their replay.
        const QString part = slide.title == walk_->title() ? QString() : slide.title;
        const SlideStep step =
            walk_->diagramInput().lesson.value_or(SlideStep{part, slide.note.value_or(QString())});

        if (step.exercise) return all.append(exerciseTexts(step));

        QJsonObject texts{{QStringLiteral("title"), step.title}, {QStringLiteral("caption"), step.text}};
        if (walk_->isLesson()) texts[QStringLiteral("playing")] = step.title;
        if (step.isSentence)
            texts = {{QStringLiteral("title"), QString()},
                     {QStringLiteral("caption"), step.title},
                     {QStringLiteral("isSentence"), true}};
        if (step.question) texts[QStringLiteral("question")] = questionAsJson(*step.question);
        all.append(texts);
    });
    return all;
}

QJsonObject WebPlayer::pageTexts() const {
    const std::pair<const char*, QString> labels[] = {
        {"back", tr("Back (Page up)")},
        {"play", tr("Play or pause (Space)")},
        {"forward", tr("Continue")},
        {"reveal", tr("Show the answer")},
        {"solve", tr("Show the solution")},
        {"goal", tr("Goal:")},
        {"met", tr("Goal met:")},
        {"next", tr("Next lesson")},
        {"again", tr("Start again")},
        {"time", tr("Playback position")},
        {"speed", tr("Playback speed")},
        {"view", tr("View")},
        {"votes", tr("Votes")},
        {"logs", tr("Logs")},
        {"timeline", tr("Timeline")},
        {"chart", tr("Chart")},
        {"steps", tr("Steps")},
        {"step", walk_->isReplay() ? tr("Slide %1 of %2") : tr("Step %1 of %2")},
        {"correct", tr("Correct.")},
        {"retry", tr("That is not correct. Try again.")},
        {"answers", tr("Answers")},
        {"right", tr("Correct answer:")},
        {"wrong", tr("Your answer, which is wrong:")},
        {"hint", tr("Press the Down and Up arrow keys for an explanation of each part of the diagram.")},
    };

    QJsonObject words;
    for (const auto& [name, text] : labels)
        words[QLatin1String(name)] = text;
    return {{QStringLiteral("title"), walk_->title()}, {QStringLiteral("words"), words}};
}

void WebPlayer::finish(const zk::Result<void>& result) {
    if (!result) return Q_EMIT finished(result);

    QJsonArray steps, views;
    for (const Step& step : steps_)
        steps.append(
            QJsonObject{{QStringLiteral("texts"), step.texts}, {QStringLiteral("samples"), step.samples}});
    for (std::size_t view = 0; view < viewCount(); ++view)
        views.append(QLatin1String(kPageViewNames[view]));

    const auto shown = std::ranges::find(kPageViews, walk_->diagramInput().view) - kPageViews.begin();
    const auto first = chart_ ? std::ptrdiff_t(kPageChartView) : shown;
    const QJsonObject data{{QStringLiteral("steps"), steps},
                           {QStringLiteral("pool"), frames_.pool()},
                           {QStringLiteral("views"), views},
                           {QStringLiteral("view"), first < views.size() ? int(first) : 0},
                           {QStringLiteral("index"), links_.index},
                           {QStringLiteral("next"), links_.next}};

    const auto texts = [this] { return pageTexts(); };
    Q_EMIT rendered({{file_, page_.assemble(WebPage::Kind::Player, texts, data, frames_.styleSheet())}});
}

} // namespace viv
