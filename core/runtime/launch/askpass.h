// Askpass: how ssh's questions reach the process that has started it. ssh starts a program (SSH_ASKPASS) with
// the prompt as its argument and reads the answer from its output. That program is this one again: its main()
// calls answerAsAskpass() first, which carries the question over loopback to the desk of the process that
// waits for it.
//
// Always true: an answer is on its way only to who knows the desk's token, which stands in ssh's environment;
// it is never in an argument, an environment or a file.
#pragma once

#include "net/sockets.h"

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace zk::launch {

// In main(), before anything else: the exit status where ssh has started this program to ask; nothing
// otherwise.
std::optional<int> answerAsAskpass(int argc, char** argv);

// Takes the questions. One loop's thread.
class AskpassDesk {
  public:
    using Answer =
        std::function<void(std::optional<std::string>)>; // on the loop's thread, once; nothing: refused
    struct Prompt {
        std::uint64_t id = 0; // The first prompt of a desk has the ID 1.
        std::string text;
        bool isNotice = false; // ssh expects no answer, and ends the program when the notice is obsolete.
        bool isConfirmation = false; // ssh has declared that it expects yes or no.
    };
    struct Events {
        std::function<void(const Prompt&, Answer)> asked;
        std::function<void(std::uint64_t id)> left; // The program that showed this prompt has ended.
    };
    // Destroying the desk refuses all open prompts. The callbacks must not destroy it.
    static Result<std::unique_ptr<AskpassDesk>> open(net::Loop& loop, Events events);
    ~AskpassDesk();

    // What ssh's environment must have so that it asks here, where `program` calls answerAsAskpass().
    std::map<std::string, std::string> environment(const std::string& program) const;

  private:
    struct Visitor;
    AskpassDesk(net::Loop& loop, Events events);
    void visited(std::unique_ptr<net::Stream> stream);
    void leave(std::uint64_t id);

    net::Loop& loop_;
    const Events events_;
    std::string token_;
    std::unique_ptr<net::Listener> listener_;
    std::map<std::uint64_t, std::unique_ptr<Visitor>> visitors_; // at most kVisitorsMax
    std::uint64_t lastId_ = 0;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

inline constexpr std::size_t kVisitorsMax = 8;       // more are turned away
inline constexpr std::size_t kPromptMax = 16 * 1024; // bytes

} // namespace zk::launch
