#include "examine/findings.h"

#include "base/join.h"
#include "base/time_format.h"

#include <cctype>

namespace zk::examine {

using ensemble::Finding;
using ensemble::Step;
using Outcome = Finding::Outcome;

namespace {

Finding finding(Step step, Outcome outcome, Sentence result, Sentence advice = {}) {
    Finding made;
    made.step = step;
    made.outcome = outcome;
    made.result = std::move(result);
    made.advice = std::move(advice);
    return made;
}

// The rest of the line that begins so; empty where there is none.
std::string after(const std::string& text, std::string_view beginning) {
    const auto at = text.find(beginning);
    if (at == std::string::npos) return {};
    const auto from = at + beginning.size(), end = text.find_first_of(",\r\n", from);
    return text.substr(from, end - from);
}

bool contains(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

std::string whole(const client::ConnectString& connect) {
    return connect.chroot.empty() ? "/" : connect.chroot;
}

} // namespace

Finding skipped(Step step, const Sentence& why) {
    return finding(step, Outcome::Skipped, why);
}

Finding ofLookup(const Result<std::vector<std::string>>& addresses, const std::string& host) {
    if (!addresses)
        return finding(Step::Name, Outcome::Failed, addresses.error().sentence(),
                       Core::tr("Check the spelling of %1, or use its IP address. If the name is correct, "
                                "check your VPN connection and DNS search domain.",
                                host));
    const std::string all = joinWith(*addresses, ", ");
    return finding(Step::Name, Outcome::Fine,
                   host == all ? Core::tr("the host is an IP address, so no lookup is needed")
                               : Core::tr("%1 resolves to %2", host, all));
}

Finding ofConnecting(const Probe::Outcome& seen, const client::Address& server, bool tunnelled) {
    if (seen.connected)
        return finding(Step::Tcp, Outcome::Fine,
                       tunnelled ? Core::tr("connected to the local end of the tunnel")
                                 : Core::tr("connected"));
    const std::string port = std::to_string(server.port);
    return finding(Step::Tcp, Outcome::Failed, seen.fault,
                   seen.refused ? Core::tr("Nothing is listening on port %1 of that machine. Start the "
                                           "server, or use the clientPort from its zoo.cfg (usually 2181).",
                                           port)
                                : Core::tr("A firewall may be blocking the connection, or the machine may be "
                                           "down. Try to reach port %1 of %2 from another machine.",
                                           port, server.host));
}

Finding ofTls(const Probe::Outcome& seen, const Probe::Outcome* plainly, const client::Options& options) {
    Finding made;
    if (seen.secured) {
        made = finding(Step::Tls, Outcome::Fine,
                       Core::tr("%1, %2, %3", seen.peer.protocol, seen.peer.cipher, seen.peer.subject));
        if (!options.tls->hostnameVerification) {
            made.outcome = Outcome::Doubtful;
            made.advice = Core::tr("Host name verification is off, so any machine with a certificate from "
                                   "the same authority could impersonate the server. Turn verification on.");
        }
    } else if (plainly != nullptr && plainly->speaksPlainly()) {
        made = finding(
            Step::Tls, Outcome::Failed, Core::tr("this is a plaintext ZooKeeper port, not a TLS port"),
            Core::tr("Turn TLS off for this connection, or use the server's secureClientPort instead."));
    } else {
        made = finding(Step::Tls, Outcome::Failed, seen.fault);
        using net::TlsFault;
        const TlsFault fault = seen.tlsFault;
        if (fault == TlsFault::UntrustedIssuer)
            made.advice = Core::tr("Inspect the server's certificate. If it is the one you expect, select "
                                   "its CA certificate (PEM) on the TLS tab to trust it.");
        else if (fault == TlsFault::WrongHost)
            made.advice = Core::tr("Connect with a host name that the certificate lists, or issue a new "
                                   "certificate for this host name.");
        else if (fault == TlsFault::OutsideValidity)
            made.advice = Core::tr("Check the clocks of both machines. If they are correct, the server needs "
                                   "a new certificate.");
        else if (fault == TlsFault::OwnCertificate || (fault == TlsFault::Closed && !seen.chain.empty()))
            made.advice = Core::tr("The server may require a client certificate that it trusts. Select the "
                                   "client certificate and its key (PEM) on the TLS tab.");
        else if (!seen.chain.empty())
            made.advice = Core::tr(
                "Check that the client and the server have a TLS version and a cipher suite in common.");
        else
            made.advice = Core::tr("This port does not respond like a TLS server. Check that it is the "
                                   "server's secureClientPort.");
    }
    made.chain = seen.chain;
    return made;
}

Finding ofWord(const Probe::Outcome& seen, const Probe::Outcome* securely, const Sentence& trouble,
               Duration patience) {
    if (seen.answer.starts_with("Zookeeper version")) {
        const std::string version = after(seen.answer, "Zookeeper version: "),
                          mode = after(seen.answer, "Mode: ");
        return finding(Step::Word, Outcome::Fine,
                       mode.empty() ? Core::tr("ZooKeeper %1", version)
                                    : Core::tr("ZooKeeper %1 (%2)", version, mode));
    }
    if (contains(seen.answer, "not in the whitelist"))
        return finding(Step::Word, Outcome::Doubtful,
                       Core::tr("the server rejected srvr because the command is not in its whitelist"),
                       Core::tr("Clients work without srvr. To see the server's role and version, add srvr "
                                "to 4lw.commands.whitelist in its zoo.cfg."));
    if (seen.answer.starts_with("This ZooKeeper instance"))
        return finding(Step::Word, Outcome::Failed,
                       Core::tr("the server is running but not serving requests: its ensemble has no quorum, "
                                "or it is still starting"),
                       Core::tr("Check the other servers. More than half of the voting servers must be "
                                "running and able to reach each other's quorum and election ports."));
    if (!trouble.empty())
        return finding(
            Step::Word, Outcome::Failed, trouble,
            Core::tr("The SSH host cannot reach this server. Check that the server is running, and "
                     "that the SSH host can reach it at this address."));
    if (securely != nullptr && securely->speaksTls())
        return finding(Step::Word, Outcome::Failed,
                       Core::tr("this port requires TLS, but the connection is plaintext"),
                       Core::tr("Turn TLS on for this connection, or use the server's clientPort instead."));
    if (seen.silent && seen.answer.empty())
        return finding(
            Step::Word, Outcome::Failed,
            Core::tr("the port accepted the connection but did not respond within %1",
                     durationText(patience)),
            Core::tr("Check that this is ZooKeeper's client port, not its quorum or election port. A hung "
                     "server, or a proxy whose backend is down, has the same symptom."));
    if (seen.answer.empty())
        return finding(Step::Word, Outcome::Doubtful, Core::tr("no response to srvr: %1", seen.fault),
                       Core::tr("Some servers and proxies block four-letter words. If the Session step also "
                                "fails, this port probably belongs to another service."));
    return finding(Step::Word, Outcome::Failed,
                   seen.answer.starts_with("HTTP/")
                       ? Core::tr("this port belongs to an HTTP server, not to ZooKeeper")
                       : Core::tr("the response is not from a ZooKeeper server"),
                   Core::tr("Another service is using this port. Check the port number."));
}

Finding ofSession(const client::Status& status, const client::Options& options, Duration patience) {
    if (status.state == client::SessionState::Connected) {
        const auto asked = options.sessionTimeout.count(), given = status.timeout.count();
        const std::string server = status.server ? client::toString(*status.server) : std::string();
        return finding(
            Step::Session, status.readOnlyServer ? Outcome::Doubtful : Outcome::Fine,
            asked == given ? Core::tr("session %1 on %2, timeout %3 ms", hex(status.session), server, given)
                           : Core::tr("session %1 on %2, timeout %3 ms (requested: %4 ms)",
                                      hex(status.session), server, given, asked),
            status.readOnlyServer ? Core::tr("This server has lost its quorum and is in read-only mode.")
                                  : Sentence());
    }
    if (status.state == client::SessionState::AuthFailed || status.loginStalled)
        return finding(Step::Session, Outcome::Fine, Core::tr("the server accepted a session"));
    const Sentence why = status.lastError.empty()
                             ? Core::tr("no server opened a session within %1", durationText(patience))
                             : status.lastError;
    return finding(
        Step::Session, Outcome::Failed, why,
        Core::tr("If all previous steps passed, check the server's log. The ensemble may have no quorum, "
                 "or this machine may have reached maxClientCnxns."));
}

Finding ofAuthentication(const std::vector<std::string>& accepted, const client::Status& status) {
    if (status.state == client::SessionState::AuthFailed)
        return finding(
            Step::Authentication, Outcome::Failed, status.lastError,
            Core::tr("Check the user name and password, or remove this identity from the connection."));
    const std::string all = joinWith(accepted, ", ");
    if (status.state != client::SessionState::Connected)
        return finding(Step::Authentication, Outcome::Failed, status.lastError,
                       Core::tr("The connection was lost during authentication. Run the diagnosis again."));
    return finding(
        Step::Authentication, Outcome::Fine,
        Core::tr("the server accepted %1; a wrong password is detected only when an ACL is checked", all));
}

Finding ofRead(const Result<client::Data>& read, const client::Options& options) {
    const std::string path = whole(options.connect);
    if (read)
        return finding(Step::Read, Outcome::Fine,
                       Core::tr("%1 is readable (children: %2)", path, read->stat.numChildren));
    switch (client::toErrorCode(read.error())) {
    case jute::ErrorCode::NoNode: {
        const std::string once = client::chrootOnce(options.connect);
        return finding(Step::Read, Outcome::Failed, Core::tr("znode %1 does not exist (NoNode)", path),
                       once.empty() ? Core::tr("The chroot does not exist. Correct it, or connect without a "
                                               "chroot and create the znode.")
                                    : Core::tr("Write the chroot only once, after the last host: %1", once));
    }
    case jute::ErrorCode::NoAuth:
        return finding(Step::Read, Outcome::Failed,
                       Core::tr("this connection is not allowed to read %1 (NoAuth)", path),
                       options.identities.empty() && !options.sasl
                           ? Core::tr("The znode's ACL requires authentication. Enter the name and password "
                                      "of a user that the ACL lists.")
                           : Core::tr("No ACL entry of %1 matches your credentials. Check the user name and "
                                      "password, or add an identity that the ACL lists.",
                                      path));
    default: break;
    }
    return finding(Step::Read, Outcome::Failed, read.error().sentence(),
                   Core::tr("Run the diagnosis again. If the error persists, check the server's log."));
}

} // namespace zk::examine
