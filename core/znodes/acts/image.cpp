#include "acts/image.h"

#include "acts/overwrite.h"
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

void readImage(client::Client& client, const std::string& path, client::Callback<Image> done) {
    // Both requests are sent together, and the responses arrive in this order.
    const auto value = std::make_shared<Result<client::Data>>(client::Data());
    client.getData(path, nullptr, [value](Result<client::Data> read) { *value = std::move(read); });
    client.getAcl(path, [path, value, done = std::move(done)](const Result<client::AclAndStat>& acl) {
        if (!*value) return done(value->error());
        if (!acl) return done(acl.error());
        const jute::Stat& stat = (*value)->stat;
        if (!isUnchanged(stat, acl->stat))
            return done(Error{client::toErrorCode(jute::ErrorCode::BadVersion), {}});
        done(Image{path, std::move((*value)->bytes), acl->acl, stat});
    });
}

bool hidesAcl(const Image& image) {
    return std::any_of(image.acl.begin(), image.acl.end(), [](const jute::Acl& entry) {
        return entry.id.scheme == "digest" && entry.id.id.ends_with(":x");
    });
}

bool looksLikeAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted) {
    if (wanted.empty() || acl == wanted) return true;
    const bool hidden = hidesAcl({{}, {}, acl, {}}) || hidesAcl({{}, {}, wanted, {}});
    const auto entriesOf = [hidden](const std::vector<jute::Acl>& full) {
        const std::vector<jute::Acl> shown = hidden ? tree::masked(full) : full;
        return std::set<jute::Acl>(shown.begin(), shown.end());
    };
    return entriesOf(acl) == entriesOf(wanted);
}

bool changesAcl(const std::vector<jute::Acl>& acl, const std::vector<jute::Acl>& wanted) {
    return !looksLikeAcl(acl, wanted) ||
           (!wanted.empty() && hidesAcl({{}, {}, acl, {}}) && !hidesAcl({{}, {}, wanted, {}}));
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
