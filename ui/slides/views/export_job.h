// ExportJob is the base class of exports that take a while. A job renders its files in small portions on the
// GUI thread, and then writes them in the background. Destroying it while it renders cancels it, and no file
// is written.
#pragma once

#include "ui/bridge/result_signal.h"

#include <QByteArray>
#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

class QWidget;

namespace viv {

struct ExportedFile {
    QString path;
    QByteArray bytes;
};

class ExportJob : public QObject {
    Q_OBJECT

  public:
    // Renders and writes the files, and then emits finished(). Call this or render(), once.
    void start();
    // Renders the files without writing them. Emits rendered() on success, and finished() on failure.
    virtual void render() = 0;

  Q_SIGNALS:
    void progressed(int percent);
    void rendered(const std::vector<viv::ExportedFile>& files);
    void finished(const zk::Result<void>& result);
};

// Starts a job, and shows its progress in a dialog that has a Cancel button and does not block `parent`.
// Unless the user cancels, `done` receives the result.
void runWithProgress(std::unique_ptr<ExportJob> job, const QString& label, QWidget& parent,
                     std::function<void(const zk::Result<void>& result)> done);

} // namespace viv
