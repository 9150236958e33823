#include "tests/ui/screens/inspection.h"

#include "admin/commands.h"
#include "admin/status.h"
#include "ui/common/models/check_text.h"
#include "ui/common/models/state_look.h"
#include "ui/slides/views/diagram_view.h"
#include "ui/value/models/text_encoding.h"
#include "ui/znode/models/stat_model.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QAction>
#include <QApplication>
#include <QButtonGroup>
#include <QComboBox>
#include <QCoreApplication>
#include <QImageReader>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPaintEngine>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <algorithm>

namespace viv::test {
namespace {

constexpr ushort kWide = 0xff21 - 'A'; // from a letter to its wide form

QString plain(QString text) {
    for (QChar& letter : text)
        if (letter.unicode() >= 0xff21 && letter.unicode() <= 0xff5a)
            letter = QChar(letter.unicode() - kWide);
    return text;
}

// Paints nothing, and keeps the texts.
class TextCatcher : public QPaintEngine {
  public:
    TextCatcher() : QPaintEngine(AllFeatures) {}
    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState&) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}
    void drawTextItem(const QPointF&, const QTextItem& item) override { texts += item.text(); }
    Type type() const override { return User; }

    QStringList texts;
};

class Canvas : public QPaintDevice {
  public:
    explicit Canvas(QSize size) : size_(size) {}
    QPaintEngine* paintEngine() const override { return &catcher; }
    mutable TextCatcher catcher;

  protected:
    int metric(PaintDeviceMetric what) const override {
        switch (what) {
        case PdmWidth: return size_.width();
        case PdmHeight: return size_.height();
        case PdmDepth: return 32;
        case PdmDpiX:
        case PdmDpiY:
        case PdmPhysicalDpiX:
        case PdmPhysicalDpiY: return 96;
        case PdmDevicePixelRatio: return 1;
        case PdmDevicePixelRatioScaled: return int(devicePixelRatioFScale());
        default: return 0;
        }
    }

  private:
    const QSize size_;
};

// What stands in a control of Qt's own is named and reached by the control.
bool isPart(const QWidget& widget) {
    const QWidget* within = widget.parentWidget();
    return widget.objectName().startsWith(QLatin1String("qt_")) || widget.inherits("QScrollBar") ||
           (within != nullptr &&
            (within->inherits("QAbstractScrollArea") || within->inherits("QComboBox") ||
             within->inherits("QComboBoxPrivateContainer") || within->inherits("QAbstractSpinBox") ||
             within->inherits("QLineEdit") || within->inherits("QsciScintillaBase")));
}

bool isControl(const QWidget& widget) {
    return widget.inherits("QAbstractButton") || widget.inherits("QLineEdit") ||
           widget.inherits("QComboBox") || widget.inherits("QAbstractSpinBox") ||
           widget.inherits("QAbstractItemView") || widget.inherits("QTabBar") ||
           widget.inherits("QPlainTextEdit") || widget.inherits("QTextEdit") ||
           widget.inherits("QsciScintillaBase") || widget.inherits("QAbstractSlider");
}

// "Close this connection (Ctrl+W)": a control that is never in focus names the key that does the same.
bool namesItsKey(const QWidget& widget) {
    static const QRegularExpression kKey(QStringLiteral("\\(([^()]+)\\)$"));
    const auto named = kKey.match(plain(widget.toolTip()));
    if (!named.hasMatch()) return false;
    const QKeySequence key(named.captured(1));
    for (const QAction* action : widget.window()->findChildren<QAction*>())
        if (!key.isEmpty() && action->shortcuts().contains(key)) return true;
    return false;
}

bool hasKeyboard(const QWidget& widget) {
    const auto* button = qobject_cast<const QAbstractButton*>(&widget);
    // Tab stops on one card of the gallery, and the arrow keys lead to the others.
    if (widget.window()->inherits("viv::LessonGallery") && widget.objectName() == QLatin1String("lesson"))
        return true;
    // In an exclusive group, Tab stops on one button, and the arrow keys lead to the others.
    if (button != nullptr && button->group() != nullptr && button->group()->exclusive())
        for (const QAbstractButton* other : button->group()->buttons())
            if ((other->focusPolicy() & Qt::TabFocus) != 0) return true;
    const QWidget* proxy = widget.focusProxy();
    return (widget.focusPolicy() & Qt::TabFocus) ||
           (proxy != nullptr && (proxy->focusPolicy() & Qt::TabFocus)) ||
           (button != nullptr && !button->shortcut().isEmpty()) || namesItsKey(widget);
}

bool hasPath(const QAction& action) {
    if (action.inherits("viv::CommandAction")) return true; // The command search finds it.
    if (action.isSeparator() || !action.shortcuts().isEmpty() || action.menu() != nullptr) return true;
    for (const QObject* object : action.associatedObjects())
        if (qobject_cast<const QMenu*>(object) != nullptr ||
            qobject_cast<const QToolButton*>(object) != nullptr)
            return true;
    return false;
}

// What ZooKeeper and the formats call things in every language, from those who know it.
QRegularExpression namesInEveryLanguage() {
    QStringList names = {QStringLiteral("0x[0-9a-f]+"), QStringLiteral("[0-9]+[a-z]?"),
                         QStringLiteral("[\\w-]+(\\.[\\w-]+)+"), // zoo.cfg, 3.9.2-beta
                         QStringLiteral("server[0-9]+")};        // a folder of a lab
    for (int state = 0; state <= int(zk::trace::ServerState::Paused); ++state)
        names += stateWord(zk::trace::ServerState(state));
    names += QStringLiteral("AdminServer|kB|MB");
    names += QStringLiteral("Committed proposal cached out of order"); // An error in Apache's log.
    for (const std::string_view word : zk::admin::words())
        names += QString::fromStdString(std::string(word));
    StatModel stat;
    stat.setStat({}, 0);
    for (int row = 0; row < stat.rowCount(); ++row)
        names += stat.index(row, StatModel::Field).data().toString();
    for (const std::string& encoding : encodings())
        names += QRegularExpression::escape(QString::fromStdString(encoding));
    for (const QByteArray& format : QImageReader::supportedImageFormats())
        names += QString::fromLatin1(format).toUpper();
    for (const char* name : {"English", "world", "anyone", "auth", "digest", "ip", "sasl", "x509", "cdrwa",
                             "client", "admin", "zookeeper", "quota", "config", "follower", "leader", "zxid"})
        names += QString::fromLatin1(name);
    names += QStringLiteral("VOTE|FOLLOWERINFO|OBSERVERINFO|LEADERINFO|ACKEPOCH|DIFF|SNAP|TRUNC|NEWLEADER|"
                            "UPTODATE|REQUEST|PROPOSAL|ACK|COMMIT|INFORM");
    return QRegularExpression(QStringLiteral("\\b(%1)\\b").arg(names.join(QLatin1Char('|'))));
}

// The part of a text that neither tr() nor the data can have brought. Empty: it is fine.
QString unmarked(QString text, const QSet<QString>& latin) {
    // A long path may go on in the next line without the slash that it began with.
    static const QRegularExpression kPath(
        QStringLiteral("(?<![\\w/])/[^\\s\u2026]*|[^\\s\u2026/]+(/[^\\s\u2026/]*){2,}"));
    static const QRegularExpression kNames = namesInEveryLanguage();
    static const QRegularExpression kWord(QStringLiteral("[A-Za-z]{2,}"));
    // Behind signs of another script the 0 of 0x1a2b is painted with them, and the rest apart.
    static const QRegularExpression kWithoutIts0(QStringLiteral("^x[0-9a-f]+\\b"));
    if (!latin.isEmpty()) text.remove(kWithoutIts0);
    text.remove(kPath).remove(kNames);
    for (auto each = kWord.globalMatch(text); each.hasNext();)
        if (const QString word = each.next().captured(); !latin.contains(word)) return word;
    return {};
}

QStringList paintedBy(QWidget& widget) {
    const QWidget* within = widget.parentWidget();
    if (within != nullptr && within->inherits("viv::HexView")) return {}; // bytes
    if (within != nullptr && within->objectName() == QLatin1String("zoo.cfg")) return {};
    if (within != nullptr && within->objectName().startsWith(QLatin1String("clientSettings")))
        return {}; // Code.
    if (within != nullptr && within->objectName() == QLatin1String("labSettings") &&
        !widget.inherits("QHeaderView"))
        return {}; // The keys and values of zoo.cfg.
    // The names and details of operations are the same in every language, as in the filter and in exports.
    if (within != nullptr && within->inherits("viv::TransactionTable") && !widget.inherits("QHeaderView"))
        return {};
    if (within != nullptr && within->objectName() == QLatin1String("tracedRequests") &&
        !widget.inherits("QHeaderView"))
        return {};
    // Whole documents and their titles, which are translated as files.
    if (within != nullptr && within->objectName().startsWith(QLatin1String("manual"))) return {};
    // The line breaks of this label can split the error that it quotes from Apache's log.
    if (widget.objectName() == QLatin1String("consequence")) return {widget.property("text").toString()};
    Canvas canvas(widget.size());
    widget.render(&canvas, {}, {}, QWidget::RenderFlags());
    // A table may elide a cell in the middle of a name or version, which leaves fragments of words.
    static const QRegularExpression kAroundElision(QStringLiteral("[\\w.-]*\u2026[\\w.-]*"));
    if (within != nullptr && within->inherits("QAbstractItemView"))
        canvas.catcher.texts.replaceInStrings(kAroundElision, QStringLiteral("\u2026"));
    return canvas.catcher.texts;
}

QStringList toldBy(const QWidget& widget) {
    QStringList all = {widget.toolTip(), widget.accessibleName(), widget.accessibleDescription(),
                       widget.statusTip(), widget.whatsThis()};
    if (widget.isWindow()) all += widget.windowTitle();
    if (const auto* line = qobject_cast<const QLineEdit*>(&widget)) all += line->placeholderText();
    if (const auto* box = qobject_cast<const QComboBox*>(&widget))
        for (int each = 0; each < box->count(); ++each)
            all += box->itemText(each);
    if (const auto* view = qobject_cast<const QAbstractItemView*>(&widget);
        view != nullptr && view->model() != nullptr && !view->inherits("QHeaderView"))
        for (int row = 0; row < std::min(view->model()->rowCount(), 50); ++row)
            for (int column = 0; column < view->model()->columnCount(); ++column)
                for (const int role : {Qt::ToolTipRole, Qt::AccessibleTextRole})
                    all += view->model()->index(row, column).data(role).toString();
    for (const QAction* action : widget.actions())
        all += action->text();
    return all;
}

QString called(const QWidget& widget) {
    QString name = QString::fromLatin1(widget.metaObject()->className());
    if (!widget.objectName().isEmpty()) name += QStringLiteral(" “%1”").arg(widget.objectName());
    for (const QWidget* within = widget.parentWidget(); within != nullptr; within = within->parentWidget()) {
        if (!QByteArray(within->metaObject()->className()).startsWith("viv::")) continue;
        return name + QStringLiteral(" in ") + QString::fromLatin1(within->metaObject()->className());
    }
    return name;
}

// Returns true if the widget extends beyond an ancestor that cannot be scrolled.
bool overflowsAncestor(const QWidget& widget) {
    constexpr QMargins kPadding(4, 4, 4, 4); // A button can lose this much without losing text.
    for (const QWidget* inner = &widget; !inner->isWindow(); inner = inner->parentWidget()) {
        const QWidget* outer = inner->parentWidget();
        if (outer->objectName() == QLatin1String("qt_scrollarea_viewport")) return false;
        if (!outer->rect().contains(QRect(widget.mapTo(outer, QPoint()), widget.size()) - kPadding))
            return true;
    }
    return false;
}

// It has less room than its text. A ElidedLabel shows that itself.
bool isCutOff(const QWidget& widget) {
    if (const auto* button = qobject_cast<const QAbstractButton*>(&widget))
        return !button->text().isEmpty() &&
               (button->sizeHint().width() > button->width() ||
                button->fontMetrics().height() > button->height() || overflowsAncestor(widget));
    const auto* label = qobject_cast<const QLabel*>(&widget);
    if (label == nullptr || label->text().isEmpty() || label->inherits("viv::ElidedLabel")) return false;
    if (label->fontMetrics().height() > label->height() || overflowsAncestor(widget)) return true;
    return label->wordWrap() ? label->heightForWidth(label->width()) > label->height()
                             : label->sizeHint().width() > label->width();
}

// Its texts are translated as files.
bool isOfALesson(const QWidget& widget) {
    const auto* slide = qobject_cast<const DiagramView*>(&widget);
    if (slide != nullptr && slide->followsLesson()) return true;
    const QWidget* within = widget.parentWidget();
    const QLatin1String name("lesson");
    return widget.objectName() == name || (within != nullptr && within->objectName() == name);
}

// A symbol is not a name. Neither is the current item of a combo box, which Qt reports as its name on Linux.
bool lacksName(QWidget& widget) {
    if (isPart(widget) || (!isControl(widget) && widget.focusPolicy() == Qt::NoFocus)) return false;
    const QAccessibleInterface* accessible = QAccessible::queryAccessibleInterface(&widget);
    if (accessible == nullptr) return true;
    if (widget.inherits("QLabel")) // It may display data that is only a symbol.
        return accessible->text(QAccessible::Name).trimmed().isEmpty();
    if (widget.inherits("QComboBox"))
        return widget.accessibleName().isEmpty() && accessible->relations(QAccessible::Label).isEmpty();
    return std::ranges::none_of(accessible->text(QAccessible::Name),
                                [](QChar each) { return each.isLetterOrNumber(); });
}

// Returns true if a check box in the view's first row has an accessible text without its state.
bool hidesCheckState(const QWidget& widget) {
    const auto* view = qobject_cast<const QAbstractItemView*>(&widget);
    if (view == nullptr || view->model() == nullptr || !view->inherits("viv::Table")) return false;

    for (int column = 0; column < view->model()->columnCount(); ++column) {
        const QModelIndex cell = view->model()->index(0, column);
        if (!cell.data(Qt::AccessibleTextRole).toString().contains(checkStateText(cell))) return true;
    }
    return false;
}

bool keepsTab(const QWidget& widget) {
    if (widget.inherits("QAbstractItemView")) return widget.property("tabKeyNavigation").toBool();
    return (widget.inherits("QPlainTextEdit") || widget.inherits("QTextEdit")) &&
           !widget.property("readOnly").toBool() && !widget.property("tabChangesFocus").toBool();
}

// Returns true for the window itself and for the arrows of a tab bar, whose places in the order are Qt's.
bool isPlacedByQt(const QWidget* stop) {
    return stop->isWindow() || stop->parent()->inherits("QTabBar");
}

// Moves the focus as Tab does until it reaches a control for the second time, and then restores the focus.
// Returns the controls of that cycle.
QList<QWidget*> tabCycleOf(QWidget& window) {
    struct Access : QWidget {
        using QWidget::focusNextChild;
    };
    QWidget* const focused = window.focusWidget();
    QList<QWidget*> stops;
    while ((window.*&Access::focusNextChild)() && !stops.contains(window.focusWidget()))
        stops += window.focusWidget();
    stops = stops.mid(std::max<qsizetype>(0, stops.indexOf(window.focusWidget())));
    if (stops.isEmpty() && focused != nullptr) stops += focused; // It is the only control.
    (focused != nullptr ? focused : &window)->setFocus();
    stops.removeIf(isPlacedByQt);
    return stops;
}

QString calledWithText(const QWidget& control) {
    return QStringLiteral("%1 (%2)").arg(called(control), plain(control.property("text").toString()));
}

// Reports the controls that accept the focus, but that Tab never reaches.
QStringList unreachedControlsIn(QWidget& window) {
    const QList<QWidget*> stops = tabCycleOf(window);
    QStringList findings;
    for (QWidget* each : window.findChildren<QWidget*>())
        if (each->isVisible() && each->isEnabled() && each->window() == &window && !isPlacedByQt(each) &&
            (each->focusPolicy() & Qt::TabFocus) != 0 && each->focusProxy() == nullptr &&
            !stops.contains(each))
            findings += calledWithText(*each) + QStringLiteral(": Tab never reaches it");
    return findings;
}

// Reports the steps of Tab that go against the reading order. One such step is expected, because it leads
// back to the first control.
QStringList tabOrderFindingsIn(QWidget& dialog) {
    const QList<QWidget*> stops = tabCycleOf(dialog);
    QStringList backwards;
    for (qsizetype index = 0; index < stops.size(); ++index) {
        const QWidget &first = *stops[index], &second = *stops[(index + 1) % stops.size()];
        const QRect from(first.mapTo(&dialog, QPoint()), first.size());
        const QRect to(second.mapTo(&dialog, QPoint()), second.size());
        if (to.bottom() < from.top() ? to.left() < from.right()
                                     : to.top() < from.bottom() && to.right() < from.left())
            backwards +=
                QStringLiteral("%1: Tab goes back to %2").arg(calledWithText(first), calledWithText(second));
    }
    return backwards.size() > 1 ? backwards : QStringList();
}

// Reports the access keys that two controls share, if the dialog can show both at the same time.
QStringList accessKeyFindingsIn(const QWidget& dialog) {
    QList<const QWidget*> pages = {&dialog};
    for (const QStackedWidget* stack : dialog.findChildren<QStackedWidget*>())
        for (int page = 0; page < stack->count(); ++page)
            if (stack->isVisible()) pages += stack->widget(page);
    QStringList findings;
    for (const QWidget* page : pages) {
        const QWidget* stack = page == &dialog ? page : page->parentWidget();
        QStringList texts;
        for (const QWidget* each : dialog.findChildren<QWidget*>()) {
            const bool isShown = stack->isAncestorOf(each)
                                     ? page->isAncestorOf(each) && each->isVisibleTo(page)
                                     : each->isVisible() && each->window() == &dialog;
            if (!isShown) continue;
            const auto* label = qobject_cast<const QLabel*>(each);
            if (each->inherits("QAbstractButton") || (label != nullptr && label->buddy() != nullptr))
                texts += plain(each->property("text").toString());
            if (const auto* tabs = qobject_cast<const QTabBar*>(each))
                for (int tab = 0; tab < tabs->count(); ++tab)
                    texts += plain(tabs->tabText(tab));
        }
        QHash<QKeySequence, QString> owners;
        for (const QString& text : texts) {
            const QKeySequence key = QKeySequence::mnemonic(text);
            if (!key.isEmpty() && owners.contains(key))
                findings += QStringLiteral("“%1” and “%2” have the same access key").arg(owners[key], text);
            owners[key] = text;
        }
    }
    return findings;
}

void inspect(QWidget& widget, const QSet<QString>& latin, QStringList& findings) {
    // While all panels are collapsed, Qt keeps their tab bar, without tabs and outside the window.
    if (const auto* tabs = qobject_cast<const QTabBar*>(&widget); tabs != nullptr && tabs->count() == 0)
        return;
    const QString who = called(widget);
    const auto find = [&](const QString& what) {
        const QString sentence = who + QStringLiteral(": ") + what;
        if (!findings.contains(sentence)) findings += sentence;
    };
    const bool control = isControl(widget) && !isPart(widget) && widget.isEnabled();
    if (lacksName(widget)) find(QStringLiteral("has no accessible name"));
    if (hidesCheckState(widget)) find(QStringLiteral("has a check box whose state is not spoken"));
    if (const auto* label = qobject_cast<const QLabel*>(&widget);
        label != nullptr && label->text().contains(u'&') && label->buddy() != nullptr &&
        label->buddy()->focusPolicy() == Qt::NoFocus)
        find(QStringLiteral("the access key of “%1” does nothing").arg(plain(label->text())));
    if (widget.testAttribute(Qt::WA_InputMethodEnabled) && widget.window()->windowType() == Qt::Popup &&
        !widget.inherits("QAbstractItemView"))
        find(QStringLiteral("takes text in a popup window, which gets no input method on Wayland"));
    if (control && keepsTab(widget)) find(QStringLiteral("cannot be left with Tab"));
    if (control && !hasKeyboard(widget)) find(QStringLiteral("cannot be reached with the keyboard"));
    for (const QAction* action : widget.actions())
        if (!hasPath(*action))
            find(QStringLiteral("its action “%1” has neither a key nor a menu").arg(plain(action->text())));
    if (isOfALesson(widget)) return;
    for (const QString& text : paintedBy(widget) + toldBy(widget))
        if (const QString word = unmarked(text, latin); !word.isEmpty())
            find(QStringLiteral("“%1” (%2) is not translated").arg(plain(text).left(120), word));
}

} // namespace

QString AllMarked::translate(const char*, const char* text, const char*, int) const {
    static const QRegularExpression kKeys(QStringLiteral("^((Ctrl|Alt|Shift|Meta)\\+)+\\S+$"));
    static const QRegularExpression kKept(QStringLiteral("%L?[0-9a-zA-Z]|<[^>]*>|&[a-z]+;"));
    QString made = QString::fromUtf8(text);
    if (kKeys.match(made).hasMatch()) return made;
    QList<bool> kept(made.size(), false);
    for (auto each = kKept.globalMatch(made); each.hasNext();) {
        const auto match = each.next();
        std::fill(kept.begin() + match.capturedStart(), kept.begin() + match.capturedEnd(), true);
    }
    for (qsizetype at = 0; at < made.size(); ++at)
        if (!kept[at] && made[at].unicode() < 128 && made[at].isLetter())
            made[at] = QChar(made[at].unicode() + kWide);
    return made;
}

QStringList cutOffIn(QWidget& root) {
    for (int level = 0; level < 8; ++level) // Each pass takes a change of size up one level of layouts.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    QStringList found;
    for (const QWidget* each : root.findChildren<QWidget*>())
        if (!each->visibleRegion().isEmpty() && each->window() == root.window() && isCutOff(*each))
            found += QStringLiteral("%1: “%2”").arg(called(*each), each->property("text").toString());
    return found;
}

QStringList findingsIn(QWidget& root, const QSet<QString>& latin) {
    QStringList findings;
    inspect(root, latin, findings);
    for (QWidget* each : root.findChildren<QWidget*>())
        if (each->isVisible() && each->window() == root.window()) inspect(*each, latin, findings);
    if (root.inherits("QDialog")) findings += tabOrderFindingsIn(root) + accessKeyFindingsIn(root);
    // The tour does not open every tab of a dialog.
    if (root.inherits("QDialog"))
        for (const QStackedWidget* stack : root.findChildren<QStackedWidget*>())
            for (int page = 0; page < stack->count(); ++page)
                for (QWidget* each : stack->widget(page)->findChildren<QWidget*>())
                    if (each->isVisibleTo(stack->widget(page)) && !each->isWindow() && lacksName(*each))
                        findings += called(*each) + QStringLiteral(": has no accessible name");
    return findings;
}

QString enterFindingIn(QWidget& root) {
    if (!root.inherits("QDialog")) return {};
    const auto* pressed = qobject_cast<const QPushButton*>(root.focusWidget());
    bool hasPrimary = false, isDangerous = false;
    for (const QPushButton* each : root.findChildren<QPushButton*>()) {
        if (!each->isVisible() || each->window() != &root) continue;
        if (pressed == nullptr && each->isDefault()) pressed = each;
        hasPrimary = hasPrimary || each->property("primary").toBool();
        isDangerous = isDangerous || each->property("danger").toBool();
    }
    if (pressed == nullptr) return {};
    const QString text = plain(pressed->text()).remove(u'&');
    if (isDangerous && text == u"Cancel") return {};
    const bool isWrong = text == u"Cancel" || (hasPrimary && !pressed->property("primary").toBool() &&
                                               (text == u"Close" || !pressed->isDefault()));
    return isWrong ? QStringLiteral("%1: Enter presses “%2”").arg(called(root), text) : QString();
}

QStringList focusFindingsIn(QWidget& root, QSet<QString>& checked) {
    QStringList findings;
    if (!root.isActiveWindow() || QApplication::activePopupWidget() != nullptr) return findings;
    if (root.isWindow()) findings += unreachedControlsIn(root);
    const QPointer<QWidget> focused = QApplication::focusWidget();
    const QList<QWidget*> all = root.findChildren<QWidget*>();
    for (const QPointer<QWidget>& each : QList<QPointer<QWidget>>(all.begin(), all.end())) {
        if (!each || each->visibleRegion().isEmpty() || !each->isEnabled() ||
            each->window() != root.window() || (each->focusPolicy() & Qt::TabFocus) == 0 ||
            each->focusProxy() != nullptr || checked.contains(called(*each)))
            continue;
        checked += called(*each);
        each->clearFocus();
        const QImage without = each->grab().toImage();
        each->setFocus(Qt::TabFocusReason);
        if (each->hasFocus() && each->grab().toImage() == without)
            findings += called(*each) + QStringLiteral(": does not show the focus");
    }
    if (focused) focused->setFocus();
    return findings;
}

} // namespace viv::test
