// Earlier versions named the history of a tunnel after its SSH host alone, as in "zk:2181 via jump".
// EarlierHistories renames each such history to its Route::key(). No other code knows the earlier keys.
// GUI thread only.
#pragma once

#include "ui/bridge/route.h"

#include <string>
#include <vector>

namespace viv {

class Console;
class Session;
class StoredHistories;

class EarlierHistories {
  public:
    // Both arguments must outlive this object.
    EarlierHistories(Console& console, StoredHistories& histories)
        : console_(console), histories_(histories) {}

    // Renames the earlier histories of these routes. One that several routes have shared keeps its name for
    // good, because its changes do not record their ensemble. The settings record each decision.
    void rename(const std::vector<Route>& routes);
    // Returns the key of a history that the route may have used and that was not renamed, or an empty string.
    std::string sharedKeyOf(const Route& route) const;
    // Offers to copy that history into the session's own, unless that has been done.
    void offerShared(Session& session);
    // Converts the key that an operation's log contains. A current key is returned unchanged.
    std::string currentKeyOf(const std::string& key) const;

  private:
    void renameFolders(const std::string& from, const std::string& to);
    void copyShared(Session& session, const std::string& sharedKey);

    Console& console_;
    StoredHistories& histories_;
};

} // namespace viv
