// Checks whether a usual loader accepts JSON, XML, YAML or properties with the intended structure. Every
// write applies the rule in newFaultOf(), through values/validity.h. The functions accept any UTF-8 text
// without a byte order mark, and may be called on any thread.
#pragma once

#include "syntax/structured_text.h"

#include <vector>

namespace zk::syntax {

// A mistake in a text. The line and the column start at 1, and the column counts characters.
struct Fault {
    int line = 0, column = 0;
    Sentence what; // It may name a key, but never quotes a value, which could be a secret.
    // If false, the text can be parsed, but a loader rejects it or loses a part, as with a duplicate key.
    bool stopsParser = true;
};

// A check lists at most this many faults.
inline constexpr std::size_t kMaxFaults = 100;

// Returns the fault that stops the parser, or else all others. Plain text has none.
std::vector<Fault> faultsOf(std::string_view text, Syntax syntax);
// Returns the first result of faultsOf(), if there is one.
std::optional<Fault> faultOf(std::string_view text, Syntax syntax);
// Returns true if no fault stops the parser.
bool canParse(std::string_view text, Syntax syntax);

// Returns the first fault that a change introduces. `before` is empty for a new value. A text that already
// could not be parsed, such as a template, may change in any way.
std::optional<Fault> newFaultOf(std::string_view before, std::string_view after, Syntax syntax);

// Returns a fault that stops the parser at this byte offset.
Fault faultAt(std::string_view text, std::size_t offset, Sentence what);
// Returns the message for a key that a JSON object, a YAML mapping or properties contain twice.
Sentence duplicateKey(std::string_view key);
// Returns a message such as "Line 3, column 7: A value is missing here."
Sentence describe(const Fault& fault);

} // namespace zk::syntax
