// A ServerList holds the server.N lines that one member runs with, so that they can be compared with those of
// another member. Members with different lists may be unable to elect a leader, although they follow one now.
// It is a plain value, and its text comes from a server.
#pragma once

#include "base/quorum.h"
#include "health/responses.h"

namespace zk::health {

class ServerList {
  public:
    ServerList() = default;
    // Reads the lines of `conf` or /zookeeper/config. Both end with the version. If that is missing, the
    // response is incomplete and the list is empty. The setting serverId identifies the owner of the list.
    explicit ServerList(const ServerSettings& lines);

    bool empty() const { return servers_.empty(); }
    // Returns the ID of the server that runs with this list, if it is known.
    std::optional<Sid> owner() const { return owner_; }
    // Returns true if the list comes from zoo.cfg, and not from a reconfiguration.
    bool isStatic() const { return version_ == "0"; }
    // Returns true if one of the servers is an observer.
    bool hasObserver() const;
    // Returns the voting groups and weights, or nothing if a quorum is a majority of the voters.
    const std::optional<zk::Quorum>& groups() const { return groups_; }
    // Returns the line of this server, such as "server.1=zk1:2888:3888:participant", or "" if there is none.
    std::string lineOf(Sid id) const;
    // Returns the IDs that only one list has, or whose roles or quorum addresses differ. Client addresses are
    // ignored, and a wildcard matches every address. The addresses of the two owners are ignored too if their
    // hosts differ or are localhost, because behind NAT or a proxy they are not those that the others dial.
    //
    // The result is empty if either list is, or if a reconfiguration took place between the two.
    std::vector<Sid> differences(const ServerList& other) const;
    // Returns true if the other list has a different address for this list's owner, and neither is a
    // wildcard. That is correct only if the address is forwarded.
    bool listsOwnerElsewhereThan(const ServerList& other) const;

  private:
    std::map<Sid, std::string> servers_;
    std::optional<Sid> owner_;
    std::string version_; // This is "0" for a static configuration.
    std::optional<zk::Quorum> groups_;
};

} // namespace zk::health
