// Chooses what an import writes, and where. The functions may be called on any thread.
#pragma once

#include "subtrees/subtree_contents.h"

namespace zk::formats {

// Returns the path that the source has stored, which is the common ancestor of its roots. `chroot` is that of
// the importing connection. Fails if this path means another znode there than it did at the source, or if the
// source has no recorded chroot and the path starts with the connection's. The error names the destinations
// that the user may mean.
Result<std::string> defaultDestination(const subtrees::SubtreeContents& source, const std::string& chroot);

// Returns true if the source's paths are those of a connection with this chroot. That is assumed for an
// export that does not record its chroot.
bool usesPathsOf(const subtrees::SubtreeContents& source, const std::string& chroot);

// If `target` is a descendant that the source has stored with this chroot, reduces the source to that
// subtree, so that a part of a backup is restored at its place. Otherwise leaves the source unchanged.
void keepOnlyTarget(subtrees::SubtreeContents& source, const std::string& target, const std::string& chroot);

} // namespace zk::formats
