#include "launch/ssh_words.h"

#include "net/sockets.h"

#include <algorithm>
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
    const std::string entry = group(printed, "[Hh]ost key for ([^\\s\"]+) has changed");
    return {
        Ending::Kind::ChangedKey,
        Core::tr(
            "THE HOST KEY OF %1 HAS CHANGED. The host presented %2, which does not match the saved key%3. "
            "This could be a man-in-the-middle attack, so nothing was sent. Ask the host's administrator. "
            "Only if they confirm the change, remove the old key with ssh-keygen -R %4 and connect again",
            host, now.empty() ? Core::tr("a new key") : Sentence::data(now),
            Sentence::data(where.empty() ? "" : " (" + where + ")"),
            entry.empty() ? "HOST" : "\"" + entry + "\"")};
}

// What is to be done about it.
Sentence remedyOf(const std::string& printed, const TunnelOptions& options) {
    if (contains(printed, "UNPROTECTED PRIVATE KEY FILE"))
        return Core::tr("ssh ignores the key file %1 because other users can read it. Restrict its "
                        "permissions with chmod 600",
                        options.keyFile);
    if (contains(printed, "Identity file") && contains(printed, "not accessible"))
        return Core::tr("Cannot read the key file %1. Check its path", options.keyFile);
    if (contains(printed, "invalid format") || contains(printed, "error in libcrypto"))
        return Core::tr("The key file %1 is not a private key in a format that ssh supports",
                        options.keyFile);
    return Core::tr("Check the user name, key file and password, or add the correct key to ssh-agent");
}

Ending unauthenticated(const std::string& printed, const TunnelOptions& options, const std::string& host) {
    const std::string ways = group(printed, "Permission denied \\(([^)]*)\\)");
    const Sentence remedy = remedyOf(printed, options);
    return {Ending::Kind::Authentication,
            ways.empty()
                ? Core::tr("SSH authentication to %1 failed. %2", host, remedy)
                : Core::tr("SSH authentication to %1 failed (accepted methods: %2). %3", host, ways, remedy)};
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

    const bool asksYesOrNo = !prompt.starts_with('(') && !group(prompt, R"((\(yes/no\)[?:]) ?$)").empty();
    if (asksYesOrNo) question.kind = TunnelQuestion::Kind::Confirmation;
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
    if (says("you have requested strict checking"))
        return {
            Kind::UnknownKey,
            Core::tr("the host key of %1 is unknown and was not accepted, because StrictHostKeyChecking "
                     "is set to yes: get the key from the host's administrator, and add it to known_hosts",
                     host)};
    if (says("Host key verification failed") || says("No matching host key"))
        return {Kind::UnknownKey,
                Core::tr("the host key of %1 is unknown and was not accepted: connect again and verify its "
                         "fingerprint, or run ssh in a terminal to add the key to known_hosts",
                         host)};
    if (says("Permission denied") || says("Too many authentication failures"))
        return unauthenticated(printed, options, host);
    if (says("Could not resolve hostname"))
        return {Kind::Name, Core::tr("cannot resolve the name of the SSH host (%1): correct the name, or "
                                     "define it in DNS or in your SSH configuration",
                                     host)};
    // An ssh that goes on without a forward says this, too, long before it ends for another reason.
    if (const std::string port = group(printed, "cannot listen to port: ([0-9]+)");
        !port.empty() && says("Could not request local forwarding"))
        return {Kind::Port, Core::tr("ssh cannot listen on local port %1. If your SSH configuration for %2 "
                                     "has a LocalForward line with this port, stop the other ssh process "
                                     "that uses the port, or use a Host block without that line",
                                     port, host)};
    if (says("Could not request local forwarding"))
        return {Kind::Port, Core::tr("ssh found no free local port for the tunnel: %1", lastLine(printed))};
    if (says("Connection refused"))
        return {Kind::Refused,
                Core::tr("the SSH connection to %1 was refused: start sshd on that host, or correct the port",
                         host)};
    if (says("timed out") || says("No route to host") || says("unreachable"))
        return {Kind::Unreachable,
                Core::tr("%1 does not respond to SSH: the host may be down, or a firewall may be blocking "
                         "the connection (%2)",
                         host,
                         says("No route to host") ? net::withNoRouteAdvice(toSentence(lastLine(printed)))
                                                  : toSentence(lastLine(printed)))};
    const std::string line = lastLine(printed);
    return {Kind::Other,
            Core::tr("the SSH connection to %1 ended: %2. To investigate, run ssh to that host in a terminal",
                     host, line.empty() ? Core::tr("the process produced no output") : Sentence::data(line))};
}

bool failedBeforeLogin(const std::string& printed) {
    // A proxy has the address UNKNOWN. It also closes the connection if its own login has failed.
    static const std::regex kUnreached(
        R"(ssh: connect to host \S+ port \d+: |ssh: Could not resolve hostname |open failed: connect failed|)"
        R"(timed out during banner exchange|)"
        R"(exchange_identification: .*\s+(Connection (closed|reset) by|banner exchange: Connection to) (?!UNKNOWN))");
    constexpr std::size_t kTailBytes = 1024; // std::regex needs stack space for each byte of a match.
    return std::regex_search(printed.substr(printed.size() - std::min(printed.size(), kTailBytes)),
                             kUnreached);
}

Sentence refusedForward(std::string_view line, const TunnelOptions& options) {
    const auto at = line.find("open failed: ");
    if (!line.starts_with("channel ") || at == std::string_view::npos) return {};
    std::string why(line.substr(at + 13));
    while (!why.empty() && (why.back() == '\r' || why.back() == '\n'))
        why.pop_back();
    const std::string host = options.host;
    if (contains(why, "administratively prohibited"))
        return Core::tr("%1 does not allow a tunnel to this server: its sshd_config sets AllowTcpForwarding "
                        "no, or PermitOpen does not list the server",
                        host);
    if (contains(why, "refused"))
        return Core::tr("the connection from %1 to the ZooKeeper server was refused: start the server, or "
                        "correct the port",
                        host);
    if (contains(why, "not known") || contains(why, "not resolve") || contains(why, "No address"))
        return Core::tr(
            "%1 cannot resolve the ZooKeeper server's host name: use a name that is valid on the SSH host",
            host);
    return Core::tr("%1 cannot reach the ZooKeeper server: %2", host, why);
}

} // namespace zk::launch
