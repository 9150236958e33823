#include "ui/lessons/views/lesson_problems_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"

#include <QDialogButtonBox>
#include <QFileInfo>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

LessonProblemsDialog::LessonProblemsDialog(QWidget* parent)
    : QDialog(parent), heading_(new ElidedLabel(this)), list_(new QListWidget(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Problems in a lesson file"));
    heading_->setFont(scaled(heading_->font(), 1.2));

    list_->setAccessibleName(tr("Problems"));
    list_->setWordWrap(true);
    list_->setTextElideMode(Qt::ElideNone);
    list_->setSpacing(4);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);

    auto* hint =
        new QLabel(tr("Correct the file in a text editor. It is reloaded whenever you save it."), this);
    hint->setWordWrap(true);

    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    QVBoxLayout* column = makeDialogColumn(*this);
    column->addWidget(heading_);
    column->addWidget(list_, 1);
    column->addWidget(hint);
    column->addWidget(buttons);
    resize(zoomed(640), zoomed(380));
}

void LessonProblemsDialog::setProblems(const QString& path, const zk::lesson::Read& read) {
    path_ = path;
    const bool isValid = read.faults.empty();
    const std::vector<zk::lesson::Fault>& problems = isValid ? read.warnings : read.faults;
    heading_->setText((isValid ? tr("%1 can be played, but may contain mistakes") : tr("%1 cannot be played"))
                          .arg(QFileInfo(path).fileName()));
    setAccessibleDescription(heading_->text());
    list_->clear();
    for (const zk::lesson::Fault& problem : problems)
        list_->addItem(problemText(problem));
}

QString LessonProblemsDialog::problemText(const zk::lesson::Fault& problem) {
    const QString what = fromCore(problem.what);
    return problem.line > 0 ? tr("Line %1: %2").arg(problem.line).arg(what) : what;
}

} // namespace viv
