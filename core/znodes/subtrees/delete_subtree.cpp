#include "subtrees/delete_subtree.h"

#include "tree/path.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <unordered_set>

namespace zk::subtrees {

using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

// A soft limit on the names that are queued for deletion.
constexpr std::size_t kNamesAhead = 100'000;

// A znode whose children must be deleted first.
struct Parent {
    std::string path;
    std::shared_ptr<Parent> above; // Null for the parent of the subtree's root.
    std::size_t left = 0;          // The number of children that still exist.
};

// The jobs own this object, and outlive the callbacks of their requests.
struct Deletion {
    struct Next {
        std::shared_ptr<Parent> above;
        std::string path;
        bool emptied = false; // True once its children have been deleted.
    };

    const std::size_t window;
    const scheduling::Stopped stopped;
    DeletionObserver observer;
    // The hashes of the paths that had children in the first pass. A collision costs only one listing.
    std::unordered_set<std::size_t> parents;
    std::vector<Next> next;                        // A stack of the znodes to delete.
    std::vector<std::shared_ptr<Parent>> unlisted; // A stack of the znodes whose children must be listed.
    std::size_t inFlight = 0, deleted = 0, unknown = 0;
    bool givenUp = false;
    bool hasChroot = false; // If true, /zookeeper is an ordinary znode.
    std::optional<Error> error;
    std::string failedPath; // The znode that caused the error.

    Deletion(std::size_t most, scheduling::Stopped over) : window(most), stopped(std::move(over)) {}

    // Takes a response of the first pass.
    void checked(const std::string& path, Result<client::Children>& children) {
        if (children && observer.found) observer.found(path);
        if (children && path == "/" && !hasChroot) std::erase(children->names, tree::nameOf("/zookeeper"));
        if (children && !children->names.empty()) parents.insert(std::hash<std::string>()(path));
        if (!children && !is(children.error(), ErrorCode::NoNode)) fail(path, children.error());
    }

    bool step(scheduling::BulkClient& client) {
        if (error || givenUp || inFlight >= window || (next.empty() && unlisted.empty())) return false;
        if ((givenUp = scheduling::isStopped(stopped))) return false;
        if (!unlisted.empty() && next.size() < kNamesAhead)
            list(client);
        else
            remove(client);
        return true;
    }

    Result<std::size_t> result() const {
        if (error && writes::isInDoubt(*error))
            return Error{error->code, Core::tr("%1. Deleted znodes: %2. Deletions with an unknown result: "
                                               "%3. Run the command again to delete the rest.",
                                               *error, deleted, unknown)};
        if (error && error->code != boost::system::errc::operation_canceled) return *error;
        if (error || givenUp) return stoppedError(Core::tr("%1 {znode was|znodes were} deleted", deleted));
        return deleted;
    }

    void list(scheduling::BulkClient& client) {
        const auto parent = std::move(unlisted.back());
        unlisted.pop_back();
        ++inFlight;
        client.getNames(parent->path, [this, parent](Result<client::Children> children) {
            --inFlight;
            if (children)
                listed(parent, std::move(children->names));
            else if (is(children.error(), ErrorCode::NoNode))
                gone(parent->above);
            else
                fail(parent->path, children.error());
        });
    }
    void listed(const std::shared_ptr<Parent>& parent, std::vector<std::string> names) {
        if (parent->path == "/" && !hasChroot) std::erase(names, tree::nameOf("/zookeeper"));
        std::ranges::sort(names);
        parent->left = names.size() + 1; // The call to gone() below subtracts the extra 1.
        for (const std::string& name : names)
            next.push_back({parent, tree::join(parent->path, name)});
        gone(parent);
    }

    void remove(scheduling::BulkClient& client) {
        const Next one = std::move(next.back());
        next.pop_back();
        if (!one.emptied && parents.contains(std::hash<std::string>()(one.path))) return descend(one);

        ++inFlight;
        client.remove(one.path, -1, [this, one](const Result<void>& removed) {
            --inFlight;
            deleted += removed.has_value();
            if (removed && observer.deleted) observer.deleted();
            unknown += !removed && writes::isInDoubt(removed.error());

            if (removed || (is(removed.error(), ErrorCode::NoNode) && (one.above || one.emptied)))
                gone(one.above);
            else if (is(removed.error(), ErrorCode::NotEmpty) && !one.emptied)
                descend(one);
            else
                fail(one.path, removed.error());
        });
    }
    void descend(const Next& one) {
        unlisted.push_back(std::make_shared<Parent>(Parent{one.path, one.above}));
    }
    // Records that one child of `parent` has been deleted.
    void gone(const std::shared_ptr<Parent>& parent) {
        if (parent && --parent->left == 0 && parent->path != "/")
            next.push_back({parent->above, parent->path, true});
    }
    void fail(const std::string& path, const Error& why) {
        if (error) return;
        error = why;
        failedPath = path;
    }
};

} // namespace

void deleteSubtree(Client& client, const std::string& path, std::size_t window,
                   const scheduling::Stopped& stopped, acts::OnFinished<std::size_t> done,
                   DeletionObserver observer) {
    const auto deletion = std::make_shared<Deletion>(window, stopped);
    deletion->observer = std::move(observer);
    deletion->hasChroot = !client.status().chroot.empty();
    if (path == "/")
        deletion->unlisted.push_back(std::make_shared<Parent>(Parent{path, nullptr}));
    else
        deletion->next.push_back({nullptr, path});

    // A lost connection concerns the whole operation, and not the znode that happened to be next.
    const auto finish = [deletion, path, done = std::move(done)](const Result<std::size_t>& result) {
        if (result) return done(*result);
        const bool hasCulprit = deletion->error && !writes::isInDoubt(result.error());
        done(acts::Failure{acts::OperationType::Delete, hasCulprit ? deletion->failedPath : path,
                           result.error()});
    };
    const auto secondPass = [&client, deletion, finish] {
        scheduling::schedule(client,
                             {[deletion](scheduling::BulkClient& bulk) { return deletion->step(bulk); },
                              [deletion, finish] { finish(deletion->result()); }});
    };
    const auto endFirstPass = [deletion, finish, secondPass](bool whole) {
        if (!whole && !deletion->error) return finish(stoppedError(Core::tr("nothing was deleted")));
        if (deletion->error || !deletion->observer.confirm) return secondPass();
        deletion->observer.confirm(secondPass);
    };

    walk(client, {path},
         {.window = window,
          .deepFirst = true,
          .needsStats = false,
          .stopped = [deletion] { return deletion->error || scheduling::isStopped(deletion->stopped); },
          .listed = [deletion](const std::string& at, auto& children) { deletion->checked(at, children); },
          .over = endFirstPass});
}

} // namespace zk::subtrees
