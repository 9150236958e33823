// Decides which data must not be stored in clear text. Every record of the undo history, of an operation's
// log and of the drafts is classified by these functions. They may be called on any thread.
#pragma once

#include "acts/image.h"
#include "scheduling/scheduler.h"

namespace zk::undo {

// Returns true if the path or the value has a secret (summary/secrets.h), if the ACL has a password or its
// hash, or if the ACL does not let everyone read the value. Data that cannot be checked counts too: a value
// whose ACL is unknown, and a binary value that is longer than a number.
bool isConfidential(const std::string& path, const Buffer& value, const std::vector<jute::Acl>& acl);
bool isConfidential(const acts::Image& image);
// Returns true if any of the images is confidential.
bool isConfidential(const acts::Images& images);

// Returns true if a view would mask a part of the text.
bool hasSecret(std::string_view text);

// The part of a znode that an operation stores for its undo.
enum class StoredPart { Acl, ValueAndAcl };
// Reads the znodes, and calls `done` with true as soon as one is confidential. It skips those that are
// missing or unreadable, and fails if the connection is lost. Call it on the client's thread.
void findConfidential(client::Client& client, std::vector<std::string> paths, StoredPart part,
                      scheduling::Stopped stopped, client::Callback<bool> done);

} // namespace zk::undo
