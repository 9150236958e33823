#include "ui/connections/views/containers_page.h"

#include "base/join.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QStandardItemModel>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

ContainersPage::ContainersPage(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder, QWidget* parent)
    : QWidget(parent), finder_(std::move(finder)), source_(new QComboBox(this)), space_(new QComboBox),
      again_(makeIconButton(QStringLiteral("refresh"), tr("Search again"), this)),
      table_(new Table(tr("Ensembles"), {}, this)), rows_(new QStandardItemModel(this)),
      problem_(new QLabel(this)) {
    source_->setObjectName(QStringLiteral("containerSource"));
    space_->setObjectName(QStringLiteral("namespace"));
    space_->setEditable(true);
    space_->setInsertPolicy(QComboBox::NoInsert);
    space_->lineEdit()->setPlaceholderText(tr("all namespaces"));
    space_->lineEdit()->setAccessibleName(tr("Namespace"));

    auto* row = new QHBoxLayout;
    for (const auto& [text, box] :
         {std::pair(tr("&Look in"), source_), std::pair(tr("&Namespace"), space_)}) {
        auto* label = new QLabel(text, this);
        label->setBuddy(box);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        row->addWidget(label);
        row->addWidget(box, box == source_ ? 3 : 2);
    }
    row->addWidget(again_);

    rows_->setHorizontalHeaderLabels({tr("Ensemble"), tr("Namespace"), tr("Ready"), tr("Members")});
    table_->setObjectName(QStringLiteral("deployments"));
    table_->setModel(rows_);
    table_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    table_->viewport()->setCursor(Qt::PointingHandCursor);

    makeProblemText(*problem_);
    problem_->setObjectName(QStringLiteral("containerProblem"));
    problem_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    problem_->setFocusPolicy(Qt::NoFocus);

    auto* column = makeInnerColumn(this, 8);
    column->setContentsMargins(0, 12, 0, 0);
    column->addLayout(row);
    column->addWidget(table_, 1);
    column->addWidget(problem_);
    problem_->hide();

    connect(source_, &QComboBox::currentIndexChanged, this, &ContainersPage::sourceChosen);
    connect(space_, &QComboBox::activated, this, &ContainersPage::search);
    connect(space_->lineEdit(), &QLineEdit::returnPressed, this, &ContainersPage::search);
    connect(again_, &QToolButton::clicked, this, &ContainersPage::search);
    connect(table_, &Table::clicked, this, &ContainersPage::connectRequested);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& cell) {
                setProblem(cell.siblingAtColumn(0).data(Qt::ToolTipRole).toString());
                Q_EMIT targetChanged();
            });
}

void ContainersPage::setPreviousTabStop(QWidget& previous) {
    chainTabOrder({&previous, source_, space_, again_, table_});
}

QString ContainersPage::target() const {
    return table_->currentIndex().siblingAtColumn(0).data(Qt::UserRole).toString();
}

void ContainersPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (sources_.empty()) loadSources();
}

void ContainersPage::setProblem(const QString& text) {
    problem_->setText(text);
    problem_->setVisible(!text.isEmpty());
}

void ContainersPage::clear(const QString& message) {
    table_->setCurrentIndex({});
    rows_->setRowCount(0);
    setProblem({});
    table_->setEmptyText(message);
}

// Without contexts, the page starts with Docker. Choosing Kubernetes then tries again and shows the cause.
void ContainersPage::loadSources() {
    using Target = zk::client::Target;
    clear(tr("Searching…"));
    task_.start(
        [finder = finder_](const auto& report) { return finder->contexts([&] { return report({}); }); },
        [this](const zk::Result<std::vector<Target>>& contexts) {
            if (!contexts && !sources_.empty()) return showFailure(contexts.error());

            const QSignalBlocker blocker(source_);
            source_->clear();
            sources_ = contexts ? *contexts : std::vector<Target>(1);
            for (const Target& each : sources_)
                source_->addItem(contexts ? tr("Kubernetes: %1").arg(fromUtf8(each.context))
                                          : tr("Kubernetes"));
            sources_.insert(sources_.end(),
                            {Target{Target::Platform::Docker}, Target{Target::Platform::Podman}});
            source_->addItems({tr("Docker"), tr("Podman")});

            source_->setCurrentIndex(contexts ? 0 : 1);
            sourceChosen();
        });
}

void ContainersPage::sourceChosen() {
    const zk::client::Target& source = sources_.at(std::size_t(source_->currentIndex()));
    space_->clear();
    space_->setEditText(fromUtf8(source.space));
    space_->setEnabled(!source.context.empty());
    table_->setColumnHidden(1, source.context.empty());
    search();
}

void ContainersPage::search() {
    zk::client::Target scope =
        sources_.empty() ? zk::client::Target() : sources_.at(std::size_t(source_->currentIndex()));
    if (scope.platform == zk::client::Target::Platform::Kubernetes && scope.context.empty())
        return loadSources();

    scope.space = space_->currentText().trimmed().toStdString();
    clear(tr("Searching…"));
    task_.start([finder = finder_,
                 scope](const auto& report) { return finder->find(scope, {}, [&] { return report({}); }); },
                [this, scope](const zk::Result<std::vector<zk::ensemble::Deployment>>& found) {
                    if (found)
                        showEnsembles(*found);
                    else
                        showFailure(found.error());
                    if (space_->isEnabled() && space_->count() == 0) loadNamespaces(scope.context);
                });
}

// A user who may not list the namespaces can still type one.
void ContainersPage::loadNamespaces(const std::string& context) {
    task_.start([finder = finder_, context](
                    const auto& report) { return finder->namespaces(context, [&] { return report({}); }); },
                [this](const zk::Result<std::vector<std::string>>& names) {
                    if (!names) return;
                    const QString typed = space_->currentText();
                    for (const std::string& name : *names)
                        space_->addItem(fromUtf8(name));
                    space_->setCurrentIndex(space_->findText(typed));
                    space_->setEditText(typed);
                });
}

void ContainersPage::showFailure(const zk::Error& error) {
    clear({});
    setProblem(tr("The search failed: %1.").arg(fromCore(error.sentence())));
}

void ContainersPage::showEnsembles(const std::vector<zk::ensemble::Deployment>& all) {
    using zk::ensemble::Instance;
    for (const auto& [place, members, selector] : all) {
        const auto hasProblem = [](const Instance& each) { return each.problem.has_value(); };
        auto* name = new QStandardItem(fromUtf8(place.name));
        if (!std::ranges::all_of(members, hasProblem)) name->setData(fromUtf8(toString(place)), Qt::UserRole);
        if (const auto failed = std::ranges::find_if(members, hasProblem); failed != members.end()) {
            name->setIcon(icon(QStringLiteral("warning")));
            name->setToolTip(
                tr("Ensemble %1: %2.").arg(name->text(), fromCore(failed->problem.value().sentence())));
            if (problem_->text().isEmpty()) setProblem(name->toolTip());
        }

        const QString ready =
            tr("%1 of %2").arg(std::ranges::count(members, true, &Instance::ready)).arg(members.size());
        rows_->appendRow({name, new QStandardItem(fromUtf8(place.space)), new QStandardItem(ready),
                          new QStandardItem(fromUtf8(zk::joinWith(members, ", ", &Instance::name)))});
    }
}

} // namespace viv
