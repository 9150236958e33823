#include "acts/protection.h"

#include <algorithm>

namespace zk::acts {

Protection protectionOf(const Images& images) {
    const std::vector<jute::Acl> open = jute::openAcl();
    Protection protection;
    for (const Image& image : images) {
        if (image.isAbsent() || image.acl == open) continue;
        ++protection.restricted;
        protection.unreadable += std::ranges::none_of(image.acl, [&](const jute::Acl& entry) {
            return entry.id == open.front().id && (entry.perms & jute::kPermRead) != 0;
        });
        protection.withDigests += std::ranges::any_of(
            image.acl, [](const jute::Acl& entry) { return entry.id.scheme == "digest"; });
    }
    return protection;
}

} // namespace zk::acts
