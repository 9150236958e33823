// The question as bytes: the token, a newline, the prompt's length in decimal, a newline, the prompt. The
// answer: '+' and the answer, or '-' where it is refused; then the connection ends.
// The length of a notice is preceded by '!', and that of a confirmation by '?'.
#include "launch/askpass.h"

#include "base/bytes.h"
#include "lab/pass.h"
#include "net/clock.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <sstream>

namespace zk::launch {

namespace {

constexpr const char* kVariable = "VIVARIUM_ASKPASS"; // "port token"
constexpr std::chrono::seconds kGoodbye{5};
constexpr std::size_t kHeadRest = 16; // the newlines and the length, beside the token

} // namespace

std::optional<int> answerAsAskpass(int argc, char** argv) {
    const char* const where = std::getenv(kVariable);
    if (where == nullptr) return std::nullopt;
    namespace asio = boost::asio;
    std::istringstream parts(where);
    unsigned short port = 0;
    std::string token;
    parts >> port >> token;
    const std::string prompt = argc > 1 ? argv[1] : "";
    asio::io_context context;
    asio::ip::tcp::socket socket(context);
    boost::system::error_code error;
    socket.connect({asio::ip::address_v4::loopback(), port}, error);
    if (error) return 1;
    const char* const kind = std::getenv("SSH_ASKPASS_PROMPT");
    std::string mark;
    if (kind != nullptr && std::string_view(kind) == "none") mark = "!";
    if (kind != nullptr && std::string_view(kind) == "confirm") mark = "?";
    const std::string question = token + "\n" + mark + std::to_string(prompt.size()) + "\n" + prompt;
    asio::write(socket, asio::buffer(question), error);
    std::string answer;
    asio::read(socket, asio::dynamic_buffer(answer, kPromptMax), error);
    if (answer.empty() || answer[0] != '+') return 1;
    std::printf("%s\n", answer.c_str() + 1);
    return 0;
}

// One question.
struct AskpassDesk::Visitor : net::StreamUser {
    Visitor(AskpassDesk& of, std::uint64_t number, std::unique_ptr<net::Stream> from)
        : desk(of), id(number), stream(std::move(from)) {}

    void received(std::string_view bytes) override {
        if (asked) return;
        in += bytes;
        const auto first = in.find('\n'),
                   second = first == std::string::npos ? first : in.find('\n', first + 1);
        if (in.size() > desk.token_.size() + kHeadRest + kPromptMax) return stream->close(), desk.leave(id);
        if (second == std::string::npos) return;
        std::size_t size = 0;
        const bool isNotice = in[first + 1] == '!', isConfirmation = in[first + 1] == '?';
        const auto read = std::from_chars(in.data() + first + (isNotice || isConfirmation ? 2 : 1),
                                          in.data() + second, size);
        const bool sound =
            in.compare(0, first, desk.token_) == 0 && read.ptr == in.data() + second && size <= kPromptMax;
        if (!sound) return stream->close(), desk.leave(id);
        if (in.size() - second - 1 < size) return;
        asked = true;
        const Prompt prompt{id, in.substr(second + 1, size), isNotice, isConfirmation};
        desk.events_.asked(prompt, [at = &desk, alive = std::weak_ptr(desk.alive_),
                                    number = id](std::optional<std::string> answer) {
            if (alive.expired()) return;
            const auto found = at->visitors_.find(number);
            if (found != at->visitors_.end()) found->second->answer(answer);
        });
    }
    void answer(const std::optional<std::string>& text) {
        out = text ? "+" + *text : "-";
        stream->closeWhenWritten(kGoodbye);
    }
    void lost(const Sentence&) override { desk.leave(id); }

    AskpassDesk& desk;
    const std::uint64_t id;
    std::string in, out;
    bool asked = false;
    std::unique_ptr<net::Stream> stream;
};

AskpassDesk::AskpassDesk(net::Loop& loop, Events events)
    : loop_(loop), events_(std::move(events)), token_(lab::newToken()) {}
AskpassDesk::~AskpassDesk() = default;

Result<std::unique_ptr<AskpassDesk>> AskpassDesk::open(net::Loop& loop, Events events) {
    std::unique_ptr<AskpassDesk> desk(new AskpassDesk(loop, std::move(events)));
    auto listener = net::Listener::open(loop, "127.0.0.1", 0, 4, Core::tr("port for SSH password prompts"));
    if (!listener) return listener.error();
    desk->listener_ = std::move(*listener);
    desk->listener_->accept(
        [at = desk.get()](std::unique_ptr<net::Stream> stream) { at->visited(std::move(stream)); },
        [](const Sentence&) {});
    return desk;
}

void AskpassDesk::visited(std::unique_ptr<net::Stream> stream) {
    if (visitors_.size() >= kVisitorsMax) return;
    const std::uint64_t id = ++lastId_;
    Visitor& visitor = *(visitors_[id] = std::make_unique<Visitor>(*this, id, std::move(stream)));
    visitor.stream->start(visitor, visitor.out);
}

// Not from inside the visitor's own call.
void AskpassDesk::leave(std::uint64_t id) {
    loop_.post([this, alive = std::weak_ptr(alive_), id] {
        if (!alive.expired() && visitors_.erase(id) != 0) events_.left(id);
    });
}

std::map<std::string, std::string> AskpassDesk::environment(const std::string& program) const {
    // Before 8.4 ssh cannot be forced: it asks a program where it has no terminal, and a display is named.
    const char* const display = std::getenv("DISPLAY");
    return {{"DISPLAY", display != nullptr && *display != '\0' ? display : "none"},
            {"SSH_ASKPASS", program},
            {"SSH_ASKPASS_REQUIRE", "force"},
            {kVariable, std::to_string(listener_->port()) + " " + token_}};
}

} // namespace zk::launch
