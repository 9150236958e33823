#include "acts/search.h"

#include "tree/path.h"

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

static constexpr std::size_t kReadsInFlight = 64;

void Search::start(Client& client) {
    const auto self = shared_from_this();
    walk(client, {query_.root},
         {.window = query_.values ? kReadsInFlight / 2 : kReadsInFlight,
          .stopped = [self] { return self->isOver(); },
          .reached = [self, &client](const std::string& path) { self->reached(client, path); },
          .listed = [self](const std::string& path,
                           Result<client::Children>& children) { self->listed(path, children); },
          .over =
              [self](bool) {
                  if (self->report_.stage == Stage::Looking)
                      self->report_.stage = isStopped(self->stopped_) ? Stage::Cancelled : Stage::Finished;
              }});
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

// The value is requested before the children, so its response arrives before the walk ends.
void Search::reached(Client& client, const std::string& path) {
    ++report_.znodes;
    if (query_.names && path != query_.root && look_(tree::nameOf(path))) hit({path, true, {}});
    if (!query_.values) return;
    client.getData(path, nullptr, [self = shared_from_this(), path](const Result<client::Data>& data) {
        if (!data)
            self->refused(Deed::Read, path, data.error());
        else if (data->bytes)
            self->lookAtValue(path, *data->bytes);
    });
}

void Search::listed(const std::string& path, Result<client::Children>& children) {
    if (!children) return refused(Deed::List, path, children.error());
    // One name beyond the limit shows that the search is incomplete. The rest can be dropped.
    std::vector<std::string>& names = children->names;
    names.resize(std::min(names.size(), query_.mostZnodes + 1 - std::min(known_, query_.mostZnodes + 1)));
    known_ += names.size();
}

void Search::refused(Deed deed, const std::string& path, const Error& error) {
    if (is(error, ErrorCode::NoAuth)) {
        report_.unread += deed == Deed::List || !query_.values ? 1 : 0;
        return;
    }
    if (is(error, ErrorCode::NoNode) && path != query_.root) return; // Deleted in the meantime.
    if (report_.stage != Stage::Looking) return;
    report_.problem = Failure{deed, path, error};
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
