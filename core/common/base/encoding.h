// The check that readers of typed text apply after decoding it with base/text_file.h. It may be called on any
// thread.
#pragma once

#include "base/characters.h"

namespace zk {

// Returns the end of an error message if the text is in an encoding that cannot be detected, such as GBK or
// Windows-1252. Otherwise returns an empty message. Comments need not be checked.
inline Sentence encodingProblem(std::string_view text) {
    return isUtf8(text) ? Sentence() : Core::tr("the text is not valid UTF-8. Save the file as UTF-8.");
}

} // namespace zk
