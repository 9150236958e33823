#include "ui/history/views/check_page.h"

#include "inspect/current_files.h"
#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/views/check_members_dialog.h"
#include "ui/history/views/check_progress.h"
#include "ui/history/views/check_repair_dialog.h"
#include "ui/monitoring/views/finding_cards.h"

#include <QEvent>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include <climits>
#include <utility>

namespace viv {
namespace {

HealthLevel levelOfFindings(const zk::inspect::CheckReport& report) {
    const bool hasError =
        !report.findings.empty() && report.findings.front().severity == zk::inspect::Finding::Severity::Error;
    return hasError ? HealthLevel::Critical : HealthLevel::Warning;
}

HealthLevel levelOfOutcome(zk::inspect::StartPrediction::Outcome outcome) {
    switch (outcome) {
    case zk::inspect::StartPrediction::Outcome::Starts: return HealthLevel::Healthy;
    case zk::inspect::StartPrediction::Outcome::StartsIncomplete: return HealthLevel::Warning;
    case zk::inspect::StartPrediction::Outcome::Rejoins:
    case zk::inspect::StartPrediction::Outcome::Fails: break;
    }
    return HealthLevel::Critical;
}

} // namespace

CheckPage::CheckPage(OpenDirectory& directory, QWidget* parent)
    : QWidget(parent), directory_(directory), status_(new FindingCard(this)) {
    setAccessibleName(tr("Check"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(10);

    column->addLayout(makeActions());
    column->addWidget(status_);
    auto* progress = new CheckProgress(task_, this);
    column->addWidget(progress);
    column->addWidget(makeVerdicts());
    column->addLayout(makeFindings(), 1);

    connect(progress, &CheckProgress::cancelled, this, [this] {
        status_->setStatus(HealthLevel::Unknown, tr("The check was cancelled."),
                           tr("Choose “Check again” to restart it."));
    });
    connect(&directory_, &OpenDirectory::directoryChanged, this, [this] {
        if (directory_.directory() == checked_) return;
        task_.cancel();
        checked_.reset();
        if (isVisible()) startCheck();
    });

    showReport();
}

QLayout* CheckPage::makeActions() {
    auto* again = new QPushButton(tr("Check again"), this);
    again->setObjectName(QStringLiteral("checkAgain"));
    connect(again, &QPushButton::clicked, this, &CheckPage::startCheck);
    auto* label = new QLabel(QStringLiteral("jute.maxbuffer"), this);
    makeQuiet(*label);
    maxBuffer_ = new QSpinBox(this);
    maxBuffer_->setAccessibleName(tr("The server's jute.maxbuffer, in bytes"));
    maxBuffer_->setToolTip(maxBuffer_->accessibleName());
    maxBuffer_->setRange(1024, INT_MAX);
    maxBuffer_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    maxBuffer_->setSingleStep(1 << 20);
    maxBuffer_->setValue(int(zk::inspect::kDefaultMaxBuffer));
    maxBuffer_->setKeyboardTracking(false);
    label->setBuddy(maxBuffer_);
    connect(maxBuffer_, &QSpinBox::valueChanged, this, [this] {
        isMaxBufferEdited_ = true;
        startCheck();
    });

    auto* compare = new QPushButton(tr("Compare with other members…"), this);
    compare->setObjectName(QStringLiteral("compareMembers"));
    connect(compare, &QPushButton::clicked, this, [this] {
        auto* dialog = new CheckMembersDialog(directory_.location(), this);
        connect(dialog, &CheckMembersDialog::zxidRequested, this, &CheckPage::zxidRequested);
        dialog->open();
    });
    repair_ = new QPushButton(tr("Repair into a copy…"), this);
    repair_->setObjectName(QStringLiteral("repairCopy"));
    connect(repair_, &QPushButton::clicked, this, [this] {
        if (!report_) return;
        auto* dialog = new CheckRepairDialog(directory_, report_->options, this);
        connect(dialog, &CheckRepairDialog::openRequested, this, &CheckPage::openRequested);
        dialog->open();
    });
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(again);
    row->addWidget(label);
    row->addWidget(maxBuffer_);
    row->addStretch(1);
    row->addWidget(compare);
    row->addWidget(repair_);
    return row;
}

QWidget* CheckPage::makeVerdicts() {
    verdicts_ = new QWidget(this);
    auto* grid = new QGridLayout(verdicts_);
    grid->setContentsMargins(4, 0, 0, 0);
    grid->setHorizontalSpacing(32);
    grid->setVerticalSpacing(4);

    int column = 0;
    for (const QString& title : {tr("Server"), tr("Standalone"), tr("Ensemble member")}) {
        auto* caption = new QLabel(title, verdicts_);
        makeCaption(*caption);
        grid->addWidget(caption, 0, column++);
    }
    grid->setColumnStretch(column, 1);
    return verdicts_;
}

QLayout* CheckPage::makeFindings() {
    findings_ = new QStandardItemModel(this);
    findings_->setHorizontalHeaderLabels({tr("Severity"), tr("File"), tr("Offset"), tr("Problem")});
    table_ = new Table(tr("Findings"), {1, 2}, this);
    table_->setObjectName(QStringLiteral("checkFindings"));
    table_->setModel(findings_);
    table_->setTextElideMode(Qt::ElideRight);
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &CheckPage::showDetails);
    auto* row = new QHBoxLayout;
    row->setSpacing(16);
    row->addWidget(table_, 3);
    row->addWidget(makeDetails(), 2);
    connect(table_, &QAbstractItemView::doubleClicked, showZxid_, &QPushButton::click);
    return row;
}

QWidget* CheckPage::makeDetails() {
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 4, 0, 0);
    column->setSpacing(2);

    const auto addPart = [content, column](const QString& title, const char* name) {
        auto* caption = new QLabel(title, content);
        makeCaption(*caption);
        auto* text = new QLabel(content);
        text->setObjectName(QString::fromLatin1(name));
        text->setWordWrap(true);
        text->setMinimumWidth(160); // A long path must not widen the page.
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        column->addWidget(caption);
        column->addWidget(text);
        column->addSpacing(8);
        return text;
    };

    problem_ = addPart(tr("Problem"), "problem");
    consequence_ = addPart(tr("Consequence"), "consequence");
    remedy_ = addPart(tr("What to do"), "whatToDo");

    showZxid_ = new QPushButton(content);
    showZxid_->setObjectName(QStringLiteral("showZxid"));
    connect(showZxid_, &QPushButton::clicked, this, [this] {
        if (const zk::inspect::Finding* finding = currentFinding(); finding != nullptr && finding->zxid)
            Q_EMIT zxidRequested(*finding->zxid);
    });
    column->addWidget(showZxid_, 0, Qt::AlignLeft);
    column->addStretch(1);

    auto* area = new QScrollArea(this);
    area->setAccessibleName(tr("Details of the finding"));
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(content);
    content->setAutoFillBackground(false);
    area->viewport()->setAutoFillBackground(false);
    details_ = area;
    return area;
}

void CheckPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!checked_) startCheck();
}

void CheckPage::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && verdicts_ != nullptr) showVerdicts();
}

void CheckPage::startCheck() {
    checked_ = directory_.directory();
    report_.reset();
    showReport();
    if (!checked_) return;

    task_.start(
        [location = directory_.location(), known = checked_](const zk::inspect::OnProgress& progress) {
            return zk::inspect::readCurrentFiles(location, known, progress);
        },
        [this](zk::Result<std::shared_ptr<const zk::inspect::DataDirectory>> current) {
            if (!current) return showFailure(current.error());
            checked_ = std::move(*current);
            directory_.adopt(checked_);
            checkFiles();
        });
}

void CheckPage::showFailure(const zk::Error& error) {
    status_->setStatus(HealthLevel::Unknown, tr("The check failed."), fromCore(error.sentence()));
}

void CheckPage::checkFiles() {
    if (!isMaxBufferEdited_) {
        const QSignalBlocker blocker(maxBuffer_);
        maxBuffer_->setValue(int(checked_->files().maxBuffer.value_or(zk::inspect::kDefaultMaxBuffer)));
    }
    const zk::inspect::CheckOptions options{std::uint32_t(maxBuffer_->value())};
    task_.start(
        [directory = checked_, options](const zk::inspect::OnProgress& progress) {
            return zk::inspect::check(*directory, options, progress);
        },
        [this](zk::Result<zk::inspect::CheckReport> report) {
            if (!report) return showFailure(report.error());
            report_ = std::make_shared<const zk::inspect::CheckReport>(std::move(*report));
            showReport();
        });
}

void CheckPage::showReport() {
    findings_->setRowCount(0);
    repair_->setEnabled(report_ && !report_->hasOnlyNotes());
    table_->setEmptyText(report_ ? tr("There are no findings.")
                                 : tr("Problems appear here with their causes and remedies."));
    showVerdicts();

    if (!report_) {
        status_->setStatus(HealthLevel::Unknown, tr("Checking the files…"),
                           tr("The check only reads the directory."));
        return showDetails();
    }

    QStringList counts{tr("Snapshots: %1. Logs: %2. Transactions: %3. Digests compared: %4.")
                           .arg(countText(checked_->files().snapshots.size()),
                                countText(checked_->files().logs.size()), countText(checked_->size()),
                                countText(report_->digestsCompared))};
    if (report_->omittedFindings > 0)
        counts += tr("Similar findings that are not listed: %1.").arg(countText(report_->omittedFindings));
    status_->setVerdict(report_->verdict, levelOfFindings(*report_), counts);

    for (const zk::inspect::Finding& finding : report_->findings) {
        const QString file = fromUtf8(finding.file);
        auto* name = new QStandardItem(QFileInfo(file).fileName());
        name->setToolTip(file);
        findings_->appendRow(
            {new QStandardItem(fromCore(zk::inspect::describe(finding.severity))), name,
             new QStandardItem(finding.offset ? QString::number(*finding.offset) : QString()),
             new QStandardItem(fromCore(finding.problem))});
    }

    for (int column = 0; column < 3; ++column) {
        table_->resizeColumnToContents(column);
        table_->setColumnWidth(column, table_->columnWidth(column) + 8); // An exact fit is still elided.
    }
    table_->setCurrentIndex(findings_->index(0, 0));
    showDetails();
}

void CheckPage::showVerdicts() {
    // If logs are missing, "Starts" would describe only the remaining files.
    const bool any = report_ && !report_->predictions.empty() &&
                     report_->verdict.outcome() != zk::Verdict::Outcome::CannotTell;
    verdicts_->setVisible(any);
    qDeleteAll(std::exchange(verdictCells_, {}));
    if (!any) return;

    auto* const grid = static_cast<QGridLayout*>(verdicts_->layout());
    int row = 0;
    const auto addCell = [&](const QString& text, int column) -> QLabel& {
        verdictCells_.push_back(new QLabel(text, verdicts_));
        grid->addWidget(verdictCells_.back(), row, column);
        verdictCells_.back()->show();
        return *verdictCells_.back();
    };

    for (const zk::inspect::StartPrediction& prediction : report_->predictions) {
        const QString server = fromCore(zk::inspect::describe(prediction.server));
        if (!prediction.member) {
            ++row;
            addCell(server, 0);
        }

        const QString outcome = fromCore(zk::inspect::describe(prediction.outcome));
        QLabel& label = addCell(outcome, prediction.member ? 2 : 1);
        label.setObjectName(QStringLiteral("outcome"));
        label.setToolTip(fromCore(prediction.reason));
        label.setAccessibleName(
            (prediction.member ? tr("%1 as an ensemble member: %2") : tr("%1, standalone: %2"))
                .arg(server, outcome));
        setTextColour(label, healthColour(levelOfOutcome(prediction.outcome), themeOf(*this)));
    }
}

const zk::inspect::Finding* CheckPage::currentFinding() const {
    const int row = table_->currentIndex().row();
    return report_ && row >= 0 && std::size_t(row) < report_->findings.size()
               ? &report_->findings[std::size_t(row)]
               : nullptr;
}

void CheckPage::showDetails() {
    const zk::inspect::Finding* const finding = currentFinding();
    details_->setVisible(finding != nullptr);
    if (finding == nullptr) return;
    problem_->setText(fromCore(finding->problem));
    consequence_->setText(fromCore(finding->consequence));
    remedy_->setText(finding->remedy ? fromCore(finding->remedy) : tr("No action is needed."));
    details_->setAccessibleDescription(
        oneAfterTheOther({problem_->text(), consequence_->text(), remedy_->text()}));
    showZxid_->setVisible(finding->zxid.has_value());
    if (finding->zxid) showZxid_->setText(tr("Show %1 in History").arg(fromUtf8(zk::hex(*finding->zxid))));
}

} // namespace viv
