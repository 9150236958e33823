// Access: which identities a znode's ACL lets do what. Rules: Apache's PrepRequestProcessor (fixupACL),
// ZooKeeperServer (checkACL), and its authentication providers.
#pragma once

#include "base/result.h"
#include "jute/client_records.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::tree {

// The schemes of ACL entries and identities. The table in acl.cpp has the name and the rules of each.
enum class Scheme { World, Auth, Digest, Ip, X509, Sasl, Super, Unknown };
// Returns the scheme with this name, or Scheme::Unknown.
Scheme schemeOf(std::string_view name);
// Returns an identity of this scheme.
jute::Id makeId(Scheme scheme, std::string id = {});

// The schemes that a server has enabled. By default, they are world, auth, digest and ip, as in Apache.
class Schemes {
  public:
    // Returns a copy in which the scheme is enabled or disabled.
    Schemes with(Scheme scheme, bool enabled = true) const {
        Schemes changed;
        changed.bits_ = enabled ? bits_ | bitOf(scheme) : bits_ & ~bitOf(scheme);
        return changed;
    }
    bool has(Scheme scheme) const { return (bits_ & bitOf(scheme)) != 0; }

  private:
    static unsigned bitOf(Scheme scheme) { return 1U << static_cast<unsigned>(scheme); }

    unsigned bits_ = bitOf(Scheme::World) | bitOf(Scheme::Auth) | bitOf(Scheme::Digest) | bitOf(Scheme::Ip);
};

// May somebody with these identities do what `perms` (kPerm... bits) says? The scheme "super" may do
// everything.
bool permits(const std::vector<jute::Acl>& acl, std::int32_t perms, const std::vector<jute::Id>& identities);

struct FixedAcl {
    jute::ErrorCode err = jute::ErrorCode::Ok;
    std::vector<jute::Acl> acl;
};
// Returns the ACL to store: duplicates are removed, and "auth" is replaced by the caller's authenticated
// identities. The error is InvalidAcl if the ACL is empty, if a scheme is unknown or disabled, if an ID is
// not valid in its scheme, or if "auth" would expand to nothing or to more than half a megabyte.
FixedAcl fixAcl(std::vector<jute::Acl> acl, const std::vector<jute::Id>& identities, Schemes schemes = {});

// The ACL as somebody without ADMIN may see it: "user:x" in place of a digest's hash.
std::vector<jute::Acl> masked(const std::vector<jute::Acl>& acl);

// The name that whoAmI gives to an identity: of a digest what stands before its hash, of an address all of
// it, of the super user none.
std::string userName(const jute::Id& identity);

// The id of the digest scheme for "user:password": "user:" + base64(SHA-1("user:password")), or of another
// algorithm by Java's name: SHA-224, SHA-256, SHA-384, SHA-512, SHA3- with the same lengths, MD5.
// Precondition: it is one of these, or SHA1.
std::string digestId(std::string_view userAndPassword, std::string_view algorithm = "SHA1");

// Can this be a name in a certificate, as Java reads one: "CN=a, O=b"?
bool isDistinguishedName(std::string_view text);

// Does the address stand in "addr" or "addr/bits"? IPv4 and IPv6 text forms.
bool ipMatches(std::string_view address, std::string_view expression);

} // namespace zk::tree
