// The Parser functions for keys that have several values or depend on other keys. keys.cpp refers to them.
#include "config/parser.h"

#include <algorithm>
#include <array>
#include <climits>

namespace zk::config {

namespace {

// The four-letter words, followed by the commands that only the AdminServer has.
constexpr std::array<std::string_view, 26> kWords = {
    "conf", "cons", "crst", "dirs", "dump", "envi", "gtmk",        "hash",    "isro",
    "mntr", "ruok", "srst", "srvr", "stat", "stmk", "wchc",        "wchp",    "wchs",
    "icfg", "lead", "lsnp", "obsr", "orst", "sysp", "voting_view", "zabstate"};

} // namespace

Parser::Done Parser::readWhitelist(const Property& property) {
    (void)readNames(property.value, parsed_.config.whitelist);
    for (const std::string& word : parsed_.config.whitelist)
        if (word != "*" && std::find(kWords.begin(), kWords.end(), word) == kWords.end())
            warn(property, Core::tr("\"%1\" in %2 is not a known four-letter word", word, property.key));
    return {};
}

Parser::Done Parser::readMetricsProvider(const Property& property) {
    const std::string& name = property.value;
    const std::string last = name.substr(name.rfind('.') + 1);
    if (last == "NullMetricsProvider")
        warn(property,
             Core::tr("%1 cannot disable metrics; mntr and the AdminServer still report them", property.key));
    else if (last != "PrometheusMetricsProvider" && last != "DefaultMetricsProvider")
        return bad(property, Core::tr("this metrics provider is not supported; use %1, or remove the line",
                                      kPrometheusProvider));
    parsed_.config.prometheus.enabled = last == "PrometheusMetricsProvider";
    return {};
}

Parser::Done Parser::readSyncEnabled(const Property& property) {
    const auto on = onOrOff(property, Switch::Words::TrueOrFalse);
    if (!on) return on.error();
    if (!has("observer.syncEnabled")) parsed_.config.syncEnabled = *on;
    return {};
}

Parser::Done Parser::readPeerType(const Property& property) {
    const std::string role = lowered(property.value);
    if (role != "observer" && role != "participant")
        return bad(property, Core::tr("the value must be observer or participant"));
    peerType_ = role == "observer" ? Role::Observer : Role::Participant;
    return {};
}

Parser::Done Parser::readStandaloneEnabled(const Property& property) {
    const auto on = onOrOff(property, Switch::Words::TrueOrFalse);
    if (!on) return on.error();
    parsed_.config.standaloneEnabled = *on;
    return {};
}

Parser::Done Parser::readServer(const Property& property, Sid sid) {
    std::string line = property.value;
    const auto multi = lines_.find("multiAddress.enabled");
    if (multi != lines_.end() && parseBoolean(multi->second.value) == true &&
        line.find('|') != std::string::npos) {
        line = withOneAddress(line);
        warn(property,
             Core::tr("multiple addresses per server are not supported; using %1=%2", property.key, line));
    }

    const auto server = parseServerLine(sid, line);
    if (!server) return bad(property, server.error());

    // "server.01" is another key for the same server.
    if (!parsed_.config.servers.emplace(sid, *server).second)
        return Error{Errc::Contradiction, Core::tr("%1: server %2 is listed twice; remove one of the lines",
                                                   where(property), sid)};
    return {};
}

Parser::Done Parser::readGroup(const Property& property, std::int64_t group) {
    for (std::string_view rest = property.value;;) {
        const auto colon = rest.find(':');
        const auto sid = wholeNumber(rest.substr(0, colon));
        if (!sid)
            return bad(property,
                       Core::tr("the value must be a colon-separated list of server ids, such as 1:2:3"));

        const auto [before, isNew] = parsed_.config.groups.emplace(*sid, group);
        if (!isNew && before->second != group)
            return Error{
                Errc::Contradiction,
                Core::tr("%1: server %2 is already in group %3; a server can belong to only one group",
                         where(property), *sid, before->second)};

        if (colon == std::string_view::npos) return {};
        rest.remove_prefix(colon + 1);
    }
}

Parser::Done Parser::readWeight(const Property& property, Sid sid) {
    const auto weight = number(property, {0, INT_MAX, Core::tr("weight")});
    if (!weight) return weight.error();
    parsed_.config.weights[sid] = *weight;
    return {};
}

} // namespace zk::config
