#include "ui/bridge/health_archive.h"

#include "health/archive.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QThreadPool>

#include <atomic>

namespace viv {
namespace {

constexpr std::chrono::seconds kArchiveFlushDelay{30};

// A pool with one thread runs its tasks in order.
QThreadPool& archiveThread() {
    static struct Pool : QThreadPool {
        Pool() {
            setMaxThreadCount(1);
            qAddPostRoutine(&HealthArchive::waitForWrites);
        }
    } pool;
    return pool;
}

zk::Result<std::vector<zk::health::SessionInfo>> storedSessions(zk::health::Archive& archive,
                                                                const std::vector<zk::SessionId>& ids) {
    std::vector<zk::health::SessionInfo> found;
    for (const zk::SessionId id : ids) {
        const auto session = archive.session(id);
        if (!session) return session.error();
        if (*session) found.push_back(**session);
    }
    return found;
}

} // namespace

// The part of the archive that the background thread uses.
class HealthArchive::Store {
  public:
    Store(const QString& file, std::function<void(QString)> onFailure)
        : file_(file), onFailure_(std::move(onFailure)) {}

    void open() {
        if (const auto opened = archive_->open(file_.toStdString()); !opened) recover(opened.error());
    }
    void record(const zk::health::Report& report) { check(archive_->record(report)); }
    void flush() { check(archive_->flush()); }
    void close() {
        flush();
        archive_.reset();
    }

    // Returns the result of a query that includes all recorded reports, or an empty value if it fails.
    template <class Query>
    auto read(const Query& query) {
        flush();
        auto result = query(*archive_);
        if (!result && check(result.error())) {
            flush();
            result = query(*archive_);
        }
        using Value = std::remove_reference_t<decltype(*result)>;
        return result ? std::move(*result) : Value();
    }

    std::atomic<int> waiting = 0; // The reports in the queue. The GUI thread uses this too.

  private:
    // Returns true if the operation failed and the archive now uses another database. A lock needs no
    // recovery, because the next flush retries.
    bool check(const zk::Result<void>& result) {
        if (result || file_.isEmpty() || result.error().code == boost::system::errc::device_or_resource_busy)
            return false;
        recover(result.error());
        return true;
    }

    // Replaces a damaged file, but keeps it. In every other case, continues in memory.
    void recover(const zk::Error& error) {
        const QString file = std::exchange(file_, {}), kept = file + QStringLiteral(".damaged");
        QString outcome = HealthArchive::tr("New history is kept in memory, and will be lost when you close "
                                            "this connection or lab.");
        (void)archive_->open({}); // This closes the file.
        if (error.code == make_error_code(zk::Errc::Malformed)) {
            if (!QFile::rename(file, kept)) { // It never replaces an earlier damaged file.
                outcome = oneAfterTheOther({HealthArchive::tr("Move or delete it."), outcome});
            } else if (archive_->open(file.toStdString())) {
                file_ = file;
                outcome = HealthArchive::tr("It was renamed to %1, and a new history was started.")
                              .arg(QDir::toNativeSeparators(kept));
            } else {
                (void)archive_->open({});
            }
        }
        onFailure_(oneAfterTheOther({fromCore(error.sentence()), outcome}));
    }

    QString file_; // It is empty while the history is in memory.
    const std::function<void(QString)> onFailure_;
    std::unique_ptr<zk::health::Archive> archive_ = std::make_unique<zk::health::Archive>();
};

HealthArchive::HealthArchive(const QString& file, QObject* parent)
    : QObject(parent), store_(std::make_shared<Store>(
                           file, guarded(this, [this](const QString& why) { Q_EMIT failed(why); }))) {
    flush_.setSingleShot(true);
    flush_.setInterval(kArchiveFlushDelay);
    connect(&flush_, &QTimer::timeout, this, [this] { afterWrites([store = store_] { store->flush(); }); });
    afterWrites([store = store_] { store->open(); });
}

HealthArchive::~HealthArchive() {
    afterWrites([store = store_] { store->close(); });
}

void HealthArchive::afterWrites(std::function<void()> work) {
    archiveThread().start(std::move(work));
}

void HealthArchive::waitForWrites() {
    archiveThread().waitForDone();
}

void HealthArchive::record(std::shared_ptr<const zk::health::Report> report) {
    if (store_->waiting >= kWaitingReports) return;
    if (store_->waiting++ >= kWaitingWithSessions) {
        auto smaller = std::make_shared<zk::health::Report>(*report);
        smaller->sessions.reset();
        report = std::move(smaller);
    }
    afterWrites([store = store_, stored = std::move(report)] {
        store->record(*stored);
        --store->waiting;
    });
    if (!flush_.isActive()) flush_.start();
}

void HealthArchive::history(zk::WallTime from, zk::WallTime to, std::size_t maxPoints, QObject* receiver,
                            std::function<void(zk::health::History)> done) {
    afterWrites([store = store_, back = guarded(receiver, std::move(done)), from, to, maxPoints] {
        back(store->read([&](zk::health::Archive& archive) { return archive.history(from, to, maxPoints); }));
    });
}

void HealthArchive::events(zk::WallTime from, std::size_t limit, QObject* receiver,
                           std::function<void(std::vector<zk::health::Event>)> done) {
    afterWrites([store = store_, back = guarded(receiver, std::move(done)), from, limit] {
        back(store->read([&](zk::health::Archive& archive) { return archive.events(from, limit); }));
    });
}

void HealthArchive::sessions(std::size_t limit, QObject* receiver,
                             std::function<void(std::vector<zk::health::SessionInfo>)> done) {
    afterWrites([store = store_, back = guarded(receiver, std::move(done)), limit] {
        back(store->read([&](zk::health::Archive& archive) { return archive.sessions(limit); }));
    });
}

void HealthArchive::session(zk::SessionId id, QObject* receiver,
                            std::function<void(std::optional<zk::health::SessionInfo>)> done) {
    afterWrites([store = store_, back = guarded(receiver, std::move(done)), id] {
        back(store->read([&](zk::health::Archive& archive) { return archive.session(id); }));
    });
}

void HealthArchive::findSessions(std::vector<zk::SessionId> ids, QObject* receiver, SessionsFound done) {
    afterWrites([store = store_, back = guarded(receiver, std::move(done)), wanted = std::move(ids)] {
        back(store->read([&](zk::health::Archive& archive) { return storedSessions(archive, wanted); }));
    });
}

void HealthArchive::findSessionsIn(const QString& file, std::vector<zk::SessionId> ids, QObject* receiver,
                                   SessionsFound done) {
    afterWrites([file, back = guarded(receiver, std::move(done)), wanted = std::move(ids)] {
        std::vector<zk::health::SessionInfo> sessions;
        if (zk::health::Archive archive; QFile::exists(file) && archive.open(file.toStdString()))
            if (auto found = storedSessions(archive, wanted)) sessions = std::move(*found);
        back(std::move(sessions));
    });
}

} // namespace viv
