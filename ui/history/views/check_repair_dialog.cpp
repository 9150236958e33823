#include "ui/history/views/check_repair_dialog.h"

#include "inspect/current_files.h"
#include "ui/bridge/text.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/style.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/views/check_progress.h"
#include "ui/monitoring/views/finding_cards.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {
namespace {

struct PlannedRepair {
    std::shared_ptr<const zk::inspect::DataDirectory> directory;
    zk::inspect::RepairPlan plan;
};

zk::Result<PlannedRepair> planFromCurrentFiles(const zk::inspect::Location& location,
                                               const std::shared_ptr<const zk::inspect::DataDirectory>& known,
                                               zk::inspect::CheckOptions options,
                                               const zk::inspect::OnProgress& progress) {
    auto current = zk::inspect::readCurrentFiles(location, known, progress);
    if (!current) return current.error();
    const auto report = zk::inspect::check(**current, options, progress);
    if (!report) return report.error();
    auto plan = zk::inspect::planRepair(**current, *report, progress);
    if (!plan) return plan.error();
    return PlannedRepair{std::move(*current), std::move(*plan)};
}

} // namespace

CheckRepairDialog::CheckRepairDialog(const OpenDirectory& directory, zk::inspect::CheckOptions options,
                                     QWidget* parent)
    : QDialog(parent), location_(directory.location()), status_(new FindingCard(this)),
      preview_(new QPlainTextEdit(this)),
      destination_(new FileField(tr("Directory for the copy"), tr("A new or empty directory"), {}, this)),
      problem_(new QLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Repair into a copy"));
    preview_->setObjectName(QStringLiteral("repairPreview"));
    preview_->setAccessibleName(tr("What the repair loses"));
    preview_->setReadOnly(true);
    preview_->setTabChangesFocus(true);
    problem_->setObjectName(QStringLiteral("repairProblem"));
    makeProblemText(*problem_);
    problem_->hide();
    auto* form = new QFormLayout;
    form->addRow(tr("Directory for the copy"), destination_);
    auto* progress = new CheckProgress(task_, this);
    auto* buttons = new QDialogButtonBox(this);
    write_ = buttons->addButton(tr("Write the copy"), QDialogButtonBox::ActionRole);
    write_->setObjectName(QStringLiteral("writeCopy"));
    open_ = buttons->addButton(tr("Open the copy"), QDialogButtonBox::ActionRole);
    open_->setObjectName(QStringLiteral("openCopy"));
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setAutoDefault(false);
    makePrimary(*write_);
    makePrimary(*open_);
    QVBoxLayout* column = makeDialogColumn(*this);
    column->addWidget(status_);
    column->addWidget(preview_, 1);
    column->addLayout(form);
    column->addWidget(problem_);
    column->addWidget(progress);
    column->addWidget(buttons);
    resize(720, 480);
    destination_->setFocus();

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::finished, &task_, &BackgroundTask::cancel);
    connect(write_, &QPushButton::clicked, this, &CheckRepairDialog::write);
    connect(open_, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT openRequested({written_});
    });
    connect(destination_, &FileField::changed, this, &CheckRepairDialog::updateButtons);
    connect(&task_, &BackgroundTask::progressChanged, this, &CheckRepairDialog::updateButtons);
    connect(progress, &CheckProgress::cancelled, this, [this] {
        if (plan_)
            showProblem(tr("The repair was cancelled."));
        else
            reject();
    });

    status_->setStatus(HealthLevel::Unknown, tr("Planning the repair…"), {});
    task_.start(
        [location = location_, known = directory.directory(),
         options](const zk::inspect::OnProgress& onProgress) {
            return planFromCurrentFiles(location, known, options, onProgress);
        },
        [this](zk::Result<PlannedRepair> planned) {
            if (!planned)
                return status_->setStatus(HealthLevel::Critical, tr("A repair is not possible."),
                                          fromCore(planned.error().sentence()));
            directory_ = std::move(planned->directory);
            plan_ = std::make_shared<const zk::inspect::RepairPlan>(std::move(planned->plan));
            showPlan();
        });
}

void CheckRepairDialog::showPlan() {
    status_->setVerdict(plan_->verdict, HealthLevel::Warning,
                        {fromCore(plan_->contents), tr("The original is not changed.")});
    if (plan_->isIncomplete()) write_->setText(tr("Write the copy anyway"));

    QStringList paragraphs;
    const auto addList = [&paragraphs](const std::vector<zk::Sentence>& sentences) {
        QStringList lines;
        for (const zk::Sentence& sentence : sentences)
            lines += QStringLiteral("• ") + fromCore(sentence);
        if (!lines.isEmpty()) paragraphs += lines.join(QLatin1Char('\n'));
    };
    addList(plan_->losses);
    addList(plan_->notes);

    if (!plan_->lostPaths.empty()) {
        QStringList lines{plan_->morePaths
                              ? tr("The discarded transactions change these znodes, among others:")
                              : tr("The discarded transactions change these znodes:")};
        for (const std::string& path : plan_->lostPaths)
            lines += QStringLiteral("    ") + fromUtf8(zk::withoutControls(zk::shortened(path, 500)));
        paragraphs += lines.join(QLatin1Char('\n'));
    }

    preview_->setPlainText(paragraphs.join(QStringLiteral("\n\n")));
}

void CheckRepairDialog::write() {
    showProblem({});
    const std::string destination = QDir(destination_->expandedPath()).absolutePath().toStdString();
    task_.start(
        [location = location_, original = directory_, plan = plan_,
         destination](const zk::inspect::OnProgress& progress) -> zk::Result<void> {
            if (auto same = zk::inspect::requireUnchangedFiles(location, original, progress); !same)
                return same;
            return zk::inspect::repairInto(*original, *plan, destination, progress);
        },
        [this, destination](const zk::Result<void>& done) {
            if (!done) {
                showProblem(fromCore(done.error().sentence()));
                updateButtons();
                return destination_->setFocus();
            }

            written_ = destination;
            status_->setStatus(HealthLevel::Healthy, tr("The repaired copy has been written."),
                               tr("Use %1 as the server's data directory.").arg(fromUtf8(destination)));
            updateButtons();
            open_->setFocus();
        });
}

void CheckRepairDialog::showProblem(const QString& text) {
    problem_->setText(text);
    problem_->setVisible(!text.isEmpty());
}

void CheckRepairDialog::updateButtons() {
    const bool finished = !written_.empty();
    destination_->setEnabled(!finished && (!plan_ || !task_.isRunning()));
    write_->setEnabled(plan_ && !task_.isRunning() && !destination_->path().isEmpty());
    write_->setVisible(!finished);
    open_->setVisible(finished);
    (finished ? open_ : write_)->setDefault(true);
}

} // namespace viv
