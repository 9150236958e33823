// Reads and changes the members of an ensemble through a client session. The console and labs both use it.
// The functions that take a client must be called on its thread, and they ignore its chroot. The others keep
// no state and may be called on any thread.
#pragma once

#include "client/client.h"
#include "config/reconfig.h"

namespace zk::ensemble {

// The contents of /zookeeper/config.
struct Configuration {
    std::vector<std::string> lines; // The server.N lines as they are stored, with all their addresses.
    config::Members members;        // The list is empty if the server is standalone.
};
// Fails if the text is not a valid member list.
Result<Configuration> parseConfiguration(std::string_view text);

// A change to one member.
struct MemberEdit {
    enum class Kind { Add, Remove, ChangeRole };
    Kind kind = Kind::Add;
    config::Server server = {}; // Remove uses only its id, and ChangeRole its id and its new role.

    // Returns true if the list already has the result of this change.
    bool isAppliedIn(const config::Members& members) const;
    // Returns the list with this change, which is not validated.
    config::Members appliedTo(config::Members members) const;
};

// Returns the request that makes the change. It fails, with a message for the user, if the change is invalid.
Result<config::MemberChange> requestFor(const Configuration& current, const MemberEdit& edit);
// Returns the zoo.cfg lines with which a new server can synchronise with the ensemble before it is added.
// `securePort` is its secureClientPort, or 0.
std::string joinerSettings(const Configuration& current, const config::Server& joiner,
                           std::uint16_t securePort = 0);

// Reads the committed configuration. It fails with NoNode if the server has no /zookeeper/config.
void readConfiguration(client::Client& client, client::Callback<Configuration> done);
// Sends a reconfig request, which applies only if the configuration still has `version`. `done` receives the
// new configuration. After ConnectionLoss, the change may or may not have been made.
void reconfigure(client::Client& client, const config::MemberChange& change, std::uint64_t version,
                 client::Callback<Configuration> done);
// Returns whole sentences that explain an error of reconfigure() and what to do about it.
Sentence explainReconfigError(const Error& error);

} // namespace zk::ensemble
