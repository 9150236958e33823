// If the response to a write is lost, ResolvingClient checks the write after reconnecting (lost_write.h), and
// only then calls the write's callback. It outlives sessions, so this also works after an expiry or a
// rejected login. The check then waits for attach() or giveUp().
//
// isInDoubt() is true for an error only if a write was sent and its result cannot be determined. Use this
// client only for writes and the reads that prepare them; if such a read is lost, it fails with notApplied().
// Use it on the client's thread only, and own it through a shared_ptr.
#pragma once

#include "client/forwarding_client.h"
#include "writes/lost_write.h"

namespace zk::writes {

class ResolvingClient : public client::ForwardingClient,
                        public std::enable_shared_from_this<ResolvingClient> {
  public:
    // A check is given up after it has been interrupted this many times.
    static constexpr int kMaxChecks = 10;
    template <class T>
    using Done = client::Callback<T>;

    // Receives the paths of all writes that wait for their check, and of those whose check has just failed.
    using OnUnknown =
        std::function<void(std::vector<std::string> waiting, std::vector<std::string> unresolved)>;

    // Returns the time of a monotonic clock.
    using Now = std::function<Duration()>;

    // A lost write succeeds only with the `required` evidence. `now` may be null if the session is never
    // replaced.
    ResolvingClient(Evidence required, OnUnknown unknownChanged, Now now = {})
        : required_(required), unknownChanged_(std::move(unknownChanged)), now_(std::move(now)) {}
    // Sends all requests, including the waiting checks, through this session from now on. Call it before the
    // previous session is destroyed. If `session` is null, no callback is called any more.
    void attach(client::Client* session);
    // Stops waiting for a connection. Each write that still needs its check fails with an error for which
    // isInDoubt() is true. The OnUnknown function is not called.
    void giveUp();

    void create(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                Done<client::Created> done) override;
    void createTtl(std::string path, Buffer data, Acls acl, jute::CreateMode mode,
                   std::chrono::milliseconds ttl, Done<client::Created> done) override;
    void remove(std::string path, std::int32_t version, Done<void> done) override;
    void setData(std::string path, Buffer data, std::int32_t version, Done<jute::Stat> done) override;
    void setAcl(std::string path, Acls acl, std::int32_t version, Done<jute::Stat> done) override;
    void multi(std::vector<client::Op> ops, Done<std::vector<client::OpOutcome>> done) override;

    void exists(std::string path, client::Watcher watcher, Done<std::optional<jute::Stat>> done) override;
    void getData(std::string path, client::Watcher watcher, Done<client::Data> done) override;
    void getChildren(std::string path, client::Watcher watcher, Done<client::Children> done) override;
    void getAcl(std::string path, Done<client::AclAndStat> done) override;
    void sync(std::string path, Done<void> done) override;

  private:
    struct Unknown {
        LostWrite write;
        Done<std::vector<client::OpOutcome>> done;
        Duration timesOutAt{}; // One session timeout after the connection was lost.
        int checks = 0;
    };
    client::Client& target() const override { return *session_; }
    template <class T>
    Done<T> afterRead(Done<T> done);
    template <class T>
    Done<T> afterWrite(LostWrite write, Done<T> done);
    void checkOldest();
    bool mayStillArrive(const Unknown& lost) const;
    void reportUnknown(const std::vector<client::Op>& unresolved = {}) const;

    const Evidence required_;
    const OnUnknown unknownChanged_;
    const Now now_;
    client::Client* session_ = nullptr;
    std::vector<Unknown> unknown_;
    int check_ = 0; // Identifies the current check. The results of earlier ones are ignored.
};

} // namespace zk::writes
