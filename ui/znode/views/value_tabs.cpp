#include "ui/znode/views/value_tabs.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"

#include <QContextMenuEvent>
#include <QDialog>
#include <QHBoxLayout>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QTabBar>

#include <algorithm>

namespace viv {

// Draws the tabs. QTabBar provides their layout, scrolling, keyboard use and accessibility.
class ValueTabs::Bar : public QTabBar {
  public:
    struct Label {
        std::string path;
        QString name, qualifier;
        bool isPreview = false, isUnsaved = false, isOpen = false, isDisplayed = false;
        bool operator==(const Label&) const = default;
    };

    explicit Bar(ValueTabs& tabs) : QTabBar(&tabs), tabs_(tabs) {
        setExpanding(false);
        setDrawBase(false);
        setUsesScrollButtons(true);
        setMouseTracking(true);
    }

    const std::vector<Label>& labels() const { return labels_; }
    const std::string& pathAt(int index) const { return labels_[std::size_t(index)].path; }

    void setLabels(std::vector<Label> labels) {
        const QSignalBlocker quiet(this);
        const std::vector<Label> former = std::exchange(labels_, std::move(labels));
        while (count() > int(labels_.size()))
            removeTab(count() - 1);

        for (std::size_t index = 0; index < labels_.size(); ++index) {
            const Label& label = labels_[index];
            if (index < former.size() && former[index] == label) continue;

            if (int(index) == count()) addTab(QString());
            const QString path = displayedName(label.path, false);
            setTabText(int(index), withoutKeys(label.name));
            setTabToolTip(int(index), breakableText(path));
            setAccessibleTabName(
                int(index),
                (label.isUnsaved ? ValueTabs::tr("Znode %1, unsaved") : ValueTabs::tr("Znode %1")).arg(path));
        }

        const auto open = std::ranges::find(labels_, true, &Label::isOpen);
        if (open != labels_.end()) setCurrentIndex(int(open - labels_.begin()));
        update();
    }

  protected:
    QSize tabSizeHint(int index) const override {
        if (index >= int(labels_.size())) return {}; // The tab is about to be removed.

        const Label& label = labels_[std::size_t(index)];
        const int qualifier = label.qualifier.isEmpty() ? 0 : zoomed(kGap) + qualifierWidth(label);
        return {zoomed(kPadding + kCloseWidth) + nameWidth(label) + qualifier, zoomed(kHeight)};
    }
    QSize minimumTabSizeHint(int index) const override { return tabSizeHint(index); }

    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        for (int index = 0; index < count(); ++index)
            if (tabRect(index).intersects(rect())) paintTab(painter, index);
    }

    void mousePressEvent(QMouseEvent* event) override {
        const int index = tabAt(event->pos());
        if (index < 0) return;

        const std::string path = pathAt(index);
        const bool isLeft = event->button() == Qt::LeftButton;
        if (event->button() == Qt::MiddleButton || (isLeft && closeRect(index).contains(event->pos())))
            tabs_.askToClose(path);
        else if (isLeft)
            Q_EMIT tabs_.openRequested(path);
    }
    void mouseDoubleClickEvent(QMouseEvent* event) override {
        const int index = tabAt(event->pos());
        if (index >= 0 && !closeRect(index).contains(event->pos()))
            tabs_.edits().keepTab(std::string(pathAt(index)));
    }
    void contextMenuEvent(QContextMenuEvent* event) override {
        const int index = event->reason() == QContextMenuEvent::Mouse ? tabAt(event->pos()) : currentIndex();
        if (index >= 0) tabs_.showMenu(index);
    }
    void mouseMoveEvent(QMouseEvent* event) override { setPointer(event->pos()); }
    void leaveEvent(QEvent*) override { setPointer({-1, -1}); }

  private:
    static constexpr int kHeight = 34, kPadding = 14, kGap = 10, kCloseWidth = 36, kIconSize = 14;
    static constexpr int kWidestName = 260, kWidestQualifier = 140;

    QFont nameFont(const Label& label) const {
        QFont result = font();
        result.setItalic(label.isPreview);
        return result;
    }
    QFont qualifierFont() const { return scaled(font(), 0.88); }
    // Italics overhang their advance, and widths are rounded.
    static int widthOf(const QString& text, const QFont& font, int limit) {
        return std::min(QFontMetrics(font).horizontalAdvance(text) + 2, zoomed(limit));
    }
    int nameWidth(const Label& label) const { return widthOf(label.name, nameFont(label), kWidestName); }
    int qualifierWidth(const Label& label) const {
        return widthOf(label.qualifier, qualifierFont(), kWidestQualifier);
    }

    QRect closeRect(int index) const {
        QRect area(0, 0, zoomed(kIconSize + 8), zoomed(kIconSize + 8));
        area.moveCenter({tabRect(index).right() - zoomed(kCloseWidth) / 2 + 2, tabRect(index).center().y()});
        return area;
    }
    void setPointer(QPoint position) {
        pointer_ = position;
        update();
    }

    void paintTab(QPainter& painter, int index) const {
        const Label& label = labels_[std::size_t(index)];
        const Theme& theme = themeOf(*this);
        const QRect area = tabRect(index);

        const bool showsFocus = hasFocus() && index == currentIndex();
        if (label.isDisplayed || showsFocus)
            painter.fillRect(area, showsFocus ? theme.selection : theme.ground);
        if (label.isOpen) painter.fillRect(area.x(), area.y(), area.width(), 2, theme.accent);
        painter.fillRect(area.right(), area.y(), 1, area.height(), theme.line);

        int left = area.x() + zoomed(kPadding);
        const auto write = [&](const QString& text, const QFont& font, int width, const QColor& colour) {
            painter.setFont(font);
            painter.setPen(colour);
            painter.drawText(QRect(left, area.y(), width, area.height()), Qt::AlignVCenter | Qt::TextDontClip,
                             QFontMetrics(font).elidedText(text, Qt::ElideMiddle, width));
            left += width + zoomed(kGap);
        };
        write(label.name, nameFont(label), nameWidth(label), label.isDisplayed ? theme.text : theme.quiet);
        write(label.qualifier, qualifierFont(), qualifierWidth(label), theme.quiet);

        const QRect close = closeRect(index);
        if (close.contains(pointer_)) painter.fillRect(close, theme.hover);
        if (label.isUnsaved && !close.contains(pointer_))
            icon(QStringLiteral("unsaved"), theme.text).paint(&painter, close.adjusted(2, 2, -2, -2));
        else
            icon(QStringLiteral("close"), theme.quiet).paint(&painter, close.adjusted(4, 4, -4, -4));
    }

    ValueTabs& tabs_;
    std::vector<Label> labels_;
    QPoint pointer_{-1, -1};
};

ValueTabs::ValueTabs(QWidget* parent)
    : QFrame(parent), bar_(new Bar(*this)), saveAll_(new QPushButton(tr("Save all"), this)) {
    setObjectName(QStringLiteral("valueTabs"));
    bar_->setObjectName(QStringLiteral("valueTabBar"));
    bar_->setAccessibleName(tr("Open values"));
    connect(bar_, &QTabBar::currentChanged, this, [this](int index) {
        if (index >= 0) Q_EMIT openRequested(std::string(bar_->pathAt(index)));
    });

    saveAll_->setObjectName(QStringLiteral("saveAll"));
    saveAll_->setToolTip(tr("Review all edited values, and save them together (Alt+Shift+S)"));
    saveAll_->setFocusPolicy(Qt::TabFocus); // A click leaves the focus in the editor.
    makeLink(*saveAll_);
    connect(saveAll_, &QPushButton::clicked, this, &ValueTabs::saveAllRequested);

    auto* row = makeInnerRow(this, 4);
    row->addWidget(bar_, 1);
    row->addWidget(saveAll_);
    addCommands();
    hide();
}

void ValueTabs::addCommands() {
    CommandSet{*this, MenuSection::EditSave, CommandContext::Visible}
        .add(
            "value.saveAll", tr("Save all values…"), nullptr, "Alt+Shift+S",
            [this] { Q_EMIT saveAllRequested(); }, [this] { return session_ && edits().unsaved() > 0; })
        ->require(Need::Review, [this] { return session_.data(); });

    CommandSet set{*this, MenuSection::WindowTabs, CommandContext::Visible, tr("Value tab")};
    set.add("valueTab.next", tr("Next"), nullptr, "Alt+PgDown", [this] { step(1); });
    set.add("valueTab.previous", tr("Previous"), nullptr, "Alt+PgUp", [this] { step(-1); });

    set.enabled = [this] { return session_ && !edits().openPath().empty(); };
    set.add("valueTab.keep", tr("Keep open"), nullptr, {}, [this] { edits().keepTab(edits().openPath()); });
    set.add("valueTab.beside", tr("Start or stop showing side by side"), nullptr, {}, [this] {
        const std::string& beside = edits().tabs().besidePath();
        toggleBeside(beside.empty() ? edits().openPath() : std::string(beside));
    });
    set.add("valueTab.close", tr("Close"), nullptr, "Ctrl+Shift+W",
            [this] { askToClose(edits().openPath()); });
}

void ValueTabs::setSession(Session* session) {
    if (session_) {
        edits().disconnect(this);
        Drafts::of(*session_).disconnect(this);
    }
    session_ = session;

    if (session != nullptr) {
        connect(&edits(), &ZnodeEdits::tabsChanged, this, &ValueTabs::refresh);
        connect(&Drafts::of(*session), &Drafts::changed, this, &ValueTabs::refresh);
    }
    refresh();
}

void ValueTabs::refresh() {
    std::vector<Bar::Label> labels;
    if (session_) {
        const TabList& tabs = edits().tabs();
        const std::set<std::string> unsaved = Drafts::of(*session_).paths();
        for (const auto& [path, isKept] : tabs.all())
            labels.push_back(
                {.path = path,
                 .name = displayedName(path == "/" ? path : path.substr(path.rfind('/') + 1), false),
                 .qualifier = displayedName(tabs.qualifierOf(path), false),
                 .isPreview = !isKept,
                 .isUnsaved = unsaved.contains(path),
                 .isOpen = path == edits().openPath(),
                 .isDisplayed = path == tabs.mainPath() || path == tabs.besidePath()});
    }

    // The Save button suffices for the open value.
    const auto isElsewhere = [this](const ZnodeEdit* edit) {
        return edit->path() != edits().openPath() && edits().tabs().find(edit->path()) != nullptr;
    };
    const bool needsSaveAll = session_ && std::ranges::any_of(edits().modified(), isElsewhere);
    if (!needsSaveAll && window()->focusWidget() == saveAll_) bar_->setFocus();
    saveAll_->setVisible(needsSaveAll);

    setVisible(!labels.empty());
    bar_->setLabels(std::move(labels));
}

void ValueTabs::step(int by) {
    const int count = bar_->count();
    if (count == 0) return;

    const int index = edits().openPath().empty() ? 0 : (bar_->currentIndex() + by + count) % count;
    Q_EMIT openRequested(std::string(bar_->pathAt(index)));
}

std::string ValueTabs::openNextUnsaved() {
    for (int distance = 1; distance <= bar_->count(); ++distance) {
        const Bar::Label label =
            bar_->labels()[std::size_t((bar_->currentIndex() + distance) % bar_->count())];
        if (!label.isUnsaved) continue;

        Q_EMIT openRequested(label.path);
        return label.path;
    }
    return {};
}

void ValueTabs::askToClose(const std::string& path) {
    if (!Drafts::of(*session_).paths().contains(path)) return closeTab(path);

    QDialog* const dialog = openConfirmation(*this, tr("Discard your unsaved edit of this znode?"),
                                             tr("Discard edit"), [this, path] { closeTab(path); });
    addWriteTarget(*dialog, *session_, path);
}

void ValueTabs::closeTab(const std::string& path) {
    if (!session_) return;

    const TabList& tabs = edits().tabs();
    const bool returnsToMain = path == tabs.besidePath() && !tabs.mainPath().empty();
    const std::string next = returnsToMain ? tabs.mainPath() : tabs.neighbourOf(path);
    if (path == edits().openPath() && !next.empty()) Q_EMIT openRequested(next);
    edits().closeTab(path);
}

void ValueTabs::toggleBeside(const std::string& path) {
    if (session_) edits().setBeside(path == edits().tabs().besidePath() ? std::string() : path);
}

void ValueTabs::showMenu(int index) {
    const std::string path = bar_->pathAt(index);
    QMenu& menu = makeContextMenu(*this);
    menu.addAction(tr("Keep open"), this,
                   [this, path] {
                       if (session_) edits().keepTab(path);
                   })
        ->setEnabled(bar_->labels()[std::size_t(index)].isPreview);
    menu.addAction(path == edits().tabs().besidePath() ? tr("Stop showing side by side")
                                                       : tr("Show side by side"),
                   this, [this, path] { toggleBeside(path); });
    menu.addAction(tr("Close"), this, [this, path] {
        if (session_) askToClose(path);
    });
    menu.popup(bar_->mapToGlobal(bar_->tabRect(index).bottomLeft()));
}

} // namespace viv
