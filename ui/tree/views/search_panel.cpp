#include "ui/tree/views/search_panel.h"

#include "client/typed_input.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/value_history.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/tree/models/search_results.h"
#include "ui/tree/views/age_field.h"
#include "ui/tree/views/search_actions.h"
#include "ui/value/models/value_display.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

namespace viv {

SearchPanel::SearchPanel(QWidget* parent)
    : QWidget(parent), moving_(new MovingBar(this)), state_(new QLabel(this)),
      connection_(new ElidedLabel(this)), list_(new Table(tr("Search results"), {0, 1}, this)) {
    setObjectName(QStringLiteral("search"));
    moving_->setRange(0, 0);
    moving_->setTextVisible(false);
    moving_->setFixedWidth(120);
    moving_->setAccessibleName(tr("Search progress"));
    moving_->hide();
    makeQuiet(*state_);
    state_->setWordWrap(true);
    state_->setObjectName(QStringLiteral("state"));
    connection_->setObjectName(QStringLiteral("searchConnection"));
    connection_->setMaximumWidth(280);
    list_->setObjectName(QStringLiteral("results"));
    connect(list_, &QTreeView::activated, this, &SearchPanel::open);
    connect(list_, &QTreeView::clicked, this, [this](const QModelIndex& index) {
        if (list_->selectedRowNumbers() == std::vector{index.row()}) open(index);
    });
    list_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addWidget(makeQuestion());
    column->addWidget(list_, 1);
    column->addLayout(makeStatusRow());
    chainTabOrder({text_, root_, names_, values_, expression_, capitals_, limits_, go_, list_, authenticate_,
                   further_});
    text_->installEventFilter(this);
    root_->installEventFilter(this);
    setSession(nullptr);
    list_->header()->setStretchLastSection(false);
    list_->header()->setMinimumSectionSize(zoomed(120));
    list_->sortByColumn(SearchResults::Path, Qt::AscendingOrder);
    list_->setSortingEnabled(true);
}

void SearchPanel::enableActions(std::function<NodeTree&()> tree) {
    actions_ = new SearchActions(*list_, std::move(tree), this);
    statusRow_->addWidget(actions_);
    connect(actions_, &SearchActions::deleted, this,
            [this](Session* session) { start(*session, results_.at(session).rows->query()); });
}

void SearchPanel::refreshActions() {
    if (actions_ != nullptr) actions_->refresh();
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
    text_ = field("text", tr("Text, or a name such as test-*"));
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
    expression_ = choice("expression", tr("Rege&x"), false);
    expression_->setToolTip(tr("Use a regular expression"));
    capitals_ = choice("capitals", tr("Match &case"), false);
    go_ = new QPushButton(tr("&Search"), box);
    go_->setObjectName(QStringLiteral("go"));
    go_->setIcon(icon(QStringLiteral("search")));
    connect(go_, &QPushButton::clicked, this, &SearchPanel::startOrStop);
    for (const QLineEdit* each : {text_, root_})
        connect(each, &QLineEdit::returnPressed, this, [this] {
            if (!isSearching()) startOrStop();
        });
    makeLimits(box);

    auto* row = makeInnerRow(box, 8);
    row->addWidget(connection_);
    row->addWidget(text_, 3);
    row->addWidget(root_, 2);
    for (QWidget* each :
         std::initializer_list<QWidget*>{names_, values_, expression_, capitals_, limits_, go_})
        row->addWidget(each);
    return box;
}

// The limits are in a dialog, because the fields of a popup window get no input method on Wayland.
void SearchPanel::makeLimits(QWidget* parent) {
    auto* form = new QDialog(this);
    form->setObjectName(QStringLiteral("searchLimits"));
    form->setWindowTitle(tr("Limits"));
    const auto number = [form](const QString& description, int most, int value, const QString& suffix) {
        auto* made = new QSpinBox(form);
        made->setRange(1, most);
        made->setGroupSeparatorShown(true);
        made->setValue(value);
        made->setSuffix(suffix);
        made->setButtonSymbols(QSpinBox::NoButtons);
        made->setAccessibleName(description);
        made->setToolTip(description);
        return made;
    };
    age_ = new AgeField(form);
    znodes_ = number(tr("Maximum number of znodes to search"), 10'000'000, 100'000, tr(" znodes"));
    znodes_->setObjectName(QStringLiteral("mostZnodes"));
    megabytes_ = number(tr("Maximum total size of the values to read, in megabytes"), 100'000, 64, tr(" MB"));

    auto* rows = new QFormLayout;
    rows->addRow(tr("Last modified"), age_);
    rows->addRow(tr("Search at most"), znodes_);
    rows->addRow(tr("Read at most"), megabytes_);

    auto* buttons = new QDialogButtonBox(form);
    buttons->addButton(tr("Close"), QDialogButtonBox::AcceptRole);
    connect(buttons, &QDialogButtonBox::accepted, form, &QDialog::accept);
    QVBoxLayout* const column = makeDialogColumn(*form);
    column->addLayout(rows);
    column->addWidget(buttons);

    limits_ = new QPushButton(tr("Limits"), parent);
    limits_->setObjectName(QStringLiteral("limits"));
    connect(limits_, &QPushButton::clicked, form, &QDialog::open);

    // The status line reports the other limits, but an age would hide results without any indication.
    connect(age_->findChild<QComboBox*>(), &QComboBox::currentIndexChanged, this,
            [this] { limits_->setText(age_->isSet() ? tr("Limited by age") : tr("Limits")); });
}

QLayout* SearchPanel::makeStatusRow() {
    statusRow_ = new QHBoxLayout;
    statusRow_->setSpacing(8);
    statusRow_->addWidget(state_, 1);
    authenticate_ = appendButton(*statusRow_, tr("Authenticate…"), "authenticateSearch");
    further_ = appendButton(*statusRow_, tr("Search further"), "searchFurther");
    further_->setToolTip(tr("Search again with a limit that is ten times as high"));
    connect(authenticate_, &QPushButton::clicked, this, &SearchPanel::authenticate);
    connect(further_, &QPushButton::clicked, this, &SearchPanel::searchFurther);
    statusRow_->addWidget(moving_);
    return statusRow_;
}

void SearchPanel::setSession(Session* session) {
    if (results_.contains(session_)) results_[session_].root = root_->text();
    session_ = session;
    Results& results = results_[session];
    if (results.rows == nullptr) {
        results.rows = new SearchResults(this);
        if (session != nullptr) {
            connect(session, &Session::statusChanged, this, &SearchPanel::showConnection);
            connect(session, &Session::lockChanged, this, &SearchPanel::showConnection);
            connect(session, &QObject::destroyed, this, [this, session] {
                if (session_ == session) setSession(nullptr);
                delete results_[session].rows;
                results_.erase(session);
            });
        }
    }
    list_->setModel(results.rows);
    list_->setColumnWidth(SearchResults::Path, zoomed(420));
    list_->setColumnWidth(SearchResults::Modified, zoomed(160));
    list_->header()->setSectionResizeMode(SearchResults::Match, QHeaderView::Stretch);
    connect(list_->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &SearchPanel::refreshActions, Qt::UniqueConnection);
    root_->setText(results.root);
    showConnection();
    tell();
}

void SearchPanel::showConnection() {
    const bool isProduction = session_ != nullptr && session_->isProduction();
    const QString name = session_ != nullptr ? session_->name() : tr("No connection");
    connection_->setText((isProduction ? tr("PRODUCTION · %1 ›") : tr("%1 ›")).arg(name));
    connection_->setVisible(!name.isEmpty());
    markAsProblem(*connection_, isProduction);
    refreshActions();
}

bool SearchPanel::isSearching() {
    const Search* const search = results_[session_].search;
    return search != nullptr && search->stage() == Search::Stage::Looking;
}

void SearchPanel::prepare(Session* session, const std::string& root) {
    setSession(session);
    if (!root.empty()) root_->setText(fromUtf8(root));
    text_->setFocus(Qt::ShortcutFocusReason);
    text_->selectAll();
}

void SearchPanel::searchEverywhere(const QString& text) {
    text_->setText(text);
    root_->setText(QStringLiteral("/"));
    names_->setChecked(true);
    values_->setChecked(true);
    expression_->setChecked(false);
    capitals_->setChecked(false);

    if (isSearching()) results_[session_].search->cancel();
    startOrStop();
}

bool SearchPanel::hasResult(const std::string& path) const {
    return results_.at(session_).rows->contains(path);
}

void SearchPanel::startOrStop() {
    Results& results = results_[session_];
    if (isSearching()) return results.search->cancel();
    Search::Query query;
    // A path that the user has not edited comes from the tree, so a final space is part of its name.
    const QString root = root_->isModified() ? root_->text().trimmed() : root_->text();
    query.root = zk::client::withoutTrailingSlash(root.toStdString());
    query.text = text_->text();
    query.names = names_->isChecked(), query.values = values_->isChecked();
    query.isExpression = expression_->isChecked(), query.capitalsCount = capitals_->isChecked();
    query.mostZnodes = std::size_t(znodes_->value());
    query.mostBytes = std::int64_t(megabytes_->value()) << 20;
    age_->applyTo(query);
    if (!session_)
        return state_->setText(tr("Searching requires a connection. Connect to ZooKeeper, or start a lab."));
    if (const zk::Sentence fault = zk::tree::pathFault(query.root); !fault.empty())
        return state_->setText(tr("“%1” is not a valid path: %2").arg(root_->text(), fromCore(fault)));
    if (const QString fault = Search::faultOf(query); !fault.isEmpty()) return state_->setText(fault);

    const ValueDecoder decode = decoderFor(ZnodeEdits::of(*session_).choices());
    query.decode = contentDecoder(decode);
    query.display = [decode](const std::string& path, const std::string& bytes) {
        return searchableText(decode(bytes, path));
    };
    start(*session_, query);
}

void SearchPanel::start(Session& session, Search::Query query) {
    ValueHistory* const history = &ValueHistory::of(session);
    query.onValueMatch = guarded(history, [history](const std::string& path, const zk::client::Data& value) {
        history->recordListed(path, value.bytes, value.stat);
    });

    Results& results = results_.at(&session);
    delete results.search;
    results.rows->reset(query);
    results.search = new Search(session, query, results.rows);

    connect(results.search, &Search::found, results.rows, &SearchResults::add);
    for (const auto signal : {&Search::progressed, &Search::ended})
        connect(results.search, signal, this, [this, searched = &session] {
            if (searched == session_) tell();
        });
    refreshActions();
    tell();
}

void SearchPanel::tell() {
    const Results& results = results_[session_];
    const Search* const search = results.search;
    const Search::Query& query = results.rows->query();
    list_->setColumnHidden(SearchResults::Modified, !query.readsStats());
    go_->setEnabled(session_ != nullptr);
    go_->setText(isSearching() ? tr("&Stop") : tr("&Search"));
    moving_->setVisible(isSearching());
    if (search != nullptr && !isSearching()) return showVerdict(*search, query);

    authenticate_->hide();
    further_->hide();
    markAsProblem(*state_, false);
    if (search == nullptr) {
        state_->clear();
        list_->setEmptyText(tr("Results appear here. Press Enter to open the selected result in the tree."));
        return;
    }

    state_->setText(tr("Matches so far: %1. Znodes: %2. Data: %3…")
                        .arg(countText(search->scope().matches), countText(search->scope().searched),
                             sizeText(search->bytes())));
    list_->setEmptyText({});
}

// A remedy is a button if the panel can apply it, and otherwise a sentence.
void SearchPanel::showVerdict(const Search& search, const Search::Query& query) {
    using zk::queries::SearchScope;
    const zk::Verdict verdict = search.verdict();
    authenticate_->setVisible(verdict.hasOmission(SearchScope::kProtected));
    further_->setVisible(reachedLimit() != nullptr);

    QStringList sentences{fromCore(verdict.summary()), search.problem()};
    for (const zk::Verdict::Omission& omission : verdict.omissions())
        if (omission.id == SearchScope::kUnreadable || omission.id == zk::queries::Search::kMatchLimit ||
            omission.id == zk::queries::Search::kConnectionLost)
            sentences += fromCore(omission.remedy);
    state_->setText(oneAfterTheOther(sentences));
    markAsProblem(*state_, !verdict.omissions().empty());

    const QString nothingFound =
        query.readsStats() ? tr("No matches in %1.")
                           : tr("No znode name in %1 matches. Select “Values” to search the values too.");
    list_->setEmptyText(verdict.isClean() ? nothingFound.arg(fromUtf8(query.root)) : QString());
}

bool SearchPanel::hasSearch() const {
    const auto found = results_.find(session_);
    return found != results_.end() && found->second.search;
}

// Returns the field of the limit that has ended the displayed search, or null.
QSpinBox* SearchPanel::reachedLimit() const {
    if (!hasSearch()) return nullptr;

    const zk::Verdict verdict = results_.at(session_).search->verdict();
    if (verdict.hasOmission(zk::queries::Search::kZnodeLimit)) return znodes_;
    return verdict.hasOmission(zk::queries::Search::kSizeLimit) ? megabytes_ : nullptr;
}

void SearchPanel::searchFurther() {
    constexpr int kFactor = 10;
    QSpinBox* const limit = reachedLimit();
    if (limit == nullptr) return;

    Search::Query query = results_.at(session_).rows->query();
    const int reached = limit == znodes_ ? int(query.mostZnodes) : int(query.mostBytes >> 20);
    limit->setValue(std::max(limit->value(), kFactor * reached));

    query.mostZnodes = std::size_t(znodes_->value());
    query.mostBytes = std::int64_t(megabytes_->value()) << 20;
    text_->setFocus(); // The button is about to disappear.
    start(*session_, query);
}

void SearchPanel::authenticate() {
    if (!hasSearch()) return;

    const std::string& path = results_.at(session_).search->scope().protectedSubtrees.firstPath;
    auto* dialog = new AuthenticateDialog(*session_, fromUtf8(path), this);
    connect(dialog, &QDialog::accepted, this, [this, session = QPointer(session_)] {
        if (session) start(*session, Search::Query(results_.at(session).rows->query()));
    });
    dialog->open();
}

void SearchPanel::open(const QModelIndex& index) {
    if (session_ == nullptr || !index.isValid()) return;

    const SearchResults& rows = *results_.at(session_).rows;
    const Search::Hit hit = rows.at(index.row());
    const TextPattern pattern = rows.query().pattern();
    Q_EMIT opened(session_, hit.path);
    if (!hit.inName) Q_EMIT valueMatchOpened(pattern);
}

// Down moves the focus from a text field to the results.
bool SearchPanel::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::KeyPress || static_cast<QKeyEvent*>(event)->key() != Qt::Key_Down)
        return false;
    if (list_->model()->rowCount() > 0) list_->setFocus(Qt::TabFocusReason);
    return true;
}

void SearchPanel::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && isSearching())
        results_[session_].search->cancel();
    else
        QWidget::keyPressEvent(event);
}

} // namespace viv
