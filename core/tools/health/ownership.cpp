#include "health/ownership.h"

#include "base/bytes.h"
#include "base/parse.h"
#include "tree/path.h"

#include <boost/json/parse.hpp>

#include <algorithm>

namespace zk::health {
namespace {

Error unexpectedOwnership(std::string_view response) {
    const std::string_view line = response.substr(0, response.find('\n'));
    return {Errc::Malformed, Core::tr("Unexpected response: %1", withoutControls(shortened(line, 200)))};
}

void addOwnedPath(OwnedPaths& owned, std::string_view path) {
    if (++owned.count <= OwnedPaths::kPathsKept) owned.paths.emplace_back(path);
}

PathsBySession withSortedPaths(PathsBySession all) {
    for (auto& [id, owned] : all)
        std::ranges::sort(owned.paths);
    return all;
}

// Reads sessions ("0x1a", with or without a colon), each followed by its indented paths. Stops at the first
// other line, and leaves it at the start of `text`.
PathsBySession takeOwnerLines(std::string_view& text) {
    PathsBySession all;
    OwnedPaths* owned = nullptr;
    while (!text.empty()) {
        std::string_view rest = text;
        std::string_view line = takeLine(rest);

        if (line.starts_with("0x")) {
            if (line.ends_with(':')) line.remove_suffix(1);
            const auto id = parseSessionId(line);
            if (!id) break;
            owned = &all[*id];
        } else if (line.starts_with('\t') && owned != nullptr) {
            addOwnedPath(*owned, line.substr(1));
        } else if (!line.empty()) {
            break;
        }
        text = rest;
    }

    return withSortedPaths(std::move(all));
}

// The AdminServer's object `key` maps decimal session ids to arrays of paths.
Result<PathsBySession> parseOwnerJson(std::string_view response, const char* key) {
    boost::system::error_code error;
    const boost::json::value root = boost::json::parse({response.data(), response.size()}, error);
    if (error || !root.is_object()) return unexpectedOwnership(response);
    if (const auto* refusal = root.get_object().if_contains("error"); refusal && refusal->is_string())
        return unexpectedOwnership(refusal->get_string().c_str());

    const boost::json::value* const sessions = root.get_object().if_contains(key);
    if (sessions == nullptr || !sessions->is_object()) return unexpectedOwnership(response);

    PathsBySession all;
    for (const auto& session : sessions->get_object()) {
        const auto id = parseInteger<SessionId>({session.key().data(), session.key().size()});
        if (!id || !session.value().is_array()) return unexpectedOwnership(response);
        OwnedPaths& owned = all[*id];
        for (const boost::json::value& path : session.value().get_array())
            if (const auto* text = path.if_string()) addOwnedPath(owned, {text->data(), text->size()});
    }
    return withSortedPaths(std::move(all));
}

} // namespace

Result<PathsBySession> parseEphemerals(std::string_view response) {
    if (response.starts_with('{')) return parseOwnerJson(response, "session_id_to_ephemeral_paths");
    // The sections before and after this one list sessions too.
    const std::size_t heading = response.find("\nSessions with Ephemerals (");
    if (heading == std::string_view::npos) return unexpectedOwnership(response);
    std::string_view section = response.substr(std::min(response.size(), response.find('\n', heading + 1)));
    return takeOwnerLines(section);
}

Result<PathsBySession> parseWatches(std::string_view response) {
    if (response.starts_with('{')) return parseOwnerJson(response, "session_id_to_watched_paths");
    PathsBySession all = takeOwnerLines(response);
    if (!response.empty()) return unexpectedOwnership(response);
    return all;
}

std::optional<std::string> pathInChroot(std::string_view path, std::string_view chroot) {
    if (!tree::isValidPath(path) || (!chroot.empty() && !tree::isAtOrBelow(path, chroot)))
        return std::nullopt;
    return path == chroot ? std::string("/") : std::string(path.substr(chroot.size()));
}

} // namespace zk::health
