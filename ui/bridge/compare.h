// ComparisonJob runs a comparison of two subtrees (acts/compare.h) for the console, and afterwards reads
// single znodes from the same two sides. GUI thread only.
//
// The two sessions may belong to different threads, and either may be closed at any time. Therefore only the
// requests run on their threads. The comparison itself runs on the GUI thread, one small batch per event.
#pragma once

#include <QObject>
#include <QPointer>

#include "acts/compare.h"
#include "ui/bridge/subtree_reader.h"

namespace viv {

class ComparisonJob : public QObject {
    Q_OBJECT

  public:
    struct Request {
        PerSide<QPointer<Session>> sessions; // The right session is null if that side is an export file.
        QString file;
        // The right path defaults to the left path, or to the root of the export file if the file lacks that
        // path. The left path defaults to the right path, or to "/" if both are empty.
        PerSide<std::string> paths;
    };

    // Starts when control returns to the event loop. Destroying the object cancels the comparison.
    explicit ComparisonJob(Request request, QObject* parent = nullptr);

    const Request& request() const { return request_; }
    // Returns the session of one side, or null if that side is a file or has been closed.
    Session* session(WhichSide side) const { return request_.sessions[side]; }
    // Returns the root paths of both sides. If one side is a file, they are empty until it has been read.
    const CompareScope& scope() const { return scope_; }
    // Returns the absolute path on one side with the name of its connection or file.
    QString describe(WhichSide side, const std::string& relative) const;
    bool isRunning() const { return running_; }
    // Returns the counters of the comparison so far. The result's list of differences is empty.
    const CompareResult& counts() const { return counts_; }

    // Sends queries to one side. `done` is not called if this object is destroyed first.
    void query(WhichSide side, ZnodeQueries queries, Session::Done<ZnodeReplies> done);

    // Returns a function that reads these znodes of one side, without their other descendants. The paths are
    // absolute and in tree order. The function may outlive this object. Destroying the receiver cancels the
    // reading, and `done` is then not called.
    using Reader = std::function<void(QObject* receiver, const OnSubtreesRead& done)>;
    Reader readerOf(WhichSide side, std::vector<std::string> paths) const;

  Q_SIGNALS:
    // Emitted at most ten times a second.
    void progressed();
    // The receiver may move the differences out of the list.
    void finished(std::vector<zk::acts::Difference>& differences);
    // Emitted at most once. It can also follow finished(), if one of the connections is closed.
    void failed(const QString& problem);

  private:
    void openFile();
    void start();
    void finish(zk::Result<CompareResult> result);
    void fail(const QString& problem);

    const Request request_;
    std::shared_ptr<const SubtreeContents> file_;
    CompareScope scope_;
    CompareResult counts_;
    QTimer progressTimer_;
    bool running_ = true, failed_ = false;
};

} // namespace viv
