#include "ui/classroom/views/recording_menu.h"

#include "recording/file.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/slides/views/gif_export.h"
#include "ui/slides/views/image_export.h"
#include "ui/slides/views/step_images.h"
#include "ui/slides/views/web_player.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace viv {

namespace {

// Returns the file name without its directory and extensions: "class 1.5.jsonl.gz" becomes "class 1.5".
QString plainName(const QString& file) {
    static const QRegularExpression kKind(QStringLiteral("(\\.(jsonl?|gz|html|gif|png|svg))+$"),
                                          QRegularExpression::CaseInsensitiveOption);
    return QFileInfo(file).fileName().remove(kKind);
}

} // namespace

RecordingMenu::RecordingMenu(QWidget* parent)
    : QWidget(parent), menu_(new QMenu(tr("&Recording"), parent != nullptr ? parent : this)) {
    hide();
    CommandSet{*menu_, MenuSection::FileOpen}.add("recording.open", tr("Open a recording…"), "folder", {},
                                                  [this] { askToOpen(); });

    const CommandSet set{*menu_, MenuSection::FileOpen, CommandContext::Visible, tr("Classroom")};
    ensembleActions_ +=
        set.add("recording.save", tr("&Save as a recording…"), "save", {}, [this] { askWhereToSave(); });
    ensembleActions_ +=
        set.add("recording.compare", tr("&Compare with another recording…"), nullptr, {}, [this] {
            askForRecording(tr("Compare with another recording"), &RecordingMenu::openToCompare);
        });

    menu_->addSeparator();
    QAction* const exports = set.add("recording.export", tr("&Export as image, GIF or HTML…"), nullptr, {},
                                     [this] { askWhereToExport(false); });
    QAction* const all = set.add("recording.exportAll", tr("Export &all replays…"), nullptr, {},
                                 [this] { askWhereToExport(true); });
    ensembleActions_ += all;
    ensembleActions_ += exports;

    connect(menu_, &QMenu::aboutToShow, this, [this, exports, all] {
        all->setEnabled(ensemble_ && lesson() == nullptr && !ensemble_->replays().empty());
        exports->setText(exportLabel());
    });
    show(nullptr);
}

void RecordingMenu::show(ClassroomEnsemble* ensemble) {
    ensemble_ = ensemble;
    std::erase_if(known_, [ensemble](const auto& each) { return each.isNull() || each.data() == ensemble; });
    if (ensemble != nullptr) known_.emplace_back(ensemble);
    if (ensemble != nullptr && !nextName_.isEmpty()) ensemble->setObjectName(std::exchange(nextName_, {}));
    for (QAction* each : ensembleActions_)
        each->setEnabled(ensemble != nullptr);
}

void RecordingMenu::setView(View view, const ZxidChart* chart) {
    view_ = view;
    chart_ = chart;
}

QString RecordingMenu::nameOr(const QString& usual) const {
    const QString name = ensemble_ ? ensemble_->objectName() : QString();
    return name.isEmpty() ? usual : name;
}

void RecordingMenu::confirmDiscard(std::function<void()> next) {
    const bool loses =
        std::ranges::any_of(known_, [](const auto& each) { return !each.isNull() && each->hasNewNotes(); });
    if (!loses) return next();
    auto* question = new QMessageBox(QMessageBox::NoIcon, tr("Unsaved notes"),
                                     tr("The classroom has unsaved notes, which will be lost if you "
                                        "continue. To keep them, cancel and save the recording."),
                                     QMessageBox::NoButton, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question->addButton(tr("&Discard notes"), QMessageBox::DestructiveRole), &QPushButton::clicked,
            this, std::move(next));
    question->addButton(tr("Cancel"), QMessageBox::RejectRole);
    ignoreEnter(*question);
    question->open();
}

// --- Recordings ---

void RecordingMenu::askForRecording(const QString& title, void (RecordingMenu::*use)(const QString&)) {
    auto* dialog = new QFileDialog(this, title, {}, tr("Recordings (*.jsonl *.jsonl.gz);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, use);
    dialog->open();
}

void RecordingMenu::askToOpen() {
    askForRecording(tr("Open a recording"), &RecordingMenu::open);
}

template <class Use>
void RecordingMenu::read(const QString& file, Use use) {
    BackgroundTask::run(
        this, [path = file.toStdString()] { return zk::recording::open(path); },
        [this, use](zk::Result<Recorded> read) {
            if (!read) return Q_EMIT failed(fromCore(read.error().sentence()));
            use(std::make_shared<const Recorded>(std::move(*read)));
        });
}

void RecordingMenu::open(const QString& file) {
    read(file, [this, file](const auto& recorded) {
        confirmDiscard([this, recorded, name = plainName(file)] {
            nextName_ = name;
            Q_EMIT opened(recorded, name);
        });
    });
}

void RecordingMenu::openToCompare(const QString& file) {
    read(file, [this, file](const auto& recorded) {
        nextName_ = nameOr({}); // Comparing reloads the current recording, which must keep its name.
        Q_EMIT compared(recorded, plainName(file));
        nextName_.clear();
    });
}

void RecordingMenu::askWhereToSave() {
    auto* dialog = new QFileDialog(this, tr("Save as a recording"), {},
                                   tr("Recordings (*.jsonl);;Compressed recordings (*.jsonl.gz)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("jsonl"));
    dialog->selectFile(nameOr(tr("election")) + QStringLiteral(".jsonl"));
    connect(dialog, &QFileDialog::fileSelected, this, &RecordingMenu::save);
    dialog->open();
}

void RecordingMenu::save(const QString& file) {
    if (!ensemble_) return;

    Recorded recorded = ensemble_->toRecorded();
    const auto saved = [this, file, ensemble = ensemble_,
                        notes = recorded.notes](const zk::Result<void>& result) {
        if (result && ensemble) {
            ensemble->setObjectName(plainName(file));
            ensemble->recording().markNotesSaved(notes);
        }
        reportResult(file, result);
    };

    BackgroundTask::run(
        this,
        [path = file.toStdString(), kept = std::move(recorded)] { return zk::recording::save(kept, path); },
        saved);
}

void RecordingMenu::reportResult(const QString& file, const zk::Result<void>& result) {
    if (result)
        Q_EMIT written(file);
    else
        Q_EMIT failed(errorText(result));
}

// --- Export ---

void RecordingMenu::askWhereToExport(bool allReplays) {
    exportsAll_ = allReplays;
    // The replay must not move on while the user chooses a file.
    if (ensemble_ && ensemble_->playback().replayStep() != nullptr) ensemble_->playback().pause();

    const QString eachStep = tr("PNG image of each step (*.png)");
    QStringList kinds = {tr("Interactive HTML page (*.html)"), tr("PNG image of the current view (*.png)"),
                         tr("SVG image of the current view (*.svg)")};
    if (allReplays) kinds.resize(1); // An image of the current view is not an export of all replays.
    if (!replaysToExport().empty()) kinds.insert(1, eachStep);
    if (GifWriter::isSupported()) kinds.insert(1, tr("Animated GIF (*.gif)"));
    auto* dialog = new QFileDialog(this, tr("Export"), {}, kinds.join(QStringLiteral(";;")));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    const auto choose = [dialog](const QString& kind) {
        const qsizetype at = kind.lastIndexOf(QLatin1String("*."));
        const QString end = kind.sliced(at + 2, kind.lastIndexOf(QLatin1Char(')')) - at - 2);
        dialog->setDefaultSuffix(end);
        dialog->selectFile(plainName(dialog->selectedFiles().value(0)) + QLatin1Char('.') + end);
    };
    static const QRegularExpression kNotInNames(QStringLiteral("[^\\p{L}\\p{N}]+"));
    const QString title = lesson() != nullptr ? plainTextOf(lesson()->lesson().title).left(60) : QString();
    const QString name = title.toLower().split(kNotInNames, Qt::SkipEmptyParts).join(QLatin1Char('-'));
    dialog->selectFile(name.isEmpty() ? nameOr(tr("election")) : name);
    choose(kinds.front());
    connect(dialog, &QFileDialog::filterSelected, dialog, choose);
    connect(dialog, &QFileDialog::fileSelected, this, [this, dialog, eachStep](const QString& file) {
        const bool wantsSteps = exportsAll_ || dialog->selectedNameFilter() == eachStep;
        if (wantsSteps && file.endsWith(QLatin1String(".png"), Qt::CaseInsensitive))
            exportSteps(file);
        else
            exportTo(file);
    });
    dialog->open();
}

const LessonPlayback* RecordingMenu::lesson() const {
    const LessonPlayback* const play = model_ != nullptr ? model_->lesson() : nullptr;
    return play != nullptr && !play->isSuspended() ? play : nullptr;
}

std::vector<const Replay*> RecordingMenu::replaysToExport() const {
    if (!ensemble_ || lesson() != nullptr) return {};
    const Playback& playback = ensemble_->playback();
    if (exportsAll_) return ensemble_->replays();
    if (playback.replayStep() != nullptr) return {playback.replay()};
    return {};
}

QString RecordingMenu::exportLabel() const {
    if (lesson() != nullptr) return tr("&Export the lesson as HTML, GIF or image…");
    const bool showsReplay = ensemble_ && ensemble_->playback().replayStep() != nullptr;
    return showsReplay ? tr("&Export this replay as HTML, GIF or images…")
                       : tr("&Export as image, GIF or HTML…");
}

void RecordingMenu::exportSteps(const QString& file) {
    if (replaysToExport().empty()) return exportTo(file);
    runWithProgress(std::make_unique<StepImages>(makeWalk(), themeOf(*this), file),
                    tr("Creating the images…"), *this, [this, file](const zk::Result<void>& result) {
                        reportResult(StepImages::numbered(file, QStringLiteral("*")), result);
                    });
}

std::unique_ptr<SlideWalk> RecordingMenu::makeWalk() const {
    if (lesson() != nullptr) return std::make_unique<SlideWalk>(model_->stage(), lesson()->lesson());
    if (const auto replays = replaysToExport(); !replays.empty())
        return std::make_unique<SlideWalk>(ensemble_->recording(), replays, nameOr({}), view_);
    return std::make_unique<SlideWalk>(ensemble_->toRecorded(), nameOr({}), ensemble_->playback().slowness(),
                                       view_);
}

// As in the window, the steps of lessons and replays have their own panels.
std::unique_ptr<ExportedChart> RecordingMenu::makeChart() const {
    if (!chart_ || lesson() != nullptr || !replaysToExport().empty()) return nullptr;
    return std::make_unique<ExportedChart>(*chart_);
}

void RecordingMenu::exportTo(const QString& file) {
    if (!ensemble_) return;

    const QString end = QFileInfo(file).suffix().toLower();
    const auto done = [this, file](const zk::Result<void>& result) { reportResult(file, result); };

    if (end == QLatin1String("gif"))
        runWithProgress(std::make_unique<GifExport>(makeWalk(), themeOf(*this), file, makeChart()),
                        tr("Creating the animated GIF…"), *this, done);
    else if (end == QLatin1String("html"))
        runWithProgress(std::make_unique<WebPlayer>(makeWalk(), file, CourseLinks(), makeChart()),
                        tr("Creating the HTML page…"), *this, done);
    else if (end == QLatin1String("png") || end == QLatin1String("svg"))
        exportImage(file, end == QLatin1String("svg"));
    else
        Q_EMIT failed(
            tr("Cannot export to %1: unknown file extension. Use .html, .gif, .png or .svg.").arg(file));
}

void RecordingMenu::exportImage(const QString& file, bool asSvg) {
    Slide slide = slideOf(*ensemble_, lesson());
    DiagramInput input = diagramInputOf(*ensemble_, lesson());
    input.view = view_;
    input.showsChart = !chart_.isNull();
    slide.status = statusOf(input);
    if (lesson() == nullptr) slide.title = nameOr(slide.title);

    Frame frame = layOutExportedSlide(slide, input);
    if (chart_) ExportedChart(*chart_).addTo(frame);

    const Theme& theme = themeOf(*this);
    const auto saved =
        writeFile(file, asSvg ? svgOfFrame(frame, theme, slide.title) : pngOfFrame(frame, theme));
    reportResult(file, saved);
}

} // namespace viv
