#include "client/target.h"

#include "base/bytes.h"
#include "base/parse.h"

#include <algorithm>
#include <array>

namespace zk::client {

namespace {

constexpr std::array<std::string_view, 3> kPlatformNames = {"kubernetes", "docker", "podman"};
constexpr std::string_view kPlainCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";

std::string percentEncoded(std::string_view text, std::string_view reserved) {
    std::string encoded;
    for (const char each : text)
        encoded += reserved.find(each) == reserved.npos ? std::string(1, each) : "%" + toHex({&each, 1});
    return encoded;
}

std::optional<Target> splitTarget(std::string_view text) {
    const auto platform = std::ranges::find(kPlatformNames, takeUntil(text, ':'));
    if (platform == kPlatformNames.end() || parseInteger(text)) return std::nullopt;
    Target target{static_cast<Target::Platform>(platform - kPlatformNames.begin())};
    if (target.platform != Target::Platform::Podman) {
        const std::string_view place = takeUntil(text, '@');
        target.context = urlDecoded(text, '+');
        text = target.platform == Target::Platform::Kubernetes ? place.substr(0, place.rfind('.')) : place;
        if (text != place) target.space = place.substr(text.size() + 1);
    }
    target.name = urlDecoded(text, '+');
    return target;
}

} // namespace

bool isPlainName(std::string_view text) {
    return !text.empty() && !text.starts_with('-') && text.find_first_not_of(kPlainCharacters) == text.npos;
}

std::string toString(const Target& target) {
    // A name that is a number would be read as a port.
    const std::string name =
        parseInteger(target.name) ? percentEncoded(target.name, target.name) : target.name;
    return std::string(kPlatformNames[static_cast<std::size_t>(target.platform)]) + ":" + name +
           (target.space.empty() ? "" : "." + target.space) +
           (target.context.empty() ? "" : "@" + percentEncoded(target.context, "%/, "));
}

std::optional<Target> targetOf(const std::vector<Address>& servers) {
    return servers.size() == 1 && servers[0].port == 0 ? splitTarget(servers[0].host) : std::nullopt;
}

Result<ConnectString> parseServers(std::string_view text, bool allowIncomplete) {
    std::string_view chroot = trimmed(text);
    const auto target = splitTarget(takeUntil(chroot, '/'));
    if (auto plain = parseConnectString(text); plain || !target) return plain;
    if (!isPlainName(target->name) || !(target->isComplete() || allowIncomplete))
        return Error{Errc::Malformed,
                     Core::tr("\"%1\" is not a valid target. Use kubernetes:NAME.NAMESPACE@CONTEXT, "
                              "docker:NAME or podman:NAME.",
                              text)};
    auto parsed = parseConnectString(target->name + "/" + std::string(chroot));
    if (parsed) parsed->servers = {{toString(*target), 0}};
    return parsed;
}

} // namespace zk::client
