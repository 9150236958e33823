#include "queries/compare_reader.h"

#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::queries {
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

// The job owns this object, and outlives the callbacks of its requests.
class ServerQueryBatch {
  public:
    explicit ServerQueryBatch(ZnodeQueries queries)
        : queries_(std::move(queries)), replies_(queries_.size()) {}

    bool sendNext(scheduling::BulkClient& client) {
        if (error_ || sent_ == queries_.size()) return false;

        const auto answered = [this, &reply = replies_[sent_]](auto result) {
            if (!result) return failed(reply, result.error());
            reply.status = ZnodeReply::Status::Present;
            reply.stat = result->stat;
            reply.counter = subtrees::counterOf(result->stat);
            fillReply(reply, std::move(*result));
        };

        const ZnodeQuery& query = queries_[sent_++];
        switch (query.property) {
        case ZnodeQuery::Property::Acl: client.getAcl(query.path, answered); break;
        case ZnodeQuery::Property::Value: client.getValue(query.path, query.valueBytes, answered); break;
        case ZnodeQuery::Property::Children: client.getChildren(query.path, nullptr, answered); break;
        }
        return true;
    }

    Result<ZnodeReplies> takeResult(const jute::Dialect* dialect) {
        if (error_) return *error_;
        for (ZnodeReply& reply : replies_)
            reply.dialect = dialect;
        return std::move(replies_);
    }

  private:
    void failed(ZnodeReply& reply, const Error& error) {
        switch (client::toErrorCode(error)) {
        case jute::ErrorCode::NoNode: reply.status = ZnodeReply::Status::Missing; break;
        case jute::ErrorCode::NoAuth: reply.status = ZnodeReply::Status::Denied; break;
        case jute::ErrorCode::MarshallingError: reply.status = ZnodeReply::Status::TooLarge; break;
        default: error_ = error_.value_or(error);
        }
    }

    const ZnodeQueries queries_;
    ZnodeReplies replies_;
    std::size_t sent_ = 0;
    std::optional<Error> error_;
};

// Returns the znodes of the file that are at or below the path. They are adjacent in tree order.
std::ranges::subrange<acts::Images::const_iterator> subtreeInFile(const subtrees::SubtreeContents& file,
                                                                  const std::string& path) {
    const auto first = std::ranges::lower_bound(file.znodes, path, tree::inTreeOrder, &acts::Image::path);
    return {first, std::partition_point(first, file.znodes.end(), [&path](const acts::Image& image) {
                return tree::isAtOrBelow(image.path, path);
            })};
}

ZnodeReply replyFromFile(const subtrees::SubtreeContents& file, const ZnodeQuery& query) {
    ZnodeReply reply;
    auto znodes = subtreeInFile(file, query.path);
    if (znodes.empty()) return reply;

    reply.status = ZnodeReply::Status::Implied;
    if (const acts::Image& image = znodes.front(); image.path == query.path) {
        reply.status = ZnodeReply::Status::Present;
        reply.stat.ephemeralOwner = image.stat.ephemeralOwner;
        reply.stat.dataLength = static_cast<std::int32_t>(image.bytes ? image.bytes->size() : 0);
        reply.counter = subtrees::recordedCounter(image);
        if (query.property == ZnodeQuery::Property::Acl) reply.acl = image.acl;
        if (query.property == ZnodeQuery::Property::Value) reply.value = image.bytes;
        znodes.advance(1);
    }
    reply.stat.numChildren = znodes.empty() ? 0 : 1;
    if (query.property != ZnodeQuery::Property::Children) return reply;

    const std::size_t start = query.path == "/" ? 1 : query.path.size() + 1;
    std::string_view previous;
    for (const acts::Image& descendant : znodes) {
        const std::string_view rest = std::string_view(descendant.path).substr(start);
        const std::string_view name = rest.substr(0, rest.find('/'));
        if (name != std::exchange(previous, name)) reply.children.append(name).push_back('/');
    }
    return reply;
}

} // namespace

void queryServer(client::Client& client, ZnodeQueries queries, client::Callback<ZnodeReplies> done,
                 scheduling::Stopped stopped) {
    const auto batch = std::make_shared<ServerQueryBatch>(std::move(queries));
    const auto ended = [&client, batch, stopped, done = std::move(done)] {
        if (scheduling::isStopped(stopped))
            return done(subtrees::stoppedError(Core::tr("the preview is incomplete")));
        done(batch->takeResult(client.status().dialect));
    };
    const auto next = [batch, stopped](scheduling::BulkClient& bulk) {
        return !scheduling::isStopped(stopped) && batch->sendNext(bulk);
    };
    scheduling::schedule(client, {next, ended, scheduling::kLossRetries});
}

ZnodeReplies queryFile(const subtrees::SubtreeContents& file, const ZnodeQueries& queries) {
    ZnodeReplies replies;
    replies.reserve(queries.size());
    for (const ZnodeQuery& query : queries)
        replies.push_back(replyFromFile(file, query));
    return replies;
}

} // namespace zk::queries
