// Imports the core's modules `syntax` and `lines` into the console's namespace, with texts in the user's
// language. The functions may be called on any thread.
#pragma once

#include "lines/line_diff.h"
#include "syntax/check.h"
#include "ui/bridge/text.h"

namespace viv {

using namespace zk::lines;
using zk::syntax::Fault;
using zk::syntax::Layout;
using zk::syntax::longestLineOf;
using zk::syntax::Syntax;
using zk::syntax::syntaxOf;

// Returns a message such as "Line 3, column 7: A value is missing here."
inline QString sentenceOf(const Fault& fault) {
    return fromCore(zk::syntax::describe(fault));
}

// Returns a name such as "JSON" or "plain text".
inline QString nameOf(Syntax syntax) {
    return fromCore(zk::syntax::displayName(syntax));
}

} // namespace viv
