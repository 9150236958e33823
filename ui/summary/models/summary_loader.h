// SummaryLoader reads the summary of one znode in the background, and keeps it up to date while it is active.
//
// It sets no watches, because removing one would also remove the tree view's watch on the same path. It reads
// again when the tree reports a change in the subtree, and otherwise at an interval. In both cases, pauseMs()
// limits the rate of requests. GUI thread only.
#pragma once

#include <QElapsedTimer>

#include "summary/summary.h"
#include "ui/bridge/session.h"

namespace viv {

class SummaryLoader : public QObject {
    Q_OBJECT

  public:
    // Returns the pause in milliseconds after a read of this many requests. It limits the average rate to 100
    // requests per second, or 10 for a production connection. `changed` is true if a change is known.
    static int pauseMs(std::size_t requests, bool production, bool changed);

    explicit SummaryLoader(QObject* parent = nullptr);
    ~SummaryLoader() override { Session::giveUp(request_); }

    void setSession(Session* session);
    // Discards the summary and cancels its read. Then reads the summary of `path`, unless that is empty.
    void open(const std::string& path);
    // An inactive loader sends no requests.
    void setActive(bool active);
    // Sets a function that returns false while the user has turned live updates off.
    void setLiveCondition(std::function<bool()> isLive) { isLive_ = std::move(isLive); }
    // Reads the summary again as soon as the rate limit allows; see pauseMs().
    void refresh();
    // Reads the summary again at once.
    void reload();

    const std::string& path() const { return path_; }
    // Returns null until the first read has succeeded, after a read has failed, and for an unknown structure.
    const zk::summary::Summary* summary() const { return summary_ ? &*summary_ : nullptr; }
    // Returns the reason why there is no summary, or an empty string.
    const QString& problem() const { return problem_; }

  Q_SIGNALS:
    void changed();

  private:
    void cancel();
    void schedule();
    void show(std::optional<zk::summary::Summary> summary, const QString& problem);
    void noticeChanges(const std::vector<std::string>& paths);

    QPointer<Session> session_;
    std::string path_;
    std::optional<zk::summary::Summary> summary_;
    QString problem_;
    std::function<bool()> isLive_ = [] { return true; };
    Session::Asked request_; // Null unless a read is in progress.
    int generation_ = 0;     // Numbers the reads, so that the results of earlier ones are ignored.
    bool active_ = false, outdated_ = false;
    std::size_t requests_ = 0; // The last read sent this many requests.
    QElapsedTimer sinceRead_;
    QTimer timer_;
};

} // namespace viv
