// Image: a znode as it was when it was read: what is copied and exported.
#pragma once

#include "client/client.h"

#include <string>
#include <vector>

namespace zk::acts {

struct Image {
    std::string path;
    Buffer bytes;
    std::vector<jute::Acl> acl;
    jute::Stat stat;
    // For the root of a copied subtree, this is the sequence counter of its parent. It is -1 if unknown.
    std::int32_t parentCounter = -1;

    // The memory that it takes, about.
    std::size_t size() const {
        return sizeof(Image) + path.size() + (bytes ? bytes->size() : 0) + acl.size() * sizeof(jute::Acl);
    }
};
using Images = std::vector<Image>; // parents before children
// And the children of one by their bytes, so that the same znodes always stand in the same order.
void sortParentsFirst(Images& images);

// The znode as it is now. Fails with BadVersion if it was recreated or got another ACL during the read.
void readImage(client::Client& client, const std::string& path, client::Callback<Image> done);
// Combines the two responses of such a read, and fails in the same way.
Result<Image> imageFrom(const std::string& path, Result<client::Data> value,
                        const Result<client::AclAndStat>& acl);
// Servers show no hash of a digest to who may not administer the znode.
bool hidesAcl(const Image& image);
bool hidesDigests(const std::vector<jute::Acl>& acl);
// Returns true if the server has replaced the password hash of this entry with "x".
bool isHiddenDigest(const jute::Acl& entry);
// Returns true if a client without any identity may read a znode with this ACL.
bool letsEveryoneRead(const std::vector<jute::Acl>& acl);
// Returns true if the ACLs have the same entries in any order, ignoring digests if either has hidden ones. An
// empty `wanted`, as from a zkui file, matches every ACL.
bool looksLikeAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted);
// Returns true if writing `wanted` must set the ACL: it differs, or may differ in a digest that only it
// shows.
bool changesAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted);
// What makes it again.
client::CreateOp creationOf(const Image& image);

} // namespace zk::acts
