#include "host/running_servers.h"

#include "base/path.h"
#include "host/process_status.h"
#include "lab/user_folder.h"
#include "storage/disk.h"

#include <boost/property_tree/json_parser.hpp>

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace zk::host {

namespace fs = std::filesystem;
using boost::property_tree::ptree;

namespace {

fs::path registryDirectory() {
    return pathOf(lab::userFolder()) / "running";
}

// Returns the directory that the server of this registration keeps locked.
fs::path lockDirectoryOf(fs::path file) {
    return file.replace_extension(".lock");
}

void removeRegistration(const fs::path& file) {
    std::error_code gone;
    fs::remove(file, gone);
    fs::remove_all(lockDirectoryOf(file), gone);
}

std::string absolutePathOf(const std::string& path) {
    std::error_code unknown;
    const fs::path whole = fs::weakly_canonical(pathOf(path), unknown);
    return path.empty() || unknown ? path : whole.string();
}

std::optional<RunningServer> readRegistration(const fs::path& file) {
    try {
        ptree tree;
        boost::property_tree::read_json(file.string(), tree);

        RunningServer server;
        server.process = tree.get<long>("process");
        if (const auto sid = tree.get_optional<Sid>("sid")) server.sid = *sid;
        const auto host = tree.get<std::string>("host");
        server.client = {host, tree.get<std::uint16_t>("clientPort")};
        if (const auto port = tree.get_optional<std::uint16_t>("secureClientPort"))
            server.secureClient = config::Endpoint{tree.get<std::string>("secureHost"), *port};
        server.dataDir = tree.get<std::string>("dataDir");
        server.configFile = tree.get<std::string>("config");
        server.mistake = tree.get<std::string>("mistake", "");
        server.reason = tree.get<std::string>("reason", "");
        server.condition = {admin::parseNotServing(tree.get<std::string>("notServing", "")),
                            tree.get("diskStuck", false)};
        server.isSnapshotStuck = tree.get("snapshotStuck", false);
        return server;
    } catch (const boost::property_tree::ptree_error&) {
        return std::nullopt;
    }
}

} // namespace

std::vector<RunningServer> runningServers() {
    if (lab::userFolder().empty()) return {};

    std::vector<RunningServer> running;
    std::vector<fs::path> dead;
    std::error_code none;
    for (fs::directory_iterator entry(registryDirectory(), none), end; !none && entry != end;
         entry.increment(none)) {
        if (entry->path().extension() != ".json") continue; // The file is still being written.
        auto server = readRegistration(entry->path());
        if (!server) continue;
        if (storage::lockOwner(lockDirectoryOf(entry->path()).string()) == server->process)
            running.push_back(std::move(*server));
        else
            dead.push_back(entry->path());
    }
    for (const fs::path& file : dead)
        removeRegistration(file);
    std::sort(running.begin(), running.end(),
              [](const auto& one, const auto& other) { return one.dataDir < other.dataDir; });
    return running;
}

void ServerRegistration::publish(const config::ServerConfig& config, std::uint16_t clientPort,
                                 std::uint16_t secureClientPort, const std::string& mistake,
                                 const std::string& reason, const admin::Condition& condition,
                                 bool isSnapshotStuck) {
    const std::tuple values(clientPort, secureClientPort, mistake, reason, condition, isSnapshotStuck);
    if (std::exchange(published_, values) == values || lab::userFolder().empty()) return;

    const std::string dataDir = absolutePathOf(config.dataDir);
    ptree tree;
    tree.put("process", processId());
    if (!config.standalone()) tree.put("sid", config.self.value());
    tree.put("host", config.client.host);
    tree.put("clientPort", clientPort);
    if (secureClientPort != 0) {
        tree.put("secureHost", config.secureClient.value().host);
        tree.put("secureClientPort", secureClientPort);
    }
    tree.put("dataDir", dataDir);
    tree.put("config", absolutePathOf(config.file));
    if (!mistake.empty()) tree.put("mistake", mistake);
    if (!reason.empty()) tree.put("reason", reason);
    if (condition.notServing) tree.put("notServing", std::string(name(*condition.notServing)));
    if (condition.diskStuck) tree.put("diskStuck", true);
    if (isSnapshotStuck) tree.put("snapshotStuck", true);

    if (!lock_) {
        const std::string name =
            std::to_string(std::hash<std::string>()(dataDir)) + "-" + std::to_string(processId());
        file_ = (registryDirectory() / (name + ".json")).string();
        const fs::path directory = lockDirectoryOf(pathOf(file_));
        std::error_code failed;
        fs::create_directories(directory, failed);
        if (auto lock = storage::systemDisk()->lock(directory.string())) lock_ = std::move(*lock);
    }

    std::ostringstream text; // write_json() throws if its stream fails, but the server runs without the file.
    boost::property_tree::write_json(text, tree);
    (void)storage::replaceFile(*storage::systemDisk(), file_, text.str(), {.syncs = false});
}

ServerRegistration::~ServerRegistration() {
    lock_.reset();
    if (!file_.empty()) removeRegistration(pathOf(file_));
}

} // namespace zk::host
