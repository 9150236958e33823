// Locates the password in BookKeeper's ledger metadata. The function may be called on any thread.
#pragma once

#include "codecs/chain.h"

namespace zk::codecs {

// Returns true if the value is ledger metadata that this chain decodes without field names. Its password
// cannot then be found by name. `content` is the bytes inside the chain's compression and framing.
bool hasUnnamedLedgerPassword(std::string_view content, const Chain& chain);

} // namespace zk::codecs
