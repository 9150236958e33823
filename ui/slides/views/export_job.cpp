#include "ui/slides/views/export_job.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/write_file.h"
#include "ui/common/views/keyboard.h"

#include <QProgressBar>
#include <QProgressDialog>

#include <utility>

namespace viv {

void ExportJob::start() {
    connect(this, &ExportJob::rendered, this, [this](const std::vector<ExportedFile>& files) {
        const auto write = [files] {
            for (const ExportedFile& file : files)
                if (auto written = writeFile(file.path, file.bytes); !written) return written;
            return zk::Result<void>();
        };
        BackgroundTask::run(this, write,
                            [this](const zk::Result<void>& written) { Q_EMIT finished(written); });
    });
    render();
}

void runWithProgress(std::unique_ptr<ExportJob> job, const QString& label, QWidget& parent,
                     std::function<void(const zk::Result<void>& result)> done) {
    auto* progress = new QProgressDialog(label, ExportJob::tr("Cancel"), 0, 100, &parent);
    progress->setWindowTitle(ExportJob::tr("Export"));
    progress->setAttribute(Qt::WA_DeleteOnClose);
    progress->setAutoReset(false);

    auto* bar = new QProgressBar(progress);
    bar->setTextVisible(false); // The bar is thinner than the text.
    progress->setBar(bar);

    ExportJob* const running = job.release();
    running->setParent(progress);
    QObject::connect(running, &ExportJob::progressed, progress, &QProgressDialog::setValue);
    QObject::connect(running, &ExportJob::finished, &parent,
                     [progress, done = std::move(done)](const zk::Result<void>& result) {
                         progress->close();
                         done(result);
                     });
    QObject::connect(progress, &QProgressDialog::canceled, progress, &QWidget::close);

    ignoreEnter(*progress);
    progress->show();
    running->start();
}

} // namespace viv
