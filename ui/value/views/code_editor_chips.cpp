// The chips that replace secrets in CodeEditor: drawing, copying and pasting them, and hiding or revealing
// their secrets. QScintilla never holds a secret that is in a chip, so it cannot pass one on.
#include "ui/value/views/code_editor.h"

#include "ui/common/views/style.h"
#include "ui/value/views/scintilla.h"

#include <QMimeData>
#include <QPainter>

#include <algorithm>

namespace viv {
namespace {

using zk::values::SecretChips;

// QScintilla reserves the width of this text for a chip, and paintChips() covers it.
constexpr const char* kChipPlaceholder = "        ";

// Copied text that has chips. Its formats contain masks, and its members never leave this process.
class ConcealedMimeData : public QMimeData {
  public:
    std::string revealed;
    zk::values::SecretRanges secrets;
};

std::string withLineEnds(std::string_view text, QsciScintilla::EolMode mode) {
    QByteArray lines =
        QByteArray(text.data(), qsizetype(text.size())).replace("\r\n", "\n").replace('\r', '\n');
    if (mode == QsciScintilla::EolWindows) lines.replace('\n', "\r\n");
    if (mode == QsciScintilla::EolMac) lines.replace('\n', '\r');
    return lines.toStdString();
}

} // namespace

void CodeEditor::setUpForValues() {
    constexpr int kLinePadding = 3, kEditedBarWidth = 3;
    acceptsChips_ = true;
    sci_->setExtraAscent(kLinePadding);
    sci_->setExtraDescent(kLinePadding);
    sci_->setCaretWidth(2); // A chip can cover one pixel of the caret.

    sci_->markerDefine(QsciScintilla::FullRectangle, kEditedMarker);
    sci_->setMarginMarkerMask(kCheckMargin, 1 << kEditedMarker);
    sci_->setMarginWidth(kCheckMargin, kEditedBarWidth);
}

std::optional<std::string> CodeEditor::conceal(std::string_view utf8, zk::values::SecretRanges secrets) {
    const std::size_t known = chips_.size();
    std::optional<std::string> concealed = chips_.conceal(utf8, std::move(secrets));

    for (std::size_t index = known; index < chips_.size(); ++index)
        sci_->SendScintilla(QsciScintilla::SCI_SETREPRESENTATION, SecretChips::chipAt(index).c_str(),
                            kChipPlaceholder);
    return concealed;
}

bool CodeEditor::convertChips(const std::function<std::optional<std::string>(const std::string&)>& convert) {
    constexpr std::size_t kMaxHistoryBytes = 1024 * 1024;
    const std::string now = text();
    const TextRange selected = selection();
    const int topLine = sci_->firstVisibleLine();

    // The steps are collected from the newest to the oldest. Beyond the limit, they become one step.
    std::vector<std::optional<std::string>> steps{convert(now)};
    if (steps.front() == now) return true;
    {
        const QSignalBlocker quiet(sci_);
        sci_->setReadOnly(false);
        while (sci_->isUndoAvailable()) {
            sci_->undo();
            if (steps.size() * now.size() < kMaxHistoryBytes || !sci_->isUndoAvailable())
                steps.push_back(convert(std::string(view())));
        }
    }
    if (!std::ranges::all_of(steps, [](const auto& step) { return step.has_value(); })) return false;

    setText(steps.back().value());
    for (auto step = std::next(steps.rbegin()); step != steps.rend(); ++step)
        replaceText(step->value());

    const auto follow = [&](std::size_t offset) {
        return chips_.concealedOffset(view(), chips_.revealedOffset(now, offset));
    };
    select({follow(selected.begin), follow(selected.end)});
    sci_->setFirstVisibleLine(topLine);
    return true;
}

QMimeData* CodeEditor::dataToCopy(const QByteArray& concealed,
                                  const std::function<QMimeData*(const QByteArray&)>& encode) const {
    const std::string_view text(concealed.constData(), std::size_t(concealed.size()));
    if (chips_.chipsIn(text).empty()) return encode(concealed);

    auto* data = new ConcealedMimeData;
    data->revealed = chips_.reveal(text);
    data->secrets = chips_.secretsIn(text);

    const std::unique_ptr<QMimeData> masked(encode(QByteArray::fromStdString(chips_.mask(text))));
    for (const QString& format : masked->formats())
        data->setData(format, masked->data(format));
    return data;
}

QByteArray CodeEditor::textToPaste(const QByteArray& text, const QMimeData& source) {
    if (!acceptsChips_) return text;

    std::string pasted;
    zk::values::SecretRanges secrets;
    if (const auto* own = dynamic_cast<const ConcealedMimeData*>(&source)) {
        // QScintilla converts the line ends of pasted text, but cannot reach those inside a chip.
        std::size_t copied = 0;
        for (const auto& [start, end] : own->secrets) {
            pasted += own->revealed.substr(copied, start - copied);
            const std::string secret =
                withLineEnds(own->revealed.substr(start, end - start), sci_->eolMode());
            secrets.push_back({pasted.size(), pasted.size() + secret.size()});
            pasted += secret;
            copied = end;
        }
        pasted += own->revealed.substr(copied);
    } else {
        // A single line that replaces a chip is a new secret.
        pasted = text.toStdString();
        const auto [begin, end] = selection();
        const bool replacesChip = end - begin == SecretChips::kChipBytes &&
                                  !chips_.chipsIn(view().substr(begin, end - begin)).empty();
        if (replacesChip && pasted.find_first_of("\r\n") == std::string::npos)
            secrets.push_back({0, pasted.size()});
    }

    const std::optional<std::string> concealed = conceal(pasted, std::move(secrets));
    return concealed ? QByteArray::fromStdString(*concealed) : QByteArray();
}

void CodeEditor::paintChips() {
    constexpr int kPlaceholderPadding = 3, kDots = 6; // QScintilla adds the padding.
    if (chips_.size() == 0) return;

    const auto lineAt = [this](long row) {
        return ulong(sci_->SendScintilla(QsciScintilla::SCI_DOCLINEFROMVISIBLE,
                                         ulong(sci_->firstVisibleLine() + row)));
    };
    const long rows = sci_->SendScintilla(QsciScintilla::SCI_LINESONSCREEN);
    const auto begin = std::size_t(sci_->SendScintilla(QsciScintilla::SCI_POSITIONFROMLINE, lineAt(0)));
    const auto end = std::size_t(sci_->SendScintilla(QsciScintilla::SCI_GETLINEENDPOSITION, lineAt(rows)));

    const long width =
        kPlaceholderPadding + sci_->SendScintilla(QsciScintilla::SCI_TEXTWIDTH,
                                                  std::uintptr_t(QsciScintilla::STYLE_CONTROLCHAR),
                                                  kChipPlaceholder);
    const int margins =
        sci_->marginWidth(0) + sci_->marginWidth(kCheckMargin) + sci_->marginWidth(kFoldMargin);
    const Theme& theme = themeOf(*this);
    const TextRange selected = selection();

    QPainter painter(sci_->viewport());
    painter.setClipRect(sci_->viewport()->rect().adjusted(margins, 0, 0, 0));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    for (const std::size_t offset : chips_.chipsIn(view().substr(begin, end - begin))) {
        const std::size_t chip = begin + offset;
        const auto line = ulong(sci_->SendScintilla(QsciScintilla::SCI_LINEFROMPOSITION, ulong(chip)));
        if (sci_->SendScintilla(QsciScintilla::SCI_GETLINEVISIBLE, line) == 0) continue;

        const QRectF area(
            int(sci_->SendScintilla(QsciScintilla::SCI_POINTXFROMPOSITION, 0UL, long(chip))) + 1,
            int(sci_->SendScintilla(QsciScintilla::SCI_POINTYFROMPOSITION, 0UL, long(chip))) + 1,
            int(width) + 0.5, sci_->textHeight(0) - 2);
        if (!area.intersects(sci_->viewport()->rect())) continue; // A long line can have thousands of chips.

        const bool isSelected = selected.begin <= chip && chip < selected.end;
        painter.setBrush(isSelected ? theme.accent : mixed(theme.ground, theme.quiet, 0.16));
        painter.drawRoundedRect(area, 3, 3);

        const double pitch = area.width() / (kDots + 2);
        painter.setBrush(isSelected ? theme.onAccent : theme.quiet);
        for (int dot = 0; dot < kDots; ++dot)
            painter.drawEllipse(QPointF(area.left() + (dot + 1.5) * pitch, area.center().y()), pitch / 4,
                                pitch / 4);
    }
}

} // namespace viv
