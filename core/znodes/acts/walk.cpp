#include "acts/walk.h"

#include "tree/path.h"

#include <algorithm>
#include <deque>
#include <map>

namespace zk::acts {

using client::Callback;
using client::Children;
using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

struct Walking : std::enable_shared_from_this<Walking> {
    Client& client;
    Walk told;
    Window window;
    std::deque<std::string> ahead;
    std::map<std::string, int> losses;

    Walking(Client& on, const std::vector<std::string>& roots, Walk how)
        : client(on), told(std::move(how)), window(told.window), ahead(roots.begin(), roots.end()) {}

    void go() {
        const bool idle = window.fill([this] {
            if (ahead.empty() || isStopped(told.stopped)) return false;
            const std::string path = std::move(told.deepFirst ? ahead.back() : ahead.front());
            told.deepFirst ? ahead.pop_back() : ahead.pop_front();
            if (told.reached) told.reached(path);
            client.getChildren(path, {}, [self = shared_from_this(), path](Result<Children> children) {
                self->window.answered();
                if (!children && is(children.error(), ErrorCode::ConnectionLoss) &&
                    self->losses[path]++ < self->told.retries)
                    self->ahead.push_front(path);
                else
                    self->told.listed(path, children);
                if (children)
                    for (const std::string& name : children->names)
                        self->ahead.push_back(tree::join(path, name));
                self->go();
            });
            return true;
        });
        if (idle && told.over) std::exchange(told.over, {})(ahead.empty());
    }
};

struct Round : std::enable_shared_from_this<Round> {
    std::vector<std::string> paths;
    Window window;
    Stopped stopped;
    ActOnPath act;
    Callback<bool> done;
    std::size_t next = 0;
    std::optional<Error> error;

    Round(std::vector<std::string> of, std::size_t most, Stopped over, ActOnPath what, Callback<bool> then)
        : paths(std::move(of)), window(most), stopped(std::move(over)), act(std::move(what)),
          done(std::move(then)) {}

    void go() {
        const bool idle = window.fill([this] {
            if (error || next == paths.size() || isStopped(stopped)) return false;
            act(paths[next++], [self = shared_from_this()](const Result<void>& result) {
                self->window.answered();
                if (!result && !self->error) self->error = result.error();
                self->go();
            });
            return true;
        });
        if (!idle || !done) return;
        const auto callback = std::exchange(done, {});
        error ? callback(*error) : callback(next == paths.size());
    }
};

} // namespace

void walk(Client& client, const std::vector<std::string>& roots, Walk told) {
    std::make_shared<Walking>(client, roots, std::move(told))->go();
}

Error stoppedError(const Sentence& howFar) {
    return {boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
            Core::tr("Stopped: %1", howFar)};
}

void listBranch(Client& client, const std::string& path, const Stopped& stopped,
                Callback<std::vector<std::string>> done) {
    struct Listing {
        std::vector<std::string> found;
        std::optional<Error> error;
    };
    const auto listing = std::make_shared<Listing>();
    walk(client, {path},
         {.window = kWindow,
          .stopped = [listing, stopped] { return listing->error || isStopped(stopped); },
          .listed =
              [listing](const std::string& at, const Result<Children>& children) {
                  if (children)
                      listing->found.push_back(at);
                  else if (!is(children.error(), ErrorCode::NoNode) || listing->found.empty())
                      listing->error = children.error();
              },
          .over =
              [listing, done = std::move(done)](bool whole) {
                  if (listing->error) return done(*listing->error);
                  if (!whole)
                      return done(
                          stoppedError(Core::tr("%1 {znode was|znodes were} found", listing->found.size())));
                  std::ranges::sort(listing->found, tree::inTreeOrder);
                  done(std::move(listing->found));
              }});
}

void forEach(std::vector<std::string> paths, std::size_t window, Stopped stopped, ActOnPath act,
             Callback<bool> done) {
    std::make_shared<Round>(std::move(paths), window, std::move(stopped), std::move(act), std::move(done))
        ->go();
}

} // namespace zk::acts
