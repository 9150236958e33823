// The keys for SASL, for TLS between servers and for the audit log. security_checks.cpp checks that they
// agree with each other.
#include "config/fields.h"

#include <climits>

namespace zk::config {

namespace {

constexpr auto kTrueOrFalse = Switch::Words::TrueOrFalse;

bool enforcesOnlySasl(const ServerConfig& config) {
    return config.sasl.enforcedSchemes == std::vector<std::string>{"sasl"};
}

bool enforcesOtherSchemes(const ServerConfig& config) {
    return !config.sasl.enforcedSchemes.empty() && !enforcesOnlySasl(config);
}

ValueProblem addSuperUser(const std::string& value, ServerConfig& to) {
    if (!value.empty()) to.sasl.superUsers.push_back(value);
    return std::nullopt;
}

ValueProblem readRules(const std::string& value, std::string& to) {
    if (const auto valid = sasl::checkRules(value); !valid) return valid.error().sentence();
    return readText(value, to);
}

ValueProblem readNonEmpty(const std::string& value, std::string& to) {
    if (value.empty()) return Core::tr("the value is empty; specify a name, or remove the line");
    return readText(value, to);
}

std::vector<Key> clientSaslKeys() {
    return {
        {kJaasProperty, "", words<readText>(ZK_AT(jaasFile)),
         Core::tr("JAAS file that contains the credentials for SASL. Its Server section enables SASL for "
                  "clients.")},
        {"sasl.serverconfig", "Server", words<readNonEmpty>(ZK_AT(sasl.section)),
         Core::tr("Name of the JAAS section that the server uses to authenticate clients.")},
        {"authProvider.*", "",
         Family{[](Parser& parser, const Property& property) { return parser.readAuthProvider(property); },
                [](const ServerConfig& from) {
                    return std::vector<std::string>(from.sasl.aclScheme ? 1 : 0, kSaslProvider);
                }},
         Core::tr("To enable the sasl ACL scheme, set authProvider.1 to "
                  "org.apache.zookeeper.server.auth.SASLAuthenticationProvider. Custom providers are not "
                  "supported.")},
        {"superUser", "", Text{addSuperUser, nothing}, Core::tr("SASL user name that has superuser rights.")},
        {"superUser.*", "",
         Family{[](Parser& parser, const Property& property) { return parser.readSuperUser(property); },
                [](const ServerConfig& from) { return from.sasl.superUsers; }},
         Core::tr("Further SASL user names that have superuser rights, one for each key.")},
        {"SASLAuthenticationProvider.superPassword", "", words<readText>(ZK_AT(sasl.superPassword)),
         Core::tr("Replaces the password of user_super in the JAAS file.")},
        {"security.auth_to_local", "DEFAULT", words<readRules>(ZK_AT(sasl.names.rules)),
         Core::tr("Rules that map Kerberos principals to user names.")},
        {"kerberos.removeHostFromPrincipal", "false",
         onOff<Switch::Words::LowerCaseTrue>(ZK_AT(sasl.names.removeHost)),
         Core::tr("Removes the host from a client's Kerberos principal to form its user name.")},
        {"kerberos.removeRealmFromPrincipal", "false",
         onOff<Switch::Words::LowerCaseTrue>(ZK_AT(sasl.names.removeRealm)),
         Core::tr("Removes the realm from a client's Kerberos principal to form its user name.")},
        {"fips-mode", "false", onOff<kTrueOrFalse>(ZK_AT(fipsMode)),
         Core::tr("Forbids DIGEST-MD5, so that the server does not start with a JAAS section that uses it. "
                  "This key does not change TLS.")},
    };
}

std::vector<Key> enforcementKeys() {
    return {
        {"sessionRequireClientSASLAuth", "false",
         line<&Parser::readRequireSasl>([](const ServerConfig& from) {
             return enforcesOnlySasl(from) ? WrittenValue("true") : std::nullopt;
         }),
         Core::tr("If true, the server closes the session of a client that sends a request without having "
                  "logged in with SASL. Overrides enforce.auth.schemes.")},
        {"enforce.auth.enabled", "false", line<&Parser::readEnforceAuth>([](const ServerConfig& from) {
             return enforcesOtherSchemes(from) ? WrittenValue("true") : std::nullopt;
         }),
         Core::tr("If true, the server closes the session of a client that sends a request without an "
                  "identity of one of the enforce.auth.schemes.")},
        {"enforce.auth.schemes", "",
         Text{words<readNames>(ZK_AT(sasl.enforcedSchemes)).read,
              [](const ServerConfig& from) {
                  return enforcesOtherSchemes(from) ? WrittenValue(text(from.sasl.enforcedSchemes))
                                                    : std::nullopt;
              }},
         Core::tr("Comma-separated list of the schemes that enforce.auth.enabled accepts: sasl, x509, digest "
                  "or ip.")},
        {"allowSaslFailedClients", "false", onOff(ZK_AT(sasl.allowFailedClients)),
         Core::tr("Lets a client continue without a SASL identity after a failed login, unless SASL is "
                  "enforced.")},
        // Parser::checkEnforcement() reports this key.
        {"requireClientAuthScheme", "",
         Text{[](const std::string&, ServerConfig&) { return ValueProblem(); }, nothing},
         Core::tr("Enforces nothing, as in Apache ZooKeeper. Use sessionRequireClientSASLAuth instead.")},
    };
}

std::vector<Key> quorumStoreKeys() {
    const Sentence format = Core::tr("Format of the store: PEM, PKCS12 or JKS. If unset, the format is "
                                     "detected from the file's name or content.");
    return {
        {"ssl.quorum.keyStore.location", "", words<readText>(ZK_AT(peers.tls.keyStore.location)),
         Core::tr("File that contains this server's private key and certificate.")},
        {"ssl.quorum.keyStore.password", "", words<readText>(ZK_AT(peers.tls.keyStore.password)),
         Core::tr("Password of the key store.")},
        {"ssl.quorum.keyStore.passwordPath", "", words<readText>(ZK_AT(peers.tls.keyStore.passwordPath)),
         Core::tr("File that contains the password of the key store. Overrides "
                  "ssl.quorum.keyStore.password.")},
        {"ssl.quorum.keyStore.type", "", words<readStoreType>(ZK_AT(peers.tls.keyStore.type)), format},
        {"ssl.quorum.trustStore.location", "", words<readText>(ZK_AT(peers.tls.trustStore.location)),
         Core::tr("File that contains the CA certificates used to verify other servers.")},
        {"ssl.quorum.trustStore.password", "", words<readText>(ZK_AT(peers.tls.trustStore.password)),
         Core::tr("Password of the trust store.")},
        {"ssl.quorum.trustStore.passwordPath", "", words<readText>(ZK_AT(peers.tls.trustStore.passwordPath)),
         Core::tr("File that contains the password of the trust store. Overrides "
                  "ssl.quorum.trustStore.password.")},
        {"ssl.quorum.trustStore.type", "", words<readStoreType>(ZK_AT(peers.tls.trustStore.type)), format},
        {"sslQuorumReloadCertFiles", "false", onOff<kTrueOrFalse>(ZK_AT(peers.tls.reload)),
         Core::tr("Reloads keys and certificates when their files change.")},
    };
}

std::vector<Key> quorumTlsKeys() {
    return {
        {"sslQuorum", "false", onOff<kTrueOrFalse>(ZK_AT(peers.useTls)),
         Core::tr("Uses TLS on the election and quorum ports.")},
        {"portUnification", "false", onOff<kTrueOrFalse>(ZK_AT(peers.portUnification)),
         Core::tr("Accepts both TLS and unencrypted connections on the election and quorum ports. Use it "
                  "only while you migrate an ensemble to TLS.")},
        {"ssl.quorum.enabledProtocols", "TLSv1.2,TLSv1.3", words<readProtocols>(ZK_AT(peers.tls.protocols)),
         Core::tr("Comma-separated list of the allowed TLS versions: TLSv1.2, TLSv1.3 or both.")},
        {"ssl.quorum.protocol", "TLSv1.3",
         Text{words<readNewestProtocol>(ZK_AT(peers.tls.protocols)).read, nothing},
         Core::tr("Highest TLS version to use if ssl.quorum.enabledProtocols is not set.")},
        {"ssl.quorum.ciphersuites", "", words<readCipherSuites>(ZK_AT(peers.tls.ciphersuites)),
         Core::tr("Comma-separated list of the allowed cipher suites, by IANA or OpenSSL name. If unset, "
                  "OpenSSL's defaults apply.")},
        {"ssl.quorum.clientAuth", "need", words<readClientAuth>(ZK_AT(peers.tls.clientAuth)),
         Core::tr("Whether a server that connects must present a certificate: need (required), want "
                  "(optional) or none.")},
        {"ssl.quorum.hostnameVerification", "true",
         onOff<Switch::Words::False>(ZK_AT(peers.tls.hostnameVerification)),
         Core::tr("Checks that the certificate of another server matches its host name or address.")},
        {"ssl.quorum.clientHostnameVerification", "true",
         onOff<Switch::Words::False>(ZK_AT(peers.verifyClientHost)),
         Core::tr("Applies ssl.quorum.hostnameVerification to incoming connections too.")},
        {"ssl.quorum.allowReverseDnsLookup", "true", onOff(ZK_AT(peers.allowReverseDns)),
         Core::tr("Lets host name verification look up the name of another server's address.")},
        {"ssl.quorum.handshakeDetectionTimeoutMillis", "5000",
         words<readHandshakeTimeout>(ZK_AT(peers.tls.handshakeTimeout)),
         Core::tr("Timeout for a TLS handshake between servers, in milliseconds.")},
    };
}

std::vector<Key> quorumSaslKeys() {
    return {
        {"quorum.auth.enableSasl", "false", onOff<kTrueOrFalse>(ZK_AT(peers.enableSasl)),
         Core::tr("Lets other servers log in to this server with SASL.")},
        {"quorum.auth.learnerRequireSasl", "false", onOff<kTrueOrFalse>(ZK_AT(peers.learnerRequireSasl)),
         Core::tr("Makes this server log in when it connects to another server. Requires "
                  "quorum.auth.enableSasl.")},
        {"quorum.auth.serverRequireSasl", "false", onOff<kTrueOrFalse>(ZK_AT(peers.serverRequireSasl)),
         Core::tr("Refuses servers that do not log in. Requires quorum.auth.learnerRequireSasl.")},
        {"quorum.auth.learner.saslLoginContext", "QuorumLearner",
         words<readNonEmpty>(ZK_AT(peers.learnerSection)),
         Core::tr("Name of the JAAS section that this server uses to log in to other servers.")},
        {"quorum.auth.server.saslLoginContext", "QuorumServer",
         words<readNonEmpty>(ZK_AT(peers.serverSection)),
         Core::tr("Name of the JAAS section that this server uses to authenticate other servers.")},
        {"quorum.auth.kerberos.servicePrincipal", "zkquorum/localhost",
         words<readNonEmpty>(ZK_AT(peers.servicePrincipal)),
         Core::tr(
             "Kerberos principal of the other servers. `_HOST` is replaced by each server's host name.")},
    };
}

std::vector<Key> auditKeys() {
    constexpr std::int64_t kMostAuditFiles = 10000;
    return {
        {"audit.enable", "false", onOff<kTrueOrFalse>(ZK_AT(audit.enabled)),
         Core::tr("Writes an audit log of all requests to change znodes.")},
        {"audit.file", "dataDir/zookeeper_audit.log", words<readText>(ZK_AT(audit.file)),
         Core::tr("File for the audit log. Its directory must exist, and each server needs its own file.")},
        {"audit.fileSizeLimitInKb", "10240",
         config::number(ZK_AT(audit.fileSizeLimitKilobytes),
                        {0, INT_MAX, Core::tr("kilobytes; 0 means no limit")}),
         Core::tr("Size at which the audit log is rotated.")},
        {"audit.retainCount", "10",
         config::number(ZK_AT(audit.retainCount), {1, kMostAuditFiles, Core::tr("files")}),
         Core::tr("Number of rotated audit logs to keep.")},
    };
}

} // namespace

std::vector<Key> securityKeys() {
    std::vector<Key> rows;
    for (const auto& part : {clientSaslKeys(), enforcementKeys(), quorumTlsKeys(), quorumStoreKeys(),
                             quorumSaslKeys(), auditKeys()})
        rows.insert(rows.end(), part.begin(), part.end());
    return rows;
}

} // namespace zk::config
