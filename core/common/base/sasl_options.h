// The credentials for SASL authentication. They are plain values, which common/sasl turns into an exchange.
// They are declared here because the client's options and the server's configuration both contain them.
#pragma once

#include <map>
#include <string>

namespace zk {

// The contents of one section of a JAAS file.
struct SaslLogin {
    enum class Mechanism { Digest, Kerberos }; // DIGEST-MD5 and GSSAPI.
    Mechanism mechanism = Mechanism::Digest;

    // The next fields are for DIGEST-MD5. All texts are UTF-8.
    std::string user = {}, password = {};          // The initiator logs in with these.
    std::map<std::string, std::string> users = {}; // The acceptor looks up each user's password here.

    // The remaining fields are for Kerberos.
    std::string principal = {};   // If it is empty, the default principal of the keytab or the cache is used.
    std::string keyTab = {};      // If this path is empty, the initiator uses the ticket cache.
    std::string ticketCache = {}; // If it is empty, the user's default cache is used.

    bool operator==(const SaslLogin&) const = default;
};

// These options specify how a client logs in.
struct SaslOptions {
    SaslLogin login = {};
    // Kerberos expects the server to have the principal SERVICE/HOST@REALM, unless serverPrincipal is set.
    std::string service = "zookeeper"; // zookeeper.sasl.client.username
    std::string serverRealm = {};      // zookeeper.server.realm
    std::string serverPrincipal = {};  // zookeeper.server.principal
    bool canonicalizeHost = true;      // zookeeper.sasl.client.canonicalize.hostname

    bool operator==(const SaslOptions&) const = default;
};

} // namespace zk
