#include "sasl/krb5_linux.h"

#include "base/join.h"
#include "sasl/gssapi_posix.h"
#include "sasl/mechanism.h"

#include <algorithm>
#include <functional>

namespace zk::sasl::krb5 {

namespace {

using gss::Handle;
using Code = std::int32_t;

// These have the layout of the structures in krb5.h, which is part of the ABI of libkrb5.so.3.
struct Data {
    Code magic;
    unsigned length;
    char* bytes;
};
struct KeyBlock {
    Code magic, type;
    unsigned length;
    unsigned char* bytes;
};
struct Creds {
    Code magic;
    Handle client, server;
    KeyBlock key;
    std::uint32_t authTime, startTime, endTime, renewUntil;
    unsigned isUserToUser;
    std::int32_t flags;
    void* addresses;
    Data ticket, secondTicket;
    void* authorization;
};
struct KeyTabEntry {
    Code magic;
    Handle principal;
    std::uint32_t timestamp;
    unsigned version;
    KeyBlock key;
};
constexpr std::int32_t kRenewableFlag = 0x00800000;

// The first parameter is always the context. libkrb5 is found as a dependency of the GSSAPI library.
struct Functions : gss::Library {
    Code (*initContext)(Handle*) = find("krb5_init_context");
    void (*freeContext)(Handle) = find("krb5_free_context");
    const char* (*errorMessage)(Handle, Code) = find("krb5_get_error_message");
    void (*freeErrorMessage)(Handle, const char*) = find("krb5_free_error_message");
    Code (*timeOfDay)(Handle, std::uint32_t*) = find("krb5_timeofday");
    Code (*hostRealm)(Handle, const char*, char***) = find("krb5_get_host_realm");
    Code (*freeHostRealm)(Handle, char**) = find("krb5_free_host_realm");
    Code (*parseName)(Handle, const char*, Handle*) = find("krb5_parse_name");
    Code (*unparseName)(Handle, Handle, char**) = find("krb5_unparse_name");
    void (*freeUnparsedName)(Handle, char*) = find("krb5_free_unparsed_name");
    void (*freePrincipal)(Handle, Handle) = find("krb5_free_principal");
    void (*freeString)(Handle, char*) = find("krb5_free_string");
    void (*freeCreds)(Handle, Creds*) = find("krb5_free_cred_contents");

    Code (*openKeyTab)(Handle, const char*, Handle*) = find("krb5_kt_resolve");
    Code (*closeKeyTab)(Handle, Handle) = find("krb5_kt_close");
    Code (*startEntries)(Handle, Handle, Handle* cursor) = find("krb5_kt_start_seq_get");
    Code (*nextEntry)(Handle, Handle, KeyTabEntry*, Handle* cursor) = find("krb5_kt_next_entry");
    Code (*endEntries)(Handle, Handle, Handle* cursor) = find("krb5_kt_end_seq_get");
    Code (*freeEntry)(Handle, KeyTabEntry*) = find("krb5_free_keytab_entry_contents");

    Code (*defaultCache)(Handle, Handle*) = find("krb5_cc_default");
    Code (*openCache)(Handle, const char*, Handle*) = find("krb5_cc_resolve");
    Code (*matchCache)(Handle, Handle client, Handle*) = find("krb5_cc_cache_match");
    Code (*newCache)(Handle, const char* type, const char*, Handle*) = find("krb5_cc_new_unique");
    Code (*closeCache)(Handle, Handle) = find("krb5_cc_close");
    Code (*destroyCache)(Handle, Handle) = find("krb5_cc_destroy");
    Code (*moveCache)(Handle, Handle from, Handle to) = find("krb5_cc_move");
    Code (*cacheName)(Handle, Handle, char**) = find("krb5_cc_get_full_name");
    Code (*cacheClient)(Handle, Handle, Handle*) = find("krb5_cc_get_principal");
    Code (*initializeCache)(Handle, Handle, Handle client) = find("krb5_cc_initialize");
    Code (*store)(Handle, Handle, Creds*) = find("krb5_cc_store_cred");
    Code (*retrieve)(Handle, Handle, std::int32_t, Creds* wanted, Creds*) = find("krb5_cc_retrieve_cred");

    Code (*obtain)(Handle, Creds*, Handle client, Handle keyTab, std::int32_t, const char*,
                   void*) = find("krb5_get_init_creds_keytab");
    Code (*renew)(Handle, Creds*, Handle client, Handle cache, const char*) = find("krb5_get_renewed_creds");
};

// Never destroyed, because a background thread may still use it while the process exits.
const Functions& api() {
    static const auto* const table = new Functions;
    return *table;
}

// A library context for one operation. It releases the objects that were opened in it. After the first
// failure, call() does nothing, so a sequence of calls needs only one check at its end.
class Operation {
  public:
    Operation() {
        if (api().check()) code_ = api().initContext(&context_);
        if (code_ != 0) cause_ = messageOf(code_);
    }
    ~Operation() {
        std::for_each(releases_.rbegin(), releases_.rend(), [](const auto& release) { release(); });
        if (context_ != nullptr) api().freeContext(context_);
    }
    Operation(const Operation&) = delete;
    Operation& operator=(const Operation&) = delete;

    bool ok() const { return context_ != nullptr && code_ == 0; }
    Handle context() const { return context_; }
    Errc kind() const { return gss::kindOf(code_, gss::Initiate); }
    const std::string& cause() const { return cause_; }
    // Fails if the library or its configuration cannot be loaded.
    Result<void> started() const {
        if (context_ != nullptr) return {};
        if (auto loaded = api().check(); !loaded) return loaded;
        return Error{Errc::Unavailable,
                     Core::tr("The Kerberos configuration cannot be loaded (%1). Check /etc/krb5.conf, or "
                              "the file that KRB5_CONFIG names.",
                              printable(cause_))};
    }

    template <class Function, class... Arguments>
    bool call(Function function, Arguments... arguments) {
        if (!ok()) return false;
        code_ = function(context_, arguments...);
        if (code_ != 0) cause_ = messageOf(code_);
        return code_ == 0;
    }
    // Calls a function whose last parameter receives a new object. Returns the object, or null.
    template <class Release, class Function, class... Arguments>
    Handle open(Release release, Function function, Arguments... arguments) {
        Handle object = nullptr;
        if (!call(function, arguments..., &object)) return nullptr;
        releases_.emplace_back([this, release, object] { release(context_, object); });
        return object;
    }
    // Returns empty credentials for the library to fill.
    Creds* creds() {
        const auto empty = std::make_shared<Creds>();
        if (ok()) releases_.emplace_back([this, empty] { api().freeCreds(context_, empty.get()); });
        return ok() ? empty.get() : nullptr;
    }

    Handle principal(const std::string& name) {
        return open(api().freePrincipal, api().parseName, name.c_str());
    }
    Handle keyTab(const std::string& file) {
        return open(api().closeKeyTab, api().openKeyTab, ("FILE:" + file).c_str());
    }
    Handle cache(const std::string& name) { return open(api().closeCache, api().openCache, name.c_str()); }
    std::string nameOfPrincipal(Handle object) {
        return text(api().unparseName, api().freeUnparsedName, object);
    }
    std::string nameOfCache(Handle object) { return text(api().cacheName, api().freeString, object); }

    // Returns a new cache in memory that holds the credentials, or null. The caller must release it.
    Handle cacheWith(Creds* contents) {
        Handle created = nullptr;
        if (!call(api().newCache, "MEMORY", nullptr, &created)) return nullptr;
        if (call(api().initializeCache, created, contents->client) && call(api().store, created, contents))
            return created;
        api().destroyCache(context_, created);
        return nullptr;
    }

  private:
    std::string text(Code (*get)(Handle, Handle, char**), void (*release)(Handle, char*), Handle object) {
        char* characters = nullptr;
        if (!call(get, object, &characters)) return {};
        std::string copy = characters;
        release(context_, characters);
        return copy;
    }
    std::string messageOf(Code code) const {
        const char* characters = api().errorMessage(context_, code);
        std::string copy = characters != nullptr ? characters : "";
        api().freeErrorMessage(context_, characters);
        return copy;
    }

    Handle context_ = nullptr;
    Code code_ = 0;
    std::string cause_;
    std::vector<std::function<void()>> releases_;
};

// Returns the principals in the order of their first keys. A damaged entry ends the list.
std::vector<std::string> principalsIn(Operation& operation, const std::string& file) {
    const Handle keyTab = operation.keyTab(file);
    Handle cursor = nullptr;
    if (!operation.call(api().startEntries, keyTab, &cursor)) return {};
    std::vector<std::string> names;
    for (KeyTabEntry entry{}; api().nextEntry(operation.context(), keyTab, &entry, &cursor) == 0;) {
        std::string name = operation.nameOfPrincipal(entry.principal);
        api().freeEntry(operation.context(), &entry);
        if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(std::move(name));
    }
    api().endEntries(operation.context(), keyTab, &cursor);
    return names;
}

} // namespace

Result<std::string> findKey(const std::string& keyTab, const std::string& principal) {
    Operation operation;
    if (const auto started = operation.started(); !started) return started.error();
    const auto names = principalsIn(operation, keyTab);
    if (!operation.ok()) return gss::unusableKeyTab(keyTab, operation.cause());
    if (names.empty())
        return Error{Errc::NoTicket, Core::tr("The keytab %1 contains no keys. Export it again.", keyTab)};
    if (principal.empty()) return names.front();
    std::string wanted = operation.nameOfPrincipal(operation.principal(principal));
    if (std::find(names.begin(), names.end(), wanted) != names.end()) return wanted;
    return Error{Errc::WrongPrincipal,
                 Core::tr("The keytab %1 has no key for %2. Use one of its principals: %3", keyTab,
                          printable(wanted.empty() ? principal : wanted), printable(joinWith(names, ", ")))};
}

Result<Ticket> findTicket(const std::string& cache, const std::string& principal) {
    Operation operation;
    if (const auto started = operation.started(); !started) return started.error();
    const Handle wanted = principal.empty() ? nullptr : operation.principal(principal);
    const Handle opened = !cache.empty()      ? operation.cache(cache)
                          : wanted != nullptr ? operation.open(api().closeCache, api().matchCache, wanted)
                                              : operation.open(api().closeCache, api().defaultCache);
    Creds pattern{};
    pattern.client = operation.open(api().freePrincipal, api().cacheClient, opened);
    Ticket ticket;
    ticket.cache = operation.nameOfCache(opened);
    ticket.client = operation.nameOfPrincipal(pattern.client);
    std::uint32_t now = 0; // Reading the cache has applied the offset to the KDC's clock.
    if (!operation.call(api().timeOfDay, &now)) return kerberosError(Errc::NoTicket, {}, operation.cause());
    ticket.now = now;
    if (wanted != nullptr && operation.nameOfPrincipal(wanted) != ticket.client)
        return Error{Errc::NoTicket,
                     Core::tr("The ticket cache %1 belongs to %2, not to %3. Run kinit for that principal.",
                              ticket.cache, printable(ticket.client), printable(principal))};
    const std::string realm = ticket.client.substr(ticket.client.rfind('@') + 1);
    pattern.server = operation.principal("krbtgt/" + realm + "@" + realm);
    Creds* const found = operation.creds();
    if (!operation.call(api().retrieve, opened, 0, &pattern, found)) return ticket;
    ticket.start = found->startTime != 0 ? found->startTime : found->authTime;
    ticket.end = found->endTime;
    ticket.renewUntil = (found->flags & kRenewableFlag) != 0 ? found->renewUntil : 0;
    return ticket;
}

Result<std::string> obtainTicket(const std::string& keyTab, const std::string& principal) {
    Operation operation;
    if (const auto started = operation.started(); !started) return started.error();
    const Handle client = operation.principal(principal);
    const Handle keys = operation.keyTab(keyTab);
    Creds* const obtained = operation.creds();
    operation.call(api().obtain, obtained, client, keys, 0, nullptr, nullptr);
    if (const Handle cache = operation.cacheWith(obtained)) {
        std::string name = operation.nameOfCache(cache);
        // A cache in memory outlives its handle.
        (operation.ok() ? api().closeCache : api().destroyCache)(operation.context(), cache);
        if (operation.ok()) return name;
    }
    if (operation.kind() == Errc::KdcUnreachable || operation.kind() == Errc::ClockSkew)
        return kerberosError(operation.kind(), {}, operation.cause());
    return Error{Errc::NoTicket,
                 Core::tr("The KDC did not accept the key of %1 from the keytab %2 (%3). "
                          "Check that the principal exists and that the keytab is up to date.",
                          printable(principal), keyTab, printable(operation.cause()))};
}

void destroyCache(const std::string& cache) {
    Operation operation;
    Handle opened = nullptr;
    if (operation.call(api().openCache, cache.c_str(), &opened)) operation.call(api().destroyCache, opened);
}

bool renewTicket(const Ticket& ticket) {
    Operation operation;
    const Handle cache = operation.cache(ticket.cache);
    const Handle client = operation.principal(ticket.client);
    Creds* const renewed = operation.creds();
    if (!operation.call(api().renew, renewed, client, cache, nullptr)) return false;
    // The user may have run kinit or kdestroy while the KDC was responding.
    const auto current = findTicket(ticket.cache, ticket.client);
    if (!current || current->end != ticket.end) return false;
    const Handle replacement = operation.cacheWith(renewed);
    if (replacement == nullptr) return false;
    if (operation.call(api().moveCache, replacement, cache)) return true; // This has destroyed the source.
    api().destroyCache(operation.context(), replacement);
    return false;
}

std::string realmOfHost(const std::string& host) {
    Operation operation;
    char** realms = nullptr;
    if (!operation.call(api().hostRealm, host.c_str(), &realms)) return {};
    std::string realm = realms[0] != nullptr ? realms[0] : "";
    api().freeHostRealm(operation.context(), realms);
    return realm;
}

} // namespace zk::sasl::krb5
