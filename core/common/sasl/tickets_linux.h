// Keeps the Kerberos tickets for outgoing connections valid. The state is shared by the whole process. This
// header is private to the module and its tests. The functions block, and may be called on any thread.
//
// A ticket is due once 80% of its lifetime has passed, as in Apache's Login, or if it has at most two minutes
// left. A keytab's ticket is kept in memory, and the next login obtains a new one if it is due. A ticket in
// the user's cache can be renewed only while it is valid, so a background thread watches that cache.
#pragma once

#include "sasl/krb5_linux.h"

namespace zk::sasl::krb5 {

// The process remembers the tickets of at most this many keytabs, and watches at most this many caches.
// Logins beyond the limit still work.
inline constexpr std::size_t kRememberedLimit = 64;

// Returns a ticket for a login. Its cache exists at least as long as the pointer does.
Result<std::shared_ptr<const Ticket>> ticketFor(const SaslLogin& login);

// Renews the due tickets in all caches that ticketFor() has used, and forgets the caches whose tickets can no
// longer be renewed. The background thread calls it twice a minute.
void renewWatchedTickets();

} // namespace zk::sasl::krb5
