// Recognises the notations of secrets in a text of unknown format.
#pragma once

#include "summary/secret_ranges.h"

namespace zk::summary {

// Returns the secrets in the text as it is, without resolving escape sequences. The ranges are in no order,
// and may overlap or be empty. The function may be called on any thread.
std::vector<SecretRange> scanForSecrets(std::string_view text);

} // namespace zk::summary
