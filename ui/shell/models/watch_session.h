// WatchSession holds the watches that the shell sets on one connection.
//
// A server keeps one set of watches per session. Removing a watch removes every watch of the session on that
// path, and before ZooKeeper 3.9 a new watch also replaces an existing one (ZOOKEEPER-4466). The shell and
// the tree therefore never set watches on the same session.
//
// A WatchSession is read-only, and uses the servers, tunnel, login and identities of its tab's session. It is
// destroyed when that session ends or is replaced. GUI thread only.
#pragma once

#include "shell/grammar.h"
#include "ui/bridge/session.h"

namespace viv {

class WatchSession : public Session {
    Q_OBJECT

  public:
    // Returns true if the command sets or removes a watch.
    static bool isNeededFor(const zk::shell::Command& command);
    // Returns the watch session of a tab's session. It is opened on first use.
    static WatchSession& of(Session& tab);
    // Returns the tab's session if `session` is a WatchSession, and otherwise `session` itself.
    static Session& tabOf(Session& session);

  private:
    explicit WatchSession(Session& tab);
    void adoptIdentities();

    Session& tab_;
};

} // namespace viv
