// Decides which data must not be stored in clear text. Every record of the undo history, of an operation's
// log and of the drafts is classified by these functions. They may be called on any thread.
#pragma once

#include "scheduling/scheduler.h"
#include "undo/records.h"

namespace zk::undo {

// Returns true if the path or the value has a secret (summary/secrets.h), if the ACL has a password or its
// hash, or if the ACL does not let everyone read the value. Data that cannot be checked counts too: a value
// whose ACL is unknown, and a binary value that is longer than a number.
bool isConfidential(const std::string& path, const Buffer& value, const std::vector<jute::Acl>& acl);
bool isConfidential(const acts::Image& image);
// These return true if any znode is confidential.
bool isConfidential(const plan::Steps& steps);
bool isConfidential(const LogRecord& record);

// Returns true if a view would mask a part of the text.
bool hasSecret(std::string_view text);

// Reads these parts of the znodes, and calls `done` with true as soon as one is confidential. It skips those
// that are missing or unreadable, and fails if the connection is lost. Call it on the client's thread.
void findConfidential(client::Client& client, std::vector<std::string> paths, plan::Parts parts,
                      scheduling::Stopped stopped, client::Callback<bool> done);

} // namespace zk::undo
