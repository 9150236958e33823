// The keys under which the undo and monitoring histories of connections are stored.
#pragma once

#include "client/client.h"

#include <functional>
#include <string>
#include <vector>

class QSettings;

namespace viv {

// Identifies the servers, the chroot and the whole SSH route, as in "zk:2181/app through jo@jump port 2201".
std::string routeKeyOf(const zk::client::Options& options);

// Earlier releases stored a history under the SSH host alone. HistoryKeys assigns each such history to one
// route for good, and records that in the settings. GUI thread only.
class HistoryKeys {
  public:
    // `hasHistory` returns true if anything is stored under a key. `settings` must outlive this object.
    HistoryKeys(QSettings& settings, std::function<bool(const std::string& key)> hasHistory);

    // Assigns the earlier histories of these routes, unless they are assigned already. A history that several
    // routes have shared is assigned to none, because its changes do not record their ensemble. The user may
    // copy it to any of them.
    void assignEarlierHistories(const std::vector<zk::client::Options>& routes);

    // Returns the key under which the route's history is stored.
    std::string keyOf(const zk::client::Options& options) const;
    // Returns the key of an earlier history that the route has shared with others, or an empty string.
    std::string sharedKeyOf(const zk::client::Options& options) const;
    // These record and return whether that shared history has been copied into the route's own.
    void markSharedCopied(const zk::client::Options& options);
    bool isSharedCopied(const zk::client::Options& options) const;
    // Returns the routeKeyOf() of the route that owns a stored history, or `key` if none is recorded.
    std::string routeOf(const std::string& key) const;

  private:
    QSettings& settings_;
    const std::function<bool(const std::string&)> hasHistory_;
};

} // namespace viv
