// The options of a command that speaks TLS.
#pragma once

#include "base/result.h"
#include "base/tls_options.h"
#include "config/client_settings.h"

#include <optional>
#include <string>

namespace CLI {
class App;
}

namespace zk::viv {

struct TlsArguments {
    std::string file, trust, own;
    bool tls = false;

    // Returns true if a flag enables TLS, whatever the properties are.
    bool enablesTls() const { return tls || !trust.empty() || !own.empty(); }
};

void addTlsOptions(CLI::App& command, TlsArguments& to);

// Returns the TLS and SASL options from the flags, the properties file and the environment. `jaasFile` is the
// value of --jaas. Warnings go to standard error. Fails with Errc::Malformed, naming the setting.
Result<config::ClientSettings> clientSettingsOf(const TlsArguments& arguments, const std::string& jaasFile);

// Fails if the file of --trust or --cert cannot be used. The error names the option that the user typed.
// A warning about the trust store goes to standard error.
Result<void> checkTlsFiles(const TlsArguments& arguments, const std::optional<TlsOptions>& options);

// Returns the message with --trust and --cert in place of Java's properties, if a flag has enabled TLS.
Sentence withTlsOptionNames(const Sentence& message, const TlsArguments& arguments);

} // namespace zk::viv
