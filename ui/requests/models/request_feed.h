// RequestFeed reads the request history of one lab, at intervals while it is active. GUI thread only.
#pragma once

#include <QPointer>
#include <QTimer>

#include "ui/faults/models/lab_faults.h"

namespace viv {

class RequestFeed : public QObject {
    Q_OBJECT

  public:
    explicit RequestFeed(QObject* parent = nullptr);

    // Sets the lab, which may be null.
    void setLab(LabFaults* lab);
    LabFaults* lab() const { return lab_; }
    // An inactive feed costs nothing. When it becomes active again, it reads the missed records.
    void setActive(bool active);
    // Returns the error of the last read, or an empty text.
    const QString& problem() const { return problem_; }

  Q_SIGNALS:
    // Emitted when another history begins, because the lab or its process has changed.
    void restarted();
    void received(const zk::ensemble::LabRequests& read);
    void failed();

  private:
    void followEnsemble();
    void read();

    QPointer<LabFaults> lab_;
    QPointer<LiveEnsemble> ensemble_;
    QTimer timer_;
    zk::ensemble::RequestCursor cursor_;
    int generation_ = 0; // It changes with the history, so that a late response is ignored.
    bool isReading_ = false;
    QString problem_;
};

} // namespace viv
