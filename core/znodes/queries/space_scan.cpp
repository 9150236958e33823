#include "queries/space_scan.h"

#include "acts/znode_kind.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::queries {

std::string SpaceScan::Parent::path() const {
    std::string whole(pathBytes, '/');
    for (const Parent* at = this; at != nullptr; at = at->parent)
        at->name.copy(whole.data() + at->pathBytes - at->name.size(), at->name.size());
    return whole;
}

SpaceScan::SpaceScan(std::string root, Measured measured, Ended ended, scheduling::Stopped stopped)
    : measured_(std::move(measured)), ended_(std::move(ended)), stopped_(std::move(stopped)) {
    waiting_.push_back({nullptr, std::move(root)});
}

void SpaceScan::grant(client::Client& client, std::size_t requests) {
    granted_ = requests;
    if (scheduling::isStopped(stopped_)) stop();
    if (wake_ && wake_()) return;
    wake_ = scheduling::schedule(
        client, {[self = shared_from_this()](scheduling::BulkClient& bulk) { return self->sendNext(bulk); }});
}

void SpaceScan::stop() {
    if (status_.stage == Stage::Running) end(Stage::Cancelled);
}

bool SpaceScan::sendNext(client::Client& client) {
    if (status_.stage == Stage::Running && scheduling::isStopped(stopped_)) stop();
    if (status_.stage != Stage::Running || granted_ == 0) return false;
    std::optional<Request> request = nextRequest();
    if (!request) return false;
    --granted_;
    send(client, std::move(*request));
    return true;
}

std::optional<SpaceScan::Request> SpaceScan::nextRequest() {
    if (!waiting_.empty()) {
        Request request = std::move(waiting_.front());
        waiting_.pop_front();
        return request;
    }
    if (listing_.empty()) return std::nullopt;

    Parent& parent = *listing_.back();
    const std::size_t slash = parent.names.find('/', parent.nextName);
    const auto name = std::string_view(parent.names).substr(parent.nextName, slash - parent.nextName);
    Request request{&parent, tree::join(parent.usage.subtree.path, name)};

    parent.nextName = slash + 1;
    if (parent.nextName == parent.names.size()) {
        std::string().swap(parent.names); // Unlike clear(), this frees the memory.
        std::string().swap(parent.usage.subtree.path);
        listing_.pop_back();
    }
    return request;
}

void SpaceScan::send(client::Client& client, Request request) {
    ++request.attempts;
    std::string path = request.path;
    const bool isList = request.kind == Request::Kind::List;

    auto take = [self = shared_from_this(),
                 sent = std::move(request)]<class T>(const Result<T>& response) mutable {
        if (self->status_.stage != Stage::Running) return;
        if constexpr (std::is_same_v<T, client::Children>)
            self->takeList(std::move(sent), response);
        else
            self->takeStat(std::move(sent), response);
    };

    if (isList)
        client.getChildren(std::move(path), {}, std::move(take));
    else
        client.exists(std::move(path), {}, std::move(take));
}

void SpaceScan::takeList(Request request, const Result<client::Children>& children) {
    Parent* const parent = request.parent;
    if (!children) {
        const bool tooLarge = client::is(children.error(), jute::ErrorCode::MarshallingError);
        const bool forbidden = parent != nullptr && client::is(children.error(), jute::ErrorCode::NoAuth);
        if (!tooLarge && !forbidden) return takeError(std::move(request), children.error());
        return waiting_.push_back(
            {parent, std::move(request.path),
             tooLarge ? Request::Kind::StatOfTooLarge : Request::Kind::StatOfForbidden});
    }

    std::int64_t nameBytes = 0;
    for (const std::string& name : children->names)
        nameBytes += std::ssize(name);
    ZnodeUsage usage =
        accept(std::move(request), children->stat, listResponseBytes(std::ssize(children->names), nameBytes));
    usage.children = std::ssize(children->names);
    open(parent, std::move(usage), children->names);
}

void SpaceScan::takeStat(Request request, const Result<std::optional<jute::Stat>>& stat) {
    // Newer servers also refuse the stat of a znode that may not be read.
    if (!stat && !client::is(stat.error(), jute::ErrorCode::NoAuth))
        return takeError(std::move(request), stat.error());
    if (stat && !*stat) return takeError(std::move(request), acts::refusal(jute::ErrorCode::NoNode, {}));
    Parent* const parent = request.parent;
    const bool tooLarge = request.kind == Request::Kind::StatOfTooLarge;
    ZnodeUsage usage =
        accept(std::move(request), stat ? stat->value() : jute::Stat(), tooLarge ? kListTooLarge : 0);
    if (tooLarge) usage.subtree.znodes += usage.children;
    usage.unreadable = 1;
    ++status_.unreadable;
    open(parent, std::move(usage), {});
}

void SpaceScan::takeError(Request request, const Error& error) {
    const jute::ErrorCode code = client::toErrorCode(error);
    if (code == jute::ErrorCode::NoNode && request.parent != nullptr) return finishChild(request.parent);
    const bool temporary = code == jute::ErrorCode::ConnectionLoss || code == jute::ErrorCode::ThrottledOp;
    if (temporary && request.attempts < kAttempts) return waiting_.push_back(std::move(request));
    status_.failure = acts::Failure{acts::OperationType::List, std::move(request.path), error};
    end(Stage::Failed);
}

// Counts a response, and returns the measurements of its znode without the descendants.
ZnodeUsage SpaceScan::accept(Request request, const jute::Stat& stat, std::int64_t listBytes) {
    ++status_.znodes;
    const std::int64_t bytes = std::max(stat.dataLength, 0);
    return {{std::move(request.path), 1, bytes, acts::isEphemeral(stat) ? 1 : 0},
            bytes,
            std::max(stat.numChildren, 0),
            listBytes};
}

// Schedules the children of a znode, or finishes it if it has none.
void SpaceScan::open(Parent* parent, ZnodeUsage usage, const std::vector<std::string>& names) {
    std::string packed;
    std::size_t count = 0;
    for (const std::string& name : names) {
        // Only a faulty server sends such a name. It would lead to another znode, or into a loop.
        if (name.empty() || name.find('/') != std::string::npos) continue;
        (packed += name) += '/';
        ++count;
    }

    if (count == 0) {
        report(parent, usage);
        return finishChild(parent);
    }

    Parent& opened = parents_[++lastId_];
    opened.id = lastId_;
    opened.parent = parent;
    opened.depth = parent != nullptr ? parent->depth + 1 : 0;
    opened.name = parent != nullptr ? std::string(tree::nameOf(usage.subtree.path)) : usage.subtree.path;
    opened.pathBytes = usage.subtree.path.size();
    opened.usage = std::move(usage);
    opened.names = std::move(packed);
    opened.unfinished = count;
    listing_.push_back(&opened);
}

// Reports a parent and forgets it. Returns its own parent.
SpaceScan::Parent* SpaceScan::close(Parent& parent) {
    Parent* const above = parent.parent;
    const std::uint64_t id = parent.id;
    parent.usage.subtree.path = parent.path();
    report(above, parent.usage);
    parents_.erase(id);
    return above;
}

void SpaceScan::report(Parent* parent, const ZnodeUsage& usage) {
    measured_(usage, parent != nullptr ? parent->depth + 1 : 0);
    if (parent == nullptr) return;
    SubtreeSize& total = parent->usage.subtree;
    total.znodes += usage.subtree.znodes;
    total.valueBytes += usage.subtree.valueBytes;
    total.ephemerals += usage.subtree.ephemerals;
    parent->usage.unreadable += usage.unreadable;
}

// Closes the ancestors that have no unfinished child left. `parent` is null if the child is the root.
void SpaceScan::finishChild(Parent* parent) {
    while (parent != nullptr && --parent->unfinished == 0)
        parent = close(*parent);
    if (parent == nullptr) end(Stage::Complete);
}

void SpaceScan::end(Stage stage) {
    status_.stage = stage;
    waiting_.clear();
    listing_.clear();
    while (!parents_.empty())
        close(parents_.rbegin()->second);
    if (ended_) ended_(status_);
}

} // namespace zk::queries
