#include "viv/common/tls_arguments.h"

#include "viv/commands.h"

#include "base/text_file.h"
#include "config/environment.h"
#include "net/tls.h"

#include <CLI/CLI.hpp>

namespace zk::viv {

namespace {

// Fails if `file`, the value of `option`, cannot be loaded as the only store in `options`.
Result<void> checkStoreOption(const std::string& option, const std::string& file, const TlsOptions& options) {
    if (file.empty()) return {};
    const auto context = net::TlsContext::make(options, net::TlsContext::Side::Client);
    if (context) return {};
    // If the file cannot be parsed, prefer this error, which does not mention an ssl.* key.
    const auto parsed =
        net::certificatesIn(options.keyStore.location.empty() ? options.trustStore : options.keyStore);
    const Sentence cause = parsed ? context.error().sentence() : parsed.error().sentence();
    return Error{Errc::Malformed, Core::tr("%1: %2", option, cause)};
}

// Replaces the store with a file from the command line. A password is kept unless it is for another file.
void useStoreFile(KeyStore& store, const std::string& file) {
    if (!store.location.empty()) store = {};
    store.location = file;
}

} // namespace

void addTlsOptions(CLI::App& command, TlsArguments& to) {
    command.add_option("--client-configuration", to.file,
                       "Read zookeeper.client.secure and the zookeeper.ssl.* and zookeeper.sasl.* settings "
                       "from a properties "
                       "file, as zkCli.sh does");
    command.add_flag("--tls", to.tls, "Use TLS and trust the system's certificate authorities");
    command.add_option("--trust", to.trust,
                       "Use TLS and trust the certificate authorities in this file (PEM, PKCS12 or JKS)");
    command.add_option(
        "--cert", to.own,
        "Use TLS with the client certificate and private key in this file (PEM, PKCS12 or JKS)");

    command.get_option("--tls")->group(kSecurityOptions);
    for (const char* const name : {"--client-configuration", "--trust", "--cert"})
        command.get_option(name)->type_name("FILE")->group(kSecurityOptions);
}

Result<config::ClientSettings> clientSettingsOf(const TlsArguments& arguments, const std::string& jaasFile) {
    const auto text = arguments.file.empty() ? std::string() : readTextFile(arguments.file, kSmallFileLimit);
    if (!text) return Error{Errc::Malformed, Core::tr("--client-configuration: %1", text.error())};
    auto settings =
        config::readClientSettings(*text, arguments.file, config::clientEnvironment(), arguments.enablesTls(), jaasFile);
    if (!settings) return settings.error();
    for (const Sentence& warning : settings->warnings)
        printWarning(warning);
    if (!arguments.trust.empty()) useStoreFile(settings->tls->trustStore, arguments.trust);
    if (!arguments.own.empty()) useStoreFile(settings->tls->keyStore, arguments.own);
    return settings;
}

Result<void> checkTlsFiles(const TlsArguments& arguments, const std::optional<TlsOptions>& options) {
    if (!options || (options->trustStore.location.empty() && arguments.own.empty())) return {};
    const auto context = net::TlsContext::make(*options, net::TlsContext::Side::Client);
    if (context) printWarning((*context)->warning());
    if (context || (arguments.trust.empty() && arguments.own.empty())) return {};
    // Loading each store by itself shows which option is at fault.
    TlsOptions trustOnly, keyOnly;
    trustOnly.trustStore = options->trustStore;
    keyOnly.keyStore = options->keyStore;
    if (const auto usable = checkStoreOption("--trust", arguments.trust, trustOnly); !usable) return usable;
    if (const auto usable = checkStoreOption("--cert", arguments.own, keyOnly); !usable) return usable;
    return context.error();
}

Sentence withTlsOptionNames(const Sentence& message, const TlsArguments& arguments) {
    if (!arguments.enablesTls() || message.isData()) return message;
    if (message.text() == "ssl.trustStore.location") return Sentence::data("--trust");
    if (message.text() == "ssl.keyStore.location") return Sentence::data("--cert");

    std::vector<Sentence> values;
    for (const Sentence& value : message.values())
        values.push_back(withTlsOptionNames(value, arguments));
    return Sentence::phrase(std::string(message.text()), std::move(values));
}

} // namespace zk::viv
