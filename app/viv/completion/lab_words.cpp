#include "viv/completion/lab_words.h"

#include "config/keys.h"
#include "ensemble/lab_settings.h"
#include "faultsearch/plan.h"
#include "lab/layout.h"
#include "lab/saved_labs.h"
#include "net/sockets.h"

namespace zk::viv {

std::vector<Candidate> labNames() {
    std::vector<Candidate> names;
    if (const auto labs = lab::SavedLabs(net::portIsFree).list())
        for (const ensemble::SavedLab& lab : *labs)
            names.push_back({lab.name, lab.process != 0 ? "running" : "stopped"});
    return names;
}

std::vector<Candidate> serverWords(const CLI::Option& argument, LabChoice choice) {
    if (choice.name.empty() && choice.directory.empty())
        if (const auto chosen = implicitLabChoice()) choice = *chosen;
    std::vector<Candidate> words;
    if (const auto place = lab::SavedLabs(net::portIsFree).placeOf(choice.directory, choice.name))
        if (const auto servers = lab::readLayout(*storage::systemDisk(), *place))
            for (const lab::Server& server : *servers)
                words.push_back({std::to_string(server.sid()), "server " + std::to_string(server.sid())});

    // The argument's description lists the words that it accepts.
    const auto mentions = [&](const char* word) {
        return argument.get_description().find(word) != std::string::npos;
    };
    if (mentions("leader") || mentions("role"))
        for (const char* const role : {"leader", "follower", "observer"})
            words.push_back({role, "a server with this role"});
    if (mentions("or all")) words.push_back({"all", "every server"});
    return words;
}

std::vector<Candidate> faultKinds(const std::string& typed) {
    const std::string earlier = typed.substr(0, typed.rfind(',') + 1);
    std::vector<Candidate> kinds;
    if (earlier.empty()) kinds.push_back({"each", "all kinds of fault"});
    for (const faultsearch::Kind kind : faultsearch::kKinds)
        if (earlier.find(nameOf(kind)) == std::string::npos)
            kinds.push_back({earlier + std::string(nameOf(kind)), {}});
    return kinds;
}

std::vector<Candidate> labSettings() {
    std::vector<Candidate> settings;
    for (const config::Key& key : config::keys()) {
        const std::string name(key.name);
        const bool isOrdinary = !name.ends_with('*') && !std::holds_alternative<config::Unused>(key.value);
        if (isOrdinary && ensemble::checkLabSetting(name, {}))
            settings.push_back({name + "=", key.help.english()});
    }
    return settings;
}

} // namespace zk::viv
