#include "subtrees/protection.h"

#include <algorithm>

namespace zk::subtrees {

Protection protectionOf(const acts::Images& images) {
    const std::vector<jute::Acl> open = jute::openAcl();
    Protection protection;
    for (const acts::Image& image : images) {
        if (image.acl.empty() || image.acl == open) continue;
        ++protection.restricted;
        protection.unreadable += !acts::letsEveryoneRead(image.acl);
        protection.withDigests += std::ranges::any_of(
            image.acl, [](const jute::Acl& entry) { return entry.id.scheme == "digest"; });
    }
    return protection;
}

} // namespace zk::subtrees
