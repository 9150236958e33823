// RequestTrace lists the requests of one session of a lab, oldest first, from its creation until it is
// destroyed, or until the process that runs the lab exits. GUI thread only.
#pragma once

#include <QAbstractTableModel>

#include "ui/faults/models/lab_faults.h"

#include <deque>

namespace viv {

class RequestTrace : public QAbstractTableModel {
    Q_OBJECT

  public:
    enum Column { Time, Operation, Path, Outcome, Took, Server, Columns };
    enum class State { Starting, Tracing, Failed, SessionEnded, HostExited, LabClosed };
    // The trace keeps this many requests, and discards older ones. While paused, it also buffers this many.
    static constexpr std::size_t kMaxRequests = 10'000;

    // Precondition: faults.isAvailable().
    RequestTrace(LabFaults& faults, zk::SessionId session, QObject* parent = nullptr);

    State state() const { return state_; }
    // Describes the state, and how many requests were received, skipped and discarded.
    QString statusText() const;
    // While the trace is paused, the rows do not change. New requests appear when it resumes.
    void setPaused(bool paused);
    bool isPaused() const { return paused_; }
    void clear();

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  Q_SIGNALS:
    void statusChanged();

  private:
    void setState(State state);
    void receiveRequests(const std::vector<zk::ensemble::TracedRequest>& requests, std::uint64_t skipped);
    void showPending();
    static QString cell(const zk::ensemble::TracedRequest& request, int column);

    std::deque<zk::ensemble::TracedRequest> rows_, pending_;
    std::size_t received_ = 0, skipped_ = 0;
    State state_ = State::Starting;
    QString problem_;
    bool paused_ = false, hasGap_ = false;
};

} // namespace viv
