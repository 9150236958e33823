// The margins of CodeEditor that the user can click: check boxes, and the markers that fold blocks.
#include "ui/value/views/code_editor.h"

#include "syntax/yaml_folding.h"
#include "ui/common/views/style.h"
#include "ui/value/views/scintilla.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace viv {
namespace {

constexpr int kCheckBoxPixels = 14;

QImage checkBoxImage(const Theme& theme, bool isChecked) {
    const int size = zoomed(kCheckBoxPixels);
    QImage image(size, size, QImage::Format_ARGB32);
    image.fill(Qt::transparent);

    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setWindow(0, 0, kCheckBoxPixels, kCheckBoxPixels);
    painter.setPen(isChecked ? theme.accent : theme.quiet);
    painter.setBrush(isChecked ? theme.accent : theme.ground);
    painter.drawRoundedRect(QRectF(0.5, 0.5, kCheckBoxPixels - 1, kCheckBoxPixels - 1), 3, 3);
    if (isChecked) {
        painter.setPen(QPen(theme.onAccent, 1.5));
        painter.drawPolyline(QPolygonF({QPointF(3.5, 7.5), QPointF(6, 10), QPointF(10.5, 4.5)}));
    }
    painter.end();
    return image;
}

} // namespace

void CodeEditor::setUpMargins() {
    sci_->markerDefine(QsciScintilla::Background, kGreyMarker);
    sci_->setMarginMarkerMask(kCheckMargin, (1 << kUncheckedMarker) | (1 << kCheckedMarker));
    sci_->setMarginSensitivity(kCheckMargin, true);
    connect(sci_, &QsciScintilla::marginClicked, this, [this](int margin, int line) {
        if (margin == kCheckMargin) clickCheckBoxAt(line);
    });

    // An edit inside a folded block must unfold it, even while the editor's signals are blocked.
    sci_->SendScintilla(QsciScintilla::SCI_SETAUTOMATICFOLD,
                        ulong(QsciScintilla::SC_AUTOMATICFOLD_SHOW | QsciScintilla::SC_AUTOMATICFOLD_CHANGE));
}

void CodeEditor::colourMargins() {
    const Theme& theme = themeOf(*this);
    sci_->setMarkerBackgroundColor(theme.raised, kGreyMarker);
    sci_->setMarkerBackgroundColor(theme.looking, kEditedMarker);
    sci_->setIndicatorForegroundColor(theme.accent, kLinkIndicator);
    sci_->markerDefine(checkBoxImage(theme, false), kUncheckedMarker);
    sci_->markerDefine(checkBoxImage(theme, true), kCheckedMarker);

    sci_->setFoldMarginColors(theme.ground, theme.ground);
    for (const auto& [marker, arrow] :
         {std::pair(QsciScintilla::SC_MARKNUM_FOLDER, QsciScintilla::SC_MARK_ARROW),
          {QsciScintilla::SC_MARKNUM_FOLDEROPEN, QsciScintilla::SC_MARK_ARROWDOWN}}) {
        sci_->SendScintilla(QsciScintilla::SCI_MARKERDEFINE, ulong(marker), long(arrow));
        const QColor colour =
            marker == QsciScintilla::SC_MARKNUM_FOLDER ? theme.accent : mixed(theme.raised, theme.quiet, 0.4);
        sci_->SendScintilla(QsciScintilla::SCI_MARKERSETFORE, ulong(marker), colour);
        sci_->SendScintilla(QsciScintilla::SCI_MARKERSETBACK, ulong(marker), colour);
    }
}

void CodeEditor::setCheckBoxes(std::vector<CheckBox> boxes) {
    checkBoxes_ = std::move(boxes);
    showCheckBoxes();
}

void CodeEditor::showCheckBoxes() {
    sci_->setMarginWidth(kCheckMargin, checkBoxes_.empty() ? 0 : zoomed(kCheckBoxPixels + 10));
    sci_->setAccessibleDescription(
        checkBoxes_.empty() ? QString() : tr("Press Space to select or deselect the change at the cursor."));

    onceWhole([this] {
        for (const int marker : {kGreyMarker, kUncheckedMarker, kCheckedMarker})
            sci_->markerDeleteAll(marker);

        const bool hasChoice = std::ranges::any_of(checkBoxes_, &CheckBox::isChecked);
        for (const CheckBox& box : checkBoxes_) {
            sci_->markerAdd(lineAfterExpansions(box.first),
                            box.isChecked ? kCheckedMarker : kUncheckedMarker);
            for (int line = box.first; line < box.end && hasChoice && !box.isChecked; ++line)
                sci_->markerAdd(lineAfterExpansions(line), kGreyMarker);
        }
    });
}

void CodeEditor::clickCheckBoxAt(int line) {
    const auto box = std::ranges::find_if(checkBoxes_, [this, line](const CheckBox& each) {
        return lineAfterExpansions(each.first) <= line && line < lineAfterExpansions(each.end);
    });
    if (box != checkBoxes_.end()) Q_EMIT checkBoxClicked(std::size_t(box - checkBoxes_.begin()));
}

void CodeEditor::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Space) return QWidget::keyPressEvent(event);
    clickCheckBoxAt(place().line);
    expandOmittedLines(place().line);
}

void CodeEditor::markEditedLine(int line) {
    onceWhole([this, line] { sci_->markerAdd(line, kEditedMarker); });
}

// QScintilla's lexer looks only at the indentation, so it would not fold a list that is not indented.
void CodeEditor::findYamlBlocks() {
    constexpr int kDeepest = QsciScintilla::SC_FOLDLEVELNUMBERMASK;
    if (syntax_ != Syntax::Yaml || lexer_ == nullptr) return;

    // Scintilla examines each new block, in order to unfold its lines. That is slow, and needless without
    // folds.
    const long automatic = sci_->SendScintilla(QsciScintilla::SCI_GETAUTOMATICFOLD);
    const bool hasFolds = sci_->SendScintilla(QsciScintilla::SCI_GETALLLINESVISIBLE) == 0;
    QSignalBlocker quiet(sci_);
    if (hasFolds)
        quiet.unblock();
    else
        sci_->SendScintilla(QsciScintilla::SCI_SETAUTOMATICFOLD, 0UL);

    ulong number = 0;
    for (const zk::syntax::FoldedLine& line : zk::syntax::yamlFolding(view())) {
        long level = std::min(QsciScintilla::SC_FOLDLEVELBASE + line.depth, kDeepest);
        if (line.startsBlock) level |= QsciScintilla::SC_FOLDLEVELHEADERFLAG;
        if (line.isBlank) level |= QsciScintilla::SC_FOLDLEVELWHITEFLAG;
        sci_->SendScintilla(QsciScintilla::SCI_SETFOLDLEVEL, number++, level);
    }
    sci_->SendScintilla(QsciScintilla::SCI_SETAUTOMATICFOLD, ulong(automatic));
}

void CodeEditor::toggleAllFolds() {
    if (sci_->folding() == QsciScintilla::NoFoldStyle) return;
    sci_->recolor();

    if (sci_->SendScintilla(QsciScintilla::SCI_GETALLLINESVISIBLE) == 0) {
        sci_->SendScintilla(QsciScintilla::SCI_FOLDALL, ulong(QsciScintilla::SC_FOLDACTION_EXPAND));
        return;
    }

    // The root of JSON or XML remains open, so that its members are visible.
    sci_->SendScintilla(QsciScintilla::SCI_GOTOLINE, 0UL);
    for (ulong line = 0; line < ulong(sci_->lines()); ++line) {
        const long level = sci_->SendScintilla(QsciScintilla::SCI_GETFOLDLEVEL, line);
        const bool isRoot =
            syntax_ != Syntax::Yaml && sci_->SendScintilla(QsciScintilla::SCI_GETFOLDPARENT, line) < 0;
        if ((level & QsciScintilla::SC_FOLDLEVELHEADERFLAG) != 0 && !isRoot)
            sci_->SendScintilla(QsciScintilla::SCI_FOLDLINE, line,
                                long(QsciScintilla::SC_FOLDACTION_CONTRACT));
    }
}

void CodeEditor::toggleFold() {
    if (sci_->folding() == QsciScintilla::NoFoldStyle) return;
    sci_->recolor(); // The lexer finds the blocks, and may not have reached the cursor.

    long line = place().line;
    const long level = sci_->SendScintilla(QsciScintilla::SCI_GETFOLDLEVEL, ulong(line));
    if ((level & QsciScintilla::SC_FOLDLEVELHEADERFLAG) == 0)
        line = sci_->SendScintilla(QsciScintilla::SCI_GETFOLDPARENT, ulong(line));
    if (line < 0) return;

    sci_->SendScintilla(QsciScintilla::SCI_GOTOLINE, ulong(line));
    sci_->foldLine(int(line));
}

} // namespace viv
