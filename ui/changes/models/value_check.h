// Applies the check in values/validity.h to what the console is about to write. GUI thread only, except where
// noted.
#pragma once

#include "plan/producers.h"
#include "ui/bridge/session.h"
#include "ui/value/models/value_display.h"
#include "values/validity.h"

namespace viv {

// Returns the check for plan::PlanningOptions. It decodes the values as the session's editor does, and may be
// called on any thread.
zk::plan::ValueCheck valueCheckFor(Session& session);

using zk::values::ValueProblem;

// The next two functions return the first problem other than a mask, for which confirmIfMasked() has its own
// question. They may be called on any thread.

// Checks the value of a znode that is about to be created.
std::optional<ValueProblem> problemOfNewValue(const std::string& path, const zk::Buffer& bytes);
// Checks an edit that replaces `base` with `bytes`. It may have been typed into `document` as text or in hex,
// or loaded from a file. `typed` is null if nothing has been typed.
std::optional<ValueProblem> problemOfEdit(const std::string& path, const ValueDocument& document,
                                          const std::string* typed, const zk::Buffer& base,
                                          const zk::Buffer& bytes, const ValueDecoder& decoder);

// Returns the message for a Save that was refused because of this problem. `syntax` is that of the editor.
QString notSavedText(const ValueProblem& problem, Syntax syntax);

} // namespace viv
