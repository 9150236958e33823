// Keytabs and ticket caches, through MIT's libkrb5. GSSAPI itself cannot inspect or renew tickets. This
// header is private to the module and its tests. The functions block, and may be called on any thread.
#pragma once

#include "sasl/exchange.h"

#include <cstdint>
#include <vector>

namespace zk::sasl::krb5 {

// The ticket-granting ticket in a cache.
struct Ticket {
    std::string cache;  // The name includes the cache's type, as in "FILE:/tmp/krb5cc_1000".
    std::string client; // The client's principal includes its realm.
    // Times are seconds since 1970 by the KDC's clock. All but `now` are 0 if there are only service tickets.
    std::int64_t start = 0, end = 0, renewUntil = 0, now = 0;
};

// Returns the full name of the principal if the keytab has a key for it, or the keytab's first principal if
// `principal` is empty. Fails with Errc::WrongPrincipal if there is no key, and with Errc::NoTicket if the
// file cannot be read.
Result<std::string> findKey(const std::string& keyTab, const std::string& principal);
// Returns the principal's ticket, even if it has expired. Empty arguments stand for the defaults.
Result<Ticket> findTicket(const std::string& cache, const std::string& principal);
// Gets a ticket from the KDC, and returns the name of a new cache in memory that contains it.
Result<std::string> obtainTicket(const std::string& keyTab, const std::string& principal);
// Deletes a cache that obtainTicket() has created.
void destroyCache(const std::string& cache);
// Renews the ticket and replaces the contents of its cache, as `kinit -R` does. Returns false on failure.
bool renewTicket(const Ticket& ticket);
// Returns the realm that krb5.conf assigns to the host, or an empty string.
std::string realmOfHost(const std::string& host);

} // namespace zk::sasl::krb5
