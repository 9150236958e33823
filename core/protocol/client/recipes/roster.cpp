#include "client/recipes/roster.h"

namespace zk::client::recipes {

using jute::ErrorCode;
using jute::EventType;

Roster::Roster(Client& client, std::string path) : client_(client), path_(std::move(path)) {}

void Roster::start(Callback<Members> changed) {
    changed_ = std::move(changed);
    subscription_ = client_.subscribe(life_.bind([this](const Status& status) {
        if (isOver(status.state)) fail(overError(status));
    }));
    list();
}

void Roster::list() {
    ++underWay_;
    persistChildren(client_, path_, life_.bind([this](const WatchEvent&) { list(); }),
                    life_.bind([this](const Result<Children>& children) {
                        --underWay_;
                        if (children) return take(children->names);
                        if (!is(children.error(), ErrorCode::NoNode)) return fail(children.error());
                        keepOnly({});
                        awaitCreation();
                    }));
}

void Roster::awaitCreation() {
    ++underWay_;
    const Watcher created = life_.bind([this](const WatchEvent& event) {
        if (event.type == EventType::Created) list();
    });
    persistExists(client_, path_, created, life_.bind([this](const Result<std::optional<jute::Stat>>& stat) {
        --underWay_;
        if (!stat) return fail(stat.error());
        *stat ? list() : settle(); // it may have come in between
    }));
}

void Roster::take(const std::vector<std::string>& names) {
    for (const std::string& name : names)
        if (listed_.insert(name).second) read(name);
    if (listed_.size() > names.size()) keepOnly(names);
    settle();
}

void Roster::keepOnly(const std::vector<std::string>& names) {
    listed_ = {names.begin(), names.end()};
    if (std::erase_if(members_, [this](const auto& member) { return !listed_.contains(member.first); }) > 0)
        hasChanged_ = true;
}

void Roster::store(const std::string& name, const std::string& data) {
    listed_.insert(name);
    const auto [member, isNew] = members_.try_emplace(name);
    if (isNew || member->second != data) hasChanged_ = true;
    member->second = data;
}

void Roster::forget(const std::string& name) {
    listed_.erase(name);
    if (members_.erase(name) > 0) hasChanged_ = true;
}

void Roster::read(const std::string& name) {
    ++underWay_;
    const Watcher watcher = life_.bind([this, name](const WatchEvent& event) {
        // A deletion is told by the parent's watch too; a znode of that name that comes after it is a new
        // one.
        if (event.type == EventType::DataChanged)
            read(name);
        else
            forget(name);
    });
    persistData(client_, below(path_, name), watcher, life_.bind([this, name](const Result<Data>& data) {
        --underWay_;
        if (!data && !is(data.error(), ErrorCode::NoNode)) return fail(data.error());
        data ? store(name, data->bytes.value_or("")) : forget(name);
        settle();
    }));
}

// Tells the members once nothing is under way.
void Roster::settle() {
    if (underWay_ > 0 || !std::exchange(hasChanged_, false)) return;
    if (const auto changed = changed_) changed(Members(members_));
}

void Roster::fail(const Error& error) {
    life_.renew();
    subscription_.reset();
    if (const auto last = std::exchange(changed_, {})) last(error);
}

} // namespace zk::client::recipes
