#include "sasl/gssapi_posix.h"

#include "sasl/mechanism.h"
#include "sasl/names.h"

#include <dlfcn.h>

namespace zk::sasl::gss {

namespace {

struct Functions : Library {
    Status (*importName)(Status*, const Bytes*, const Oid*, Handle*) = find("gss_import_name");
    Status (*canonicalizeName)(Status*, Handle, const Oid*, Handle*) = find("gss_canonicalize_name");
    Status (*displayName)(Status*, Handle, Bytes*, Oid**) = find("gss_display_name");
    Status (*displayStatus)(Status*, Status, int, const Oid*, Status*, Bytes*) = find("gss_display_status");
    Status (*initContext)(Status*, Handle credentials, Handle* context, Handle server, const Oid* mechanism,
                          Status flags, Status lifetime, void* bindings, const Bytes* in, Oid**, Bytes* out,
                          Status* grantedFlags, Status*) = find("gss_init_sec_context");
    Status (*acceptContext)(Status*, Handle* context, Handle credentials, const Bytes* in, void* bindings,
                            Handle* client, Oid**, Bytes* out, Status*, Status*,
                            Handle* delegated) = find("gss_accept_sec_context");
    Status (*wrap)(Status*, Handle, int encrypt, Status, const Bytes* in, int*,
                   Bytes* out) = find("gss_wrap");
    Status (*unwrap)(Status*, Handle, const Bytes* in, Bytes* out, int*, Status*) = find("gss_unwrap");
    Status (*deleteContext)(Status*, Handle*, Bytes*) = find("gss_delete_sec_context");
    Status (*releaseBuffer)(Status*, Bytes*) = find("gss_release_buffer");
    Status (*releaseName)(Status*, Handle*) = find("gss_release_name");
    Status (*releaseCredentials)(Status*, Handle*) = find("gss_release_cred");
};

// Never destroyed, because a background thread may still use it while the process exits.
const Functions& functions() {
    static const auto* const table = new Functions;
    return *table;
}

constexpr Oid kPrincipalName{10, "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02\x01"};
constexpr Status kMutualFlag = 2, kSequenceFlag = 8, kIntegrityFlag = 32;
constexpr Status kContinueNeeded = 1;
constexpr Status kNoCredentials = 7 << 16, kDefectiveToken = 9 << 16, kCredentialsExpired = 11 << 16;

constexpr Status errorOf(Status major) {
    return major & 0xFFFF0000;
}

// MIT Kerberos replaces a minor status of 0 with a number of its own, starting at 100001.
constexpr bool hasDetail(Status minor) {
    return minor != 0 && minor / 1000 != 100;
}

// Copies and releases a buffer that the library has filled.
std::string take(Bytes& bytes) {
    std::string copy;
    if (bytes.length > 0) copy.assign(static_cast<const char*>(bytes.value), bytes.length);
    Status ignored = 0;
    functions().releaseBuffer(&ignored, &bytes);
    return copy;
}

// Returns the text of a name that the library has created, and releases the name.
std::string takeName(Handle name) {
    if (name == nullptr) return {};
    Status ignored = 0;
    Bytes text;
    functions().displayName(&ignored, name, &text, nullptr);
    functions().releaseName(&ignored, &name);
    return take(text);
}

class Context final : public KerberosContext {
  public:
    // `serverName` is null for an acceptor.
    Context(Owned credentials, Owned serverName, std::string server)
        : credentials_(std::move(credentials)), serverName_(std::move(serverName)),
          server_(std::move(server)) {}
    ~Context() override {
        Status ignored = 0;
        if (context_ != nullptr) functions().deleteContext(&ignored, &context_, nullptr);
    }
    Context(const Context&) = delete;
    Context& operator=(const Context&) = delete;

    Result<std::string> establish(std::string_view token) override {
        const Bytes in{token.size(), token.data()};
        return serverName_ ? initiate(in) : accept(in);
    }
    bool isEstablished() const override { return established_; }
    std::string client() const override { return client_; }

    Result<std::string> wrap(std::string_view message) override {
        const Bytes in{message.size(), message.data()};
        Bytes out;
        Status minor = 0;
        const Status major = functions().wrap(&minor, context_, 0, 0, &in, nullptr, &out);
        if (errorOf(major) != 0) return kerberosError(Errc::Rejected, server_, describe(major, minor));
        return take(out);
    }
    Result<std::string> unwrap(std::string_view token) override {
        const std::string copy(token); // Some libraries rearrange the token in place.
        const Bytes in{copy.size(), copy.data()};
        Bytes out;
        Status minor = 0;
        const Status major = functions().unwrap(&minor, context_, &in, &out, nullptr, nullptr);
        std::string message = take(out);
        if (errorOf(major) != 0) return kerberosError(Errc::Malformed, server_, describe(major, minor));
        return message;
    }

  private:
    Result<std::string> initiate(const Bytes& in) {
        const bool isFirst = context_ == nullptr;
        Bytes out;
        Status minor = 0, granted = 0;
        const Status major = functions().initContext(&minor, credentials_.get(), &context_, serverName_.get(),
                                                     &kKerberos, kMutualFlag | kSequenceFlag | kIntegrityFlag,
                                                     0, nullptr, &in, nullptr, &out, &granted, nullptr);
        std::string token = take(out);
        if (errorOf(major) != 0) {
            Errc kind = isFirst ? kindOf(static_cast<std::int32_t>(minor), Initiate) : Errc::ServerNotProven;
            const bool noTicket = errorOf(major) == kNoCredentials || errorOf(major) == kCredentialsExpired;
            if (kind == Errc::Rejected && noTicket) kind = Errc::NoTicket;
            return kerberosError(kind, server_, describe(major, minor));
        }
        if ((major & kContinueNeeded) != 0) return token;
        if ((granted & kMutualFlag) == 0)
            return kerberosError(Errc::ServerNotProven, server_, "GSS_C_MUTUAL_FLAG");
        established_ = true;
        return token;
    }

    Result<std::string> accept(const Bytes& in) {
        Bytes out;
        Handle name = nullptr;
        Status minor = 0;
        const Status major = functions().acceptContext(&minor, &context_, credentials_.get(), &in, nullptr,
                                                       &name, nullptr, &out, nullptr, nullptr, nullptr);
        const std::string cause = errorOf(major) != 0 ? describe(major, minor) : std::string();
        std::string token = take(out);
        client_ = takeName(name);
        if (errorOf(major) != 0) return refusal(major, minor, cause);
        established_ = major == 0 && !client_.empty();
        return token;
    }

    Error refusal(Status major, Status minor, const std::string& cause) const {
        // MIT Kerberos gives no detail for a token that it cannot decode.
        const bool isGarbled = errorOf(major) == kDefectiveToken || !hasDetail(minor);
        const Errc kind = isGarbled ? Errc::Malformed : kindOf(static_cast<std::int32_t>(minor), Accept);
        if (kind == Errc::WrongPrincipal)
            return Error{kind, Core::tr("The client's ticket does not match the key of %1 (%2). Check the "
                                        "service principal that the client uses, and that the server's "
                                        "keytab is up to date.",
                                        server_, printable(cause))};
        // The advice for the other kinds is meant for a client.
        return kerberosError(kind == Errc::ClockSkew || kind == Errc::Malformed ? kind : Errc::Rejected,
                             server_, cause);
    }

    Owned credentials_, serverName_;
    std::string server_, client_;
    Handle context_ = nullptr;
    bool established_ = false;
};

} // namespace

Library::Library(const char* file) : library_(dlopen(file, RTLD_NOW | RTLD_LOCAL)) {
    if (library_ != nullptr) return;
    const char* cause = dlerror();
    problem_ = cause != nullptr ? cause : file;
}

Library::Symbol Library::find(const char* name) {
    void* const address = library_ != nullptr ? dlsym(library_, name) : nullptr;
    if (address == nullptr && problem_.empty()) problem_ = std::string("undefined symbol: ") + name;
    return {address};
}

Result<void> Library::check() const {
    if (problem_.empty()) return {};
    return Error{Errc::Unavailable,
                 Core::tr("The Kerberos library cannot be loaded (%1). Install MIT Kerberos, which is "
                          "libgssapi-krb5-2 on Debian and krb5-libs on Fedora, and start the program again.",
                          problem_)};
}

Result<void> load() {
    return functions().check();
}

Errc kindOf(std::int32_t code, Usage side) {
    // The numbers up to 127 are those of RFC 4120. MIT Kerberos and Heimdal share the others too.
    constexpr std::int64_t first = -1765328384;
    switch (code - first) {
    case 1:   // KDC_ERR_NAME_EXP
    case 6:   // KDC_ERR_C_PRINCIPAL_UNKNOWN
    case 18:  // KDC_ERR_CLIENT_REVOKED
    case 20:  // KDC_ERR_TGT_REVOKED
    case 23:  // KDC_ERR_KEY_EXPIRED
    case 24:  // KDC_ERR_PREAUTH_FAILED
    case 32:  // KRB_AP_ERR_TKT_EXPIRED
    case 141: // KRB5_CC_NOTFOUND
    case 195: // KRB5_FCC_NOFILE
        return Errc::NoTicket;
    case 2: // KDC_ERR_SERVICE_EXP
    case 7: // KDC_ERR_S_PRINCIPAL_UNKNOWN
        return Errc::WrongPrincipal;
    case 31:  // KRB_AP_ERR_BAD_INTEGRITY
    case 35:  // KRB_AP_ERR_NOT_US
    case 44:  // KRB_AP_ERR_BADKEYVER
    case 45:  // KRB_AP_ERR_NOKEY
    case 144: // KRB5KRB_AP_WRONG_PRINC
    case 181: // KRB5_KT_NOTFOUND
        // A client gets these if the KDC cannot decrypt its ticket-granting ticket.
        return side == Accept ? Errc::WrongPrincipal : Errc::NoTicket;
    case 33:  // KRB_AP_ERR_TKT_NYV
    case 37:  // KRB_AP_ERR_SKEW
    case 148: // KRB5_KDCREP_SKEW
        return Errc::ClockSkew;
    case 29:  // KDC_ERR_SVC_UNAVAILABLE
    case 154: // KRB5_REALM_UNKNOWN, which is also the result of a failed DNS lookup.
    case 156: // KRB5_KDC_UNREACH
    case 220: // KRB5_REALM_CANT_RESOLVE
        return Errc::KdcUnreachable;
    default: return Errc::Rejected;
    }
}

std::string describe(Status major, Status minor) {
    const auto message = [](Status code, int type) {
        Status ignored = 0, more = 0;
        Bytes text;
        functions().displayStatus(&ignored, code, type, &kKerberos, &more, &text);
        std::string words = take(text);
        if (words.ends_with('\0')) words.pop_back();
        return words;
    };
    const std::string specific = hasDetail(minor) ? message(minor, 2) : std::string();
    return specific.empty() ? message(major, 1) : specific;
}

Result<Owned> importName(const std::string& principal) {
    if (principal.empty()) return Owned();
    const Bytes text{principal.size(), principal.data()};
    Handle name = nullptr;
    Status minor = 0;
    const Status major = functions().importName(&minor, &text, &kPrincipalName, &name);
    if (errorOf(major) != 0) return kerberosError(Errc::Rejected, principal, describe(major, minor));
    return Owned(name, [](Handle unused) {
        Status ignored = 0;
        functions().releaseName(&ignored, &unused);
    });
}

Owned ownCredentials(Handle credentials, std::shared_ptr<const void> source) {
    return Owned(credentials, [source = std::move(source)](Handle unused) {
        Status ignored = 0;
        functions().releaseCredentials(&ignored, &unused);
    });
}

Result<std::unique_ptr<KerberosContext>> initiator(Owned credentials, const std::string& server) {
    const auto name = importName(server);
    if (!name) return name.error();
    return std::unique_ptr<KerberosContext>(std::make_unique<Context>(std::move(credentials), *name, server));
}

std::unique_ptr<KerberosContext> acceptor(Owned credentials, const std::string& server) {
    return std::make_unique<Context>(std::move(credentials), nullptr, server);
}

Error keyTabRequired() {
    return Error{Errc::NoTicket, Core::tr("A server needs a keytab to accept Kerberos tickets. Set "
                                          "useKeyTab=true and keyTab in its JAAS section.")};
}

Error unusableKeyTab(const std::string& file, std::string_view cause) {
    return Error{Errc::NoTicket, Core::tr("The keytab %1 cannot be used (%2). Check the path, and that this "
                                          "user may read the file.",
                                          file, printable(cause))};
}

} // namespace zk::sasl::gss

// The library completes a name that has no realm with the default realm.
std::string zk::sasl::defaultRealm() {
    if (!gss::load()) return {};
    const auto name = gss::importName("user");
    if (!name) return {};
    gss::Status ignored = 0;
    gss::Handle full = nullptr;
    gss::functions().canonicalizeName(&ignored, name->get(), &gss::kKerberos, &full);
    const auto principal = parsePrincipal(gss::takeName(full));
    return principal ? principal->realm : std::string();
}
