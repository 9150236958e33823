// The syntax highlighting, colours and font of CodeEditor.
#include "ui/value/views/code_editor.h"

#include "lines/character_runs.h"
#include "lines/line_diff.h"
#include "ui/common/views/style.h"
#include "ui/value/views/scintilla.h"

#include <QEvent>

namespace viv {
namespace {

std::unique_ptr<QsciLexer> lexerOf(Syntax syntax) {
    switch (syntax) {
    case Syntax::Plain: return nullptr;
    case Syntax::Json: return std::make_unique<QsciLexerJSON>();
    case Syntax::Xml: return std::make_unique<QsciLexerXML>();
    case Syntax::Yaml: return std::make_unique<QsciLexerYAML>();
    case Syntax::Properties: return std::make_unique<QsciLexerProperties>();
    }
    return nullptr;
}

// Returns the colours of a lexer's styles. The other styles have the colour of the text.
std::vector<std::pair<int, QColor>> coloursOf(Syntax syntax, const Theme& theme) {
    const QColor key = theme.accent, string = theme.leading, number = theme.looking, word = theme.observing,
                 comment = theme.quiet, fault = theme.crashed;
    switch (syntax) {
    case Syntax::Json:
        return {{QsciLexerJSON::Number, number},        {QsciLexerJSON::String, string},
                {QsciLexerJSON::UnclosedString, fault}, {QsciLexerJSON::Property, key},
                {QsciLexerJSON::EscapeSequence, word},  {QsciLexerJSON::CommentLine, comment},
                {QsciLexerJSON::CommentBlock, comment}, {QsciLexerJSON::IRI, string},
                {QsciLexerJSON::IRICompact, string},    {QsciLexerJSON::Keyword, word},
                {QsciLexerJSON::KeywordLD, word},       {QsciLexerJSON::Error, fault}};
    case Syntax::Xml:
        return {{QsciLexerXML::Tag, key},
                {QsciLexerXML::UnknownTag, key},
                {QsciLexerXML::XMLTagEnd, key},
                {QsciLexerXML::XMLStart, word},
                {QsciLexerXML::XMLEnd, word},
                {QsciLexerXML::Attribute, number},
                {QsciLexerXML::UnknownAttribute, number},
                {QsciLexerXML::HTMLDoubleQuotedString, string},
                {QsciLexerXML::HTMLSingleQuotedString, string},
                {QsciLexerXML::HTMLComment, comment},
                {QsciLexerXML::Entity, word},
                {QsciLexerXML::CDATA, word}};
    case Syntax::Yaml:
        return {{QsciLexerYAML::Comment, comment},        {QsciLexerYAML::Identifier, key},
                {QsciLexerYAML::Keyword, word},           {QsciLexerYAML::Number, number},
                {QsciLexerYAML::Reference, word},         {QsciLexerYAML::DocumentDelimiter, comment},
                {QsciLexerYAML::TextBlockMarker, string}, {QsciLexerYAML::SyntaxErrorMarker, fault}};
    case Syntax::Properties:
        return {{QsciLexerProperties::Comment, comment},
                {QsciLexerProperties::Section, word},
                {QsciLexerProperties::Assignment, comment},
                {QsciLexerProperties::DefaultValue, string},
                {QsciLexerProperties::Key, key}};
    case Syntax::Plain: break;
    }
    return {};
}

} // namespace

void CodeEditor::setSyntax(Syntax syntax) {
    if (syntax == syntax_ && (lexer_ != nullptr || syntax == Syntax::Plain)) return;
    syntax_ = syntax;
    sci_->setLexer(nullptr);
    lexer_ = plainForSize_ ? nullptr : lexerOf(syntax);
    const bool hasBlocks = lexer_ != nullptr && syntax != Syntax::Properties;
    sci_->setFolding(hasBlocks ? QsciScintilla::PlainFoldStyle : QsciScintilla::NoFoldStyle, kFoldMargin);
    colour();
}

void CodeEditor::setLetters(const QFont& font) {
    letters_ = font;
    colour();
    fitMargin();
}

void CodeEditor::colour() {
    const Theme& theme = themeOf(*this);
    const QFont font = zoomed(letters_);

    if (lexer_) {
        lexer_->setDefaultColor(theme.text);
        lexer_->setDefaultPaper(theme.ground);
        lexer_->setDefaultFont(font);
        lexer_->setColor(theme.text);
        lexer_->setPaper(theme.ground);
        lexer_->setFont(font);
        for (const auto& [style, tint] : coloursOf(syntax_, theme))
            lexer_->setColor(tint, style);
        sci_->setLexer(lexer_.get());
        if (syntax_ == Syntax::Yaml) sci_->SendScintilla(QsciScintilla::SCI_SETPROPERTY, "fold", "0");
        findYamlBlocks();
    }

    sci_->setFont(font);
    sci_->setColor(theme.text);
    sci_->setPaper(theme.ground);
    if (!lexer_) { // styleLongLines() needs a second style that looks the same.
        sci_->SendScintilla(QsciScintilla::SCI_STYLESETFORE, ulong(QsciScintilla::STYLE_DEFAULT), theme.text);
        sci_->SendScintilla(QsciScintilla::SCI_STYLECLEARALL);
    }
    sci_->setMarginsFont(font);

    // This style determines the width of a chip.
    const auto chipStyle = std::uintptr_t(QsciScintilla::STYLE_CONTROLCHAR);
    sci_->SendScintilla(QsciScintilla::SCI_STYLESETFONT, chipStyle, font.family().toUtf8().constData());
    sci_->SendScintilla(QsciScintilla::SCI_STYLESETSIZE, ulong(chipStyle), long(font.pointSize()));

    sci_->setMarginsForegroundColor(theme.quiet);
    sci_->setMarginsBackgroundColor(theme.ground);

    sci_->setCaretForegroundColor(theme.text);
    QColor caretLine = theme.text;
    caretLine.setAlpha(8); // An opaque colour would cover the mark of a changed line.
    sci_->setCaretLineBackgroundColor(caretLine);
    sci_->setSelectionBackgroundColor(theme.selection);
    sci_->setSelectionForegroundColor(theme.text);
    sci_->setMatchedBraceBackgroundColor(theme.selection);
    sci_->setMatchedBraceForegroundColor(theme.accent);
    sci_->setUnmatchedBraceForegroundColor(theme.crashed);
    sci_->setUnmatchedBraceBackgroundColor(theme.ground);

    sci_->setIndicatorForegroundColor(theme.crashed, kFaultIndicator);
    sci_->indicatorDefine(QsciScintilla::TextColorIndicator, kOmissionIndicator);
    sci_->setIndicatorForegroundColor(theme.accent, kOmissionIndicator);
    QColor match = theme.looking;
    match.setAlpha(64); // QScintilla fills the box with the colour's own opacity.
    sci_->setIndicatorForegroundColor(match, kFoundIndicator);
    sci_->setIndicatorOutlineColor(theme.looking, kFoundIndicator);
    for (auto [indicator, tint] : {std::pair(kChangeIndicator, theme.looking),
                                   {kAddedIndicator, theme.leading},
                                   {kRemovedIndicator, theme.crashed}}) {
        tint.setAlpha(64);
        sci_->indicatorDefine(QsciScintilla::RoundBoxIndicator, indicator);
        sci_->setIndicatorForegroundColor(tint, indicator);
        sci_->setIndicatorOutlineColor(Qt::transparent, indicator);
    }

    sci_->setMarkerBackgroundColor(mixed(theme.ground, theme.leading, 0.18), int(Mark::Added));
    sci_->setMarkerBackgroundColor(mixed(theme.ground, theme.crashed, 0.18), int(Mark::Removed));
    sci_->setMarkerBackgroundColor(mixed(theme.ground, theme.looking, 0.18), int(Mark::Conflict));
    colourMargins();
}

void CodeEditor::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange) colour();
    if (event->type() == QEvent::FontChange) setLetters(letters_);
}

// Scintilla measures a whole line again after each edit, which takes up to a second for a megabyte. It caches
// the widths of short runs of one style, so alternating two equal styles makes that over ten times as fast.
// Scintilla measures new text before it requests styles, so they must be set as soon as the text is inserted.
void CodeEditor::styleLongLines(TextRange inserted) {
    constexpr std::size_t kLongLine = 16 * 1024;
    constexpr long kCachedRuns = 32'749; // This prime leaves room for the common Chinese characters.
    if (lexer_ || inserted.end - inserted.begin < kLongLine) return;

    const std::string_view text = view();
    for (const std::string_view line :
         zk::lines::linesOf(text.substr(inserted.begin, inserted.end - inserted.begin))) {
        if (line.size() < kLongLine) continue;

        if (sci_->SendScintilla(QsciScintilla::SCI_GETPOSITIONCACHE) != kCachedRuns)
            sci_->SendScintilla(QsciScintilla::SCI_SETPOSITIONCACHE, ulong(kCachedRuns));
        const std::string styles = zk::lines::alternatingRuns(line);
        sci_->SendScintilla(QsciScintilla::SCI_STARTSTYLING, ulong(line.data() - text.data()));
        sci_->SendScintilla(QsciScintilla::SCI_SETSTYLINGEX, styles.size(), styles.data());
    }
}

} // namespace viv
