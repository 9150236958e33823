// The parts of encryption that concern whole histories: the list of their keys, the conversion of the files
// of earlier releases, and the files that lack their key. `home` is the folder of all histories.
//
// All calls block, and may be made on any thread.
#pragma once

#include "undo/history.h"

namespace zk::undo {

// Returns the IDs of the keys that have been created for these histories. Consoles that start at the same
// time or have different keychains may each have created one.
std::vector<std::string> listedKeyIds(const std::string& home);
// Adds an ID to that list.
Result<void> listKeyId(const std::string& home, const std::string& id);

// Encrypts the confidential records that an earlier release has stored in clear text. Each file is replaced
// atomically and durably. It is left as it is if it is in use or the ring has no key, so call the function
// again after a key has been added. It requests a key only if there is such a record.
void encryptEarlierRecords(const std::string& home, const std::shared_ptr<const KeyRing>& keys);

// Returns the number of changes, operation logs and sets of drafts whose key the history's ring lacks.
std::size_t countFilesWithoutKey(const ChangeHistory& history);

} // namespace zk::undo
