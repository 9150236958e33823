// Walks: znodes by the thousand, with a limited number of requests under way. The requests of one session are
// carried out and answered in their order.
//
// All of it on the client's thread. Where the client is destroyed, nothing is called any more.
#pragma once

#include "client/client.h"

namespace zk::acts {

// Counts the requests under way. An answer may come within the call that asks for it: then the loop that runs
// goes on, rather than one more on top of it.
class Window {
  public:
    explicit Window(std::size_t most) : most_(most) {}

    // Calls `ask` while there is room. It makes one request, or gives false where there is none to make.
    // True: nothing is under way any more.
    template <class Ask>
    bool fill(const Ask& ask) {
        if (std::exchange(filling_, true)) return false;
        while (underWay_ < most_) {
            ++underWay_;
            if (ask()) continue;
            --underWay_;
            break;
        }
        filling_ = false;
        return underWay_ == 0;
    }
    // To be called first when an answer comes.
    void answered() { --underWay_; }

  private:
    const std::size_t most_;
    std::size_t underWay_ = 0;
    bool filling_ = false;
};

// Asked before each further request: true gives the rest up. Null: nobody will.
using Stopped = std::function<bool()>;
inline bool isStopped(const Stopped& stopped) {
    return stopped && stopped();
}
// operation_canceled, with a sentence that says how far it had got.
Error stoppedError(const Sentence& howFar);

// A walk goes down from some znodes, level by level, and tells what it meets.
struct Walk {
    std::size_t window; // above 0
    // What was listed last is gone into first: fewer names wait than there are in a level.
    bool deepFirst = false;
    Stopped stopped;
    // Its children are asked for next.
    std::function<void(const std::string& path)> reached = {};
    // The answer. The walk goes on with the names that are left in it.
    std::function<void(const std::string& path, Result<client::Children>& children)> listed;
    // Once, when nothing is under way any more. `whole`: everything was listed.
    std::function<void(bool whole)> over;
    // How often a znode is listed again after a lost connection, before `listed` gets the error.
    int retries = 0;
};
void walk(client::Client& client, const std::vector<std::string>& roots, Walk told);

// Requests that a command over a whole branch keeps under way.
inline constexpr std::size_t kWindow = 500;

// `path` and everything below it, each parent before its children, children in order. What disappears
// meanwhile is left out; a missing `path` itself is the error NoNode.
void listBranch(client::Client& client, const std::string& path, const Stopped& stopped,
                client::Callback<std::vector<std::string>> done);

// Does something to each of these, in their order; the first error ends it. Gives false where it was stopped.
// Precondition: window > 0.
using ActOnPath = std::function<void(const std::string& path, client::Callback<void> done)>;
void forEach(std::vector<std::string> paths, std::size_t window, Stopped stopped, ActOnPath act,
             client::Callback<bool> done);

} // namespace zk::acts
