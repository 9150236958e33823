#include "ui/slides/views/step_images.h"

#include "ui/bridge/error_text.h"
#include "ui/slides/views/image_export.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace viv {

StepImages::StepImages(std::unique_ptr<SlideWalk> walk, const Theme& theme, QString file)
    : walk_(std::move(walk)), theme_(theme), file_(std::move(file)) {}

QString StepImages::numbered(const QString& file, const QString& number) {
    const QFileInfo info(file);
    return info.dir().filePath(QStringLiteral("%1-%2.png").arg(info.completeBaseName(), number));
}

void StepImages::render() {
    connect(walk_.get(), &SlideWalk::reached, this, &StepImages::add);
    connect(walk_.get(), &SlideWalk::progressed, this, &StepImages::progressed);
    connect(walk_.get(), &SlideWalk::finished, this, [this] { Q_EMIT rendered(images_); });
    walk_->start({});
}

void StepImages::add() {
    const qsizetype digits = std::max<qsizetype>(2, QString::number(walk_->replayStepCount()).size());
    const QString path = numbered(file_, QString::number(images_.size() + 1).rightJustified(digits, u'0'));
    if (QFileInfo::exists(path)) {
        walk_->cancel();
        return Q_EMIT finished(
            translatedError(tr("Cannot export the images because %1 already exists. Choose another name.")
                                .arg(QDir::toNativeSeparators(path))));
    }
    images_.push_back({path, pngOfFrame(layOutExportedSlide(walk_->slide(), walk_->diagramInput()), theme_)});
}

} // namespace viv
