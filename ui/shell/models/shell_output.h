// Masks the secrets in the output of the Shell panel. The functions may be called on any thread, and can take
// long for a large value.
#pragma once

#include <QString>

#include <functional>
#include <string>

#include "shell/run.h"

namespace viv {

class ValueDocument;

// The text that the panel prints. `text` is null if there is no output.
struct ShellOutput {
    QString text;
    QString revealed = {}; // If `secrets` is not 0, this is the text with its secrets.
    std::size_t secrets = 0;
};

// Cuts a text to what the panel can show. It is applied after masking, because a part of a secret may not be
// recognisable.
using Shorten = QString (*)(std::string_view text);

// Returns the output for a text that is the value of the znode at `path`, or a server's response if the path
// is empty.
ShellOutput maskedOutput(std::string_view path, std::string_view text, Shorten shorten);

// Returns the output of a command. If it shows a secret in another form than the text of one value, as a hex
// dump or an export does, all of it is masked.
ShellOutput maskedOutput(const zk::shell::Outcome& outcome,
                         const std::function<ValueDocument(const zk::Buffer&, std::string_view)>& decode,
                         Shorten shorten);

} // namespace viv
