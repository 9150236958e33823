// A line of the shell as words, and the place in it that completion is about.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::shell {

// Words are separated by spaces and tabs. A word may be quoted, wholly, with ' or "; within "..." a backslash
// makes the next letter a plain one. Errors: Errc::Malformed for a quote that is not closed, or an
// invisible character in the command or in an unquoted path.
Result<std::vector<std::string>> splitWords(std::string_view line);

// The path as a word that splitWords() reads as it is; empty where it has a line break, which no line can
// hold.
std::string asWord(const std::string& path);

// The line with *** for what is secret in it: the proof of an identity, in addauth and in an ACL. Rather too
// much than too little: a command that is misspelt may carry one as well.
std::string withoutSecrets(std::string_view line);
// Whether a list of lines that outlives the shell may hold it: it has no secret, and does not begin with a
// blank, by which one says that it is not to be kept.
bool mayBeKept(std::string_view line);

// The line as a file may hold it: one of create or set ends behind its path, since what follows is a value.
// A line of find ends after -value or -grep. The result is empty for a line that does not begin with a
// command, because it may be a part of a value.
std::string withoutValues(std::string_view line);

// What stands before the cursor: how many words are complete, and the beginning of the one that is being
// written.
struct Unfinished {
    std::vector<std::string> before;
    std::string stem;      // It has no quotes or escapes.
    std::size_t start = 0; // The position of the unfinished word in the line.
};
Unfinished unfinishedWord(std::string_view line);

} // namespace zk::shell
