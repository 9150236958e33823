#include "ui/classroom/views/record_menu.h"

#include "recording/file.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/bridge/written_file.h"
#include "ui/classroom/views/exhibit.h"
#include "ui/classroom/views/film.h"
#include "ui/classroom/views/web_page.h"
#include "ui/common/views/icons.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QProgressBar>
#include <QProgressDialog>
#include <QPushButton>
#include <QRegularExpression>
#include <QThreadPool>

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

RecordMenu::RecordMenu(QWidget* parent) : QToolButton(parent) {
    setText(tr("&Recording"));
    setToolTip(tr("Save, open, compare or export a recording"));
    setToolButtonStyle(Qt::ToolButtonTextOnly);
    setPopupMode(QToolButton::InstantPopup);
    setFocusPolicy(Qt::TabFocus);
    auto* menu = new QMenu(this);
    setMenu(menu);
    menu->addAction(viv::icon(QStringLiteral("folder")), tr("&Open a recording…"), this,
                    &RecordMenu::askToOpen);
    ofStage_ += menu->addAction(viv::icon(QStringLiteral("save")), tr("&Save as a recording…"), this,
                                &RecordMenu::askWhereToSave);
    ofStage_ += menu->addAction(tr("&Compare with another recording…"), this, [this] {
        askForRecording(tr("Compare with another recording"), &RecordMenu::openToCompare);
    });
    menu->addSeparator();
    ofStage_ += menu->addAction(tr("&Export as image, GIF or HTML…"), this, &RecordMenu::askWhereToExport);
    show(nullptr);
}

void RecordMenu::show(StagedEnsemble* staged) {
    staged_ = staged;
    std::erase_if(known_, [staged](const auto& each) { return each.isNull() || each.data() == staged; });
    if (staged != nullptr) known_.emplace_back(staged);
    if (staged != nullptr && !coming_.isEmpty()) staged->setObjectName(std::exchange(coming_, {}));
    for (QAction* each : ofStage_)
        each->setEnabled(staged != nullptr);
}

QString RecordMenu::nameOr(const QString& usual) const {
    const QString name = staged_ ? staged_->objectName() : QString();
    return name.isEmpty() ? usual : name;
}

void RecordMenu::letGo(std::function<void()> next) {
    const bool loses = std::ranges::any_of(
        known_, [](const auto& each) { return !each.isNull() && each->recording().hasNewNotes(); });
    if (!loses) return next();
    auto* question = new QMessageBox(QMessageBox::NoIcon, tr("Unsaved notes"),
                                     tr("The classroom has unsaved notes, which will be lost if you "
                                        "continue. To keep them, cancel and save the recording."),
                                     QMessageBox::NoButton, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question->addButton(tr("&Discard notes"), QMessageBox::DestructiveRole), &QPushButton::clicked,
            this, std::move(next));
    question->setDefaultButton(question->addButton(tr("Cancel"), QMessageBox::RejectRole));
    question->open();
}

// --- Recordings ---

void RecordMenu::askForRecording(const QString& title, void (RecordMenu::*use)(const QString&)) {
    auto* dialog = new QFileDialog(this, title, {}, tr("Recordings (*.jsonl *.jsonl.gz);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, use);
    dialog->open();
}

void RecordMenu::askToOpen() {
    askForRecording(tr("Open a recording"), &RecordMenu::open);
}

template <class Use>
void RecordMenu::read(const QString& file, Use use) {
    using Read = zk::Result<Recorded>;
    const auto back = guarded(this, [this, use](const std::shared_ptr<Read>& read) {
        if (!*read) return Q_EMIT failed(fromCore(read->error().sentence()));
        use(std::shared_ptr<const Recorded>(read, &**read));
    });
    QThreadPool::globalInstance()->start(
        [path = file.toStdString(), back] { back(std::make_shared<Read>(zk::recording::open(path))); });
}

void RecordMenu::open(const QString& file) {
    read(file, [this, file](const auto& recorded) {
        letGo([this, recorded, name = plainName(file)] {
            coming_ = name;
            Q_EMIT opened(recorded, name);
        });
    });
}

void RecordMenu::openToCompare(const QString& file) {
    read(file, [this, file](const auto& recorded) {
        coming_ = nameOr({}); // Comparing reloads the current recording, which must keep its name.
        Q_EMIT compared(recorded, plainName(file));
        coming_.clear();
    });
}

void RecordMenu::askWhereToSave() {
    auto* dialog = new QFileDialog(this, tr("Save as a recording"), {},
                                   tr("Recordings (*.jsonl);;Compressed recordings (*.jsonl.gz)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("jsonl"));
    dialog->selectFile(nameOr(tr("election")) + QStringLiteral(".jsonl"));
    connect(dialog, &QFileDialog::fileSelected, this, &RecordMenu::save);
    dialog->open();
}

void RecordMenu::save(const QString& file) {
    if (!staged_) return;
    Recorded recorded = staged_->kept();
    const auto back =
        guarded(this, [this, file, staged = staged_, notes = recorded.notes](const QString& problem) {
            if (problem.isEmpty() && staged) {
                staged->setObjectName(plainName(file));
                staged->recording().notesAreWritten(notes);
            }
            tell(file, problem);
        });
    QThreadPool::globalInstance()->start([path = file.toStdString(), recorded = std::move(recorded), back] {
        const auto saved = zk::recording::save(recorded, path);
        back(saved ? QString() : fromCore(saved.error().sentence()));
    });
}

void RecordMenu::tell(const QString& file, const QString& problem) {
    problem.isEmpty() ? Q_EMIT written(file) : Q_EMIT failed(problem);
}

// --- Export ---

void RecordMenu::askWhereToExport() {
    QStringList kinds = {tr("Interactive HTML page (*.html)"), tr("PNG image of the current view (*.png)"),
                         tr("SVG image of the current view (*.svg)")};
    if (GifWriter::isBuilt()) kinds.insert(1, tr("Animated GIF (*.gif)"));
    auto* dialog = new QFileDialog(this, tr("Export"), {}, kinds.join(QStringLiteral(";;")));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    const auto choose = [dialog](const QString& kind) {
        const qsizetype at = kind.lastIndexOf(QLatin1String("*."));
        const QString end = kind.sliced(at + 2, kind.lastIndexOf(QLatin1Char(')')) - at - 2);
        dialog->setDefaultSuffix(end);
        dialog->selectFile(plainName(dialog->selectedFiles().value(0)) + QLatin1Char('.') + end);
    };
    dialog->selectFile(nameOr(tr("election")));
    choose(kinds.front());
    connect(dialog, &QFileDialog::filterSelected, dialog, choose);
    connect(dialog, &QFileDialog::fileSelected, this, &RecordMenu::exportTo);
    dialog->open();
}

void RecordMenu::exportTo(const QString& file) {
    if (!staged_) return;
    const QString end = QFileInfo(file).suffix().toLower();
    if (end == QLatin1String("gif")) return exportGif(file);
    if (end == QLatin1String("html")) return tell(file, makePage(file));
    if (end == QLatin1String("png") || end == QLatin1String("svg"))
        return tell(file, Exhibit(*staged_).save(file));
    Q_EMIT failed(
        tr("Cannot export to %1: unknown file extension. Use .html, .gif, .png or .svg.").arg(file));
}

QString RecordMenu::makePage(const QString& file) const {
    const Recorded recorded = staged_->kept();
    if (recorded.events.size() > WebPage::kMostEvents)
        return tr("An HTML export can contain at most %1 events, but this recording has %2. Make a shorter "
                  "recording.")
            .arg(countText(WebPage::kMostEvents), countText(recorded.events.size()));
    return writeFile(file,
                     WebPage::of(recorded, nameOr(tr("Leader election")), staged_->playback().slowness()));
}

void RecordMenu::exportGif(const QString& file) {
    if (!GifWriter::isBuilt())
        return Q_EMIT failed(tr("GIF export is not supported because Vivarium was built without giflib."));
    staged_->playback().pause();
    auto* progress = new QProgressDialog(tr("Creating the animated GIF…"), tr("Cancel"), 0, 100, this);
    progress->setAttribute(Qt::WA_DeleteOnClose);
    progress->setAutoReset(false);
    auto* bar = new QProgressBar(progress);
    bar->setTextVisible(false); // The bar is thinner than the text.
    progress->setBar(bar);
    auto* film = new Film(staged_->kept(), staged_->playback().slowness(), file, progress);
    connect(film, &Film::progressed, progress, &QProgressDialog::setValue);
    connect(film, &Film::over, this, [this, file, progress](const QString& problem) {
        progress->close();
        tell(file, problem);
    });
    connect(progress, &QProgressDialog::canceled, progress, &QWidget::close);
    progress->show();
    film->begin();
}

} // namespace viv
