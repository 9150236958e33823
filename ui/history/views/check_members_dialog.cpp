#include "ui/history/views/check_members_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/history/views/check_progress.h"
#include "ui/monitoring/views/finding_cards.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

void addComparedRow(QStandardItemModel& model, const QStringList& texts) {
    QList<QStandardItem*> items;
    for (const QString& text : texts)
        items += new QStandardItem(text);
    model.appendRow(items);
}

void fitComparedColumns(Table& table) {
    for (int column = 0; column < table.model()->columnCount(); ++column) {
        table.resizeColumnToContents(column);
        table.setColumnWidth(column, std::min(table.columnWidth(column) + 8, 240));
    }
}

// Returns nothing if there is only one member, whose logs are then not read.
zk::Result<std::optional<zk::inspect::MemberComparison>>
compareLocations(const std::vector<zk::inspect::Location>& locations,
                 const zk::inspect::OnProgress& progress) {
    if (locations.size() == 1) {
        const auto found = zk::inspect::findMembers(locations.front(), progress);
        if (!found) return found.error();
        if (found->size() == 1) return std::optional<zk::inspect::MemberComparison>();
    }
    const auto members = zk::inspect::openMembers(locations, progress);
    if (!members) return members.error();
    auto result = zk::inspect::compareMembers(*members, progress);
    if (!result) return result.error();
    return std::optional(std::move(*result));
}

} // namespace

CheckMembersDialog::CheckMembersDialog(zk::inspect::Location own, QWidget* parent)
    : QDialog(parent), locations_{std::move(own)}, members_(new QStandardItemModel(this)),
      rows_(new QStandardItemModel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Compare with other members"));
    QVBoxLayout* column = makeDialogColumn(*this);
    column->addLayout(makeForm());
    status_ = new FindingCard(this);
    auto* progress = new CheckProgress(task_, this);
    membersTable_ = new Table(tr("Members"), {}, this);
    membersTable_->setObjectName(QStringLiteral("comparedMembers"));
    membersTable_->setModel(members_);
    membersTable_->setEmptyText(tr("The members and their differences appear here."));
    table_ = new Table(tr("Comparison of the members"), {}, this);
    table_->setObjectName(QStringLiteral("memberDifferences"));
    table_->setModel(rows_);
    auto* buttons = new QDialogButtonBox(this);
    showZxid_ = buttons->addButton(tr("Show in History"), QDialogButtonBox::ActionRole);
    showZxid_->setObjectName(QStringLiteral("showDivergence"));
    showZxid_->setAutoDefault(false);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setAutoDefault(false);
    column->addWidget(status_);
    column->addWidget(progress);
    column->addWidget(membersTable_, 1);
    column->addWidget(table_, 1);
    column->addWidget(buttons);
    resize(920, 600);

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::finished, &task_, &BackgroundTask::cancel);
    connect(progress, &CheckProgress::cancelled, this, &CheckMembersDialog::showInstructions);
    connect(showZxid_, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT zxidRequested(divergentZxid_);
    });
    compare(locations_);
}

QLayout* CheckMembersDialog::makeForm() {
    directory_ = new FileField(tr("Another member"), tr("Its data directory"), {}, this);
    directory_->setObjectName(QStringLiteral("memberDirectory"));
    logDirectory_ =
        new FileField(tr("Its log directory"), tr("Only if the logs are kept separately"), {}, this);
    auto* form = new QFormLayout;
    form->addRow(tr("Another member"), directory_);
    form->addRow(tr("Its log directory"), logDirectory_);

    auto* add = new QPushButton(tr("Add and compare"), this);
    add->setObjectName(QStringLiteral("addMember"));
    add->setDefault(true);
    add->setEnabled(false);
    makePrimary(*add);

    connect(directory_, &FileField::changed, this,
            [this, add] { add->setEnabled(!directory_->path().isEmpty()); });
    connect(add, &QPushButton::clicked, this, [this] {
        std::vector<zk::inspect::Location> all = locations_;
        all.push_back(
            {directory_->expandedPath().toStdString(), logDirectory_->expandedPath().toStdString()});
        compare(all);
    });

    auto* row = new QHBoxLayout;
    row->addLayout(form, 1);
    row->addWidget(add, 0, Qt::AlignTop);
    return row;
}

void CheckMembersDialog::compare(const std::vector<zk::inspect::Location>& locations) {
    members_->clear();
    rows_->clear();
    table_->hide();
    showZxid_->setEnabled(false);
    status_->setStatus(HealthLevel::Unknown, tr("Comparing the members…"), {});

    task_.start(
        [locations](const zk::inspect::OnProgress& progress) {
            return compareLocations(locations, progress);
        },
        [this, locations](const zk::Result<std::optional<zk::inspect::MemberComparison>>& result) {
            if (!result)
                return status_->setStatus(HealthLevel::Warning, tr("The comparison failed."),
                                          fromCore(result.error().sentence()));
            if (!*result) return showInstructions();

            if (locations != locations_) {
                directory_->setPath({});
                logDirectory_->setPath({});
            }
            locations_ = locations;

            showResult(**result);
            fitComparedColumns(*membersTable_);
            fitComparedColumns(*table_);
        });
}

void CheckMembersDialog::showInstructions() {
    status_->setStatus(HealthLevel::Info, tr("Add the data directory of another member."),
                       tr("The comparison finds the first zxid at which the members differ. It only reads "
                          "their files."));
}

void CheckMembersDialog::showResult(const zk::inspect::MemberComparison& result) {
    using Divergent = zk::inspect::Divergence::Kind;
    QStringList details{fromCore(result.advice)};
    for (const zk::Sentence& note : result.notes)
        details += fromCore(note);

    const bool isOftenHarmless = result.divergence && result.divergence->kind == Divergent::Uncommitted;
    status_->setVerdict(result.verdict, isOftenHarmless ? HealthLevel::Warning : HealthLevel::Critical,
                        details);

    members_->setHorizontalHeaderLabels({tr("Member"), tr("First logged zxid"), tr("Last zxid")});
    for (const zk::inspect::MemberComparison::Member& member : result.members)
        addComparedRow(*members_, {fromUtf8(member.name),
                                   member.firstLogged ? fromUtf8(zk::hex(*member.firstLogged)) : QString(),
                                   fromUtf8(zk::hex(member.last))});
    if (!result.divergence) return;

    table_->show();
    divergentZxid_ = result.divergence->zxid;
    showZxid_->setEnabled(true);
    if (result.divergence->kind == Divergent::Tree) return addZnodes(result, *result.divergence);

    rows_->setHorizontalHeaderLabels({tr("Member"), QStringLiteral("zxid"), tr("Time"), tr("Session"),
                                      tr("Operation"), tr("Path"), tr("Details")});
    for (const zk::inspect::MemberComparison::Member& member : result.members)
        addOperations(member);
}

void CheckMembersDialog::addOperations(const zk::inspect::MemberComparison::Member& member) {
    if (member.operations.empty())
        addComparedRow(*rows_,
                       {fromUtf8(member.name), {}, {}, {}, {}, {}, tr("No transactions from this zxid on")});
    for (const zk::inspect::Operation& operation : member.operations)
        addComparedRow(*rows_,
                       {fromUtf8(member.name), fromUtf8(zk::hex(operation.zxid)), momentText(operation.time),
                        fromUtf8(zk::hex(operation.session)), fromUtf8(operation.op),
                        fromUtf8(zk::shortened(operation.path, 200)), fromUtf8(operation.details)});
}

void CheckMembersDialog::addZnodes(const zk::inspect::MemberComparison& result,
                                   const zk::inspect::Divergence& divergence) {
    using Differing = zk::inspect::ZnodeDifference::Kind;
    rows_->setHorizontalHeaderLabels({tr("Path"), tr("Difference")});

    for (const zk::inspect::ZnodeDifference& znode : divergence.znodes) {
        QString text;
        if (znode.kind != Differing::Changed) {
            const std::size_t owner =
                znode.kind == Differing::OnlyLeft ? divergence.first : divergence.second;
            text = tr("Only on %1").arg(fromUtf8(result.members[owner].name));
        } else if (znode.value) {
            text = tr("The values differ");
        } else {
            text = znode.acl ? tr("The ACLs differ") : tr("The Stats differ");
        }
        addComparedRow(*rows_, {fromUtf8(zk::shortened(znode.path, 200)), text});
    }
}

} // namespace viv
