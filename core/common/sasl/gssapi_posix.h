// The part of GSSAPI's C interface (RFC 2744) that Linux and macOS share. The library is loaded on first use,
// and never unloaded. This header is private to the module and its tests. The functions may be called on any
// thread.
#pragma once

#include "sasl/kerberos.h"

#include <cstdint>

namespace zk::sasl::gss {

// The name of the library for dlopen(), which kerberos_SYSTEM.cpp defines.
extern const char* const kLibraryFile;

// The base of a table of functions from a library.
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

using Status = std::uint32_t;
using Handle = void*;                // A name, credentials or a context.
using Owned = std::shared_ptr<void>; // A handle that releases itself.

#if defined(__APPLE__) && defined(__x86_64__) // Apple's headers pack these structs in the same way.
#pragma pack(push, 2)
#endif
struct Bytes {
    std::size_t length = 0;
    const void* value = nullptr;
};
struct Oid {
    std::uint32_t length;
    const void* elements;
};
struct OidSet {
    std::size_t count;
    const Oid* elements;
};
#if defined(__APPLE__) && defined(__x86_64__)
#pragma pack(pop)
#endif

inline constexpr Oid kKerberos{9, "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02"};
inline constexpr OidSet kOnlyKerberos{1, &kKerberos};
inline constexpr Status kIndefinite = 0xFFFFFFFF;
enum Usage { Initiate = 1, Accept = 2 };

// Succeeds if the library is loaded. All functions below require that.
Result<void> load();

// Returns the kind of error that an error code of Kerberos stands for on the given side.
Errc kindOf(std::int32_t code, Usage side);
// Returns the library's message for a call that has just failed on this thread.
std::string describe(Status major, Status minor);
// Returns the name of a principal, or null for an empty text.
Result<Owned> importName(const std::string& principal);
// Takes ownership of credentials. `source` is kept alive as long as they are.
Owned ownCredentials(Handle credentials, std::shared_ptr<const void> source = nullptr);

// These create the client's and the server's context. For both, `server` is the principal of the service.
Result<std::unique_ptr<KerberosContext>> initiator(Owned credentials, const std::string& server);
std::unique_ptr<KerberosContext> acceptor(Owned credentials, const std::string& server);

// Returns the error for a server's login that names no keytab.
Error keyTabRequired();
// Returns the error for a keytab that the library cannot read.
Error unusableKeyTab(const std::string& file, std::string_view cause);

} // namespace zk::sasl::gss
