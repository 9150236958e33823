#include "project/project_lab.h"

#include "base/address.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/error_message.h"
#include "base/path.h"
#include "ensemble/project_record.h"
#include "lab/secured.h"
#include "lab/setup.h"
#include "local/reconfigurer.h"
#include "project/project_file.h"

#include <algorithm>

namespace zk::project {

namespace {

// A server counts the root twice, and /zookeeper with its two children.
constexpr std::size_t kZnodesOfEmptyTree = 5;

std::string nameSuffixOf(const std::string& project) {
    return "-" + toHex(messageDigest("SHA-256", project)).substr(0, 8);
}

void compareMembers(const std::vector<lab::Server>& servers, const ensemble::LabOptions& wanted,
                    Differences& found) {
    const auto observers = static_cast<int>(std::ranges::count_if(servers, &lab::Server::observer));
    const int voters = static_cast<int>(servers.size()) - observers;
    found.missingServers = std::max(0, wanted.servers - voters);
    found.missingObservers = std::max(0, wanted.observers - observers);

    if (voters > wanted.servers)
        found.conflicts.push_back(
            Core::tr("It has %1 voting {server|servers} instead of %2. To remove a server "
                     "but keep the znodes, use viv ensemble remove-server.",
                     voters, wanted.servers));
    if (observers > wanted.observers)
        found.conflicts.push_back(Core::tr("It has %1 {observer|observers} instead of %2. To remove a server "
                                           "but keep the znodes, use viv ensemble remove-server.",
                                           observers, wanted.observers));
}

void compareProtection(const std::vector<lab::Server>& servers, const ensemble::LabOptions& wanted,
                       Differences& found) {
    const lab::Protection actual = lab::protectionOf(servers);
    for (const auto& [feature, has, needs] :
         {std::tuple("TLS", actual.tls, wanted.tls), std::tuple("SASL", actual.sasl, wanted.sasl)}) {
        if (has && !needs) found.conflicts.push_back(Core::tr("It was created with %1.", feature));
        if (needs && !has) found.conflicts.push_back(Core::tr("It was created without %1.", feature));
    }
}

// A value has several spellings, and may be the default. The change is therefore tried on a copy.
Result<ensemble::LabSettings> differingSettings(const std::vector<lab::Server>& servers,
                                                ensemble::LabSettings wanted) {
    ensemble::LabSetup before = lab::setupOf(servers, {});
    for (const std::string_view safe : safeSettings())
        if (const std::string key(safe); before.settings.contains(key) || before.mixedKeys.contains(key))
            wanted.emplace(key, "");

    const auto changed = lab::withChange(*storage::systemDisk(), servers, {.settings = wanted});
    if (!changed) return changed.error();
    ensemble::LabSetup after = lab::setupOf(*changed, {});
    std::erase_if(wanted, [&](const auto& setting) {
        const std::string& key = setting.first;
        return before.settings[key] == after.settings[key] && !before.mixedKeys.contains(key);
    });
    return wanted;
}

} // namespace

std::string defaultName(const std::string& project) {
    const std::string name = pathText(pathOf(project).filename());
    return isValidName(name) ? name : "project";
}

std::optional<std::string> findLabOf(const std::string& project, const lab::SavedLabs& labs) {
    const auto all = labs.list();
    if (!all) return std::nullopt;

    // A lab has no record yet while it first starts.
    std::optional<std::string> unrecorded;
    for (const ensemble::SavedLab& lab : *all) {
        const std::string owner = ensemble::readProjectRecord(lab.directory).project;
        if (owner == project) return lab.name;
        if (owner.empty() && lab.name.ends_with(nameSuffixOf(project))) unrecorded = lab.name;
    }
    return unrecorded;
}

Result<std::string> labNameOf(const std::string& project, const lab::SavedLabs& labs) {
    if (auto existing = findLabOf(project, labs)) return std::move(*existing);
    const auto definition = readProjectFile(project);
    if (!definition) return definition.error();

    std::string name =
        (definition->name.empty() ? defaultName(project) : definition->name) + nameSuffixOf(project);
    const auto directory = labs.directoryOf(name);
    if (!directory) return directory.error();
    if (const std::string owner = ensemble::readProjectRecord(*directory).project;
        !owner.empty() && owner != project)
        return makeError(Core::tr("Lab \"%1\" belongs to the project in %2. Change “name” in %3.", name,
                                  withoutControls(owner), kProjectFile));
    return name;
}

Result<Differences> compareLab(const ensemble::LabOptions& wanted) {
    const auto servers = lab::readLayout(*storage::systemDisk(), wanted.directory);
    if (!servers) return servers.error();
    Differences found;
    if (servers->empty()) return found;

    compareMembers(*servers, wanted, found);
    compareProtection(*servers, wanted, found);
    auto settings = differingSettings(*servers, wanted.settings);
    if (!settings) return settings.error();
    found.change.settings = std::move(*settings);

    const config::Endpoint& client = lab::clientEndpoint(servers->front().config);
    if (wanted.clientPort.value_or(0) != 0 && wanted.clientPort != client.port)
        found.change.clientPort = wanted.clientPort;
    if (wanted.listenAddress && normalisedHost(*wanted.listenAddress) != normalisedHost(client.host))
        found.change.listenAddress = wanted.listenAddress;
    return found;
}

Result<SeedState> seedStateOf(ensemble::Ensemble& lab, const std::string& recorded,
                              const std::string& digest) {
    for (const ensemble::ServerView& server : lab.view().servers) {
        const bool leads =
            server.state == trace::ServerState::Leading || server.state == trace::ServerState::Standalone;
        const auto status = leads ? local::statusOfServer(lab, server.sid) : std::nullopt;
        if (!status) continue;

        if (status->znodes <= kZnodesOfEmptyTree) return SeedState::Needed;
        if (recorded.empty()) return SeedState::Incomplete;
        return recorded == digest ? SeedState::Current : SeedState::Changed;
    }
    return makeError(Core::tr("The lab has no leader, so its seed was not checked. Try again."));
}

} // namespace zk::project
