#include "viv/ensemble/ensemble_clients.h"

#include "base/error_message.h"
#include "viv/commands.h"
#include "viv/ensemble/ensemble_text.h"

#include "lab/saved_labs.h"
#include "lab/secured.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "net/sockets.h"

#include <boost/json/serialize.hpp>

#include <iostream>

namespace zk::viv {

Result<ensemble::EnsembleView> readClientView(const std::string& wanted) {
    ensemble::LabOptions options;
    options.directory = wanted;
    options.attachOnly = true;
    const auto opened = local::openLab(options);
    if (!opened) {
        const bool exists = local::hasLabFiles(wanted) || local::isOtherVersion(opened.error());
        return exists ? opened.error() : local::notRunningError(wanted);
    }
    return opened->ensemble->view();
}

// Opening the lab repeats this check, and reports any error that is ignored here.
Result<void> checkSecurityFlags(const ensemble::LabOptions& options) {
    if (options.data != ensemble::LabOptions::Data::Kept) return {};
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(options.directory);
    if (!directory) return {};
    const auto servers = lab::readLayout(*storage::systemDisk(), *directory);
    if (!servers || servers->empty()) return {};
    if (const auto secured = lab::checkProtection(*directory, *servers, {.tls = options.tls}); !secured)
        return makeError(Sentence::data("--tls: " + secured.error().message()));
    if (const auto secured = lab::checkProtection(*directory, *servers, {.sasl = options.sasl}); !secured)
        return makeError(Sentence::data("--sasl: " + secured.error().message()));
    return {};
}

int printClientSettings(const std::string& directory, const std::string& user, const std::string& client,
                        bool json) {
    const auto view = readClientView(directory);
    if (!view) return fail(view.error().message());
    if (user != ensemble::kLabUser && view->credentialsDirectory.empty())
        return fail("--user " + user +
                    ": this lab has no users, because it was created without --tls or --sasl.");

    const ensemble::LabClientSettings settings = ensemble::clientSettings(*view, user);
    if (client == "java" && settings.java.empty())
        std::cerr << "This lab needs no JVM options. Connect to " << view->connectString << "\n";

    if (json)
        std::cout << boost::json::serialize(clientJson(*view, user)) << "\n";
    else if (client.empty())
        std::cout << clientSettingsText(*view, user) << composeText(*view, user) << connectLines(*view);
    else if (client == "shell")
        std::cout << settings.shell << "\n";
    else if (client == "java")
        std::cout << settings.java << "\n";
    else if (client == "compose")
        std::cout << settings.compose << "\n";
    else
        std::cout << settings.python << "\n";
    return 0;
}

} // namespace zk::viv
