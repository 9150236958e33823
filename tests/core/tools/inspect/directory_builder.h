// DirectoryBuilder writes a server's data directory for a test, in a temporary folder that it deletes again.
// Each transaction is applied to a tree and written at once, with the versions and digests that a server
// would give it. Failures throw. It needs only the inspect module, so any test program can use it.
//
//     DirectoryBuilder builder;
//     const Zxid created = builder.create("/a", "one");
//     builder.as(0x2000).advance(60'000).remove("/a");
//     const auto directory = builder.open();
#pragma once

#include "base/path.h"
#include "inspect/directory.h"
#include "storage/snapshot_file.h"
#include "storage/txn_log.h"
#include "tree/data_tree.h"

#include <filesystem>
#include <fstream>
#include <random>

namespace zk::inspect {

struct BuilderOptions {
    bool firstSnapshot = true; // Writes snapshot.0, as servers have done since 3.5.
    bool digests = true;       // If false, there are no digests and no lists in closeSession, as before 3.6.
    bool separateLogs = false; // Writes the logs into logDir() instead of path().
    std::int64_t epoch = 1;    // A standalone server uses 0, and has no epoch files.
};

class DirectoryBuilder {
  public:
    static constexpr SessionId kSession = 0x1000000000000a1;
    static constexpr WallTime kStart{1'772'366'400'000}; // 2026-03-01 12:00:00 UTC

    explicit DirectoryBuilder(BuilderOptions options = {})
        : options_(options), folder_(newFolder()), last_(options.epoch, 0), log_(*disk_, logs(), 0, false) {
        disk_->makeDirectories(snapshots()).value();
        disk_->makeDirectories(logs()).value();
        if (options.epoch > 0) writeEpochs();
        if (options.firstSnapshot) snapshot();
    }
    DirectoryBuilder(const DirectoryBuilder&) = delete;
    DirectoryBuilder& operator=(const DirectoryBuilder&) = delete;
    ~DirectoryBuilder() {
        log_.close();
        std::error_code ignored;
        std::filesystem::remove_all(pathOf(folder_), ignored);
    }

    // Returns the temporary folder, in which a test may create other files too.
    const std::string& folder() const { return folder_; }
    // These return the dataDir and the dataLogDir.
    std::string path() const { return folder_ + "/data"; }
    std::string logDir() const { return options_.separateLogs ? folder_ + "/logs" : path(); }
    // These return the version-2 subdirectories of the dataDir and the dataLogDir.
    std::string snapshots() const { return path() + "/version-2"; }
    std::string logs() const { return logDir() + "/version-2"; }
    // Returns the path of the log that starts with this zxid.
    std::string logPath(Zxid first) const { return logs() + "/" + storage::nameOf("log", first); }
    Location location() const { return {path(), options_.separateLogs ? logDir() : std::string()}; }
    std::shared_ptr<const DataDirectory> open() const {
        return DataDirectory::open(findFiles(location()).value()).value();
    }

    // These return the tree after the last transaction, and that transaction's zxid.
    const tree::DataTree& tree() const { return tree_; }
    Zxid last() const { return last_; }
    // Returns the time of the next transaction.
    WallTime now() const { return now_; }

    // These set the session and the time of the following transactions. By default they are a second apart.
    DirectoryBuilder& as(SessionId session) {
        session_ = session;
        return *this;
    }
    DirectoryBuilder& at(WallTime time) {
        now_ = time;
        return *this;
    }
    DirectoryBuilder& advance(std::int64_t ms) {
        now_.ms += ms;
        return *this;
    }
    DirectoryBuilder& every(std::int64_t ms) {
        stepMs_ = ms;
        return *this;
    }

    static std::vector<jute::Acl> openAcl() { return {{jute::kPermAll, {"world", "anyone"}}}; }

    // Each of these adds one transaction and returns its zxid.
    Zxid add(jute::OpCode type, jute::TxnBody body) {
        last_ = last_.next();
        jute::Txn txn{
            {session_, ++cxid_, last_, now_.ms, static_cast<std::int32_t>(type)}, std::move(body), {}};
        now_.ms += stepMs_;
        tree_.apply(txn, false);
        if (options_.digests) txn.digest = jute::TxnDigest{2, static_cast<std::int64_t>(tree_.digest())};
        std::string bytes = jute::encode(txn);
        if (type == jute::OpCode::CloseSession && !options_.digests)
            bytes.resize(jute::encode(txn.header).size());
        if (!logging_) return last_;
        log_.append(last_, bytes).value();
        log_.sync().value();
        return last_;
    }
    Zxid create(const std::string& znode, Buffer value = "", std::vector<jute::Acl> acl = openAcl()) {
        return add(jute::OpCode::Create,
                   jute::CreateTxn{znode, std::move(value), std::move(acl), false, nextCversion(znode)});
    }
    Zxid createEphemeral(const std::string& znode, Buffer value = "") {
        return add(jute::OpCode::Create,
                   jute::CreateTxn{znode, std::move(value), openAcl(), true, nextCversion(znode)});
    }
    Zxid setData(const std::string& znode, Buffer value) {
        const tree::Znode* const node = tree_.find(znode);
        return add(jute::OpCode::SetData,
                   jute::SetDataTxn{znode, std::move(value), node ? node->stat().version + 1 : 1});
    }
    Zxid setAcl(const std::string& znode, std::vector<jute::Acl> acl) {
        const tree::Znode* const node = tree_.find(znode);
        return add(jute::OpCode::SetAcl,
                   jute::SetAclTxn{znode, std::move(acl), node ? node->stat().aversion + 1 : 1});
    }
    Zxid remove(const std::string& znode) { return add(jute::OpCode::Delete, jute::DeleteTxn{znode}); }
    Zxid createSession() { return add(jute::OpCode::CreateSession, jute::CreateSessionTxn{30'000}); }
    Zxid closeSession() {
        const std::set<std::string>& owned = tree_.ephemerals(session_);
        jute::CloseSessionTxn body;
        if (options_.digests) body.paths.emplace(owned.begin(), owned.end());
        return add(jute::OpCode::CloseSession, std::move(body));
    }
    Zxid error(jute::ErrorCode code) {
        return add(jute::OpCode::Error, jute::ErrorTxn{static_cast<std::int32_t>(code)});
    }
    // Adds a multi transaction, as in multi({part(OpCode::Delete, DeleteTxn{"/a"})}).
    Zxid multi(std::vector<jute::SubTxn> parts) {
        return add(jute::OpCode::Multi, jute::MultiTxn{std::move(parts)});
    }
    template <class Body>
    static jute::SubTxn part(jute::OpCode type, const Body& body) {
        return {static_cast<std::int32_t>(type), jute::encode(body)};
    }

    // Starts the next epoch, as after an election.
    void newEpoch() {
        last_ = Zxid(last_.epoch() + 1, 0);
        writeEpochs();
    }
    // The next transaction starts a new log.
    void roll() { log_.roll(); }
    // Closes the log. Call this before deleting the directory: Windows keeps a deleted file listed while it
    // is open, and MinGW's remove_all() then retries forever.
    void close() { log_.close(); }
    // While logging is off, transactions change the tree but are not written, which leaves a gap.
    void setLogging(bool on) { logging_ = on; }
    // Writes a snapshot of the current tree, rolls the log, and returns the snapshot's path.
    std::string snapshot(storage::Compression method = storage::Compression::None) {
        return fuzzySnapshot(tree_.lastZxid(), method);
    }
    // Like snapshot(), but names it after an earlier zxid, as if the tree had changed while it was written.
    std::string fuzzySnapshot(Zxid named, storage::Compression method = storage::Compression::None) {
        storage::SnapshotWriter writer(*disk_, snapshots(), tree_.lastZxid(), method);
        writer.begin().value();
        const auto view = tree_.view();
        for (bool more = true; more;) {
            std::string piece;
            more = view->next(piece, 1 << 20);
            writer.piece(piece).value();
        }
        writer.finish(options_.digests ? std::optional(tree_.digest()) : std::nullopt, false).value();
        roll();
        std::string file = snapshots() + "/" + storage::snapshotName(named, method);
        if (named != tree_.lastZxid())
            disk_->rename(snapshots() + "/" + storage::snapshotName(tree_.lastZxid(), method), file).value();
        return file;
    }

    // Writes the sync mark of a server that has synced its log up to `synced`.
    void writeSyncMark(Zxid synced) const {
        storage::SyncMarkWriter(*disk_, storage::readSyncMarks(*disk_, snapshots(), logs()).value())
            .lower(synced)
            .value();
    }

    // These create and damage files.
    static void writeFile(const std::string& file, std::string_view bytes) {
        std::filesystem::create_directories(pathOf(file).parent_path());
        std::ofstream(pathOf(file), std::ios::binary) << bytes;
    }
    void overwrite(const std::string& file, std::uint64_t offset, std::string_view bytes) const {
        disk_->open(file).value()->write(offset, bytes).value();
    }
    void truncate(const std::string& file, std::uint64_t size) const {
        disk_->open(file).value()->truncate(size).value();
    }

  private:
    static std::string newFolder() {
        for (std::random_device random;;) {
            const auto folder =
                std::filesystem::temp_directory_path() / ("viv-inspect-" + std::to_string(random()));
            const std::u8string text = folder.generic_u8string();
            if (std::filesystem::create_directory(folder)) return {text.begin(), text.end()};
        }
    }
    void writeEpochs() const {
        for (const char* const name : {"/currentEpoch", "/acceptedEpoch"})
            writeFile(snapshots() + name, std::to_string(last_.epoch()));
    }
    std::int32_t nextCversion(const std::string& znode) const {
        const tree::Znode* const parent =
            tree::isValidPath(znode) ? tree_.find(tree::parentOf(znode)) : nullptr;
        return parent ? parent->persisted().cversion + 1 : -1;
    }

    const BuilderOptions options_;
    const std::string folder_;
    const std::unique_ptr<storage::Disk> disk_ = storage::systemDisk();
    tree::DataTree tree_{tree::TreeOptions{true}};
    Zxid last_;
    storage::LogWriter log_;
    SessionId session_ = kSession;
    WallTime now_ = kStart;
    std::int64_t stepMs_ = 1000;
    std::int32_t cxid_ = 0;
    bool logging_ = true;
};

} // namespace zk::inspect
