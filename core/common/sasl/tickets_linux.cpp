#include "sasl/tickets_linux.h"

#include "sasl/mechanism.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <system_error>
#include <thread>

namespace zk::sasl::krb5 {

namespace {

using SharedTicket = std::shared_ptr<const Ticket>;

constexpr std::int64_t kSmallestMarginSeconds = 120;
constexpr std::chrono::seconds kWatchInterval{30}, kRetryInterval{20};

bool isValid(const Ticket& ticket) {
    return ticket.now < ticket.end;
}

bool isDue(const Ticket& ticket) {
    return ticket.end - ticket.now <= std::max((ticket.end - ticket.start) / 5, kSmallestMarginSeconds);
}

bool isRenewable(const Ticket& ticket) {
    return isValid(ticket) && ticket.renewUntil > ticket.end;
}

// Spaces out the attempts to replace a ticket that is still valid. If the KDC does not respond, one login
// waits for it, and the others use the old ticket.
class Attempts {
  public:
    bool mayStart() {
        const auto now = std::chrono::steady_clock::now();
        if (last_ && now - *last_ < kRetryInterval) return false;
        last_ = now;
        return true;
    }

  private:
    std::optional<std::chrono::steady_clock::time_point> last_;
};

// The mutex is never held while the library runs.
struct Remembered {
    struct FromKeyTab {
        SharedTicket ticket;
        Attempts attempts;
    };
    std::mutex mutex;
    std::map<std::pair<std::string, std::string>, FromKeyTab> keyTabs; // By file and principal.
    std::map<std::string, Attempts> caches;
    bool hasThread = false;
};

// Never destroyed, because a background thread may still use it while the process exits.
Remembered& remembered() {
    static auto* const state = new Remembered;
    return *state;
}

Result<SharedTicket> obtainShared(const std::string& keyTab, const std::string& principal) {
    const auto cache = obtainTicket(keyTab, principal);
    if (!cache) return cache.error();
    Ticket ticket;
    ticket.cache = *cache;
    ticket.client = principal;
    return SharedTicket(new Ticket(std::move(ticket)), [](const Ticket* unused) {
        destroyCache(unused->cache);
        delete unused;
    });
}

Result<SharedTicket> ticketFromKeyTab(const SaslLogin& login) {
    const auto principal = findKey(login.keyTab, login.principal);
    if (!principal)
        return Error{principal.error().code == Errc::Unavailable ? Errc::Unavailable : Errc::NoTicket,
                     principal.error().detail};
    Remembered& state = remembered();
    const std::pair key(login.keyTab, *principal);
    std::unique_lock lock(state.mutex);
    const auto known = state.keyTabs.find(key);
    SharedTicket old = known == state.keyTabs.end() ? nullptr : known->second.ticket;
    lock.unlock();

    const auto times = old ? findTicket(old->cache, {}) : Result<Ticket>(Ticket());
    const bool oldIsValid = times && isValid(*times);
    if (oldIsValid && !isDue(*times)) return old;
    if (oldIsValid) {
        const std::lock_guard attempting(state.mutex);
        if (!state.keyTabs[key].attempts.mayStart()) return old;
    }
    auto fresh = obtainShared(login.keyTab, *principal);
    if (!fresh && oldIsValid) return old;
    if (!fresh) return fresh;

    Remembered::FromKeyTab replaced{*fresh, {}}; // The old cache is destroyed after the mutex is released.
    const std::lock_guard storing(state.mutex);
    if (state.keyTabs.size() < kRememberedLimit || state.keyTabs.contains(key))
        std::swap(state.keyTabs[key], replaced);
    return fresh;
}

void watchTickets() {
    for (Remembered& state = remembered();;) {
        std::this_thread::sleep_for(kWatchInterval);
        renewWatchedTickets();
        const std::lock_guard lock(state.mutex);
        state.hasThread = !state.caches.empty();
        if (!state.hasThread) return;
    }
}

// Starts or continues to watch the cache of a renewable ticket, and renews the ticket if it is due.
void keepRenewed(const Ticket& ticket) {
    Remembered& state = remembered();
    std::unique_lock lock(state.mutex);
    Attempts unwatched;
    const bool watch = state.caches.size() < kRememberedLimit || state.caches.contains(ticket.cache);
    Attempts& attempts = watch ? state.caches[ticket.cache] : unwatched;

    if (!state.hasThread) {
        try {
            std::thread(watchTickets).detach();
            state.hasThread = true;
        } catch (const std::system_error&) { // The next login tries again.
        }
    }

    if (!isDue(ticket) || !attempts.mayStart()) return;
    lock.unlock();
    if (!renewTicket(ticket)) return; // The ticket is still valid. A login reports it once it has expired.
    lock.lock();
    if (state.caches.contains(ticket.cache)) state.caches[ticket.cache] = {};
}

Result<SharedTicket> ticketFromCache(const SaslLogin& login) {
    const auto ticket = findTicket(login.ticketCache, login.principal);
    if (!ticket) return ticket.error();
    if (ticket->end != 0 && !isValid(*ticket))
        return Error{Errc::NoTicket, Core::tr("The Kerberos ticket of %1 in %2 has expired. Run kinit.",
                                              printable(ticket->client), ticket->cache)};
    if (isRenewable(*ticket)) keepRenewed(*ticket);
    return std::make_shared<const Ticket>(*ticket);
}

} // namespace

Result<SharedTicket> ticketFor(const SaslLogin& login) {
    return login.keyTab.empty() ? ticketFromCache(login) : ticketFromKeyTab(login);
}

void renewWatchedTickets() {
    Remembered& state = remembered();
    std::unique_lock lock(state.mutex);
    const auto caches = state.caches;
    lock.unlock();
    for (const auto& [cache, attempts] : caches) {
        if (const auto ticket = findTicket(cache, {}); ticket && isRenewable(*ticket)) {
            keepRenewed(*ticket);
            continue;
        }
        const std::lock_guard forgetting(state.mutex);
        state.caches.erase(cache);
    }
}

} // namespace zk::sasl::krb5
