#include "ui/window/views/help_window.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/window/views/dock.h"

#include <QAbstractTextDocumentLayout>
#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QSplitter>
#include <QTabWidget>
#include <QTextBlock>
#include <QTextTable>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

constexpr qsizetype kMaxMarks = 1000;

QRegularExpression anyOf(QStringList words) {
    for (QString& word : words)
        word = QRegularExpression::escape(word);
    return QRegularExpression(words.join(QLatin1Char('|')), QRegularExpression::CaseInsensitiveOption);
}

// A table cell escapes "|" even in a code span, where Qt keeps the backslash.
void unescapePipes(const QTextTable& table) {
    QTextCursor found = table.firstCursorPosition();
    for (;;) {
        found = table.document()->find(QStringLiteral("\\|"), found);
        if (found.isNull() || found.position() > table.lastPosition()) return;
        found.insertText(QStringLiteral("|"));
    }
}

void styleTable(QTextTable& table, const Theme& theme) {
    bool headed = false;
    for (int column = 0; column < table.columns(); ++column)
        headed = headed || !table.cellAt(0, column).firstCursorPosition().block().text().isEmpty();
    if (!headed) table.removeRows(0, 1); // Markdown requires a header row, even an empty one.
    unescapePipes(table);

    QTextTableFormat format = table.format();
    format.setBorder(1);
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorderBrush(theme.line);
    format.setBorderCollapse(true);
    format.setCellSpacing(0);
    format.setCellPadding(5);
    format.setTopMargin(6);
    format.setBottomMargin(12);
    table.setFormat(format);

    for (int column = 0; headed && column < table.columns(); ++column) {
        QTextTableCell cell = table.cellAt(0, column);
        QTextCharFormat head = cell.format();
        head.setBackground(theme.raised);
        cell.setFormat(head);
    }
}

} // namespace

ManualView::ManualView(const Manual& manual, QWidget* parent) : QTextBrowser(parent), manual_(manual) {
    setObjectName(QStringLiteral("manualPage"));
    setAccessibleName(tr("Manual page"));
    setOpenExternalLinks(true);
    setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    setFrameShape(QFrame::NoFrame);
    document()->setDocumentMargin(20);
    connect(this, &QTextBrowser::sourceChanged, this, &ManualView::finishLoading);
}

void ManualView::openPage(const QString& file) {
    setSource(QUrl(QStringLiteral("qrc:/help/") + file), QTextDocument::MarkdownResource);
}

// Qt lays out a table again after reading each cell, which takes seconds for a long table. Layout is
// therefore disabled until finishLoading().
QVariant ManualView::loadResource(int type, const QUrl& name) {
    if (type == QTextDocument::ImageResource) return {}; // fitImages() provides them.
    document()->setLayoutEnabled(false);
    const ManualPage* found = manual_.page(name.fileName());
    return found != nullptr ? found->text : tr("The manual has no page “%1”.").arg(name.fileName());
}

// At this point, source() still returns the previous page.
void ManualView::finishLoading(const QUrl& address) {
    shown_ = address;
    if (!document()->isLayoutEnabled()) { // A new page was loaded; this is not a jump within the page.
        applyTheme();
        fitImages();
        document()->setLayoutEnabled(true);
        // Qt starts with an estimated height. Scrolling to a heading near the end needs the real one.
        Q_EMIT document()->documentLayout()->documentSizeChanged(document()->size());
    }
    mark(words_.join(QLatin1Char(' ')));
    if (address.hasFragment()) goToHeading(address.fragment());
    Q_EMIT pageChanged();
}

// Applies the theme's formatting to the structure that was parsed from Markdown.
void ManualView::applyTheme() {
    const Theme& theme = themeOf(*this);
    for (QTextFrame* frame : document()->rootFrame()->childFrames())
        if (auto* table = qobject_cast<QTextTable*>(frame)) styleTable(*table, theme);

    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (format.hasProperty(QTextFormat::BlockCodeFence)) {
            format.setBackground(theme.raised);
            format.setLeftMargin(12);
            format.setNonBreakableLines(false);
            // A gap separates a command from the block with its output.
            const QTextBlockFormat above = block.previous().blockFormat();
            if (above.hasProperty(QTextFormat::BlockCodeFence) &&
                above.property(QTextFormat::BlockCodeLanguage) !=
                    format.property(QTextFormat::BlockCodeLanguage))
                format.setTopMargin(8);
        } else if (format.headingLevel() > 1) {
            format.setTopMargin(18);
            format.setBottomMargin(6);
        } else {
            continue;
        }
        QTextCursor(block).setBlockFormat(format);
    }
}

// Scales the screenshots down to the width of the text. The document's own scaling is not smooth.
void ManualView::fitImages() {
    const qreal ratio = devicePixelRatio(), room = viewport()->width() - 2 * document()->documentMargin();
    for (const QTextFormat& format : document()->allFormats()) {
        if (!format.isImageFormat()) continue;
        const QString link = format.toImageFormat().name();
        QPixmap image(QStringLiteral(":/") + link.section(QStringLiteral("../"), -1));
        image =
            image.scaledToWidth(int(qBound<qreal>(0, room, image.width()) * ratio), Qt::SmoothTransformation);
        image.setDevicePixelRatio(ratio);
        document()->addResource(QTextDocument::ImageResource, document()->baseUrl().resolved(QUrl(link)),
                                image);
    }
}

void ManualView::resizeEvent(QResizeEvent* event) {
    fitImages();
    QTextBrowser::resizeEvent(event);
}

// An English anchor selects the heading at the same position in a translation.
void ManualView::goToHeading(const QString& anchor) {
    const QStringList english = page() != nullptr ? page()->englishAnchors : QStringList();
    qsizetype position = -1; // The title comes before the first section.
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() == 0) continue;
        if (english.value(position++) != anchor && anchorOf(block.text()) != anchor) continue;
        verticalScrollBar()->setValue(verticalScrollBar()->maximum()); // This puts the heading at the top.
        setTextCursor(QTextCursor(block));
        ensureCursorVisible();
        return;
    }
}

void ManualView::mark(const QString& words) {
    words_ = words.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    QList<QTextEdit::ExtraSelection> marks;
    const QRegularExpression wanted = anyOf(words_);
    for (QTextCursor at(document()); !words_.isEmpty() && marks.size() < kMaxMarks;) {
        at = document()->find(wanted, at);
        if (at.isNull()) break;
        QTextEdit::ExtraSelection one;
        one.cursor = at;
        one.format.setBackground(mixed(themeOf(*this).ground, themeOf(*this).looking, 0.35));
        marks.push_back(one);
    }
    setExtraSelections(marks);
}

void ManualView::goToNextMark() {
    if (words_.isEmpty()) return;
    const QRegularExpression wanted = anyOf(words_);
    QTextCursor next = document()->find(wanted, textCursor());
    if (next.isNull()) next = document()->find(wanted);
    if (!next.isNull()) setTextCursor(next);
}

// The colours are stored in the document, so a theme change reformats it and keeps the scroll position.
void ManualView::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() != QEvent::PaletteChange || shown_.isEmpty()) return;
    const int place = verticalScrollBar()->value();
    reload();
    verticalScrollBar()->setValue(place);
}

HelpWindow::HelpWindow(Manual manual, QWidget* parent)
    : QDialog(parent, Qt::Window), manual_(std::move(manual)) {
    setObjectName(QStringLiteral("help"));
    setWindowTitle(tr("Help"));
    // Qt places a dialog above the centre of the screen, so its title bar needs a wide margin.
    resize(980, std::min(660, screen()->availableSize().height() - 100));

    auto* across = new QSplitter(Qt::Horizontal, this);
    across->setHandleWidth(1);
    across->setChildrenCollapsible(false);
    across->addWidget(makeSidebar());
    across->addWidget(makeMain());
    across->setSizes({250, 730});
    across->setStretchFactor(1, 1);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(across);

    connect(line_, &QLineEdit::textChanged, this, &HelpWindow::showList);
    connect(line_, &QLineEdit::returnPressed, this, &HelpWindow::findNext);
    connect(view_, &ManualView::pageChanged, this, &HelpWindow::followPage);
    connect(list_, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item != nullptr) view_->openPage(item->data(Qt::UserRole).toString());
    });
    showList();
}

QWidget* HelpWindow::makeSidebar() {
    auto* aside = new QFrame(this);
    aside->setObjectName(QStringLiteral("panel"));
    aside->setMinimumWidth(180);

    line_ = new QLineEdit(aside);
    line_->setObjectName(QStringLiteral("search"));
    line_->setPlaceholderText(tr("Search all pages (Ctrl+F)"));
    line_->setAccessibleName(tr("Search all pages"));
    line_->setClearButtonEnabled(true);

    auto* find = new QAction(tr("Search all pages"), this);
    find->setShortcuts({QKeySequence(QKeySequence::Find)});
    connect(find, &QAction::triggered, this, [this] {
        line_->setFocus(Qt::ShortcutFocusReason);
        line_->selectAll();
    });
    addAction(find);

    list_ = new QListWidget(aside);
    list_->setObjectName(QStringLiteral("manualPages"));
    list_->setAccessibleName(tr("Manual contents"));
    list_->setFrameShape(QFrame::NoFrame);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setSpacing(2);

    auto* column = new QVBoxLayout(aside);
    column->setContentsMargins(8, 8, 8, 8);
    column->addWidget(line_);
    column->addWidget(list_, 1);
    return aside;
}

QWidget* HelpWindow::makeMain() {
    auto* main = new QFrame(this);
    main->setObjectName(QStringLiteral("page"));
    view_ = new ManualView(manual_, main);

    auto* row = new QHBoxLayout;
    row->setContentsMargins(8, 6, 8, 0);
    const auto step = [&](const char* name, const QString& tip, void (QTextBrowser::*go)(),
                          void (QTextBrowser::*possible)(bool)) {
        auto* button = makeIconButton(QString::fromLatin1(name), tip, main);
        button->setObjectName(QString::fromLatin1(name));
        button->setEnabled(false);
        connect(button, &QToolButton::clicked, view_, go);
        connect(view_, possible, button, &QWidget::setEnabled);
        row->addWidget(button);
        setTabOrder(button, view_);
    };

    step("back", tr("Back (Alt+Left)"), &QTextBrowser::backward, &QTextBrowser::backwardAvailable);
    step("forward", tr("Forward (Alt+Right)"), &QTextBrowser::forward, &QTextBrowser::forwardAvailable);
    row->addStretch(1);

    auto* column = makeInnerColumn(main, 0);
    column->addLayout(row);
    column->addWidget(view_, 1);
    return main;
}

// Lists the pages by group. During a search, lists only the matching pages, best match first.
void HelpWindow::showList() {
    const QString words = line_->text().trimmed();
    const QSignalBlocker quiet(list_);
    list_->clear();

    QString group;
    for (const std::size_t at : manual_.search(words)) {
        const ManualPage& page = manual_.pages()[at];
        if (words.isEmpty() && page.group != group) {
            auto* head = new QListWidgetItem(group = page.group, list_);
            head->setFlags(Qt::NoItemFlags);
            head->setFont(inBold(list_->font()));
        }
        auto* item = new QListWidgetItem(page.title, list_);
        item->setData(Qt::UserRole, page.file);
    }

    if (list_->count() == 0) {
        auto* none = new QListWidgetItem(tr("No page contains all of these words."), list_);
        none->setFlags(Qt::NoItemFlags);
    }

    view_->mark(words);
    followPage();
}

// Goes to the next match. If the current page has none, opens the first page that matches.
void HelpWindow::findNext() {
    if (list_->currentItem() == nullptr && (list_->item(0)->flags() & Qt::ItemIsSelectable))
        list_->setCurrentRow(0);
    view_->goToNextMark();
}

// Selects the current page in the list.
void HelpWindow::followPage() {
    const ManualPage* page = view_->page();
    const auto shows = [page](const QListWidgetItem* item) {
        return item != nullptr && page != nullptr && item->data(Qt::UserRole) == page->file;
    };
    if (shows(list_->currentItem())) return;
    const QSignalBlocker quiet(list_);
    list_->setCurrentItem(nullptr);
    for (int row = 0; row < list_->count(); ++row)
        if (shows(list_->item(row))) list_->setCurrentRow(row);
}

void HelpWindow::showPage(const QString& file) {
    show(); // The position of a heading depends on the final width.
    view_->openPage(file);
    raise();
    activateWindow();
}

std::span<const HelpTopic> HelpWindow::topics() {
    static constexpr HelpTopic kTopics[] = {
        {"viv::BrowseWorkspace", "tutorial.md"},
        {"viv::ZxidChart", "tutorial.md#reading-the-chart"},
        {"viv::AddressBar", "browse.md#the-tree"},
        {"viv::BookmarkBar", "browse.md#the-tree"},
        {"viv::NodeTree", "browse.md#the-tree"},
        {"viv::SearchPanel", "browse.md#searching"},
        {"viv::NodePage", "browse.md#values"},
        {"viv::ValuePanes", "browse.md#values"},
        {"viv::StatPage", "browse.md#values"},
        {"viv::ChildrenPage", "browse.md#children"},
        {"viv::SummaryView", "browse.md#summaries"},
        {"viv::HistoryTab", "browse.md#earlier-versions"},
        {"viv::AclPage", "browse.md#acls"},
        {"viv::QuotaPage", "browse.md#quotas"},
        {"viv::CompareDialog", "browse.md#comparing-subtrees"},
        {"viv::ChangesPanel", "browse.md#undo"},
        {"viv::TrackedPanel", "browse.md#tracking-changes"},
        {"viv::ShellPanel", "shell.md#the-shell-in-the-console"},
        {"viv::ConnectionsPanel", "connect.md#saved-connections"},
        {"viv::ConnectionListView", "connect.md#saved-connections"},
        {"viv::ConnectionImportDialog", "connect.md#import-and-export"},
        {"viv::ConnectionExportDialog", "connect.md#import-and-export"},
        {"viv::EnsemblePanel", "labs.md#managing-labs"},
        {"viv::RequestsPanel", "testing.md#tracing-requests"},
        {"viv::LogPanel", "labs.md#crashing-and-pausing-servers"},
        {"viv::FaultBar", "testing.md#injecting-faults"},
        {"viv::ClassroomPage", "teach.md#lessons"},
        {"viv::OperateWorkspace", "monitor.md"},
        {"viv::HealthPage", "monitor.md#health"},
        {"viv::LogsPage", "logs.md#in-the-console"},
        {"viv::MemberCards", "monitor.md#health"},
        {"viv::FindingCard", "findings.md#conditions"},
        {"viv::HistoryCharts", "monitor.md#charts"},
        {"viv::SessionsPage", "monitor.md#sessions"},
        {"viv::ActivityPage", "monitor.md#activity"},
        {"viv::SpacePage", "monitor.md#space"},
        {"viv::CommandsPage", "monitor.md#commands"},
        {"viv::DirectoryPages", "recover.md#opening-a-data-directory"},
        {"viv::HistoryPage", "recover.md#history"},
        {"viv::LabHistoryTab", "recover.md#history"},
        {"viv::CheckPage", "recover.md#checking-a-data-directory"},
    };
    return kTopics;
}

QString HelpWindow::pageAbout(const QWidget* widget) {
    for (; widget != nullptr; widget = widget->parentWidget()) {
        // A tab bar or a panel's title bar has the topic of the page that it shows.
        const QWidget* subject = widget;
        if (const auto* tabs = qobject_cast<const QTabWidget*>(widget)) subject = tabs->currentWidget();
        if (const auto* dock = qobject_cast<const Dock*>(widget)) subject = dock->panel();
        for (const auto& [className, link] : topics())
            if (subject != nullptr && subject->inherits(className)) return QString::fromLatin1(link);
    }
    return {};
}

} // namespace viv
