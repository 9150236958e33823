#include "ui/history/models/open_directory.h"

#include "inspect/current_files.h"
#include "inspect/past_dialer.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace viv {

// When this many sessions have been looked up, the results are forgotten.
static constexpr std::size_t kRememberedClients = 100'000;
// This many of the latest unknown sessions are looked up again at this interval.
static constexpr std::size_t kRetriedClients = 1000;
static constexpr int kClientRetryMs = 3000;

OpenDirectory::OpenDirectory(zk::inspect::Location location, QObject* parent)
    : QObject(parent), location_(std::move(location)) {
    connect(&task_, &BackgroundTask::progressChanged, this, &OpenDirectory::progressChanged);
    clientLookup_.setSingleShot(true); // One lookup serves all the rows that are painted together.
    connect(&clientLookup_, &QTimer::timeout, this, &OpenDirectory::lookUpClients);
    reload();
}

OpenDirectory::~OpenDirectory() {
    releaseTree();
    BackgroundTask::release(std::move(directory_));
}

const zk::inspect::Location& OpenDirectory::location() const {
    return location_;
}

QString OpenDirectory::name() const {
    if (directory_) return fromUtf8(directory_->files().name);
    const QString last = QFileInfo(QDir::cleanPath(fromUtf8(location_.path))).fileName();
    return last.isEmpty() ? fromUtf8(location_.path) : last;
}

std::shared_ptr<const zk::inspect::DataDirectory> OpenDirectory::directory() const {
    return directory_;
}

std::shared_ptr<const zk::inspect::PastTree> OpenDirectory::tree() const {
    return tree_;
}

Session* OpenDirectory::session() const {
    return session_.get();
}

zk::Zxid OpenDirectory::zxid() const {
    return zxid_;
}

std::optional<zk::inspect::Progress> OpenDirectory::progress() const {
    return task_.progress();
}

QString OpenDirectory::problem() const {
    return problem_;
}

void OpenDirectory::noteChosenZxid() {
    if (directory_ && !(reading_ && task_.isRunning())) chosen_ = zxid_ != directory_->lastZxid();
}

void OpenDirectory::reload() {
    noteChosenZxid();
    releaseTree();
    reading_ = true;
    problem_.clear();

    task_.start(
        [location = location_](const zk::inspect::OnProgress& report) {
            return zk::inspect::readCurrentFiles(location, nullptr, report);
        },
        [this](zk::Result<std::shared_ptr<const zk::inspect::DataDirectory>> read) {
            if (read) return takeDirectory(std::move(*read));
            problem_ = fromCore(read.error().sentence());
        });
}

void OpenDirectory::goToLatest() {
    reload();
    chosen_ = false;
}

void OpenDirectory::adopt(std::shared_ptr<const zk::inspect::DataDirectory> current) {
    if (current == directory_) return;
    noteChosenZxid();
    releaseTree();
    takeDirectory(std::move(current));
}

void OpenDirectory::takeDirectory(std::shared_ptr<const zk::inspect::DataDirectory> read) {
    BackgroundTask::release(std::exchange(directory_, std::move(read)));
    const zk::Zxid former = std::exchange(zxid_, chosen_ ? zxid_ : directory_->lastZxid());
    buildTree();
    Q_EMIT directoryChanged();
    if (former != zxid_) Q_EMIT zxidChanged();
}

void OpenDirectory::goTo(zk::Zxid zxid) {
    const bool changed = std::exchange(zxid_, zxid) != zxid;
    if (!changed && (tree_ || task_.isRunning())) return;
    // A view that retries after a failure to read the logs has no zxid to pass.
    chosen_ = directory_ || zxid != zk::Zxid();
    if (!reading_)
        buildTree();
    else if (!task_.isRunning())
        reload();
    if (changed) Q_EMIT zxidChanged();
}

void OpenDirectory::buildTree() {
    releaseTree();
    reading_ = false;
    problem_.clear();
    task_.start(
        [from = directory_, at = zxid_](const zk::inspect::OnProgress& report) {
            return zk::inspect::PastTree::at(from, at, report);
        },
        [this](zk::Result<std::shared_ptr<const zk::inspect::PastTree>> built) {
            if (built) return takeTree(std::move(*built));
            problem_ = fromCore(built.error().sentence());
        });
}

void OpenDirectory::takeTree(std::shared_ptr<const zk::inspect::PastTree> built) {
    tree_ = std::move(built);
    dialer_ = zk::inspect::pastDialer(tree_);
    zk::client::Options options;
    options.readOnly = true;
    // The dialer ignores the address. It keeps comparisons from taking the tree for that of a connection.
    options.connect.servers = {{"data-directory", 0}};
    session_ = std::make_unique<Session>(*dialer_, options);
    session_->setLabel(tr("%1 at %2").arg(name(), zxidText(tree_->zxid())), false);
    Q_EMIT treeChanged();
}

void OpenDirectory::releaseTree() {
    if (!tree_) return;
    Q_EMIT aboutToChangeTree();
    session_.reset();
    BackgroundTask::release(std::move(dialer_));
    BackgroundTask::release(std::move(tree_));
}

void OpenDirectory::cancel() {
    if (!task_.isRunning()) return;
    problem_ = fromCore(zk::inspect::cancelled().sentence());
    task_.cancel();
}

std::optional<OpenDirectory::ClientAddress> OpenDirectory::clientOf(zk::SessionId session) {
    if (!findClients_ || session == 0) return {};
    if (clients_.size() >= kRememberedClients) clients_.clear();
    const auto [known, added] = clients_.try_emplace(session);
    if (added) {
        wantedClients_.push_back(session);
        clientLookup_.start(0);
    }
    return known->second;
}

QString OpenDirectory::clientHint(zk::SessionId session) {
    if (session == 0) return {};
    if (const auto client = clientOf(session))
        return tr("%1, from the session history of the connection %2")
            .arg(client->address, client->connection);
    const auto server = int(std::uint64_t(session) >> 56); // The first byte of a session ID.
    return oneAfterTheOther({tr("Operate has not recorded this client's address."),
                             server == 0 ? tr("Search the server's log or audit log for the session ID.")
                                         : tr("The session was opened on server %1. Search that server's log "
                                              "or audit log for the session ID.")
                                               .arg(server)});
}

void OpenDirectory::lookUpClients() {
    std::erase_if(wantedClients_, [this](zk::SessionId id) { return clients_[id].has_value(); });
    for (; wantedClients_.size() > kRetriedClients; wantedClients_.pop_front())
        clients_.erase(wantedClients_.front()); // It is requested again when it is next displayed.
    if (wantedClients_.empty()) return;
    findClients_({wantedClients_.begin(), wantedClients_.end()}, guarded(this, [this](const Clients& found) {
                     for (const auto& [id, client] : found)
                         clients_[id] = client;
                     if (!clientLookup_.isActive()) clientLookup_.start(kClientRetryMs);
                     if (!found.empty()) Q_EMIT clientsFound();
                 }));
}

} // namespace viv
