// Lets viv decode a value in a child process of the console, so that the server never loads the codecs'
// libraries. The functions block, and may be called on any thread.
//
// The child prints the version of the protocol, reads the path and the bytes, and prints the text. If it
// exits with status 1, that text is an error message. Each field is one line: a colon followed by Base64.
#pragma once

#include "base/result.h"

#include <functional>
#include <optional>
#include <string>

namespace zk::launch {

using Decode = std::function<Result<std::string>(const std::string& path, const std::string& bytes)>;

// Returns a function that runs the console in this program's directory, or null if there is no console.
Decode consoleDecoder();

// If consoleDecoder() has started this process, serves its request and returns the exit status.
std::optional<int> serveAsDecoder(int argc, char** argv, const Decode& decode);

} // namespace zk::launch
