#include "launch/ssh_words.h"

#include "net/sockets.h"

#include <regex>

namespace zk::launch {

namespace {

bool contains(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

// The first group of the first match; empty where there is none.
std::string group(const std::string& text, const char* pattern) {
    std::smatch match;
    return std::regex_search(text, match, std::regex(pattern)) ? match[1].str() : std::string();
}

std::string lastLine(std::string text) {
    while (!text.empty() && (text.back() == '\n' || text.back() == '\r'))
        text.pop_back();
    const auto at = text.rfind('\n');
    return at == std::string::npos ? text : text.substr(at + 1);
}

Ending changedKey(const std::string& printed, const std::string& host) {
    const std::string now = group(printed, "(SHA256:[A-Za-z0-9+/=]+)"),
                      where = group(printed, "Offending [^ ]+ key in ([^\r\n]+)");
    return {Ending::Kind::ChangedKey,
            Core::tr("THE KEY OF %1 HAS CHANGED. It shows %2, which is not the one that is known%3. Somebody "
                     "may stand in between, so nothing was sent. Ask whoever runs that machine; only where "
                     "the change is theirs, remove the old key with ssh-keygen -R and connect again",
                     host, now.empty() ? Core::tr("another") : Sentence::data(now),
                     Sentence::data(where.empty() ? "" : " (" + where + ")"))};
}

// What is to be done about it.
Sentence remedyOf(const std::string& printed, const TunnelOptions& options) {
    if (contains(printed, "UNPROTECTED PRIVATE KEY FILE"))
        return Core::tr("ssh ignores the key file %1 because others may read it: chmod 600 it",
                        options.keyFile);
    if (contains(printed, "Identity file") && contains(printed, "not accessible"))
        return Core::tr("The key file %1 cannot be read: correct its path", options.keyFile);
    if (contains(printed, "invalid format") || contains(printed, "error in libcrypto"))
        return Core::tr("The key file %1 is no private key that ssh understands", options.keyFile);
    return Core::tr("Correct the user, the key file or the password, or start ssh-agent with the right key");
}

Ending unauthenticated(const std::string& printed, const TunnelOptions& options, const std::string& host) {
    const std::string ways = group(printed, "Permission denied \\(([^)]*)\\)");
    const Sentence user = options.user.empty() ? Core::tr("this user") : Sentence::data(options.user);
    const Sentence remedy = remedyOf(printed, options);
    return {Ending::Kind::Authentication,
            ways.empty() ? Core::tr("%1 does not let %2 in. %3", host, user, remedy)
                         : Core::tr("%1 does not let %2 in (it takes: %3). %4", host, user, ways, remedy)};
}

} // namespace

std::string destination(const TunnelOptions& options) {
    return (options.user.empty() ? "" : options.user + "@") + options.host;
}

int sshVersionOf(const std::string& printed) {
    std::smatch match;
    if (!std::regex_search(printed, match, std::regex(R"(OpenSSH_\D*(\d{1,3})\.(\d{1,2}))"))) return 0;
    return 100 * std::stoi(match[1]) + std::stoi(match[2]);
}

TunnelQuestion questionOf(const std::string& prompt, const std::string& host, int version) {
    // From this version on, ssh puts "(user@host) " before every prompt that the server wrote.
    constexpr int kMarksPromptsSince = 805;
    constexpr std::size_t kLongestPrompt = 2048;
    TunnelQuestion question;
    question.host = host;
    question.prompt = prompt;
    if (prompt.size() > kLongestPrompt) return question;
    const std::string named = group(prompt, R"(^The authenticity of host '([^' ]+))");
    if (named.empty() && version >= kMarksPromptsSince) {
        question.keyFile = group(prompt, R"(^Enter passphrase for key '(.+)': ?$)");
        question.account = group(prompt, R"(^([^\s(]\S*@\S+)'s password: ?$)");
        const std::string asking = group(prompt, R"(^\(([^\s)]+@[^\s)]+)\) )");
        if (!group(prompt, R"(^\([^\s)]+\) ([Pp]assword)( for \S+)?: ?$)").empty()) question.account = asking;
        if (!asking.empty() || !question.account.empty())
            question.host = asking.empty() ? question.account : asking;
    }
    if (named.empty()) return question;
    question.kind = TunnelQuestion::Kind::UnknownHost;
    question.host = named;
    question.algorithm = group(prompt, "([A-Za-z0-9-]+) key fingerprint is");
    question.fingerprint = group(prompt, "key fingerprint is:?\\s*(\\S+?)\\.?(\\s|$)");
    return question;
}

Ending endingOf(const std::string& printed, const TunnelOptions& options) {
    using Kind = Ending::Kind;
    const std::string host = destination(options);
    const auto says = [&](std::string_view part) { return contains(printed, part); };
    if (says("REMOTE HOST IDENTIFICATION HAS CHANGED")) return changedKey(printed, host);
    if (says("Host key verification failed") || says("No matching host key"))
        return {Kind::UnknownKey,
                Core::tr("the key of %1 is not known, and nobody has accepted it: connect again and compare "
                         "its fingerprint, or put it into known_hosts with ssh in a terminal",
                         host)};
    if (says("Permission denied") || says("Too many authentication failures"))
        return unauthenticated(printed, options, host);
    if (says("Could not resolve hostname"))
        return {Kind::Name, Core::tr("the name of the tunnel's machine is not known (%1): correct it, or see "
                                     "to it that this machine's name service or ssh's configuration knows it",
                                     host)};
    // An ssh that goes on without a forward says this, too, long before it ends for another reason.
    if (const std::string port = group(printed, "cannot listen to port: ([0-9]+)");
        !port.empty() && says("Could not request local forwarding"))
        return {
            Kind::Port,
            Core::tr("ssh cannot listen on port %1 here. Where a LocalForward for %2 in ssh's configuration "
                     "names it, end the other ssh that has it, or go by a Host block without that line",
                     port, host)};
    if (says("Could not request local forwarding"))
        return {Kind::Port,
                Core::tr("ssh found no free port here for its end of the tunnel: %1", lastLine(printed))};
    if (says("Connection refused"))
        return {
            Kind::Refused,
            Core::tr(
                "nobody listens for SSH on %1 (connection refused): start sshd there, or correct the port",
                host)};
    if (says("timed out") || says("No route to host") || says("unreachable"))
        return {Kind::Unreachable,
                Core::tr("%1 does not answer for SSH: a firewall may swallow it, or the machine is down (%2)",
                         host,
                         says("No route to host") ? net::withNoRouteAdvice(toSentence(lastLine(printed)))
                                                  : toSentence(lastLine(printed)))};
    const std::string line = lastLine(printed);
    return {Kind::Other, Core::tr("ssh to %1 has ended: %2. Try the same with ssh in a terminal", host,
                                  line.empty() ? Core::tr("it says nothing") : Sentence::data(line))};
}

Sentence refusedForward(std::string_view line, const TunnelOptions& options) {
    const auto at = line.find("open failed: ");
    if (!line.starts_with("channel ") || at == std::string_view::npos) return {};
    std::string why(line.substr(at + 13));
    while (!why.empty() && (why.back() == '\r' || why.back() == '\n'))
        why.pop_back();
    const std::string host = options.host;
    if (contains(why, "administratively prohibited"))
        return Core::tr("%1 does not allow tunnels to there: its sshd_config has AllowTcpForwarding no, or "
                        "PermitOpen without this server",
                        host);
    if (contains(why, "refused"))
        return Core::tr("%1 reaches the server's machine, and nobody listens there on that port (connection "
                        "refused): start the server, or correct the port",
                        host);
    if (contains(why, "not known") || contains(why, "not resolve") || contains(why, "No address"))
        return Core::tr("%1 does not know the server's name: give it as that machine knows it", host);
    return Core::tr("%1 cannot reach the server: %2", host, why);
}

} // namespace zk::launch
