// The settings of a command-line client, as zkCli.sh and Kafka's zookeeper-shell.sh take them: from a
// properties file and from -D options. A security setting is either applied or rejected, never ignored.
#pragma once

#include "config/config.h"

namespace zk::config {

struct ClientSettings {
    std::optional<TlsOptions> tls; // Not set if the connection is to be unencrypted.
    std::string tlsOrigin;         // The file and line, or the variable, that turned TLS on.
    std::vector<Sentence> warnings;
};

// Parses the client settings from the text of a properties file, which may be empty, and from the -D options
// in `outside`. The file overrides the -D options. If `forceTls` is true, the user has already asked for TLS
// in another way. Fails with a message that names the setting if a value is invalid or a security setting is
// not supported. May be called on any thread.
Result<ClientSettings> readClientSettings(std::string_view text, const std::string& file,
                                          const Outside& outside = {}, bool forceTls = false);

} // namespace zk::config
