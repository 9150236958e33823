#include "subtrees/walk.h"

#include "acts/failure.h"
#include "acts/image.h"
#include "tree/path.h"

#include <algorithm>
#include <deque>

namespace zk::subtrees {

using client::Callback;
using client::Children;
using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

// The job owns this object, and outlives the callbacks of its requests.
struct Walking {
    Walk told;
    std::deque<std::string> ahead;
    std::deque<std::pair<std::string, std::int32_t>> values = {}; // The listed znodes, with their sizes.
    std::size_t listing = 0;
    std::size_t backlog = 0; // The znodes in `ahead` that were already waiting when it was last long.

    bool next(scheduling::BulkClient& client) {
        if (!values.empty()) {
            readValue(client);
            return true;
        }
        if (ahead.empty() || listing >= told.window || scheduling::isStopped(told.stopped)) return false;
        list(client);
        return true;
    }

    void list(scheduling::BulkClient& client) {
        const std::string path = std::move(told.deepFirst ? ahead.back() : ahead.front());
        ahead.erase(told.deepFirst ? std::prev(ahead.end()) : ahead.begin());
        if (told.reached) told.reached(path);

        ++listing;
        const auto listed = [this, path](Result<Children> children) {
            --listing;
            told.listed(path, children);
            if (!children) return;
            if (told.wantsValue) values.emplace_back(path, children->stat.dataLength);
            for (const std::string& name : children->names)
                ahead.push_back(tree::join(path, name));
        };

        if (told.aclRead && client.isLinkSlow())
            listWithAcl(client, path, listed);
        else if (told.needsStats)
            client.getChildren(path, {}, listed);
        else
            client.getNames(path, listed);
    }

    void listWithAcl(scheduling::BulkClient& client, const std::string& path,
                     const Callback<Children>& listed) {
        // If enough znodes are waiting to fill the link, a second round trip for some of them costs no time.
        if (ahead.size() >= scheduling::LinkBudget::kMaxRequests) backlog = ahead.size() + 1;
        if (backlog > 0) {
            --backlog;
            return listAfterAcl(client, path, listed);
        }

        // The responses arrive in this order.
        const auto children = std::make_shared<Result<Children>>(Children());
        client.getNames(path, [children](Result<Children> names) { *children = std::move(names); });
        client.getAcl(path, [this, children, listed](const Result<client::AclAndStat>& acl) {
            report(std::move(*children), acl, listed);
        });
    }

    // Requests the names only if the stat and the ACL do not already determine the response.
    void listAfterAcl(scheduling::BulkClient& client, const std::string& path,
                      const Callback<Children>& listed) {
        client.getAcl(path, [this, &client, path, listed](const Result<client::AclAndStat>& acl) {
            const bool isPublicLeaf = acl && acl->stat.numChildren == 0 && acts::letsEveryoneRead(acl->acl);
            if (!acl || isPublicLeaf) return report(Children(), acl, listed);

            client.getNames(
                path, [this, acl, listed](Result<Children> names) { report(std::move(names), acl, listed); });
        });
    }

    void report(Result<Children> children, const Result<client::AclAndStat>& acl,
                const Callback<Children>& listed) const {
        if (!children) return listed(children.error());
        if (!acl) return listed(acl.error());
        listed(Children{std::move(children->names), acl->stat});
        told.aclRead(acl->acl);
    }

    void readValue(scheduling::BulkClient& client) {
        const std::string& path = values.front().first;
        if (told.wantsValue(path))
            client.getValue(path, values.front().second,
                            [this, path](const Result<client::Data>& data) { told.valueRead(path, data); });
        values.pop_front();
    }
};

void readStatAndValue(scheduling::BulkClient& client, const std::string& path, std::int32_t maxValueBytes,
                      Callback<client::Data> done) {
    client.exists(path, {}, [&client, path, maxValueBytes, done = std::move(done)](const auto& stat) {
        if (!stat) return done(stat.error());
        if (!*stat) return done(acts::refusal(ErrorCode::NoNode, {}));
        if ((*stat)->dataLength > maxValueBytes) return done(client::Data{{}, **stat});
        client.getValue(path, (*stat)->dataLength, done);
    });
}

} // namespace

void walk(Client& client, const std::vector<std::string>& roots, Walk told) {
    const auto state = std::make_shared<Walking>(Walking{std::move(told), {roots.begin(), roots.end()}});
    scheduling::schedule(client, {.next = [state](scheduling::BulkClient& bulk) { return state->next(bulk); },
                                  .ended =
                                      [state] {
                                          if (state->told.over) state->told.over(state->ahead.empty());
                                      },
                                  .retries = state->told.retries});
}

Error stoppedError(const Sentence& howFar) {
    return {boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
            Core::tr("Stopped: %1", howFar)};
}

void listSubtree(Client& client, const std::string& path, const scheduling::Stopped& stopped,
                 Callback<SubtreePaths> done) {
    struct Listing {
        SubtreePaths paths;
        std::optional<Error> error;
    };
    const auto listing = std::make_shared<Listing>();

    Walk traversal;
    traversal.needsStats = false;
    traversal.stopped = [listing, stopped] { return listing->error || scheduling::isStopped(stopped); };
    traversal.listed = [listing](const std::string& at, const Result<Children>& children) {
        auto& [found, denied] = listing->paths;
        const bool isRoot = found.empty();
        if (children) return found.push_back(at);
        if (!isRoot && is(children.error(), ErrorCode::NoNode)) return;
        if (isRoot || !is(children.error(), ErrorCode::NoAuth)) {
            listing->error = children.error();
            return;
        }
        found.push_back(at);
        denied.push_back(at);
    };

    traversal.over = [listing, done = std::move(done)](bool whole) {
        auto& [found, denied] = listing->paths;
        if (listing->error) return done(*listing->error);
        if (!whole) return done(stoppedError(Core::tr("%1 {znode was|znodes were} found", found.size())));

        std::ranges::sort(found, tree::inTreeOrder);
        std::ranges::sort(denied, tree::inTreeOrder);
        done(std::move(listing->paths));
    };
    walk(client, {path}, std::move(traversal));
}

void forEach(Client& client, std::vector<std::string> paths, scheduling::Stopped stopped, ActOnPath act,
             Callback<bool> done) {
    struct Round {
        std::vector<std::string> paths;
        std::size_t started = 0;
        std::optional<Error> error = {};
    };
    const auto round = std::make_shared<Round>(Round{std::move(paths)});

    const auto next = [round, stopped = std::move(stopped),
                       act = std::move(act)](scheduling::BulkClient& bulk) {
        if (round->error || round->started == round->paths.size() || scheduling::isStopped(stopped))
            return false;
        act(bulk, round->paths[round->started++], [round](const Result<void>& result) {
            if (!result && !round->error) round->error = result.error();
        });
        return true;
    };

    const auto ended = [round, done = std::move(done)] {
        if (round->error) return done(*round->error);
        done(round->started == round->paths.size());
    };
    scheduling::schedule(client, {next, ended});
}

void readZnodes(Client& client, std::vector<std::string> paths, ZnodeReading reading) {
    const auto how = std::make_shared<const ZnodeReading>(std::move(reading));
    auto next = [how, paths = std::move(paths),
                 index = std::size_t{0}](scheduling::BulkClient& bulk) mutable {
        if (index == paths.size() || scheduling::isStopped(how->stopped)) return false;
        readStatAndValue(bulk, paths[index], how->maxValueBytes,
                         [how, index](Result<client::Data> znode) { how->read(index, std::move(znode)); });
        ++index;
        return true;
    };
    scheduling::schedule(client, {std::move(next), how->ended, scheduling::kLossRetries, how->stopped});
}

} // namespace zk::subtrees
