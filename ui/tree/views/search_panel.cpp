#include "ui/tree/views/search_panel.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/value/models/value_display.h"
#include "ui/value/models/znode_edits.h"
#include "ui/znode/models/stat_model.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSpinBox>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {

namespace {
constexpr int kPathRole = Qt::UserRole; // as bytes
}

SearchPanel::SearchPanel(QWidget* parent)
    : QWidget(parent), moving_(new MovingBar(this)), state_(new QLabel(this)),
      list_(new Table(tr("Search results"), {0, 1}, this)), rows_(new QStandardItemModel(0, 2, this)) {
    setObjectName(QStringLiteral("search"));
    moving_->setRange(0, 0);
    moving_->setTextVisible(false);
    moving_->setFixedWidth(120);
    moving_->setAccessibleName(tr("Search progress"));
    moving_->hide();
    makeQuiet(*state_);
    state_->setWordWrap(true);
    state_->setObjectName(QStringLiteral("state"));
    rows_->setHorizontalHeaderLabels({tr("Znode"), tr("Match")});
    list_->setObjectName(QStringLiteral("results"));
    list_->setModel(rows_);
    list_->setEmptyText(tr("Results appear here. Press Enter to open the selected result in the tree."));
    list_->header()->resizeSection(0, 420);
    connect(list_, &QTreeView::activated, this, &SearchPanel::open);
    connect(list_, &QTreeView::clicked, this, &SearchPanel::open);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addWidget(makeQuestion());
    column->addWidget(list_, 1);
}

QWidget* SearchPanel::makeQuestion() {
    auto* box = new QWidget(this);
    const auto field = [box](const char* name, const QString& says) {
        auto* made = new QLineEdit(box);
        made->setObjectName(QString::fromLatin1(name));
        made->setPlaceholderText(says);
        made->setAccessibleName(says);
        return made;
    };
    text_ = field("text", tr("Search for"));
    text_->setClearButtonEnabled(true);
    root_ = field("root", tr("Search under this path"));
    root_->setFont(fixedFont());
    const auto choice = [box](const char* name, const QString& text, bool on) {
        auto* made = new QCheckBox(text, box);
        made->setObjectName(QString::fromLatin1(name));
        made->setChecked(on);
        return made;
    };
    names_ = choice("names", tr("&Names"), true);
    values_ = choice("values", tr("Val&ues"), false);
    expression_ = choice("expression", tr("Regular e&xpression"), false);
    capitals_ = choice("capitals", tr("Match &case"), false);
    const auto number = [box](const QString& says, int most, int value, const QString& suffix) {
        auto* made = new QSpinBox(box);
        made->setRange(1, most);
        made->setGroupSeparatorShown(true);
        made->setValue(value);
        made->setSuffix(suffix);
        made->setButtonSymbols(QSpinBox::NoButtons);
        made->setAccessibleName(says);
        made->setToolTip(says);
        return made;
    };
    znodes_ = number(tr("Maximum number of znodes to search"), 10'000'000, 100'000, tr(" znodes"));
    megabytes_ = number(tr("Maximum total size of the values to read, in megabytes"), 100'000, 64, tr(" MB"));
    go_ = new QPushButton(tr("&Search"), box);
    go_->setObjectName(QStringLiteral("go"));
    go_->setIcon(icon(QStringLiteral("search")));
    connect(go_, &QPushButton::clicked, this, &SearchPanel::startOrStop);
    for (const QLineEdit* each : {text_, root_})
        connect(each, &QLineEdit::returnPressed, this, [this] {
            if (search_ == nullptr) startOrStop();
        });
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(text_, 3);
    first->addWidget(root_, 2);
    first->addWidget(go_);
    auto* second = new QHBoxLayout;
    second->setSpacing(12);
    for (QWidget* each : std::initializer_list<QWidget*>{names_, values_, expression_, capitals_})
        second->addWidget(each);
    second->addStretch(1);
    auto* column = makeInnerColumn(box, 6);
    column->addLayout(first);
    column->addLayout(second);
    column->addLayout(makeStatusRow());
    return box;
}

QLayout* SearchPanel::makeStatusRow() {
    auto* atMost = new QLabel(tr("At most"));
    makeQuiet(*atMost);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(state_, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{moving_, atMost, znodes_, megabytes_})
        row->addWidget(each);
    return row;
}

void SearchPanel::prepare(Session* session, const std::string& root) {
    session_ = session;
    root_->setText(root.empty() ? QStringLiteral("/") : fromUtf8(root));
    go_->setEnabled(session != nullptr || search_ != nullptr);
    text_->setFocus(Qt::ShortcutFocusReason);
    text_->selectAll();
}

void SearchPanel::startOrStop() {
    if (search_ != nullptr) return search_->cancel();
    Search::Query query;
    query.root = root_->text().trimmed().toStdString();
    query.text = text_->text();
    query.names = names_->isChecked(), query.values = values_->isChecked();
    query.isExpression = expression_->isChecked(), query.capitalsCount = capitals_->isChecked();
    query.mostZnodes = std::size_t(znodes_->value());
    query.mostBytes = std::int64_t(megabytes_->value()) << 20;
    if (!session_)
        return state_->setText(tr("Searching requires a connection. Connect to ZooKeeper, or start a lab."));
    if (const zk::Sentence fault = zk::tree::pathFault(query.root); !fault.empty())
        return state_->setText(tr("“%1” is not a valid path: %2").arg(root_->text(), fromCore(fault)));
    if (const QString fault = Search::faultOf(query); !fault.isEmpty()) return state_->setText(fault);
    query.decode = [decode = decoderFor(ZnodeEdits::of(*session_).choices())](
                       const std::string& path, const std::string& bytes) -> std::optional<std::string> {
        if (isPlainText(bytes)) return {};
        const ValueDocument document = decode(bytes, path);
        return document.storedText(readableText(document).value_or(document.content()));
    };
    rows_->removeRows(0, rows_->rowCount());
    list_->setEmptyText({});
    searched_ = session_;
    query_ = query;
    search_ = new Search(*session_, query, this);
    connect(search_, &Search::found, this, &SearchPanel::add);
    connect(search_, &Search::progressed, this, &SearchPanel::tell);
    connect(search_, &Search::ended, this, [this] {
        tell();
        if (search_->stage() == Search::Stage::Finished && rows_->rowCount() == 0)
            list_->setEmptyText(query_.values
                                    ? tr("No matches.")
                                    : tr("No znode name matches. Select “Values” to search the values too."));
        std::exchange(search_, nullptr)->deleteLater();
        go_->setText(tr("&Search"));
        moving_->hide();
    });
    go_->setText(tr("&Stop"));
    moving_->show();
}

void SearchPanel::add(const std::vector<Search::Hit>& hits) {
    for (const Search::Hit& hit : hits) {
        auto* path = new QStandardItem(fromUtf8(hit.path));
        path->setData(QByteArray::fromStdString(hit.path), kPathRole);
        auto* where = new QStandardItem(hit.inName ? tr("name matches") : fromUtf8(hit.excerpt));
        const QString searched = hit.inName ? path->text().section(QLatin1Char('/'), -1) : where->text();
        (hit.inName ? path : where)->setData(Search::matchIn(query_, searched), Table::kHighlightRole);
        rows_->appendRow({path, where});
    }
    if (!list_->currentIndex().isValid()) list_->setCurrentIndex(rows_->index(0, 0));
}

void SearchPanel::tell() {
    if (search_ == nullptr) return;
    QStringList words{tr("matches: %1").arg(countText(std::size_t(rows_->rowCount()))),
                      tr("%Ln znodes searched", nullptr, int(search_->znodes()))};
    if (search_->bytes() > 0) words += tr("data read: %1").arg(sizeText(search_->bytes()));
    if (search_->unread() > 0) words += tr("protected znodes skipped: %1").arg(countText(search_->unread()));
    switch (search_->stage()) {
    case Search::Stage::Looking: break;
    case Search::Stage::Cancelled: words += tr("stopped"); break;
    case Search::Stage::Failed: words += search_->problem(); break;
    case Search::Stage::Finished:
        switch (search_->budget()) {
        case Search::Budget::Enough: words += tr("complete"); break;
        case Search::Budget::Znodes:
            words += tr("stopped at the znode limit; raise the limit to search further");
            break;
        case Search::Budget::Bytes:
            words += tr("stopped at the size limit; raise the limit to search further");
            break;
        case Search::Budget::Hits: words += tr("too many results to show; narrow the search"); break;
        }
    }
    state_->setText(words.join(QStringLiteral(" \u00b7 ")));
}

void SearchPanel::open(const QModelIndex& index) {
    const QByteArray path = index.siblingAtColumn(0).data(kPathRole).toByteArray();
    if (searched_ && !path.isEmpty()) Q_EMIT opened(searched_, path.toStdString());
}

void SearchPanel::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && search_ != nullptr)
        search_->cancel();
    else
        QWidget::keyPressEvent(event);
}

} // namespace viv
