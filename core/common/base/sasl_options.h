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

    // DIGEST-MD5. All texts are UTF-8.
    std::string user = {}, password = {};          // The side that connects uses these.
    std::map<std::string, std::string> users = {}; // The side that accepts has each user's password.

    // Kerberos.
    std::string principal = {};   // If it is empty, the default principal of the keytab or the cache is used.
    std::string keyTab = {};      // A file. If it is empty, the side that connects uses the ticket cache.
    std::string ticketCache = {}; // If it is empty, the user's default cache is used.

    bool operator==(const SaslLogin&) const = default;
};

// How a client logs in.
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
