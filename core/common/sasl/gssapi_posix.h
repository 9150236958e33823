// The part of GSSAPI's C interface (RFC 2744) that Linux and macOS share. This header is private to the
// module, and the files that include it are not part of a unity build. The functions may be called on any
// thread.
#pragma once

#include "sasl/kerberos.h"
#include "sasl/library_posix.h"

#include <gssapi/gssapi.h>
#include <krb5.h>

#include <memory>
#include <type_traits>

// Apple marks the functions in these headers as deprecated. Only their types are used here, and the
// functions are loaded from GSS.framework, which has the same interface.
#if defined(__APPLE__)
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#endif

namespace zk::sasl::gss {

// These handles release themselves.
using Name = std::shared_ptr<std::remove_pointer_t<gss_name_t>>;
using Credentials = std::shared_ptr<std::remove_pointer_t<gss_cred_id_t>>;

// Returns a set of mechanisms that contains only Kerberos. It must not be changed or released.
gss_OID_set onlyKerberos();

// Succeeds if the library is loaded. All functions below require that.
Result<void> load();

// Returns the kind of error that an error code of Kerberos stands for. `side` is GSS_C_INITIATE or
// GSS_C_ACCEPT.
Errc kindOf(krb5_error_code code, gss_cred_usage_t side);
// Returns the library's message for a call that has just failed on this thread.
std::string describe(OM_uint32 major, OM_uint32 minor);
// Returns the name of a principal, or null for an empty text.
Result<Name> importName(const std::string& principal);
// Takes ownership of credentials. `source` is kept alive as long as they are.
Credentials ownCredentials(gss_cred_id_t credentials, std::shared_ptr<const void> source = nullptr);

// These create the client's and the server's context. For both, `server` is the principal of the service.
Result<std::unique_ptr<KerberosContext>> initiator(Credentials credentials, const std::string& server);
std::unique_ptr<KerberosContext> acceptor(Credentials credentials, const std::string& server);

// Returns the error for a server's login that names no keytab.
Error keyTabRequired();
// Returns the error for a keytab that the library cannot read.
Error unusableKeyTab(const std::string& file, std::string_view cause);

} // namespace zk::sasl::gss
