#include "queries/search.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::queries {

using client::Client;
using client::is;
using jute::ErrorCode;

Verdict Search::Report::verdict() const {
    SearchScope ended = scope;
    const auto end = [&ended](std::string_view id, const Sentence& reason, const Sentence& remedy) {
        ended.endings.push_back({std::string(id), reason, remedy});
    };

    if (stage == Stage::Failed && problem)
        ended.fail(Core::tr("%1: %2", problem->path, problem->error));
    else if (stage == Stage::Failed)
        end(kConnectionLost, Core::tr("The rest was not searched, because the connection was lost."),
            Core::tr("Search again."));
    else if (stage != Stage::Finished)
        ended.stop();
    else if (budget == Budget::Znodes)
        end(kZnodeLimit, Core::tr("The rest was not searched, because of the limit on znodes."),
            Core::tr("Raise the limit to search further."));
    else if (budget == Budget::Bytes)
        end(kSizeLimit, Core::tr("The rest was not searched, because of the size limit."),
            Core::tr("Raise the limit to search further."));
    else if (budget == Budget::Hits)
        end(kMatchLimit, Core::tr("The rest was not searched, because there are too many matches."),
            Core::tr("Narrow the search."));
    return ended.verdict();
}

void Search::start(Client& client) {
    const auto self = shared_from_this();
    client_ = &client;
    subtrees::walk(client, query_.subtrees.empty() ? std::vector{query_.root} : query_.subtrees,
                   {.needsStats = query_.readsStats(),
                    .stopped = [self] { return self->isOver(); },
                    .reached = [self](const std::string&) { ++self->report_.znodes; },
                    .listed = [self](const std::string& path,
                                     Result<client::Children>& children) { self->listed(path, children); },
                    .wantsValue = [self](const std::string& path) { return self->wantsValue(path); },
                    .valueRead = [self](const std::string& path,
                                        const Result<client::Data>& data) { self->valueRead(path, data); },
                    .over =
                        [self](bool) {
                            if (self->report_.stage == Stage::Looking)
                                self->report_.stage = scheduling::isStopped(self->stopped_) ? Stage::Cancelled
                                                                                            : Stage::Finished;
                        },
                    .retries = scheduling::kLossRetries});
}

// Called only while there are more znodes to search.
bool Search::isOver() {
    if (report_.stage != Stage::Looking || report_.budget != Budget::Enough ||
        scheduling::isStopped(stopped_))
        return true;
    if (report_.znodes >= query_.mostZnodes) report_.budget = Budget::Znodes;
    if (report_.bytes >= query_.mostBytes) report_.budget = Budget::Bytes;
    if (report_.scope.matches >= query_.mostHits) report_.budget = Budget::Hits;
    return report_.budget != Budget::Enough;
}

bool Search::hasWantedAge(std::optional<std::int64_t> modifiedMs) const {
    if (!modifiedMs) return !query_.limitsAge();
    if (query_.modifiedSinceMs && *modifiedMs < *query_.modifiedSinceMs) return false;
    return !query_.modifiedBeforeMs || *modifiedMs < *query_.modifiedBeforeMs;
}

// The name of a protected znode can match, although its children and its age are unknown.
void Search::matchName(const std::string& path, const Result<client::Children>& children) {
    const bool isDeleted = !children && is(children.error(), ErrorCode::NoNode);
    if (!query_.names || path == query_.root || isDeleted) return;

    Excerpt excerpt = look_(tree::nameOf(path));
    if (query_.matchesPaths && excerpt && !*excerpt) excerpt = look_(path);
    if (!excerpt) return report_.scope.unreadable.add(path, excerpt.error().sentence());
    if (!*excerpt) return;

    Hit found{path, true, {}};
    if (children && query_.readsStats()) {
        found.modifiedMs = children->stat.mtime;
        found.revision = writes::revisionOf(children->stat);
    }
    hit(std::move(found));
}

// The limit on znodes does not apply here, because the znode has already been counted.
bool Search::wantsValue(const std::string& path) {
    if (otherAge_.erase(path) > 0) return false;
    if (!query_.values || report_.stage != Stage::Looking || scheduling::isStopped(stopped_)) return false;
    return (report_.bytes < query_.mostBytes && report_.scope.matches < query_.mostHits) || !isOver();
}

void Search::valueRead(const std::string& path, const Result<client::Data>& data) {
    if (!data) return refused(acts::OperationType::Read, path, data.error());
    if (data->bytes) return lookAtValue(path, *data);
    ++report_.scope.searched;
}

void Search::listed(const std::string& path, Result<client::Children>& children) {
    matchName(path, children);
    if (!children) {
        const bool isMissing = is(children.error(), ErrorCode::NoNode);
        if (isMissing) keepListing(path, {}, NameListing::Kind::Missing);
        return refused(acts::OperationType::List, path, children.error());
    }
    if (!hasWantedAge(children->stat.mtime)) otherAge_.insert(path);
    if (!query_.values || otherAge_.contains(path)) ++report_.scope.searched;

    // One name beyond the limit shows that the search is incomplete. The rest can be dropped.
    std::vector<std::string>& names = children->names;
    const std::size_t all = names.size();
    names.resize(std::min(all, query_.mostZnodes + 1 - std::min(known_, query_.mostZnodes + 1)));
    known_ += names.size();
    if (query_.reportsListings)
        keepListing(path, names,
                    names.size() < all ? NameListing::Kind::Partial : NameListing::Kind::Complete);
}

// The response may have no stat, but its header has the server's latest zxid.
void Search::keepListing(const std::string& path, std::vector<std::string> names, NameListing::Kind kind) {
    if (query_.reportsListings)
        listings_.push_back({path, std::move(names), client_->status().lastZxid, kind});
}

void Search::refused(acts::OperationType operationType, const std::string& path, const Error& error) {
    if (is(error, ErrorCode::NoAuth)) return report_.scope.protectedSubtrees.add(path);
    if (is(error, ErrorCode::MarshallingError)) return report_.scope.unreadable.add(path, error.sentence());
    if (is(error, ErrorCode::NoNode) && path != query_.root) return; // Deleted in the meantime.
    if (report_.stage != Stage::Looking) return;

    const bool isLost = is(error, ErrorCode::ConnectionLoss) || is(error, ErrorCode::SessionExpired);
    if (!isLost) report_.problem = acts::Failure{operationType, path, error};
    report_.stage = Stage::Failed;
}

void Search::lookAtValue(const std::string& path, const client::Data& data) {
    const std::string& value = data.bytes.value();
    report_.bytes += static_cast<std::int64_t>(value.size());
    if (scheduling::isStopped(stopped_)) return;

    Excerpt excerpt = query_.matchValue ? query_.matchValue(path, value) : look_(value);
    if (!excerpt) return report_.scope.unreadable.add(path, excerpt.error().sentence());

    ++report_.scope.searched;
    if (!*excerpt) return;

    if (query_.onValueMatch) query_.onValueMatch(path, data);
    hit({path, false, std::move(excerpt->value()), data.stat.mtime, writes::revisionOf(data.stat)});
}

void Search::hit(Hit one) {
    if (report_.stage != Stage::Looking || !hasWantedAge(one.modifiedMs)) return;
    if (report_.scope.matches >= query_.mostHits) {
        report_.budget = Budget::Hits;
        return;
    }

    ++report_.scope.matches;
    fresh_.push_back(std::move(one));
}

} // namespace zk::queries
