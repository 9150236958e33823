#include "ui/common/views/style.h"

#include "ui/common/views/form_labels.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/label_announcer.h"
#include "ui/common/views/number_fields.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/screen_limit.h"
#include "ui/common/views/sizing.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPainter>
#include <QPixmapCache>
#include <QProxyStyle>
#include <QScrollArea>
#include <QStyle>
#include <QStyleFactory>
#include <QStyleOption>
#include <QVBoxLayout>
#include <QWidget>

namespace viv {
namespace {

// %text and its like stand for the theme's colours, %mode for "light" or "dark".
const char kSheet[] = R"(
QToolTip { color: %text; background: %raised; border: 1px solid %line; padding: 4px; }
QMainWindow, QDialog { background: %raised; }
QMainWindow::separator { background: %line; width: 3px; height: 3px; }
QMainWindow::separator:hover { background: %accent; }
QDockWidget { background: %ground; border: 1px solid %line; }
QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QPushButton { background: %ground; border: 1px solid %line; border-radius: 6px; padding: 5px 12px; min-height: %buttonHeight; }
QPushButton:hover { background: %hover; }
QPushButton:focus { border-color: %accent; }
QPushButton:disabled { color: %faint; }
QPushButton[primary="true"] { background: %accent; border-color: %accent; color: %onAccent; }
QPushButton[primary="true"]:hover { background: %accentHover; }
QPushButton[primary="true"]:focus { border-color: %text; }
QPushButton[primary="true"]:disabled { background: %line; border-color: %line; color: %quiet; }
QPushButton[primary="true"][danger="true"]:enabled { background: %crashed; border-color: %crashed; }
QPushButton[link="true"] { background: transparent; border-color: transparent; color: %accent; padding: 4px 6px; }
QPushButton[link="true"]:hover, QPushButton[link="true"]:checked { background: %hover; }
QPushButton[link="true"]:focus { border-color: %accent; }
QToolButton { background: transparent; border: 1px solid transparent; border-radius: 6px; padding: 4px; }
QToolButton:hover { background: %hover; border-color: %line; }
QToolButton:focus { border-color: %accent; }
QToolButton:checked { background: %selection; border-color: %accent; }
QToolButton:checked:focus, QPushButton[primary="true"][danger="true"]:enabled:focus { border-color: %text; }
QToolButton::menu-indicator { image: none; }
QLineEdit, QSpinBox, QComboBox { background: %ground; border: 1px solid %line; border-radius: 6px; padding: 4px 8px;
  min-height: %fieldHeight; selection-background-color: %selection; selection-color: %text; }
QLineEdit:focus, QSpinBox:focus, QComboBox:focus { border-color: %accent; }
QComboBox { combobox-popup: 0; }
QComboBox::drop-down { border: 0; width: 22px; }
QComboBox::down-arrow { image: url(:/icons/arrow-%mode.svg); width: 12px; height: 12px; }
QComboBox QAbstractItemView { background: %ground; border: 1px solid %line; outline: 0; }
QCheckBox, QRadioButton { spacing: 8px; }
QCheckBox::indicator, QRadioButton::indicator { width: 14px; height: 14px; background: %ground; border: 1px solid %quiet; }
QCheckBox::indicator { border-radius: 4px; }
QRadioButton::indicator { border-radius: 8px; }
QCheckBox::indicator:checked { background: %accent; border-color: %accent; image: url(:/icons/check-%mode.svg); }
QRadioButton::indicator:checked, QCheckBox::indicator:indeterminate { border: 5px solid %accent; width: 6px; height: 6px; }
QCheckBox:focus, QRadioButton:focus { color: %accent; }
QCheckBox::indicator:focus { border-color: %text; }
QLineEdit:read-only { background: %raised; }
QLineEdit:disabled, QSpinBox:disabled, QComboBox:disabled { background: %raised; color: %faint; }
QPlainTextEdit { background: %ground; border: 1px solid %line; border-radius: 6px; padding: 4px;
  selection-background-color: %selection; selection-color: %text; }
QPlainTextEdit:focus { border-color: %accent; }
QsciScintilla, viv--HexView { border: 0; }
QDialog QsciScintilla { border: 1px solid %line; }
QTreeView { background: %ground; border: 0; outline: 0; }
QHeaderView::section { background: %raised; color: %quiet; border: 0; border-bottom: 1px solid %line; padding: 4px 12px; }
QTabWidget::pane { border: 0; border-top: 1px solid %line; }
QTabBar::tab { background: transparent; color: %quiet; border: 0; border-bottom: 2px solid transparent; padding: 7px 12px 6px; }
QTabBar::tab:selected { color: %text; border-bottom-color: %accent; }
QTabBar::tab:hover { color: %text; }
#ScrollLeftButton, #ScrollRightButton { background: %ground; border-radius: 0; padding: 0; }
QTabBar:focus { outline: 0; }
QTabBar::tab:focus { background: %selection; }
QSplitter::handle, #requestsDivider { background: %line; }
QSplitter::handle:horizontal { width: 1px; }
QSplitter::handle:vertical { height: 1px; }
QMenuBar { background: %raised; border: 0; padding: 1px 6px; }
QMenuBar::item { background: transparent; padding: 3px 10px; border-radius: 4px; }
QMenuBar::item:selected { background: %selection; color: %text; }
#workspaces QToolButton { color: %quiet; padding: 4px 8px; }
#workspaces QToolButton:checked { color: %accent; background: %ground; }
#workspaces QToolButton:focus { background: %selection; }
#searchCommands { color: %quiet; text-align: left; min-width: %searchWidth; }
#searchCommands QLabel { padding-right: 8px; }
QMenu { background: %ground; border: 1px solid %line; padding: 4px; }
QMenu::item { padding: 5px 24px 5px 12px; border-radius: 4px; }
QMenu::item:selected { background: %selection; color: %text; }
QMenu::item:disabled { color: %faint; }
QMenu::separator { height: 1px; background: %line; margin: 4px 6px; }
QStatusBar { background: %raised; border-top: 1px solid %line; }
QStatusBar::item { border: 0; }
QScrollBar:vertical { background: transparent; width: 10px; margin: 0; }
QScrollBar:horizontal { background: transparent; height: 10px; margin: 0; }
QScrollBar::handle { background: %scroll; border-radius: 4px; margin: 1px; min-height: 24px; min-width: 24px; }
QScrollBar::handle:hover { background: %quiet; }
QScrollBar::add-line, QScrollBar::sub-line, QScrollBar::add-page, QScrollBar::sub-page { background: transparent; border: 0;
  width: 0; height: 0; }
QProgressBar { background: %line; border: 0; border-radius: 3px; max-height: 6px; min-height: 6px; }
QProgressBar::chunk { background: %accent; border-radius: 3px; }
#toolbar, #valueTabs { background: %raised; border-bottom: 1px solid %line; }
#znodePages > QTabBar::tab { padding: 11px 12px 9px; }
viv--ValueEditor QsciScintilla:!focus { border-color: transparent; }
#panel, #page { background: %ground; }
#panelButtons QToolButton { background: %ground; border-color: %line; padding: 3px 8px; }
#panelButtons QToolButton:checked { background: %accent; border-color: %accent; color: %onAccent; }
#panelButtons QToolButton:focus { border-color: %text; }
#sidebar, #sidebar QScrollArea, #cards { background: %raised; border: 0; }
#card { background: %ground; border: 1px solid %line; border-radius: 6px; }
#labRow { background: %selection; border-radius: 6px; }
#cards QPushButton { padding: 5px 8px; min-width: 36px; }
#cards #card QPushButton { padding: 0 8px; }
#cards #card QToolButton { padding: 0 2px; }
#card:focus { border-color: %accent; }
#card QToolButton { padding: 2px; }
#dockTitle { background: %ground; border-bottom: 1px solid %line; }
viv--DockArea > QTabBar::tab { height: 0; padding: 0; border: 0; }
#panelTools QToolButton { border-color: %line; padding: 3px 4px; }
#panelTools QToolButton:checked { background: %accent; color: %onAccent; }
#panelTools #pauseChart:checked { background: %selection; border-color: %accent; }
#panelTools QToolButton:focus { border-color: %text; }
#panelTools QComboBox { padding: 3px 8px; }
#hairline { background: %line; }
#treeParent { background: %raised; color: %quiet; border-bottom: 1px solid %line; padding: 0 12px; }
#focusRing { background: %accent; }
QLabel[caption="true"] { color: %quiet; font-weight: 600; }
QLabel[quiet="true"] { color: %quiet; }
QLabel[problem="true"] { color: %crashed; }
QLabel[fault="true"] { color: %looking; font-weight: 600; }
#palette { border: 1px solid %line; }
#matchPopup { background: %ground; border: 1px solid %scroll; border-radius: 6px; }
#production { background: %crashed; color: %onAccent; padding: 2px 12px; font-weight: 600; }
#statusline[production="true"] { border-top: 3px solid %crashed; }
#notice { background: %noticeGround; border-top: 1px solid %line; border-bottom: 1px solid %line; }
#quietMessage { background: %ground; border: 1px solid %line; border-radius: 6px; }
#statusline #quietMessage { background: %selection; border-color: %accent; }
#statusline QPushButton { padding: 1px 10px; }
#statusline QToolButton { padding: 2px 4px; }
#panelBar { background: %raised; border-top: 1px solid %line; }
#panelBar QToolButton { color: %quiet; padding: 3px 6px; }
#badge { background: %crashed; color: %onAccent; border-radius: 4px; padding: 2px 8px; font-weight: 600; }
#ensembles { background: %raised; outline: 0; }
#members QHeaderView::section { background: %ground; padding: 4px 6px; }
viv--AclTable QHeaderView::section { padding: 4px 6px; }
#labHint { background: %selection; border-top: 1px solid %line; }
)";

class Fusion : public QProxyStyle {
  public:
    explicit Fusion(bool motion)
        : QProxyStyle(QStyleFactory::create(QStringLiteral("Fusion"))), motion_(motion) {}
    bool hasMotion() const { return motion_; }
    int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                  QStyleHintReturn* more) const override {
        if (hint == SH_Widget_Animation_Duration && !motion_) return 0;
        // What a dialog is for stands last, wherever it runs.
        if (hint == SH_DialogButtonLayout) return QDialogButtonBox::GnomeLayout;
        return QProxyStyle::styleHint(hint, option, widget, more);
    }
    void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                       const QWidget* widget) const override {
        if (element != PE_FrameFocusRect) return QProxyStyle::drawPrimitive(element, option, painter, widget);
        // Everything else shows by its border or its colour where the keyboard is.
        if (qobject_cast<const QAbstractItemView*>(widget) == nullptr) return;
        painter->save();
        painter->setPen(themeOf(option->palette).accent);
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(option->rect.adjusted(0, 0, -1, -1));
        painter->restore();
    }

  private:
    const bool motion_;
};

void setFlag(QWidget& widget, const char* name, bool value = true) {
    widget.setProperty(name, value);
    if (widget.testAttribute(Qt::WA_WState_Polished)) widget.style()->polish(&widget);
}

} // namespace

void applyTheme(QApplication& application, const Theme& theme, bool motion) {
    keepLabelsPlain(application);
    alignFormLabels(application);
    guardNumberFields(application);
    installKeyboardRules(application);
    limitWindowsToScreen(application);
    application.setStyleSheet({}); // Replacing a style sheet would restyle each widget once per ancestor.
    const auto* const current = dynamic_cast<const Fusion*>(application.style());
    if (current == nullptr || current->hasMotion() != motion) application.setStyle(new Fusion(motion));
    application.setPalette(paletteOf(theme));
    QString sheet = QString::fromLatin1(kSheet).replace(
        QStringLiteral("%mode"), theme.isDark() ? QStringLiteral("dark") : QStringLiteral("light"));
    // Longer names first where one begins with another.
    const std::pair<const char*, QColor> colours[] = {
        {"%accentHover", mixed(theme.accent, theme.text, 0.15)},
        {"%noticeGround", mixed(theme.ground, theme.looking, 0.12)},
        {"%onAccent", theme.onAccent},
        {"%accent", theme.accent},
        {"%text", theme.text},
        {"%raised", theme.raised},
        {"%ground", theme.ground},
        {"%line", theme.line},
        {"%hover", theme.hover},
        {"%selection", theme.selection},
        {"%quiet", theme.quiet},
        {"%faint", mixed(theme.quiet, theme.raised, 0.45)},
        {"%scroll", mixed(theme.line, theme.quiet, 0.35)},
        {"%leading", theme.leading},
        {"%looking", theme.looking},
        {"%crashed", theme.crashed}};
    for (const auto& [name, colour] : colours)
        sheet.replace(QLatin1String(name), colour.name());
    for (const auto& [name, pixels] :
         {std::pair("%searchWidth", 200), {"%fieldHeight", 18}, {"%buttonHeight", 16}})
        sheet.replace(QLatin1String(name), QStringLiteral("%1px").arg(zoomed(pixels)));
    application.setStyleSheet(sheet);
    QPixmapCache::clear();
}

bool moves(const QWidget& widget) {
    return widget.style()->styleHint(QStyle::SH_Widget_Animation_Duration, nullptr, &widget) > 0;
}

const Theme& themeOf(const QWidget& widget) {
    return themeOf(widget.palette());
}

QFont scaled(QFont font, double factor) {
    font.setPointSizeF(font.pointSizeF() * factor);
    return font;
}

QFont inBold(QFont font) {
    font.setBold(true);
    return font;
}

void makeCaption(QWidget& label) {
    // The font first: once a style sheet has polished a widget, it holds on to the font that it found.
    label.setFont(scaled(label.font(), 0.88));
    setFlag(label, "caption");
}
void makeQuiet(QWidget& label) {
    setFlag(label, "quiet");
}
void makePrimary(QWidget& button, bool isPrimary) {
    setFlag(button, "primary", isPrimary);
}
void makeProblemText(QLabel& label) {
    label.setProperty("problem", true);
    label.setWordWrap(true);
    setAnnounced(label, true);
}
void markAsProblem(QLabel& label, bool problem) {
    label.setProperty("problem", problem);
    label.style()->polish(&label);
    setAnnounced(label, problem);
}
void makeLink(QWidget& button) {
    setFlag(button, "link");
    button.setCursor(Qt::PointingHandCursor);
}

void setTextColour(QWidget& widget, const QColor& colour) {
    // The selector keeps the colour out of the widget's tooltip.
    const QString sheet = QStringLiteral(".%1 { color: %2; }")
                              .arg(QString::fromLatin1(widget.metaObject()->className())
                                       .replace(QLatin1Char(':'), QLatin1Char('-')),
                                   colour.name());
    if (widget.styleSheet() != sheet) widget.setStyleSheet(sheet);
}

QVBoxLayout* makeDialogColumn(QDialog& dialog) {
    auto* column = new QVBoxLayout(&dialog);
    column->setContentsMargins(16, 16, 16, 16);
    column->setSpacing(12);
    keepTextVisible(dialog);
    return column;
}

QVBoxLayout* makeInnerColumn(QWidget* parent, int spacing) {
    auto* column = new QVBoxLayout(parent);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing);
    return column;
}

QHBoxLayout* makeInnerRow(QWidget* parent, int spacing) {
    auto* row = new QHBoxLayout(parent);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing);
    return row;
}

void makeSeamless(QScrollArea& area) {
    area.setWidgetResizable(true);
    area.setFrameShape(QFrame::NoFrame);
    area.setFocusPolicy(Qt::NoFocus);
}

} // namespace viv
