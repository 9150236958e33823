#include "acts/delete_branch.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

// The maximum number of getChildren requests in flight in the first pass. Each response can be very large.
constexpr std::size_t kListsAtOnce = 50;
// A soft limit on the names that are queued for deletion or expected from getChildren requests in flight.
constexpr std::size_t kNamesAhead = 100'000;

// A znode whose children must be deleted first.
struct Parent {
    std::string path;
    std::shared_ptr<Parent> above; // Null for the parent of the subtree's root.
    std::size_t left = 0;          // The number of children that still exist.
};

struct Deletion : std::enable_shared_from_this<Deletion> {
    struct Next {
        std::shared_ptr<Parent> above;
        std::string path;
        bool emptied = false; // True once its children have been deleted.
    };

    Client& client;
    Window window;
    const Stopped stopped;
    client::Callback<std::size_t> done;
    std::vector<Next> next;                        // A stack of the znodes to delete.
    std::vector<std::shared_ptr<Parent>> unlisted; // A stack of the znodes whose children must be listed.
    std::size_t listing = 0, deleted = 0;
    std::size_t expected = kNamesAhead; // Estimated names per getChildren response; initially the worst case.
    bool givenUp = false;
    std::optional<Error> error;

    Deletion(Client& on, std::size_t most, Stopped over, client::Callback<std::size_t> then)
        : client(on), window(most), stopped(std::move(over)), done(std::move(then)) {}

    void go() {
        const bool idle = window.fill([this] {
            if (error || givenUp || (next.empty() && unlisted.empty())) return false;
            const bool lists = mayList();
            if (!lists && next.empty()) return false; // Wait for the pending getChildren responses.
            if ((givenUp = isStopped(stopped))) return false;
            lists ? list() : remove();
            return true;
        });
        if (!idle || !done) return;
        const auto callback = std::exchange(done, {});
        if (error) return callback(*error);
        if (!givenUp) return callback(deleted);
        callback(stoppedError(Core::tr("%1 {znode was|znodes were} deleted", deleted)));
    }
    bool mayList() const {
        if (unlisted.empty()) return false;
        return next.size() + listing * expected < kNamesAhead || (next.empty() && listing == 0);
    }

    void list() {
        const auto parent = std::move(unlisted.back());
        unlisted.pop_back();
        ++listing;
        client.getChildren(parent->path, {},
                           [self = shared_from_this(), parent](Result<client::Children> children) {
                               self->window.answered();
                               --self->listing;
                               if (children)
                                   self->listed(parent, std::move(children->names));
                               else if (is(children.error(), ErrorCode::NoNode))
                                   self->gone(parent->above);
                               else
                                   self->fail(children.error());
                               self->go();
                           });
    }
    void listed(const std::shared_ptr<Parent>& parent, std::vector<std::string> names) {
        if (parent->path == "/") std::erase(names, tree::nameOf("/zookeeper"));
        std::ranges::sort(names);
        expected = std::max(expected / 2, names.size());
        parent->left = names.size() + 1; // The call to gone() below subtracts the extra 1.
        for (const std::string& name : names)
            next.push_back({parent, tree::join(parent->path, name)});
        gone(parent);
    }

    void remove() {
        Next one = std::move(next.back());
        next.pop_back();
        const std::string path = one.path;
        client.remove(path, -1,
                      [self = shared_from_this(), one = std::move(one)](const Result<void>& result) {
                          self->window.answered();
                          self->deleted += result.has_value();
                          if (result || (is(result.error(), ErrorCode::NoNode) && (one.above || one.emptied)))
                              self->gone(one.above);
                          else if (is(result.error(), ErrorCode::NotEmpty) && !one.emptied)
                              self->unlisted.push_back(std::make_shared<Parent>(Parent{one.path, one.above}));
                          else
                              self->fail(result.error());
                          self->go();
                      });
    }
    // Records that one child of `parent` has been deleted.
    void gone(const std::shared_ptr<Parent>& parent) {
        if (parent && --parent->left == 0 && parent->path != "/")
            next.push_back({parent->above, parent->path, true});
    }
    void fail(const Error& why) {
        if (!error) error = why;
    }
};

// Checks that every znode of the subtree can be listed, without keeping the names.
void checkLists(Client& client, const std::string& path, std::size_t window, const Stopped& stopped,
                client::Callback<void> done) {
    const auto error = std::make_shared<std::optional<Error>>();
    walk(client, {path},
         {.window = window,
          .deepFirst = true,
          .stopped = [=] { return *error || isStopped(stopped); },
          .listed =
              [=](const std::string& at, Result<client::Children>& children) {
                  if (children && at == "/") std::erase(children->names, tree::nameOf("/zookeeper"));
                  if (!children && !is(children.error(), ErrorCode::NoNode)) *error = children.error();
              },
          .over =
              [=](bool whole) {
                  if (*error) return done(**error);
                  whole ? done({}) : done(stoppedError(Core::tr("nothing was deleted")));
              }});
}

} // namespace

void deleteBranch(Client& client, const std::string& path, std::size_t window, const Stopped& stopped,
                  client::Callback<std::size_t> done) {
    const auto deletion = std::make_shared<Deletion>(client, window, stopped, std::move(done));
    if (path == "/")
        deletion->unlisted.push_back(std::make_shared<Parent>(Parent{path, nullptr}));
    else
        deletion->next.push_back({nullptr, path});
    checkLists(client, path, std::min(window, kListsAtOnce), stopped, [deletion](const Result<void>& listed) {
        if (listed) return deletion->go();
        std::exchange(deletion->done, {})(listed.error());
    });
}

} // namespace zk::acts
