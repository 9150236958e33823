#include "monitor/broadcast.h"

#include "base/error_message.h"
#include "health/command_risk.h"
#include "health/responses.h"
#include "net/clock.h"

#include <algorithm>

namespace zk::monitor {

namespace {

constexpr std::string_view kWordLetters = "abcdefghijklmnopqrstuvwxyz";
constexpr std::string_view kCommandLetters = "abcdefghijklmnopqrstuvwxyz_";
constexpr std::size_t kLongestAdminCommand = 1024;

bool isAdminCommand(std::string_view command) {
    const std::string_view name = command.substr(0, command.find('?'));
    return !name.empty() && name.find_first_not_of(kCommandLetters) == std::string_view::npos &&
           command.size() <= kLongestAdminCommand &&
           std::ranges::all_of(command, [](char each) { return each > ' ' && each <= '~' && each != '#'; });
}

} // namespace

Result<void> checkCommand(const health::Command& command) {
    if (command.kind == health::Command::Kind::AdminServer) {
        if (!isAdminCommand(command.name))
            return makeError(
                Core::tr("\"%1\" is not a valid AdminServer command. Use a name such as monitor, optionally "
                         "followed by ?key=value.",
                         command.name));
        if (!command.adminPort)
            return makeError(Core::tr("The AdminServer port is not set. It is usually 8080."));
    } else if (command.name.size() != 4 ||
               command.name.find_first_not_of(kWordLetters) != std::string::npos) {
        return makeError(
            Core::tr("\"%1\" is not a valid four-letter word. Use four lower-case letters, such as srvr.",
                     command.name));
    }

    return health::needsVersion(command) ? Result<void>()
                                         : health::checkSafeToSend(command, health::Product::Unknown, {});
}

Broadcast::Broadcast(const std::shared_ptr<Access>& access, health::Command command,
                     const std::vector<health::MemberInfo>& members, std::function<void(health::Reply)> each,
                     std::function<void()> done)
    : command_(std::move(command)), started_(net::now()), each_(std::move(each)), done_(std::move(done)),
      awaited_(members.size()) {
    for (const health::MemberInfo& member : members) {
        Channel* const channel =
            channels_.emplace_back(std::make_unique<Channel>(access, member.address, command_.adminTransport))
                .get();

        if (health::needsVersion(command_))
            channel->checkVersion(command_, [this, channel, member](const Result<void>& safe) {
                if (!safe)
                    finish(member, safe.error().sentence(), {});
                else
                    send(*channel, member);
            });
        else
            send(*channel, member);
    }
}

void Broadcast::send(Channel& channel, const health::MemberInfo& member) {
    const auto take = [this, member](Response response) {
        const auto accepted = checkResponse(response);
        finish(member, errorMessage(accepted), accepted ? std::move(response.text) : std::string());
    };
    if (command_.kind == health::Command::Kind::Word)
        channel.sendWord(command_.name, take);
    else
        channel.sendAdmin(command_.adminPort.value(), command_.name, take);
}

Result<void> Broadcast::checkResponse(const Response& response) const {
    const bool isWord = command_.kind == health::Command::Kind::Word;
    if (isWord && response.outcome == Response::Outcome::Closed)
        return makeError(
            Core::tr("The server closed the connection without responding. It may not know %1. ClickHouse "
                     "Keeper also does this if %1 is not in four_letter_word_white_list.",
                     command_.name));
    if (response.problem) return makeError(Core::tr("The command failed: %1.", response.problem));
    if (isWord && health::isWhitelistRefusal(response.text))
        return makeError(
            Core::tr("The server does not allow %1. Add it to 4lw.commands.whitelist in zoo.cfg and restart "
                     "the server.",
                     command_.name));
    const std::string error = isWord ? std::string() : health::adminErrorOf(response.text);
    if (error.empty()) return {};
    return makeError(Core::tr("The AdminServer reported an error: %1", error));
}

void Broadcast::finish(const health::MemberInfo& member, const Sentence& problem, std::string text) {
    each_({member, std::move(text), problem, net::now() - started_});
    if (--awaited_ == 0) std::exchange(done_, nullptr)();
}

} // namespace zk::monitor
