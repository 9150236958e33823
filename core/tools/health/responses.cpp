#include "health/responses.h"

#include "base/parse.h"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <algorithm>
#include <cmath>

namespace zk::health {

namespace {

// The metrics that a sample keeps. A server reports more than 500, and some names contain znode paths.
constexpr std::string_view kSampledMetrics[] = {"approximate_data_size",
                                                "cnt_fsynctime",
                                                "cnt_sync_processor_batch_size",
                                                "cnt_sync_processor_queue_flush_time_ms",
                                                "cnt_updatelatency",
                                                "connection_rejected",
                                                "datadir_size",
                                                "digest_mismatches_count",
                                                "disk_write_age_ms",
                                                "disk_write_stuck",
                                                "fsync_threshold_exceed_count",
                                                "learners",
                                                "logdir_size",
                                                "max_file_descriptor_count",
                                                "max_fsynctime",
                                                "num_alive_connections",
                                                "open_file_descriptor_count",
                                                "outstanding_requests",
                                                "packets_received",
                                                "quorum_size",
                                                "stale_sessions_expired",
                                                "sum_fsynctime",
                                                "sum_updatelatency",
                                                "sync_processor_request_queued",
                                                "synced_followers",
                                                "synced_non_voting_followers",
                                                "unrecoverable_error_count",
                                                "uptime",
                                                "watch_count",
                                                "znode_count"};
static_assert(std::is_sorted(std::begin(kSampledMetrics), std::end(kSampledMetrics)));

using NameAlias = std::pair<std::string_view, std::string_view>;
constexpr NameAlias kMetricAliases[] = {
    // srvr
    {"Connections", "num_alive_connections"},
    {"Node count", "znode_count"},
    {"Outstanding", "outstanding_requests"},
    {"Received", "packets_received"},
    // The AdminServer's server_stats, and Keeper's dirs
    {"data_dir_size", "datadir_size"},
    {"log_dir_size", "logdir_size"},
    {"node_count", "znode_count"},
    {"num_alive_client_connections", "num_alive_connections"},
    {"snapshot_dir_size", "datadir_size"},
    // mntr with Apache's Prometheus metrics provider
    {"fsynctime_count", "cnt_fsynctime"},
    {"fsynctime_sum", "sum_fsynctime"},
    {"updatelatency_count", "cnt_updatelatency"},
    {"updatelatency_sum", "sum_updatelatency"},
};
// The names that the AdminServer and Keeper use for the settings of `conf`.
constexpr NameAlias kSettingAliases[] = {
    {"client_port", "clientPort"},
    {"data_dir", "dataDir"},
    {"data_log_dir", "dataLogDir"},
    {"log_storage_path", "dataLogDir"},
    {"max_client_cnxns", "maxClientCnxns"},
    {"server_id", "serverId"},
    {"snapshot_storage_path", "dataDir"},
    {"tcp_port", "clientPort"},
    {"tick_time", "tickTime"},
};

constexpr std::size_t kLongestResponseLine = 1024, kLongestResponseWord = 64, kLongestShortResponse = 4096;
constexpr std::string_view kConnectionCount = "num_alive_connections";

template <std::size_t size>
std::string_view canonicalName(std::string_view name, const NameAlias (&aliases)[size]) {
    for (const auto& [alias, usual] : aliases)
        if (name == alias) return usual;
    return name;
}

// Drops an unfinished last line, whose number might lack digits because the connection broke.
std::string_view completeLinesOf(std::string_view text) {
    return text.substr(0, text.rfind('\n') + 1);
}

// Parses a decimal number, or all 64 bits of one that starts with "0x".
std::optional<std::int64_t> responseInteger(std::string_view text) {
    const bool isHex = text.starts_with("0x");
    const auto bits = parseInteger<std::uint64_t>(text.substr(isHex ? 2 : 0), isHex ? 16 : 10);
    return bits ? std::optional(static_cast<std::int64_t>(*bits)) : std::nullopt;
}

// Returns null if the text is not valid JSON.
boost::json::value responseJson(std::string_view text) {
    boost::system::error_code ignored;
    return boost::json::parse(text, ignored);
}

// Returns the name under which the metric is kept, or an empty name if it is not kept.
std::string_view sampledName(std::string_view name) {
    name = canonicalName(name, kMetricAliases);
    return std::binary_search(std::begin(kSampledMetrics), std::end(kSampledMetrics), name)
               ? name
               : std::string_view();
}

// Servers report -1 for a figure that they do not have. No counter exceeds 64 bits.
void sampleNumber(std::string_view name, const boost::json::value& value, Sample& sample) {
    if (name.empty() || !value.is_number()) return;
    const auto number = value.to_number<double>();
    if (number < 0 || number >= std::ldexp(1, 63)) return;
    const double earlier = sample.metrics.emplace(name, number).first->second;
    if (name == "packets_received" && number < earlier) sample.mixed = true;
}

// Java prints numbers as JSON does, and the JSON parser does not depend on the locale.
void sampleText(std::string_view name, std::string_view value, Sample& sample) {
    if (name = sampledName(name); !name.empty()) sampleNumber(name, responseJson(value), sample);
}

State stateOfReportedMode(std::string_view mode) {
    if (mode == "leader") return State::Leading;
    if (mode == "follower") return State::Following;
    if (mode == "observer") return State::Observing;
    if (mode == "standalone") return State::Standalone;
    if (mode == "read-only") return State::NotServing;
    return State::Unknown;
}

// Returns false if the mode is unknown.
bool sampleMode(std::string_view mode, Sample& sample) {
    const State state = stateOfReportedMode(mode);

    if (sample.state == State::Unknown) sample.state = state;
    if (state != State::Unknown && state != sample.state) sample.mixed = true;
    return state != State::Unknown;
}

// The forms are "3.9.3-c26634f, built on ...", "3.9.5-vivarium-0.1.0, built on ..." and
// "v24.8.4.13-lts-5319".
void sampleVersion(std::string_view text, Sample& sample) {
    constexpr std::string_view kMark = "-vivarium-";
    sample.product = Product::Apache;
    if (const std::size_t mark = text.find(kMark); mark != std::string_view::npos) {
        sample.product = Product::Vivarium;
        text.remove_prefix(mark + kMark.size());
    } else if (text.starts_with('v')) {
        sample.product = Product::Keeper;
        text.remove_prefix(1);
    }
    sample.version = text.substr(0, std::min(text.find_first_not_of("0123456789."), kLongestResponseWord));
}

bool parseSrvrLines(std::string_view text, Sample& sample) {
    bool hasMode = false;
    while (!text.empty()) {
        std::string_view line = takeUntil(text, '\n');
        const std::string_view key = trimmed(takeUntil(line, ':'));
        std::string_view value = trimmed(line);

        if (key == "Zookeeper version" || key == "ClickHouse Keeper version") {
            sampleVersion(value, sample);
            if (key.starts_with("ClickHouse")) sample.product = Product::Keeper;
        } else if (key == "Mode") {
            hasMode = sampleMode(value, sample);
        } else if (key == "Zxid") {
            if (const auto zxid = responseInteger(value); zxid && *zxid >= 0) sample.zxid = Zxid(*zxid);
        } else {
            sampleText(key, value, sample);
        }
    }
    return hasMode;
}

bool parseMntrLines(std::string_view text, Sample& sample) {
    bool hasMode = false;
    while (!text.empty()) {
        std::string_view line = takeUntil(text, '\n');
        if (!line.starts_with("zk_")) continue;
        const std::string_view key = takeUntil(line, '\t').substr(3);
        if (key == "server_state")
            hasMode = sampleMode(trimmed(line), sample);
        else if (key == "version" && sample.version.empty())
            sampleVersion(line, sample);
        else
            sampleText(key, line, sample);
    }
    return hasMode;
}

bool parseDirsLines(std::string_view text, Sample& sample) {
    while (!text.empty()) {
        std::string_view line = takeUntil(text, '\n');
        const std::string_view key = takeUntil(line, ':');
        sampleText(key, line, sample);
    }
    return sample.metrics.contains("datadir_size");
}

// The forms are "/10.0.0.1:5", "name/10.0.0.1:5", "/0:0:0:0:0:0:0:1:5" and "[::ffff:10.0.0.1]:5".
bool parseClientAddress(std::string_view text, ClientConnection& connection) {
    text.remove_prefix(text.rfind('/') + 1);
    const std::size_t colon = text.rfind(':');
    if (colon == std::string_view::npos || text.size() > kLongestResponseLine) return false;
    const auto port = responseInteger(text.substr(colon + 1));
    std::string_view host = text.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    if (host.starts_with("::ffff:") && host.find('.') != std::string_view::npos) host.remove_prefix(7);
    if (!port || *port < 0 || *port > UINT16_MAX || host.empty()) return false;
    connection.host = host;
    connection.port = static_cast<std::uint16_t>(*port);
    return true;
}

// A four-letter word counts as one received packet. Keeper gives its connection the session id -1.
bool onlySendsAWord(const ClientConnection& connection) {
    return connection.session == -1 ||
           (connection.session == 0 && connection.received == 1 && connection.sent == 0);
}

// A line is " /10.0.0.1:5[1](queued=0,recved=4,sent=4,sid=0x1,lop=GETD,...)". Keeper omits "/" and "[1]".
std::optional<ClientConnection> parseConsLine(std::string_view line) {
    std::string_view address = trimmed(takeUntil(line, '('));
    if (address.ends_with(']')) address = address.substr(0, address.rfind('['));
    ClientConnection connection;
    if (line.empty() || !parseClientAddress(address, connection)) return std::nullopt;

    std::string_view fields = takeUntil(line, ')');
    while (!fields.empty()) {
        std::string_view value = takeUntil(fields, ',');
        const std::string_view key = takeUntil(value, '=');
        const std::int64_t number = responseInteger(value).value_or(0);
        const std::int64_t count = std::max<std::int64_t>(number, 0);

        if (key == "sid") connection.session = number;
        if (key == "queued") connection.queued = count;
        if (key == "recved") connection.received = count;
        if (key == "sent") connection.sent = count;
        if (key == "est") connection.established.ms = count;
        if (key == "to") connection.timeoutMs = std::min<std::int64_t>(count, INT32_MAX);
        if (key == "lop") connection.lastOperation = value.substr(0, kLongestResponseWord);
    }
    return connection;
}

bool parseConsLines(std::string_view text, Sample& sample) {
    std::vector<ClientConnection> connections;
    bool isList = !text.empty() && text.find_first_not_of("\r\n") == std::string_view::npos;
    while (!text.empty()) {
        auto connection = parseConsLine(takeUntil(text, '\n'));
        isList = isList || connection.has_value();
        if (connection && !onlySendsAWord(*connection)) connections.push_back(std::move(*connection));
    }
    if (isList) sample.connections = std::move(connections);
    return isList;
}

bool sampleSettings(ServerSettings settings, Sample& sample) {
    if (!settings.contains("serverId")) return false;
    sample.settings = std::move(settings);
    return true;
}

bool parseWordLines(Topic topic, std::string_view text, Sample& sample) {
    switch (topic) {
    case Topic::Status: return parseSrvrLines(completeLinesOf(text), sample);
    case Topic::Metrics: return parseMntrLines(completeLinesOf(text), sample);
    case Topic::Settings: return sampleSettings(parseSettings(text), sample);
    case Topic::Clients: return parseConsLines(completeLinesOf(text), sample);
    case Topic::Directories: return parseDirsLines(completeLinesOf(text), sample);
    }
    return false;
}

// Apache starts this message with "This ZooKeeper instance", and Keeper with "This instance".
bool reportsNotServing(std::string_view text, Sample& sample) {
    if (!text.starts_with("This ") || takeUntil(text, '\n').find("not currently serving") == text.npos)
        return false;
    if (sample.state == State::Unknown) sample.state = State::NotServing;
    return true;
}

std::string_view adminText(const boost::json::object& object, std::string_view key) {
    const boost::json::value* const value = object.if_contains(key);
    return value && value->is_string() ? std::string_view(value->get_string()) : std::string_view();
}

std::optional<std::int64_t> adminInteger(const boost::json::object& object, std::string_view key) {
    const boost::json::value* const value = object.if_contains(key);
    return value && value->is_int64() ? std::optional(value->get_int64()) : std::nullopt;
}

// Returns true if the object has the server's mode.
bool parseAdminMetrics(const boost::json::object& object, Sample& sample) {
    for (const auto& field : object)
        sampleNumber(sampledName(field.key()), field.value(), sample);
    if (const auto version = adminText(object, "version"); !version.empty()) sampleVersion(version, sample);
    if (const auto zxid = adminInteger(object, "last_processed_zxid"); zxid && *zxid >= 0)
        sample.zxid = Zxid(*zxid);
    return sampleMode(adminText(object, "server_state"), sample);
}

bool parseAdminSettings(const boost::json::object& object, Sample& sample) {
    ServerSettings settings;
    for (const auto& [alias, usual] : kSettingAliases) {
        if (const auto number = adminInteger(object, alias)) settings.emplace(usual, std::to_string(*number));
        if (const auto text = adminText(object, alias); !text.empty())
            settings.emplace(usual, text.substr(0, kLongestResponseLine));
    }
    return sampleSettings(std::move(settings), sample);
}

bool parseAdminConnections(const boost::json::object& object, Sample& sample) {
    if (!object.contains("connections")) return false;

    auto& connections = sample.connections.emplace();
    for (const std::string_view list : {"connections", "secure_connections"}) {
        const boost::json::value* const entries = object.if_contains(list);
        if (!entries || !entries->is_array()) continue;
        for (const boost::json::value& entry : entries->get_array()) {
            const boost::json::object* const fields = entry.if_object();
            ClientConnection connection;
            if (!fields || !parseClientAddress(adminText(*fields, "remote_socket_address"), connection))
                continue;

            const auto count = [fields](std::string_view key) {
                return std::max<std::int64_t>(adminInteger(*fields, key).value_or(0), 0);
            };
            connection.session = adminInteger(*fields, "session_id").value_or(0);
            connection.queued = count("outstanding_requests");
            connection.received = count("packets_received");
            connection.sent = count("packets_sent");
            connection.established.ms = count("established");
            connection.timeoutMs = std::min<std::int64_t>(count("session_timeout"), INT32_MAX);
            connection.lastOperation = adminText(*fields, "last_operation").substr(0, kLongestResponseWord);
            if (!onlySendsAWord(connection)) connections.push_back(std::move(connection));
        }
    }
    return true;
}

bool parseAdminObject(Topic topic, const boost::json::object& object, Sample& sample) {
    if (topic == Topic::Settings) return parseAdminSettings(object, sample);
    if (topic == Topic::Clients) return parseAdminConnections(object, sample);
    const bool hasMode = parseAdminMetrics(object, sample);
    if (topic == Topic::Metrics) return hasMode;
    if (topic == Topic::Directories) return sample.metrics.contains("datadir_size");
    const boost::json::value* const stats = object.if_contains("server_stats");
    return stats && stats->is_object() && parseAdminMetrics(stats->get_object(), sample);
}

} // namespace

Parsed parseWordResponse(Topic topic, std::string_view text, Sample& sample) {
    if (isWhitelistRefusal(text)) return Parsed::Refused;
    if (reportsNotServing(text, sample)) {
        if (text.starts_with("This instance")) sample.product = Product::Keeper;
        return Parsed::NotServing;
    }

    const bool wasCounted = sample.metrics.contains(kConnectionCount);
    if (!parseWordLines(topic, text, sample)) return Parsed::Invalid;

    const auto count = sample.metrics.find(kConnectionCount);
    if (!wasCounted && count != sample.metrics.end() &&
        dialectOf(sample.product).connectionCountIncludesProbe)
        count->second = std::max(count->second - 1, 0.0);

    if (topic == Topic::Status) sample.sources.srvr = true;
    if (topic == Topic::Metrics) sample.sources.mntr = true;
    if (topic == Topic::Clients) sample.sources.cons = true;
    return Parsed::Accepted;
}

void parseNotServingReason(std::string_view response, Sample& sample) {
    const boost::json::value document = responseJson(response);
    const boost::json::object* const object = document.if_object();
    sample.notServing = object ? admin::parseNotServing(adminText(*object, "not_serving_reason"))
                               : admin::parseNotServing(admin::parseMntr(response)["zk_not_serving_reason"]);
    if (!sample.notServing) return;

    Sample reported; // The other values of a server that is not serving are not current.
    if (object)
        parseAdminMetrics(*object, reported);
    else
        parseMntrLines(response, reported);
    for (const char* const name : {"disk_write_age_ms", "disk_write_stuck"})
        if (const auto value = reported.metric(name)) sample.metrics[name] = *value;

    sample.product = Product::Vivarium;
    (object ? sample.sources.adminServer : sample.sources.mntr) = true;
    if (sample.notServing == admin::NotServing::FollowerBehind) sample.state = State::Following;
    if (sample.notServing == admin::NotServing::ObserverBehind) sample.state = State::Observing;
}

Parsed parseAdminResponse(Topic topic, std::string_view json, Sample& sample) {
    const boost::json::value document = responseJson(json);
    const boost::json::object* const object = document.if_object();
    if (!object) return Parsed::Invalid;
    if (reportsNotServing(adminText(*object, "error"), sample)) return Parsed::NotServing;
    if (!parseAdminObject(topic, *object, sample)) return Parsed::Invalid;
    sample.sources.adminServer = true;
    return Parsed::Accepted;
}

bool isWhitelistRefusal(std::string_view text) {
    return text.size() > 4 && text.substr(4).starts_with(" is not executed because");
}

std::size_t unlistedConnections(const Sample& sample) {
    if (!sample.connections) return 0;
    // With one port, the difference is only the connections that closed between the two responses.
    for (const std::string_view key : {"clientPort", "secureClientPort"})
        if (const auto port = sample.settings.find(key);
            port != sample.settings.end() && port->second == "-1")
            return 0;
    const auto counted =
        static_cast<std::size_t>(std::clamp(sample.metric(kConnectionCount).value_or(0), 0.0, 1e9));
    return counted - std::min(counted, sample.connections->size());
}

std::string adminErrorOf(std::string_view json) {
    if (json.size() > kLongestShortResponse) return {};
    const boost::json::value document = responseJson(json);
    return document.is_object() ? std::string(adminText(document.get_object(), "error")) : std::string();
}

ServerSettings parseSettings(std::string_view text) {
    ServerSettings settings;
    while (!text.empty() && settings.size() < kMaxSettings) {
        std::string_view line = takeUntil(text, '\n');
        if (line.size() > kLongestResponseLine || line.find('=') == std::string_view::npos) continue;
        const std::string_view key = trimmed(takeUntil(line, '='));
        settings.emplace(canonicalName(key, kSettingAliases), trimmed(line));
    }
    return settings;
}

} // namespace zk::health
