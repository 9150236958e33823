// Parses the responses of servers to four-letter words and AdminServer commands into a Sample. It supports
// Apache ZooKeeper 3.4 to 3.9, Vivarium and ClickHouse Keeper.
//
// The functions accept any bytes, keep no state and may be called on any thread.
#pragma once

#include "health/sample.h"

namespace zk::health {

// A monitor requests these topics from a server, in this order.
enum class Topic { Status, Metrics, Settings, Clients, Directories };
inline constexpr std::size_t kTopics = 5;

// Returns the topic's four-letter word, which is also the short name of its AdminServer command.
constexpr std::string_view wordOf(Topic topic) {
    constexpr std::string_view kWords[kTopics] = {"srvr", "mntr", "conf", "cons", "dirs"};
    return kWords[static_cast<int>(topic)];
}

enum class Parsed {
    Accepted,
    Refused,    // The command is not in the server's whitelist.
    NotServing, // The server runs, but is not part of a quorum.
    Invalid,    // The text is not a response to this command.
};

// Adds the response to a four-letter word to the sample. A state or metric that the sample already has is
// kept. If the server is not serving, an Unknown state becomes Looking. Connections that only send a
// four-letter word are not listed as clients, and the one that asked is not counted. A response that
// contradicts the earlier ones sets Sample::mixed.
Parsed parseWordResponse(Topic topic, std::string_view text, Sample& sample);
// Adds what a Vivarium server that is not serving reports in its response to `mntr`, as a four-letter word or
// on the AdminServer. Any other response changes nothing.
void parseNotServingReason(std::string_view response, Sample& sample);
// Works like parseWordResponse(), for the JSON body of an AdminServer response.
Parsed parseAdminResponse(Topic topic, std::string_view json, Sample& sample);

// Returns true if the text says that a four-letter word is not in the whitelist.
bool isWhitelistRefusal(std::string_view text);
// Returns the number of connections that the server counts but does not list. Apache's `cons` lists only the
// clients of the port that it was sent to, although a server can have a plain port and a TLS port.
std::size_t unlistedConnections(const Sample& sample);
// Returns the message in the "error" field of a short AdminServer response, or "" if there is none.
std::string adminErrorOf(std::string_view json);

using ServerSettings = decltype(Sample::settings);
// Parses lines of the form key=value. It keeps at most kMaxSettings lines, and ignores very long ones.
ServerSettings parseSettings(std::string_view text);
inline constexpr std::size_t kMaxSettings = 256;

} // namespace zk::health
