// The one check of a value before it is written. Save, Create, reviews and the shell all call it. The
// functions may block, and may be called on any thread.
#pragma once

#include "base/bytes.h"
#include "syntax/check.h"
#include "values/content.h"

namespace zk::values {

// Something that is probably wrong with a new value, and was not wrong with the old one.
struct ValueProblem {
    enum class Kind {
        Mask,     // It has the mask in place of a secret.
        Replicas, // It lacks a replica of a Solr collection; see plan/replica_loss.h.
        Conflict, // It has Git's conflict markers.
        Syntax,   // It is not valid in the syntax of the znode's name or old value.
        Empty,    // It is empty, but the old value had settings.
        Encoding, // It is stored in another encoding or compression than its application may expect.
    };

    Kind kind;
    Sentence message;                        // For example, "The new value is not valid JSON. Line 1, ...".
    std::optional<syntax::Fault> fault = {}; // It is set for Kind::Syntax.
};

// Both values as the editor shows them, and the syntax in which it reads them. With these texts, the position
// of a fault is the one on the screen.
struct EditedText {
    std::string_view before, after;
    syntax::Syntax syntax = syntax::Syntax::Plain;
    bool keepsEncoding =
        false; // True if the editor has encoded the new text in the way that it read the old one.
};

// Returns the number of the first line that has the mask in place of a secret, and is not a line of `before`.
std::optional<std::size_t> firstNewMask(std::string_view before, std::string_view after);

// Returns the problems in the order of their kinds. `before` is null for a new znode. The syntax of a
// compressed value that cannot be decoded is not checked.
std::vector<ValueProblem> problemsOfValue(const std::string& path, const Buffer* before, const Buffer& after,
                                          const Decode& decode, const std::optional<EditedText>& edited = {});

// Returns the message of the first of those problems, or an empty sentence. It ignores Kind::Replicas,
// because plans and the shell also ask the server whether Solr is running.
Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after, const Decode& decode);

} // namespace zk::values
