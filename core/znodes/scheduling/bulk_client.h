// BulkClient is the Client of one scheduled operation (scheduler.h). It estimates the size of each request,
// and queues the request instead of sending it. It sets no watches.
//
// Writes are executed in the order of the calls, and so are requests of the same type. A sync, a write or a
// getData may overtake earlier reads, so wait for a read before sending a write that depends on it.
//
// Use it on the client's thread, and only within the operation's steps and their callbacks.
#pragma once

#include "client/forwarding_client.h"
#include "scheduling/bulk_request.h"

#include <unordered_map>

namespace zk::scheduling {

class BulkClient : public client::ForwardingClient {
  public:
    // At most this many responses of unknown size are in flight. They are never part of a batch.
    static constexpr std::size_t kMaxUnknownSizes = 16;

    // Returns true if round trips, and not the server, limit the speed of requests that cannot be batched.
    bool isLinkSlow() const { return budget_->isSlow(); }
    // Reads a value whose size is known from a stat.
    void getValue(std::string path, std::int32_t bytes, client::Callback<client::Data> done);
    // Makes getData() assume this size for the znode. A negative size withdraws the assumption.
    void expectValue(const std::string& path, std::int32_t bytes);
    // Like getChildren(), but the stat in the response may be empty, which allows batching.
    void getNames(std::string path, client::Callback<client::Children> done);
    // While an error is set, every new write fails with it and is not sent.
    void refuseWrites(std::optional<Error> error) { refusal_ = std::move(error); }

    void create(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                client::Callback<client::Created> done) override;
    void createTtl(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                   std::chrono::milliseconds ttl, client::Callback<client::Created> done) override;
    void remove(std::string path, std::int32_t version, client::Callback<void> done) override;
    void setData(std::string path, Buffer data, std::int32_t version,
                 client::Callback<jute::Stat> done) override;
    void setAcl(std::string path, std::vector<jute::Acl> acl, std::int32_t version,
                client::Callback<jute::Stat> done) override;
    void multi(std::vector<client::Op> ops, client::Callback<std::vector<client::OpOutcome>> done) override;
    void exists(std::string path, client::Watcher, client::Callback<std::optional<jute::Stat>> done) override;
    void getData(std::string path, client::Watcher, client::Callback<client::Data> done) override;
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override;
    void getAcl(std::string path, client::Callback<client::AclAndStat> done) override;
    void sync(std::string path, client::Callback<void> done) override;

  protected:
    // Sets the client that will send the requests, and the budget of its link.
    void attach(client::Client& client, std::shared_ptr<const LinkBudget> budget);
    // Like expectValue(), but keeps a larger size that is already assumed.
    void expectAtLeast(const std::string& path, std::size_t bytes);
    const std::optional<Error>& writeRefusal() const { return refusal_; }
    // Takes a request that is to be sent.
    virtual void enqueue(BulkRequest request) = 0;
    // Passes the final result of a request to its callback.
    void complete(const BulkRequest& request, Result<BulkResponse> result);

  private:
    client::Client& target() const override { return *client_; }
    template <class T, class Send>
    void submit(BulkRequest request, client::Callback<T> done, Send send);
    void list(BulkRequest::Kind kind, std::string path, client::Callback<client::Children> done);
    std::size_t unknownSize() const { return budget_->limit().bytes / kMaxUnknownSizes; }

    client::Client* client_ = nullptr;
    std::shared_ptr<const LinkBudget> budget_;
    std::unordered_map<std::string, std::int32_t> valueBytes_;
    // Znodes at the same depth tend to be alike, so this holds the size of the recent lists for each depth.
    std::unordered_map<std::ptrdiff_t, std::size_t> listBytes_;
    std::optional<Error> refusal_;
};

} // namespace zk::scheduling
