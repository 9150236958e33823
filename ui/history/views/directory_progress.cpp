#include "ui/history/views/directory_progress.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"

#include <QVBoxLayout>

#include <algorithm>

namespace viv {

DirectoryProgress::DirectoryProgress(QWidget* parent)
    : QWidget(parent), stage_(new ElidedLabel(this)), problem_(new QLabel(this)), bar_(new MovingBar(this)) {
    makeQuiet(*stage_);
    stage_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    bar_->setTextVisible(false);
    bar_->setAccessibleName(tr("Progress"));
    problem_->setObjectName(QStringLiteral("directoryProblem"));
    makeProblemText(*problem_);
    problem_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* column = makeInnerColumn(this, 4);
    for (QWidget* each : std::initializer_list<QWidget*>{stage_, bar_, problem_}) {
        column->addWidget(each);
        each->hide();
    }
}

void DirectoryProgress::setProgress(const std::optional<zk::inspect::Progress>& progress) {
    stage_->setVisible(progress.has_value());
    bar_->setVisible(progress.has_value());
    if (!progress) return;
    constexpr int kSteps = 1000;
    setProblem({});
    stage_->setText(progress->stage ? fromCore(progress->stage) : tr("Starting…"));
    bar_->setRange(0, progress->total == 0 ? 0 : kSteps);
    if (progress->total != 0)
        bar_->setValue(int(kSteps * std::min(1.0, double(progress->done) / double(progress->total))));
}

void DirectoryProgress::setProblem(const QString& problem) {
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
}

} // namespace viv
