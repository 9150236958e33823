#include "viv/common/auth_arguments.h"

#include "viv/commands.h"
#include "viv/common/identities.h"
#include "viv/common/terminal.h"

#include "base/text_file.h"

#include <CLI/CLI.hpp>

namespace zk::viv {

void addJaasOption(CLI::App& command, std::string& file) {
    command
        .add_option("--jaas", file,
                    "Log in with SASL (DIGEST-MD5 or Kerberos), using the Client section of this JAAS file")
        ->type_name("FILE")
        ->group(kSecurityOptions);
}

void addAuthOptions(CLI::App& command, AuthArguments& to) {
    command
        .add_option("--auth", to.identities,
                    "Authenticate as digest:USER and prompt for the password. digest:USER:PASSWORD also "
                    "works, but other users can see the password in the process list")
        ->type_name("IDENTITY")
        ->group(kSecurityOptions)
        ->allow_extra_args(false);
    command
        .add_option("--auth-file", to.files,
                    "Read credentials from a file with one digest:USER:PASSWORD entry per line")
        ->group(kSecurityOptions)
        ->allow_extra_args(false);
    addJaasOption(command, to.jaasFile);
}

Result<std::vector<client::Identity>> identitiesOf(const AuthArguments& arguments) {
    std::vector<client::Identity> all;
    for (const std::string& text : arguments.identities) {
        auto identity = parseIdentity(text, promptForSecret);
        if (!identity) return identity.error();
        all.push_back(std::move(*identity));
    }

    for (const std::string& file : arguments.files) {
        const auto text = readTextFile(file, kSmallFileLimit);
        if (!text) return Error{Errc::Malformed, Core::tr("--auth-file: %1", text.error())};
        const auto identities = readIdentities(*text, file);
        if (!identities) return identities.error();

        for (const Sentence& warning : identityWarnings(*identities, file))
            printWarning(warning);
        all.insert(all.end(), identities->begin(), identities->end());
    }
    return all;
}

} // namespace zk::viv
