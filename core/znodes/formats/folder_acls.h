// The ACLs of the protected znodes in a downloaded folder (folder.h). Folders are often committed to version
// control, so password digests are stored hidden, as a server shows them to a user without the admin
// permission. The functions may be called on any thread.
#pragma once

#include "acts/image.h"
#include "formats/folder_lists.h"

namespace zk::plan {
struct Plan;
}

namespace zk::formats {

// Maps the name of a znode, or kOwnAclName for the folder's own znode, to its ACL.
using ListedAcls = std::map<std::string, std::vector<jute::Acl>, std::less<>>;
inline constexpr const char* kOwnAclName = ".";

// Reads the folder's kAclsFile, which may be missing. It blocks, and fails if the file is invalid.
Result<ListedAcls> readListedAcls(const std::filesystem::path& folder);
// Returns the lines of a kAclsFile that follow its header.
std::string listedAclsText(const ListedAcls& acls);

// Returns advice if the upload of a folder skips znodes because it lacks their digests, or an empty message.
Sentence missingDigestsAdvice(const plan::Plan& upload);

} // namespace zk::formats
