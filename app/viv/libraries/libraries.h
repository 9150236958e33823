// Loads OpenSSL, SQLite, libedit and libyaml on their first call, because many servers never use them.
//
// This works on x86-64 Linux, where the build replaces each library function that viv calls with a stub (see
// stubs.cpp.in). A stub throws std::runtime_error if its library cannot be loaded. Other builds link the
// libraries as usual, and these functions do nothing.
#pragma once

namespace zk::viv {

// Loads the libraries now. Throws std::runtime_error if a library or one of its functions is missing.
void loadLibraries();

// Fails as loadLibraries() does, but tries the libraries in a child process, so that they use no memory in
// this one. It must be called before any thread is started.
void checkLibraries();

} // namespace zk::viv
