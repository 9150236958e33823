// A synchronous client for Apache ZooKeeper and Vivarium servers. Each Client holds one session.
//
// All member functions are thread-safe. They block until the server responds, and throw Error on failure. A
// background thread keeps the session alive and reconnects when necessary. Watchers run on a second
// background thread, so a watcher can call the client.
//
// If the connection is lost during a write, the call throws ConnectionLoss, and the write may or may not have
// been applied. Reads are retried automatically. A call made while the client is disconnected waits for the
// connection, up to ClientOptions::patience.
#pragma once

#include <vivarium/acl.h>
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

// The metadata of a znode. Times are in milliseconds since the Unix epoch. A zxid is a transaction ID.
struct Stat {
    // The transactions that created the znode, last set its data, and last added or removed a child.
    std::int64_t czxid = 0, mzxid = 0, pzxid = 0;
    std::int64_t ctimeMs = 0, mtimeMs = 0;        // The creation time and the last modification time.
    std::int32_t version = 0;                     // The number of changes to the data.
    std::int32_t cversion = 0, aversion = 0;      // The number of changes to the child list and to the ACL.
    std::int64_t ephemeralOwner = 0;              // The ID of the owning session, or 0 if not ephemeral.
    std::int32_t dataLength = 0, numChildren = 0; // The data size in bytes and the number of children.
};

// The data and metadata of a znode, as returned by Client::get().
struct Znode {
    std::string data; // May contain arbitrary bytes.
    Stat stat;
};

// The ACL and metadata of a znode, as returned by Client::getAcl().
struct ZnodeAcl {
    Acl acl;
    Stat stat;
};

enum class CreateMode {
    Persistent, // The znode exists until a client deletes it.
    Ephemeral,  // The server deletes the znode when the session ends.
    // In the two sequential modes, the server appends a ten-digit sequence number to the name. The number is
    // higher than any that was used before under the same parent.
    PersistentSequential,
    EphemeralSequential,
    Container, // The server deletes the znode some time after its last child is deleted.
};

// Pass this as the expected version to skip the version check.
constexpr std::int32_t kAnyVersion = -1;

// The operations for Client::multi(). Create, Set and Remove work like the Client functions of the same name.
struct Create {
    std::string path;
    std::string data = {};
    CreateMode mode = CreateMode::Persistent;
    Acl acl = openAcl();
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
// Makes the transaction fail unless the znode exists and has the given version.
struct Check {
    std::string path;
    std::int32_t version = kAnyVersion;
};
using Operation = std::variant<Create, Set, Remove, Check>;

// A change that is reported to a watcher. `path` is the znode that changed.
struct Event {
    enum class Type { Created, Deleted, DataChanged, ChildrenChanged };
    Type type = Type::Created;
    std::string path;
};
using Watcher = std::function<void(const Event&)>;

// The credentials for a SASL login. The mechanism must be the one that the servers use.
struct SaslOptions {
    enum class Mechanism { Digest, Kerberos }; // DIGEST-MD5 and GSSAPI.
    Mechanism mechanism = Mechanism::Digest;

    std::string user = {}, password = {}; // DIGEST-MD5 uses these. They are UTF-8.

    // The other members are for Kerberos.
    std::string principal = {};   // If it is empty, the default principal of the keytab or the cache is used.
    std::string keyTab = {};      // If this path is empty, the ticket cache is used.
    std::string ticketCache = {}; // If it is empty, the user's default cache is used.
    // The server's principal is `service`/HOST@`serverRealm`, unless `serverPrincipal` is set. HOST is the
    // name in the connect string, or its canonical name in DNS if `canonicalizeHost` is true.
    std::string service = "zookeeper", serverRealm = {}, serverPrincipal = {};
    bool canonicalizeHost = true;

    // Returns the login in a section of a JAAS file. Throws BadArguments if the file cannot be read, or if
    // the section is missing or invalid.
    static SaslOptions fromJaas(const std::string& file, const std::string& section = "Client");
};

// The files for TLS. Each store can be in PEM, PKCS12 or JKS format.
struct TlsOptions {
    // The certificates of the trusted authorities. If it is empty, the system's authorities are trusted.
    std::string trustStore = {};
    // The client's private key and certificate. If it is empty, the client presents no certificate.
    std::string keyStore = {};
    std::string trustStorePassword = {}, keyStorePassword = {};
    std::string keyFile = {}; // A PEM file with the private key, if `keyStore` has only the certificate.
    // If true, the server's certificate must match its host name or address in the connect string.
    bool verifyHostname = true;
};

struct ClientOptions {
    // The requested session timeout. If the ensemble receives nothing from the client for this long, it
    // expires the session and deletes its ephemeral znodes. The server adjusts the value to its own limits.
    std::chrono::milliseconds sessionTimeout{10000};
    // The timeout for the constructor and for each call. When it elapses, the call throws OperationTimeout.
    std::chrono::milliseconds patience{10000};
    // If true, calls throw SessionExpired once no server has responded for 4/3 of the session timeout, as in
    // Apache's Java client. If false, the client keeps trying to reconnect, because the session may be valid.
    bool expiresByItself = false;
    // If set, the client logs in with SASL on every connection, before it sends any request. If the login
    // fails on a later connection, the session ends and all calls throw AuthFailed.
    std::optional<SaslOptions> sasl = {};
    // If set, every connection uses TLS; the client never falls back to plaintext. Call tls.emplace() to
    // enable TLS with the defaults.
    std::optional<TlsOptions> tls = {};
};

class Client {
  public:
    // Opens a session. `connectString` has the form "host:port,host:port", optionally followed by a chroot
    // path ("host:port/app"). Throws BadArguments if the string is invalid, and OperationTimeout if no server
    // can be reached. Throws AuthFailed if the SASL login fails, or if the server has no SASL. The error
    // message includes the cause. With TLS, throws BadArguments if a store cannot be used. A server whose
    // handshake fails counts as unreachable.
    explicit Client(const std::string& connectString, const ClientOptions& options = {});
    // Closes the session, which deletes its ephemeral znodes. Do not destroy a Client from its own watcher.
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    // Returns the ID of the session. It does not change, even after the session has expired.
    std::int64_t sessionId() const;
    // Adds credentials to the session, such as addAuth("digest", "alice:secret"). The client sends them again
    // after each reconnection. If the server rejects them, throws AuthFailed and the session ends.
    void addAuth(const std::string& scheme, const std::string& credentials);

    // Creates a znode with the open ACL (world:anyone:cdrwa). Returns its path, including the sequence number
    // of a sequential znode. Throws NodeExists if the znode exists, and NoNode if its parent does not.
    std::string create(const std::string& path, const std::string& data = {},
                       CreateMode mode = CreateMode::Persistent);
    // Like create(), but with the given ACL. Throws InvalidAcl if the server rejects the ACL.
    std::string createWithAcl(const std::string& path, const std::string& data, const Acl& acl,
                              CreateMode mode = CreateMode::Persistent);
    // Returns the ACL and metadata of a znode. Without the admin permission, the hashes of digest IDs are
    // hidden. Throws NoNode if the znode does not exist.
    ZnodeAcl getAcl(const std::string& path) const;
    // Replaces the ACL of a znode and returns its new metadata. Throws NoNode or InvalidAcl, NoAuth without
    // the admin permission, and BadVersion if Stat::aversion differs from `aversion`.
    Stat setAcl(const std::string& path, const Acl& acl, std::int32_t aversion = kAnyVersion);
    // Returns the data and metadata of a znode. Throws NoNode if the znode does not exist.
    Znode get(const std::string& path) const;
    // Replaces the data of a znode and returns its new metadata. Throws NoNode if the znode does not exist,
    // and BadVersion if its version differs from `version`.
    Stat set(const std::string& path, const std::string& data, std::int32_t version = kAnyVersion);
    // Deletes a znode. Throws NoNode or BadVersion as set() does, and NotEmpty if the znode has children.
    void remove(const std::string& path, std::int32_t version = kAnyVersion);
    // Returns the metadata of a znode, or std::nullopt if the znode does not exist.
    std::optional<Stat> exists(const std::string& path) const;
    // Returns the sorted names of a znode's children. Throws NoNode if the znode does not exist.
    std::vector<std::string> children(const std::string& path) const;
    // Applies the operations atomically, and returns the paths of the created znodes in order. If an
    // operation fails, none is applied, and the Error names that operation and carries its code.
    std::vector<std::string> multi(const std::vector<Operation>& operations);
    // Waits until the connected server has caught up with the leader. Later reads by this client see every
    // write that any client completed before this call.
    void sync();

    // Sets a persistent watch: `watcher` is called when the znode is created or deleted, or when its data or
    // child list changes. The znode does not have to exist. The watch lasts until unwatch() is called or the
    // Client is destroyed. It survives reconnections, but can miss changes that happen while the client is
    // disconnected. An exception thrown by a watcher terminates the program.
    void watch(const std::string& path, Watcher watcher);
    // Like watch(), but for the znode and all its descendants. It does not report ChildrenChanged events.
    void watchTree(const std::string& path, Watcher watcher);
    // Removes all watches that were set on `path`, and waits for pending calls of their watchers to finish.
    // When called from a watcher, it does not wait. Throws NoWatcher if there is no watch on `path`.
    void unwatch(const std::string& path);

  private:
    friend struct ClientAccess;
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
