#include "acts/search.h"

#include "tree/path.h"

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

void Search::start(Client& client) {
    const auto self = shared_from_this();
    walk(client, {query_.root},
         {.needsStats = query_.values,
          .stopped = [self] { return self->isOver(); },
          .reached = [self](const std::string& path) { self->reached(path); },
          .listed = [self](const std::string& path,
                           Result<client::Children>& children) { self->listed(path, children); },
          .wantsValue = [self](const std::string&) { return self->wantsValue(); },
          .valueRead = [self](const std::string& path,
                              const Result<client::Data>& data) { self->valueRead(path, data); },
          .over =
              [self](bool) {
                  if (self->report_.stage == Stage::Looking)
                      self->report_.stage = isStopped(self->stopped_) ? Stage::Cancelled : Stage::Finished;
              },
          .retries = kLossRetries});
}

// Called only while there are more znodes to search.
bool Search::isOver() {
    if (report_.stage != Stage::Looking || report_.budget != Budget::Enough || isStopped(stopped_))
        return true;
    if (report_.znodes >= query_.mostZnodes) report_.budget = Budget::Znodes;
    if (report_.bytes >= query_.mostBytes) report_.budget = Budget::Bytes;
    if (report_.hits >= query_.mostHits) report_.budget = Budget::Hits;
    return report_.budget != Budget::Enough;
}

void Search::reached(const std::string& path) {
    ++report_.znodes;
    if (query_.names && path != query_.root && look_(tree::nameOf(path))) hit({path, true, {}});
}

// The limit on znodes does not apply here, because the znode has already been counted.
bool Search::wantsValue() {
    if (!query_.values || report_.stage != Stage::Looking || isStopped(stopped_)) return false;
    return (report_.bytes < query_.mostBytes && report_.hits < query_.mostHits) || !isOver();
}

void Search::valueRead(const std::string& path, const Result<client::Data>& data) {
    if (!data) return refused(OperationType::Read, path, data.error());
    if (data->bytes) lookAtValue(path, *data->bytes);
}

void Search::listed(const std::string& path, Result<client::Children>& children) {
    if (!children) return refused(OperationType::List, path, children.error());
    // One name beyond the limit shows that the search is incomplete. The rest can be dropped.
    std::vector<std::string>& names = children->names;
    names.resize(std::min(names.size(), query_.mostZnodes + 1 - std::min(known_, query_.mostZnodes + 1)));
    known_ += names.size();
}

void Search::refused(OperationType operationType, const std::string& path, const Error& error) {
    if (is(error, ErrorCode::NoAuth)) {
        ++report_.unread;
        return;
    }
    if (is(error, ErrorCode::NoNode) && path != query_.root) return; // Deleted in the meantime.
    if (report_.stage != Stage::Looking) return;
    report_.problem = Failure{operationType, path, error};
    report_.incomplete = is(error, ErrorCode::ConnectionLoss) || is(error, ErrorCode::SessionExpired);
    report_.stage = Stage::Failed;
}

void Search::lookAtValue(const std::string& path, const std::string& value) {
    report_.bytes += static_cast<std::int64_t>(value.size());
    if (isStopped(stopped_)) return;
    auto excerpt = query_.matchValue ? query_.matchValue(path, value)
                                     : look_(std::string_view(value).substr(0, kOfAValue));
    if (excerpt) hit({path, false, std::move(*excerpt)});
}

void Search::hit(Hit one) {
    if (report_.stage != Stage::Looking || report_.hits >= query_.mostHits) return;
    ++report_.hits;
    fresh_.push_back(std::move(one));
}

} // namespace zk::acts
