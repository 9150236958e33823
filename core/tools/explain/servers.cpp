#include "explain/servers.h"

#include "base/join.h"

#include <algorithm>

namespace zk::explain {

namespace {

// Gives an ID to the entries of one section that have none, if the surrounding entries leave no doubt.
void inferIds(std::span<Entry> section) {
    std::set<Sid> ids;
    const Entry* decision = nullptr;
    for (Entry& entry : section) {
        if (!entry.self && decision != nullptr && entry.state == trace::ServerState::Leading)
            entry.self = decision->vote.leader;
        if (changesState(entry.kind)) decision = entry.kind == Kind::Decided ? &entry : nullptr;
        if (entry.self) ids.insert(*entry.self);
    }

    const auto hasId = [](const Entry& entry) { return entry.self.has_value(); };
    for (auto first = section.begin(); first != section.end();) {
        const auto next = std::find_if(first, section.end(), hasId);
        std::optional<Sid> id;
        if (ids.size() == 1)
            id = *ids.begin();
        else if (first != section.begin() && next != section.end() && first[-1].self == next->self)
            id = next->self;

        const auto dialsIt = [id](const Entry& entry) {
            return entry.kind == Kind::ElectionDialFailed && entry.peer == id;
        };
        if (std::none_of(first, next, dialsIt))
            std::for_each(first, next, [id](Entry& entry) { entry.self = id; });
        first = std::find_if_not(next, section.end(), hasId);
    }
}

// Gives every entry a time if any has one, and makes the times increase.
void completeTimes(std::vector<Entry>& entries) {
    const auto first =
        std::ranges::find_if(entries, [](const Entry& entry) { return entry.time.has_value(); });
    if (first == entries.end()) return;
    std::optional<LogTime> latest = first->time;
    for (Entry& entry : entries)
        entry.time = latest = std::max(latest, entry.time);
}

// Appends one part for each ID in each section of the stream.
void splitStream(Stream stream, std::vector<Server>& parts) {
    for (auto first = stream.entries.begin(); first != stream.entries.end();) {
        const auto end =
            std::ranges::upper_bound(first, stream.entries.end(), first->section, {}, &Entry::section);
        inferIds({first, end});

        std::map<std::optional<Sid>, std::vector<Entry>> byId;
        for (; first != end; ++first)
            byId[first->self].push_back(std::move(*first));
        for (auto& [id, entries] : byId) {
            completeTimes(entries);
            parts.push_back({id, stream.source, stream.label, std::move(entries)});
        }
    }
}

// Returns the name of a log without the suffix that rotation adds.
std::string_view unrotatedName(std::string_view source) {
    return source.substr(0, std::min(source.rfind(".log"), source.rfind(".out")));
}

bool isSameStream(const Server& one, const Server& other) {
    return one.source == other.source && one.label == other.label;
}

// Returns true if the part's own messages, or another log with the same ID, suggest that its ID is wrong.
bool mayHaveWrongId(const Server& part, const std::vector<Server>& parts) {
    const auto blamesId = [](const Entry& each) {
        return each.kind == Kind::IdMissing || each.kind == Kind::IdNotListed ||
               each.kind == Kind::DuplicateId || each.failure == Failure::NotLocal;
    };
    const auto hasSameId = [&part](const Server& other) {
        return part.id && other.id == part.id && !isSameStream(part, other);
    };
    return std::ranges::any_of(part.entries, blamesId) || std::ranges::any_of(parts, hasSameId);
}

// Returns the other part of the same log that starts a process after `part` has ended, or null. A part that
// logs in the meantime belongs to another server.
Server* restartOf(const Server& part, std::vector<Server>& parts) {
    const Entry &first = part.entries.front(), &last = part.entries.back();
    Server* next = nullptr;
    const Entry* start = nullptr;
    for (Server& other : parts) {
        if (&other == &part || !isSameStream(part, other)) continue;

        const auto entry = std::ranges::upper_bound(other.entries, first.order, {}, &Entry::order);
        if (entry == other.entries.end() || (start != nullptr && start->order < entry->order)) continue;
        next = &other;
        start = &*entry;
    }

    const bool isRestart = start != nullptr && start->kind == Kind::Starting && start->order > last.order &&
                           start->section == last.section;
    return isRestart && next->id && part.from().has_value() == next->from().has_value() ? next : nullptr;
}

// Joins each run with a wrong ID to the server that it became. The ID alone must not decide that, because a
// file may also have the logs of several servers in a row.
void joinCorrectedIds(std::vector<Server>& parts, std::vector<Sentence>& notes) {
    if (parts.size() > kMostServers) return;

    for (auto part = parts.begin(); part != parts.end();) {
        Server* const next = restartOf(*part, parts);
        if (next == nullptr || !mayHaveWrongId(*part, parts)) {
            ++part;
            continue;
        }

        if (part->id)
            notes.push_back(Core::tr("In %1, the ID changes from %2 to %3 at a restart, so myid was probably "
                                     "corrected. If these are two servers, use a separate file for each.",
                                     part->origin(), *part->id, next->id.value()));

        // With the wrong ID, the server has confused itself with its peers.
        for (Entry& entry : part->entries)
            if (entry.peer) static_cast<Message&>(entry) = {Kind::Routine};
        std::ranges::move(part->entries, std::back_inserter(next->entries));
        std::ranges::sort(next->entries, {}, &Entry::order);
        completeTimes(next->entries);
        part = parts.erase(part);
    }
}

// Returns true if the part repeats the server's entries for the time that both cover, as a copy does.
bool isCopy(const Server& server, const Server& part) {
    std::map<std::pair<Kind, std::optional<Sid>>, std::optional<LogTime>> lastTimes;
    for (const Entry& entry : server.entries)
        lastTimes[{entry.kind, entry.peer}] = entry.time;

    std::size_t shared = 0, different = 0;
    for (const Entry& entry : part.entries) {
        if (entry.time > server.to()) break;

        // If the clock was set back, the same times appear again with new failures.
        const bool isNewFailure =
            entry.kind >= Kind::NotServing && lastTimes[{entry.kind, entry.peer}] < entry.time;
        if (isNewFailure && isSameStream(server, part)) return false;

        const auto same = std::ranges::equal_range(server.entries, entry.time, {}, &Entry::time);
        const bool isShared = std::ranges::any_of(same, [&](const Entry& each) {
            return each.kind == entry.kind && each.address == entry.address;
        });
        if (changesState(entry.kind) || entry.kind == Kind::Listening) ++(isShared ? shared : different);
    }
    return different == 0 && (shared > 0 || server.label == part.label);
}

// Returns true if the same server wrote the part, which does not start earlier.
bool continuesLog(const Server& server, const Server& part) {
    if (!server.to() || !part.from() || hasDate(*server.to()) != hasDate(*part.from())) return false;
    const bool isLater = part.from() >= server.to();
    if (server.id && part.id) return server.id == part.id && (isLater || isCopy(server, part));

    const bool isRotated =
        server.source != part.source && unrotatedName(server.source) == unrotatedName(part.source);
    return isLater && server.label == part.label && (isRotated || !part.label.empty());
}

void appendPart(Server& server, Server part) {
    const auto end = server.to();
    const bool overlaps = part.from() < end || part.to() == end;
    if (!server.id) server.id = part.id;
    for (Entry& entry : part.entries)
        if (!overlaps || entry.time > end) server.entries.push_back(std::move(entry));
}

void nameServer(Server& server, const std::vector<Server>& all) {
    const auto sharesOrigin = [&](const Server& each) {
        return each.id == server.id && each.origin() == server.origin();
    };
    const auto quoted =
        std::ranges::find_if(server.entries, [](const Entry& each) { return !each.lines.empty(); });
    Sentence origin = toSentence(server.origin());
    if (std::ranges::count_if(all, sharesOrigin) > 1 && quoted != server.entries.end())
        origin = Core::tr("%1 from line %2", server.origin(), quoted->lines.front().number);

    if (findServer(all, server.id) != nullptr) {
        server.name = Core::tr("server %1", server.id.value());
        server.subject = Core::tr("Server %1", server.id.value());
    } else if (server.id) {
        server.name = Core::tr("server %1 (%2)", *server.id, origin);
        server.subject = Core::tr("Server %1 (%2)", *server.id, origin);
    } else if (all.size() == 1) {
        server.name = Core::tr("this server");
        server.subject = Core::tr("This server");
    } else {
        server.name = Core::tr("the server in %1", origin);
        server.subject = Core::tr("The server in %1", origin);
    }
}

} // namespace

std::vector<Server> groupByServer(std::vector<Stream>& streams, Explanation& result) {
    std::vector<Server> parts, servers;
    for (Stream& stream : streams)
        if (!stream.isClient) splitStream(std::move(stream), parts);
    joinCorrectedIds(parts, result.notes);
    std::ranges::stable_sort(parts, {}, &Server::from);

    std::set<std::string> reordered;
    for (Server& part : parts) {
        const auto earlier =
            std::ranges::find_if(servers, [&](const Server& each) { return continuesLog(each, part); });
        if (earlier != servers.end()) {
            if (isSameStream(*earlier, part) && part.entries.back().order < earlier->entries.back().order)
                reordered.insert(part.source);
            appendPart(*earlier, std::move(part));
            continue;
        }
        if (servers.size() == kMostServers) {
            result.omissions.push_back({"log-limit",
                                        Core::tr("Only the first %1 logs were analysed.", kMostServers),
                                        Core::tr("Use the logs of one ensemble.")});
            break;
        }

        for (const Server& other : servers) {
            const bool isSimultaneous = part.from() ? part.from() < other.to() : part.label != other.label;
            if (part.id && other.id == part.id && isSimultaneous && !isSameStream(part, other))
                part.twin = other.origin();
        }
        const auto isReported = [&part](const Server& other) {
            return other.id == part.id && !other.twin.empty();
        };
        if (std::ranges::any_of(servers, isReported)) part.twin.clear();
        servers.push_back(std::move(part));
    }

    for (const std::string& source : reordered)
        result.notes.push_back(
            Core::tr("The parts of %1 were sorted by time. If the server's clock was set back, "
                     "explain the last part separately.",
                     source));

    // The text around a pasted log is not another server.
    const auto isUninformative = [](const Server& server) {
        return !server.id &&
               std::ranges::count(server.entries, Kind::Routine, &Entry::kind) == std::ssize(server.entries);
    };
    if (!std::ranges::all_of(servers, isUninformative)) std::erase_if(servers, isUninformative);

    std::ranges::stable_sort(servers, {}, [](const Server& each) { return each.id.value_or(INT64_MAX); });
    for (Server& server : servers)
        nameServer(server, servers);
    return servers;
}

std::vector<Server> clientsIn(std::vector<Stream>& streams) {
    std::vector<Server> clients;
    for (Stream& stream : streams) {
        if (!stream.isClient) continue;

        Server& client =
            clients.emplace_back(Server{{}, stream.source, stream.label, std::move(stream.entries)});
        completeTimes(client.entries);
        client.isClient = true;
        client.subject =
            streams.size() == 1 ? Core::tr("This client") : Core::tr("The client in %1", client.origin());
    }
    return clients;
}

Sentence idListText(const std::set<Sid>& ids) {
    if (ids.size() == 1) return toSentence(*ids.begin());

    const std::vector<Sid> first(ids.begin(), std::prev(ids.end()));
    return Core::tr("%1 and %2", joinWith(first, ", ", [](Sid id) { return std::to_string(id); }),
                    *ids.rbegin());
}

const Server* findServer(const std::vector<Server>& servers, std::optional<Sid> id) {
    if (!id || std::ranges::count(servers, id, &Server::id) != 1) return nullptr;
    return &*std::ranges::find(servers, id, &Server::id);
}

} // namespace zk::explain
