// Loads the system's Kerberos library on first use, so that the programs also start without it. The library
// is never unloaded. This header is private to the module and its tests.
#pragma once

#include "base/result.h"

#include <string>
#include <type_traits>

// Declares `member` in a table of functions. It points to the library's `function`, with the type that the
// library's header gives it.
// NOLINTNEXTLINE(bugprone-macro-parentheses): `member` is the name of a declaration.
#define ZK_LIBRARY_FUNCTION(member, function) std::add_pointer_t<decltype(function)> member = find(#function)

namespace zk::sasl::gss {

// The name of the library for dlopen(), which kerberos_SYSTEM.cpp defines.
extern const char* const kLibraryFile;

// The base of a table of functions from a library. A table may be used on any thread.
class Library {
  public:
    explicit Library(const char* file = kLibraryFile);
    // Fails with Errc::Unavailable if the library or one of the functions is missing.
    Result<void> check() const;

  protected:
    struct Symbol {
        void* address;
        template <class Function>
        operator Function*() const {
            return reinterpret_cast<Function*>(address);
        }
    };
    Symbol find(const char* name);

  private:
    void* library_;
    std::string problem_;
};

} // namespace zk::sasl::gss
