#include "tls_arguments.h"

#include "base/text_file.h"
#include "config/client_settings.h"
#include "config/environment.h"
#include "net/tls.h"

#include <CLI/CLI.hpp>

#include <iostream>

namespace zk::viv {

void addTlsOptions(CLI::App& command, TlsArguments& to) {
    command.add_option("--client-configuration", to.file,
                       "FILE with zookeeper.client.secure and the zookeeper.ssl.* keys, as zkCli takes it");
    command.add_flag("--tls", to.tls, "Speak TLS, and trust the authorities that this system trusts");
    command.add_option("--trust", to.trust, "Speak TLS, and trust the authorities in FILE (PEM, PKCS12)");
    command.add_option("--cert", to.own,
                       "Speak TLS, and show the certificate in FILE, which holds its key too (PEM)");
}

Result<std::optional<TlsOptions>> tlsOptions(const TlsArguments& arguments) {
    const auto text = arguments.file.empty() ? std::string() : readTextFile(arguments.file, kSmallFileLimit);
    if (!text) return Error{Errc::Malformed, Core::tr("--client-configuration: %1", text.error())};
    const bool byFlag = arguments.tls || !arguments.trust.empty() || !arguments.own.empty();
    auto settings = config::readClientSettings(*text, arguments.file, config::clientEnvironment(), byFlag);
    if (!settings) return settings.error();
    for (const Sentence& warning : settings->warnings)
        std::cerr << "Warning: " << warning << "\n";
    if (!arguments.trust.empty()) settings->tls->trustStore = {arguments.trust, {}, {}, {}};
    if (!arguments.own.empty()) settings->tls->keyStore = {arguments.own, {}, {}, {}};
    return settings->tls;
}

Result<void> checkTlsFiles(const TlsArguments& arguments, const std::optional<TlsOptions>& options) {
    if (!options || (arguments.trust.empty() && arguments.own.empty())) return {};
    const auto context = net::TlsContext::make(*options, net::TlsContext::Side::Client);
    if (context) return {};
    std::string message = context.error().message();
    const auto rename = [&message](std::string_view key, std::string_view option) {
        if (message.starts_with(key)) message.replace(0, key.size(), option);
    };
    if (!arguments.trust.empty()) rename("ssl.trustStore.location", "--trust");
    if (!arguments.own.empty()) rename("ssl.keyStore.location", "--cert");
    return Error{Errc::Malformed, Sentence::data(std::move(message))};
}

} // namespace zk::viv
