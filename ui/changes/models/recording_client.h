// RecordingClient adds each write that passes through it to the session's undo history, as soon as the write
// is known to have been applied. It reads the previous state just before the write. If another client changes
// a value or an ACL in between, the previous state is unknown and the write is not recorded. The values and
// ACLs that are read or written through it count as seen. ZooKeeper's own znodes are not recorded.
//
// Every write of this file is logged until its result is known. If the tab closes before that, the
// next connection finds out what happened (Journal::interruption()).
#pragma once

#include "client/forwarding_client.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/seen_versions.h"
#include "ui/bridge/write_permit.h"

namespace viv {

class RecordingClient : public zk::client::ForwardingClient {
  public:
    template <class T>
    using Done = zk::client::Callback<T>;
    using Stat = zk::jute::Stat;

    // Gives the dialer's thread access to a session's history.
    struct Recorder {
        // Runs a function with the session on the GUI thread, if the session still exists.
        std::function<void(std::function<void(Session&)>)> post;
        Journal::WriteLogger log;
    };
    // Call this on the GUI thread, and everything else on the dialer's thread.
    static Recorder recorderOf(Session& session);
    RecordingClient(Client& client, Recorder recorder) : client_(client), record_(std::move(recorder)) {}

    void create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                Done<zk::client::Created> done) override;
    void createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Done<zk::client::Created> done) override;
    void remove(std::string path, std::int32_t version, Done<void> done) override;
    void setData(std::string path, zk::Buffer data, std::int32_t version, Done<Stat> done) override;
    void setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) override;
    void multi(std::vector<zk::client::Op> ops, Done<std::vector<zk::client::OpOutcome>> done) override;
    void getData(std::string path, zk::client::Watcher watcher, Done<zk::client::Data> done) override {
        client_.getData(path, std::move(watcher), sighted(SeenVersions::Part::Value, path, std::move(done)));
    }
    void getAcl(std::string path, Done<zk::client::AclAndStat> done) override {
        client_.getAcl(path, sighted(SeenVersions::Part::Acl, path, std::move(done)));
    }

  private:
    Client& target() const override { return client_; }
    static void markAsSeen(const Recorder& recorder, SeenVersions::Part part, const std::string& path,
                           const Stat& stat);
    Done<zk::client::Created> noted(Done<zk::client::Created> done) const;
    void createLogged(const zk::client::CreateOp& op, const Done<zk::client::Created>& done);
    template <class T>
    Done<T> sighted(SeenVersions::Part part, const std::string& path, Done<T> done) const {
        return [record = record_, part, path, done = std::move(done)](zk::Result<T> read) {
            if (read) markAsSeen(record, part, path, read->stat);
            done(std::move(read));
        };
    }

    Client& client_;
    const Recorder record_;
    // The change that has all creations of this client, which runs one command. It belongs to the GUI thread.
    const std::shared_ptr<int> creationId_ = std::make_shared<int>(0);
};

// Reads a znode so that its deletion can be undone. Fails with NoAuth if its value or its complete ACL is
// hidden. Call this on the dialer's thread.
void readBeforeDeletion(zk::client::Client& client, const std::string& path,
                        const zk::client::Callback<Image>& done);

enum class VersionCheck : std::uint8_t { Required, None };

// These replace the value or the ACL of the znode that was read as `read`, and add the change to the
// history. They fail with BadVersion if the znode has been modified or recreated since (writes/overwrite.h).
// Call them on the GUI thread.
WriteHandle saveValue(Session& session, const std::string& path, zk::plan::State read, zk::Buffer bytes,
                      VersionCheck check, QObject* receiver, Session::Done<zk::jute::Stat> done,
                      const WritePermit& permit = {});
WriteHandle saveAcl(Session& session, const std::string& path, const zk::client::AclAndStat& read,
                    std::vector<zk::jute::Acl> acl, QObject* receiver, Session::Done<zk::jute::Stat> done);

// Creates a znode and its missing parents (client/create.h). They are one change in the undo history, even
// if a later one fails or the receiver has been destroyed. Call this on the GUI thread.
WriteHandle createWithParents(Session& session, zk::client::CreateOp op, QObject* receiver,
                              Session::Done<zk::client::CreatedWithParents> done);

// Sets a quota (subtrees/quota.h), or removes it if `limits` is empty. Setting fails if an ancestor or a
// descendant has one. The caller adds the change to the history. Call this on the GUI thread.
void saveQuota(Session& session, const std::string& path, const std::optional<QuotaLimits>& limits,
               const Quota& known, QObject* receiver, Session::Done<void> done);

} // namespace viv
