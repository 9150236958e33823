// The words with which the commands of viv ensemble name servers and sessions: IDs, roles and znodes. The
// functions that take a lab block until it responds.
#pragma once

#include "ensemble/fault_injector.h"

namespace zk::viv {

inline constexpr const char* kServerWordHelp = "Server ID, or leader, follower or observer";

// Returns nothing if the word is not a number.
std::optional<Sid> parseServerId(const std::string& word);
// These two validate an argument during parsing. They return an error message, or an empty text.
std::string serverWordProblem(const std::string& word);
std::string sessionWordProblem(const std::string& word);

// Returns the server for each word. A role selects the running server with the lowest ID that has the role
// and that no other word names; its ID is printed on standard output. Fails if there is none after a few
// seconds.
Result<std::vector<Sid>> resolveServers(const ensemble::Ensemble& lab, const std::vector<std::string>& words);
// Returns the sessions that an ID, "all" or the path of an ephemeral znode names. The path of a lock or an
// election names its first contender. Fails if there is none.
Result<std::vector<SessionId>> resolveSessions(ensemble::Ensemble& lab, const std::string& word);
// Lists the lab's sessions. Fails if no server is serving.
Result<std::vector<ensemble::LabSession>> fetchSessions(ensemble::Ensemble& lab);

} // namespace zk::viv
