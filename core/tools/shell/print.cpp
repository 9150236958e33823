#include "shell/print.h"

#include "shell/local_time.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <iomanip>
#include <sstream>

namespace zk::shell {

using jute::ErrorCode;

namespace {

void line(std::string& out, std::string_view key, const std::string& value) {
    out.append(key).append(" = ").append(value).append("\n");
}

} // namespace

std::string timeText(std::int64_t ms) {
    const auto seconds = static_cast<std::time_t>(ms >= 0 ? ms / 1000 : (ms - 999) / 1000);
    const std::tm time = localTime(seconds);
    std::ostringstream text; // fmt cannot print the zone's name on every system.
    text.imbue(std::locale::classic());
    text << std::put_time(&time, "%a %b %d %H:%M:%S %Z %Y");
    return text.str();
}

std::string statText(const jute::Stat& stat) {
    std::string out;
    line(out, "cZxid", hex(stat.czxid));
    line(out, "ctime", timeText(stat.ctime));
    line(out, "mZxid", hex(stat.mzxid));
    line(out, "mtime", timeText(stat.mtime));
    line(out, "pZxid", hex(stat.pzxid));
    line(out, "cversion", std::to_string(stat.cversion));
    line(out, "dataVersion", std::to_string(stat.version));
    line(out, "aclVersion", std::to_string(stat.aversion));
    line(out, "ephemeralOwner", hex(stat.ephemeralOwner));
    line(out, "dataLength", std::to_string(stat.dataLength));
    line(out, "numChildren", std::to_string(stat.numChildren));
    return out;
}

std::string aclText(const std::vector<jute::Acl>& acl) {
    std::string out;
    for (const jute::Acl& entry : acl)
        out += "'" + entry.id.scheme + ",'" + entry.id.id + "\n: " + permsText(entry.perms) + "\n";
    return out;
}

std::string childrenText(std::vector<std::string> names) {
    std::ranges::sort(names);
    std::string out = "[";
    for (const std::string& name : names)
        out += (out.size() > 1 ? ", " : "") + name;
    return out + "]\n";
}

std::string errorText(const Error& error, const std::string& path) {
    if (error.code.category() != client::clientCategory()) return error.message() + "\n";
    const ErrorCode code = client::toErrorCode(error);
    switch (code) {
    case ErrorCode::NoNode: return "Node does not exist: " + path + "\n";
    case ErrorCode::NodeExists: return "Node already exists: " + path + "\n";
    case ErrorCode::NotEmpty: return "Node not empty: " + path + "\n";
    case ErrorCode::BadVersion: return "version No is not valid : " + path + "\n";
    case ErrorCode::NoAuth: return "Insufficient permission : " + path + "\n";
    case ErrorCode::InvalidAcl: return "Acl is not valid : " + path + "\n";
    case ErrorCode::NoChildrenForEphemerals: return "Ephemerals cannot have children: " + path + "\n";
    case ErrorCode::BadArguments: {
        const bool hasReason = !error.message().ends_with(jute::describe(code).english());
        return "Arguments are not valid : " + path + "\n" + (hasReason ? error.message() + "\n" : "");
    }
    case ErrorCode::QuotaExceeded: return "Quota has exceeded : " + path + "\n";
    case ErrorCode::NoWatcher: return "KeeperErrorCode = No such watcher for " + path + "\n";
    case ErrorCode::ReconfigDisabled: return "KeeperErrorCode = Reconfig is disabled\n";
    case ErrorCode::NewConfigNoQuorum:
        return "No quorum of new config is connected and up-to-date with the leader of last committed config "
               "- try "
               "invoking reconfiguration after new servers are connected and synced\n";
    default: break;
    }
    // What this side of the connection says of itself is worth a sentence; a server's number says it all.
    const bool own = code == ErrorCode::ConnectionLoss || code == ErrorCode::SessionExpired ||
                     code == ErrorCode::AuthFailed || code == ErrorCode::NotReadOnly ||
                     code == ErrorCode::MarshallingError || code == ErrorCode::ThrottledOp ||
                     code == ErrorCode::SessionClosedRequireSaslAuth || code == ErrorCode::OperationTimeout;
    return "KeeperErrorCode = " + std::string(jute::name(code)) + (path.empty() ? "" : " for " + path) +
           (own ? ": " + error.message() : "") + "\n";
}

std::string eventText(const client::WatchEvent& event) {
    return "\nWATCHER::\n\nWatchedEvent state:SyncConnected type:" + std::string(jute::name(event.type)) +
           " path:" + event.path + "\n";
}

std::string_view zkCliName(client::SessionState state) {
    switch (state) {
    case client::SessionState::Connecting: return "Disconnected";
    case client::SessionState::Connected: return "SyncConnected";
    case client::SessionState::AuthFailed: return "AuthFailed";
    case client::SessionState::Expired: return "Expired";
    case client::SessionState::Closed: return "Closed";
    }
    return "Unknown";
}

std::string linkText(std::string_view state, bool json) {
    if (json) return boost::json::serialize(boost::json::object{{"event", "None"}, {"state", state}}) + "\n";
    return "\nWATCHER::\n\nWatchedEvent state:" + std::string(state) + " type:None path:null\n";
}

boost::json::object statJson(const jute::Stat& stat) {
    return {{"czxid", hex(stat.czxid)},      {"mzxid", hex(stat.mzxid)},
            {"ctime", stat.ctime},           {"mtime", stat.mtime},
            {"version", stat.version},       {"cversion", stat.cversion},
            {"aversion", stat.aversion},     {"ephemeralOwner", hex(stat.ephemeralOwner)},
            {"dataLength", stat.dataLength}, {"numChildren", stat.numChildren},
            {"pzxid", hex(stat.pzxid)}};
}

boost::json::array aclJson(const std::vector<jute::Acl>& acl) {
    boost::json::array out;
    for (const jute::Acl& entry : acl)
        out.push_back(boost::json::object{
            {"scheme", entry.id.scheme}, {"id", entry.id.id}, {"perms", permsText(entry.perms)}});
    return out;
}

boost::json::object errorJson(const Error& error, const std::string& path) {
    boost::json::object out;
    const bool ours = error.code.category() == client::clientCategory();
    out["error"] = ours ? jute::name(client::toErrorCode(error)) : "Refused";
    out["message"] = error.message();
    if (!path.empty()) out["path"] = path;
    return out;
}

} // namespace zk::shell
