#include "ui/changes/models/seen.h"

namespace viv {

Seen::Seen(Session& session) : QObject(&session) {}

Seen& Seen::of(Session& session) {
    auto* there = session.findChild<Seen*>(QString(), Qt::FindDirectChildrenOnly);
    return there != nullptr ? *there : *new Seen(session);
}

Seen::Mark Seen::markOf(Part part, const zk::jute::Stat& stat) {
    return {stat.czxid, part == Part::Value ? stat.version : stat.aversion};
}

std::string Seen::keyOf(Part part, const std::string& path) {
    return (part == Part::Value ? "v" : "a") + path;
}

void Seen::saw(Part part, const std::string& path, const zk::jute::Stat& stat) {
    const auto [at, isNew] = all_.insert_or_assign(keyOf(part, path), markOf(part, stat));
    if (!isNew) return;
    order_.push_back(at->first);
    if (order_.size() <= kAtMost) return;
    all_.erase(order_.front());
    order_.pop_front();
}

bool Seen::has(Part part, const std::string& path, const zk::jute::Stat& now) const {
    const auto at = all_.find(keyOf(part, path));
    return at != all_.end() && at->second == markOf(part, now);
}

} // namespace viv
