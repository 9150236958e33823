#include "acts/compare_reader.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::acts {
namespace {

void fillReply(ZnodeReply& reply, client::AclAndStat acl) {
    reply.acl = std::move(acl.acl);
}

void fillReply(ZnodeReply& reply, client::Data data) {
    reply.value = std::move(data.bytes);
}

void fillReply(ZnodeReply& reply, client::Children children) {
    // No correct server sends such a name, and following it could lead back to the parent.
    std::erase_if(children.names, [](const std::string& name) {
        return name.empty() || name.find('/') != std::string::npos;
    });
    std::ranges::sort(children.names);
    std::size_t size = 0;
    for (const std::string& name : children.names)
        size += name.size() + 1;
    reply.children.reserve(size);
    for (const std::string& name : children.names)
        reply.children.append(name).push_back('/');
}

class ServerQueryBatch : public std::enable_shared_from_this<ServerQueryBatch> {
  public:
    ServerQueryBatch(client::Client& client, ZnodeQueries queries, client::Callback<ZnodeReplies> done)
        : client_(client), queries_(std::move(queries)), replies_(queries_.size()),
          unanswered_(queries_.size()), done_(std::move(done)) {}

    void start() {
        if (queries_.empty()) return finish(ZnodeReplies());
        for (std::size_t index = 0; index < queries_.size() && done_; ++index)
            send(index, 0);
    }

  private:
    void send(std::size_t index, int retries) {
        const auto answered = [self = shared_from_this(), index, retries](auto result) {
            if (!self->done_) return;
            if (!result) return self->failed(index, retries, result.error());
            self->replies_[index].stat = result->stat;
            fillReply(self->replies_[index], std::move(*result));
            self->complete(index, ZnodeReply::Status::Present);
        };
        const std::string& path = queries_[index].path;
        switch (queries_[index].property) {
        case ZnodeQuery::Property::Acl: return client_.getAcl(path, answered);
        case ZnodeQuery::Property::Value: return client_.getData(path, nullptr, answered);
        case ZnodeQuery::Property::Children: return client_.getChildren(path, nullptr, answered);
        }
    }

    void failed(std::size_t index, int retries, const Error& error) {
        switch (client::toErrorCode(error)) {
        case jute::ErrorCode::NoNode: return complete(index, ZnodeReply::Status::Missing);
        case jute::ErrorCode::NoAuth: return complete(index, ZnodeReply::Status::Denied);
        case jute::ErrorCode::MarshallingError: return complete(index, ZnodeReply::Status::TooLarge);
        case jute::ErrorCode::ConnectionLoss: // The client holds the new request until it has reconnected.
            return retries < Subtree::kRetries ? send(index, retries + 1) : finish(error);
        default: return finish(error);
        }
    }

    void complete(std::size_t index, ZnodeReply::Status status) {
        replies_[index].status = status;
        if (--unanswered_ == 0) finish(std::move(replies_));
    }

    void finish(Result<ZnodeReplies> result) { std::exchange(done_, nullptr)(std::move(result)); }

    client::Client& client_;
    const ZnodeQueries queries_;
    ZnodeReplies replies_;
    std::size_t unanswered_;
    client::Callback<ZnodeReplies> done_;
};

// Returns the znodes of the file that are at or below the path. They are adjacent in tree order.
std::ranges::subrange<Images::const_iterator> subtreeInFile(const Branch& file, const std::string& path) {
    const auto first = std::ranges::lower_bound(file.znodes, path, tree::inTreeOrder, &Image::path);
    return {first, std::partition_point(first, file.znodes.end(), [&path](const Image& image) {
                return tree::isAtOrBelow(image.path, path);
            })};
}

ZnodeReply replyFromFile(const Branch& file, const ZnodeQuery& query) {
    ZnodeReply reply;
    auto znodes = subtreeInFile(file, query.path);
    if (znodes.empty()) return reply;
    reply.status = ZnodeReply::Status::Implied;
    if (const Image& image = znodes.front(); image.path == query.path) {
        reply.status = ZnodeReply::Status::Present;
        reply.stat.ephemeralOwner = image.stat.ephemeralOwner;
        reply.stat.dataLength = static_cast<std::int32_t>(image.bytes ? image.bytes->size() : 0);
        if (query.property == ZnodeQuery::Property::Acl) reply.acl = image.acl;
        if (query.property == ZnodeQuery::Property::Value) reply.value = image.bytes;
        znodes.advance(1);
    }
    reply.stat.numChildren = znodes.empty() ? 0 : 1;
    if (query.property != ZnodeQuery::Property::Children) return reply;
    const std::size_t start = query.path == "/" ? 1 : query.path.size() + 1;
    std::string_view previous;
    for (const Image& descendant : znodes) {
        const std::string_view rest = std::string_view(descendant.path).substr(start);
        const std::string_view name = rest.substr(0, rest.find('/'));
        if (name != std::exchange(previous, name)) reply.children.append(name).push_back('/');
    }
    return reply;
}

} // namespace

void queryServer(client::Client& client, ZnodeQueries queries, client::Callback<ZnodeReplies> done) {
    std::make_shared<ServerQueryBatch>(client, std::move(queries), std::move(done))->start();
}

ZnodeReplies queryFile(const Branch& file, const ZnodeQueries& queries) {
    ZnodeReplies replies;
    replies.reserve(queries.size());
    for (const ZnodeQuery& query : queries)
        replies.push_back(replyFromFile(file, query));
    return replies;
}

bool fileContains(const Branch& file, const std::string& path) {
    return !subtreeInFile(file, path).empty();
}

} // namespace zk::acts
