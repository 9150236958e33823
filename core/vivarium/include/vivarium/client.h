// Client: a session with any ZooKeeper ensemble, in calls that wait for their answers.
//
// Every function may be called from any thread, by several at a time, and throws an Error where it fails. The
// session is kept alive and reconnected on a thread of the client's own; watchers are called on another one,
// so that they may call the client too.
//
// A write that was under way when a connection was lost fails with ConnectionLoss: whether it was carried
// out, nobody knows. What only reads is asked again by itself. What is asked while there is no connection
// waits.
#pragma once

#include <vivarium/error.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace vivarium {

// What a server knows of a znode beside its data. Times are in milliseconds since 1970; a zxid is the number
// of a transaction.
struct Stat {
    std::int64_t czxid = 0, mzxid = 0, pzxid = 0; // that created it, wrote it last, changed its children last
    std::int64_t ctimeMs = 0, mtimeMs = 0;        // when it was created, when it was written last
    std::int32_t version = 0;                     // how often its data was written since
    std::int32_t cversion = 0, aversion = 0;      // how often its list of children, and its ACL, have changed
    std::int64_t ephemeralOwner = 0;              // the session that it goes with; 0: none
    std::int32_t dataLength = 0, numChildren = 0; // bytes; direct children
};

struct Znode {
    std::string data; // any bytes
    Stat stat;
};

enum class CreateMode {
    Persistent,
    Ephemeral, // goes with the session
    // With a number of ten digits behind the name, higher than any before it under the same parent.
    PersistentSequential,
    EphemeralSequential,
    Container, // goes some time after its last child
};

constexpr std::int32_t kAnyVersion = -1;

// The operations of a multi.
struct Create {
    std::string path;
    std::string data = {};
    CreateMode mode = CreateMode::Persistent;
};
struct Set {
    std::string path;
    std::string data = {};
    std::int32_t version = kAnyVersion;
};
struct Remove {
    std::string path;
    std::int32_t version = kAnyVersion;
};
struct Check { // that the znode is there and has this version
    std::string path;
    std::int32_t version = kAnyVersion;
};
using Operation = std::variant<Create, Set, Remove, Check>;

struct Event {
    enum class Type { Created, Deleted, DataChanged, ChildrenChanged };
    Type type = Type::Created;
    std::string path;
};
using Watcher = std::function<void(const Event&)>;

struct ClientOptions {
    // How long the ensemble keeps the session, and its ephemeral znodes, when it hears nothing of this
    // client. The server has bounds of its own.
    std::chrono::milliseconds sessionTimeout{10000};
    // How long each call, and the constructor, waits. Longer than that: OperationTimeout.
    std::chrono::milliseconds patience{10000};
    // Calls fail with SessionExpired once no server was heard for 4/3 of the session's timeout, as with
    // Apache's Java client. Else the client looks for a server, which may still know the session, for ever.
    bool expiresByItself = false;
};

class Client {
  public:
    // Opens a session: "host:port,host:port", with a path behind it where all paths are to start there
    // ("host:port/app"). Errors: BadArguments where this cannot be read; OperationTimeout, with the reason,
    // where no server can be reached.
    explicit Client(const std::string& connectString, const ClientOptions& options = {});
    // Closes the session: its ephemeral znodes go. Not to be called by a watcher.
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    // Anybody may read and write the znode. Returns its path, which of a sequential one has the number.
    // Errors: NodeExists; NoNode where there is no parent.
    std::string create(const std::string& path, const std::string& data = {},
                       CreateMode mode = CreateMode::Persistent);
    // Errors: NoNode.
    Znode get(const std::string& path) const;
    // Errors: NoNode; BadVersion where the znode has another version than this.
    Stat set(const std::string& path, const std::string& data, std::int32_t version = kAnyVersion);
    // Errors: NoNode, BadVersion, NotEmpty.
    void remove(const std::string& path, std::int32_t version = kAnyVersion);
    // Null where there is no such znode.
    std::optional<Stat> exists(const std::string& path) const;
    // The names of the direct children, sorted. Errors: NoNode.
    std::vector<std::string> children(const std::string& path) const;
    // Carries out all of them or none. Returns the paths of what was created, in order. The error names the
    // operation that failed, and has its code.
    std::vector<std::string> multi(const std::vector<Operation>& operations);
    // Reads of this client that follow see everything that any client has written so far.
    void sync();

    // Tells of each change of the znode and its list of children, from when this returns until unwatch() or
    // the client's end, across reconnects. The znode need not exist. What a watcher throws ends the program.
    void watch(const std::string& path, Watcher watcher);
    // The same of the znode and everything below it, without ChildrenChanged.
    void watchTree(const std::string& path, Watcher watcher);
    // Ends every watch that was set at this path. No watcher of it is running or called any more once this
    // returns, unless a watcher calls it. Errors: NoWatcher where there is none.
    void unwatch(const std::string& path);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
