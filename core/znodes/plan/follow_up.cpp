#include "plan/follow_up.h"

#include "base/characters.h"
#include "tree/path.h"

#include <algorithm>
#include <set>

namespace zk::plan {
namespace {

constexpr std::string_view kKafkaEntityTypes[] = {"brokers", "client-metrics", "clients",
                                                  "ips",     "topics",         "users"};
constexpr std::string_view kSolrFiles[] = {
    "configoverlay.json", "elevate.xml", "managed-schema", "managed-schema.xml", "params.json",
    "protwords.txt",      "schema.xml",  "solrconfig.xml", "stopwords.txt",      "synonyms.txt"};

// A path of the form ROOT/FOLDER/GROUP/..., such as /kafka/config/topics/orders.
struct SettingPath {
    std::string_view root, group;
    std::string_view belowFolder; // It starts with the group.

    bool rootMentions(std::string_view word) const { return lowered(root).find(word) != std::string::npos; }
};

// `folder` has a slash at both ends. An application's root is configurable, and may contain that name too.
std::optional<SettingPath> settingBelow(std::string_view folder, std::string_view path) {
    const std::size_t start = path.rfind(folder);
    if (start == std::string_view::npos) return {};

    const std::string_view below = path.substr(start + folder.size());
    const std::size_t groupEnd = below.find('/');
    if (groupEnd == std::string_view::npos) return {};
    return SettingPath{path.substr(0, start), below.substr(0, groupEnd), below};
}

// The brokers watch only the children of /config/changes. Source: Kafka's ZkConfigManager.
Sentence kafkaFollowUp(std::string_view path, std::string_view value) {
    const auto setting = settingBelow("/config/", path);
    if (!setting || std::ranges::count(kKafkaEntityTypes, setting->group) == 0) return {};

    const bool isKafkaValue = value.find(R"("version")") != std::string_view::npos &&
                              value.find(R"("config")") != std::string_view::npos;
    const bool mayBeKafka = value.empty() || isKafkaValue || setting->rootMentions("kafka");
    if (!mayBeKafka) return {};

    return Core::tr(
        "If Kafka uses this znode, running brokers ignore the change until they are notified. After "
        "the change, create the persistent sequential znode %1 with the value %2",
        std::string(setting->root) + "/config/changes/config_change_",
        R"({"version":2,"entity_path":")" + std::string(setting->belowFolder) + "\"}");
}

// Source: Kafka's AclAuthorizer.
Sentence kafkaAclFollowUp(std::string_view path) {
    if (!settingBelow("/kafka-acl/", path) && !settingBelow("/kafka-acl-extended/", path)) return {};

    return Core::tr("Running Kafka brokers keep using the ACLs that they have cached. Use kafka-acls.sh "
                    "instead, or restart each broker after the change.");
}

// The controller makes each of its writes conditional on this znode's version. Source: Kafka's KafkaZkClient.
Sentence kafkaControllerFollowUp(std::string_view path) {
    if (!path.ends_with("/controller_epoch")) return {};

    return Core::tr("Kafka's controller can write only while this znode has the version that it knows. After "
                    "the change, delete %1 to elect a new controller.",
                    tree::join(tree::parentOf(path), "controller"));
}

// Solr watches the znode of a configset, but not all of its files. Source: Solr's ZkController.
Sentence solrFollowUp(std::string_view path) {
    const auto setting = settingBelow("/configs/", path);
    if (!setting) return {};

    const bool isSolrFile = std::ranges::count(kSolrFiles, tree::nameOf(path)) > 0;
    if (!isSolrFile && !setting->rootMentions("solr")) return {};

    return Core::tr("Solr reads a configset when it loads a collection. After the change, reload each "
                    "collection that uses the configset %1, with the request "
                    "/solr/admin/collections?action=RELOAD&name=COLLECTION",
                    std::string(setting->group));
}

// Solr's API adds a version to each section that it edits, under an empty key.
Sentence solrSecurityFollowUp(std::string_view path, std::string_view value) {
    if (tree::nameOf(path) != "security.json" || value.find(R"("v")") == std::string_view::npos) return {};

    return Core::tr(
        "Running Solr nodes ignore a change to a section of security.json unless its version changes "
        "too. Increase the number \"v\" in that section.");
}

// Dubbo watches the rules in the same folder, but not this file. Source: Dubbo's DefaultApplicationDeployer.
Sentence dubboFollowUp(std::string_view path) {
    if (tree::nameOf(path) != "dubbo.properties" || !settingBelow("/config/", path)) return {};

    return Core::tr("Dubbo reads dubbo.properties only when an application starts. After the change, restart "
                    "the providers and consumers that use it.");
}

bool changesSetting(const Plan& plan, const Row& row) {
    if (!row.isApplied()) return false;
    if (row.action == Action::Change) return row.seen.valueDiffers;
    if (row.parent == Row::kNoParent) return true;

    const Row& parent = plan.rows[row.parent];
    return !parent.isApplied() || parent.action != row.action;
}

} // namespace

Sentence followUpOf(std::string_view path, std::string_view value) {
    if (Sentence note = kafkaFollowUp(path, value)) return note;
    if (Sentence note = kafkaAclFollowUp(path)) return note;
    if (Sentence note = kafkaControllerFollowUp(path)) return note;
    if (Sentence note = solrFollowUp(path)) return note;
    if (Sentence note = solrSecurityFollowUp(path, value)) return note;
    return dubboFollowUp(path);
}

std::vector<Sentence> followUpsOf(const Plan& plan) {
    if (plan.isForFolder) return {};

    std::vector<Sentence> notes;
    std::set<std::string> seen;
    for (const Row& row : plan.rows) {
        if (!changesSetting(plan, row)) continue;

        const Buffer& value = row.value();
        Sentence note = followUpOf(row.path, value ? std::string_view(*value) : std::string_view());
        const bool isNew = note && seen.insert(note.english()).second;
        if (isNew && notes.size() < kMaxFollowUps) notes.push_back(std::move(note));
    }

    if (seen.size() > notes.size())
        notes.push_back(Core::tr("%1 more {setting needs|settings need} such a step to take effect.",
                                 seen.size() - notes.size()));
    return notes;
}

} // namespace zk::plan
