// The settings of a command-line client, as zkCli.sh and Kafka's zookeeper-shell.sh take them: from a
// properties file and from -D options. A security setting is either applied or rejected, never ignored.
#pragma once

#include "config/config.h"

namespace zk::config {

struct ClientSettings {
    std::optional<TlsOptions> tls; // Not set if the connection is to be unencrypted.
    std::string tlsOrigin;         // The file and line, or the variable, that turned TLS on.
    std::vector<Sentence> warnings;
    std::optional<SaslOptions> sasl = {}; // Not set if the client is not to log in with SASL.
};

// Parses the client settings from the text of a properties file, which may be empty, and from the -D options
// in `outside`. The file overrides the -D options. If `forceTls` is true, the user has already asked for TLS
// in another way. Fails with a message that names the setting if a value is invalid or a security setting is
// not supported. `jaasFile` is the value of --jaas, which overrides java.security.auth.login.config and
// zookeeper.sasl.client. The function reads the JAAS file, and may be called on any thread.
Result<ClientSettings> readClientSettings(std::string_view text, const std::string& file,
                                          const Outside& outside = {}, bool forceTls = false,
                                          const std::string& jaasFile = {});

struct ClientJaas {
    SaslOptions options;
    std::vector<Sentence> warnings;
};

// Returns the login in a section of a JAAS file. `outside` supplies the values for ${name}. Fails if the file
// cannot be read or parsed, or if the section has no login for a client. If the section does not exist, the
// code is Errc::Missing. No message contains a password. May be called on any thread.
Result<ClientJaas> readClientJaas(const std::string& file, const Outside& outside = {},
                                  const std::string& section = "Client");

} // namespace zk::config
