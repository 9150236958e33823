#include "acts/image.h"

#include "acts/znode_kind.h"
#include "tree/acl.h"
#include "tree/path.h"

#include <algorithm>
#include <set>

namespace zk::acts {

using jute::CreateMode;

void sortParentsFirst(Images& images) {
    std::ranges::sort(images, tree::inTreeOrder, &Image::path);
}

Result<Image> imageFrom(const std::string& path, Result<client::Data> value,
                        const Result<client::AclAndStat>& acl) {
    if (!value) return value.error();
    if (!acl) return acl.error();
    // The value and its stat are read together, so only a change of the ACL can make the image inconsistent.
    if (value->stat.czxid != acl->stat.czxid || value->stat.aversion != acl->stat.aversion)
        return Error{client::toErrorCode(jute::ErrorCode::BadVersion), {}};
    return Image{path, std::move(value->bytes), acl->acl, value->stat};
}

void readImage(client::Client& client, const std::string& path, client::Callback<Image> done) {
    // Both requests are sent together, and the responses arrive in this order.
    const auto value = std::make_shared<Result<client::Data>>(client::Data());
    client.getData(path, nullptr, [value](Result<client::Data> read) { *value = std::move(read); });
    client.getAcl(path, [path, value, done = std::move(done)](const Result<client::AclAndStat>& acl) {
        done(imageFrom(path, std::move(*value), acl));
    });
}

bool hidesAcl(const Image& image) {
    return hidesDigests(image.acl);
}

bool hidesDigests(const std::vector<jute::Acl>& acl) {
    return std::ranges::any_of(acl, isHiddenDigest);
}

bool isHiddenDigest(const jute::Acl& entry) {
    return entry.id.scheme == "digest" && entry.id.id.ends_with(":x");
}

bool letsEveryoneRead(const std::vector<jute::Acl>& acl) {
    return tree::permits(acl, jute::kPermRead, {});
}

bool looksLikeAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted) {
    if (wanted.empty() || acl == wanted) return true;
    const bool hidden = hidesDigests(acl) || hidesDigests(wanted);
    const auto entriesOf = [hidden](const std::vector<jute::Acl>& full) {
        const std::vector<jute::Acl> shown = hidden ? tree::masked(full) : full;
        return std::set<jute::Acl>(shown.begin(), shown.end());
    };
    return entriesOf(acl) == entriesOf(wanted);
}

bool changesAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted) {
    return !looksLikeAcl(acl, wanted) || (!wanted.empty() && hidesDigests(acl) && !hidesDigests(wanted));
}

client::CreateOp creationOf(const Image& image) {
    client::CreateOp op{image.path, image.bytes, image.acl, CreateMode::Persistent, {}};
    if (isEphemeral(image.stat)) op.mode = CreateMode::Ephemeral;
    if (isContainer(image.stat)) op.mode = CreateMode::Container;
    if (isTtl(image.stat)) {
        op.mode = CreateMode::Ttl;
        op.ttl = std::chrono::milliseconds(tree::ttlMsOf(image.stat.ephemeralOwner));
    }
    return op;
}

} // namespace zk::acts
