// The options of a command that authenticates its session.
#pragma once

#include "client/client.h"

namespace CLI { // NOLINT(readability-identifier-naming): this is the namespace of CLI11.
class App;
}

namespace zk::viv {

struct AuthArguments {
    std::vector<std::string> identities, files;
    std::string jaasFile;
};

// Adds the option --jaas, which stores only the file name. clientSettingsOf() reads the file later.
void addJaasOption(CLI::App& command, std::string& file);
// Adds --auth, --auth-file and --jaas.
void addAuthOptions(CLI::App& command, AuthArguments& to);

// Returns the credentials, and prompts for missing passwords. Warnings go to standard error. Fails with
// Errc::Malformed if an entry is invalid or a file cannot be read.
Result<std::vector<client::Identity>> identitiesOf(const AuthArguments& arguments);

} // namespace zk::viv
