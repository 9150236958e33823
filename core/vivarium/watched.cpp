// Watched and the classes that are derived from it.
#include <vivarium/config_value.h>
#include <vivarium/group.h>
#include <vivarium/progress.h>
#include <vivarium/services.h>

#include "client/recipes/config_node.h"
#include "client/recipes/progress.h"
#include "client/recipes/services.h"
#include "vivarium/published.h"
#include "vivarium/recipe_host.h"

namespace vivarium {

using namespace internal;
namespace recipes = zk::client::recipes;

template <class T>
struct Watched<T>::Impl {
    Impl(Client& client, const std::string& path)
        : copy(std::make_shared<Published<T>>(client)), host(client, path) {}

    // Creates a recipe with these arguments, and waits for its first value. `convert` turns its values into
    // T.
    template <class Recipe, class Convert, class... Arguments>
    void start(Convert convert, const Arguments&... arguments) {
        host.session->run([&](AsyncClient& client) {
            const auto recipe = std::make_shared<Recipe>(client, arguments...);
            host.recipe = recipe;
            recipe->start([this, convert](auto value) {
                if (value)
                    copy->publish(convert(std::move(*value)));
                else
                    copy->fail(toPublicError("watch", host.path, value.error()));
            });
        });
        if (!copy->waitForFirstValue(host.session->timeout()))
            throw host.session->timeoutError("watch", host.path);
    }

    const std::shared_ptr<Published<T>> copy;
    RecipeHost<void> host;
};

template <class T>
Watched<T>::Watched(Client& client, const std::string& path) : impl_(std::make_unique<Impl>(client, path)) {}

template <class T>
Watched<T>::~Watched() {
    impl_->copy->stopCallbacks();
}

template <class T>
typename Watched<T>::Impl& Watched<T>::impl() const {
    return *impl_;
}

template <class T>
T Watched<T>::get() const {
    impl_->copy->throwIfFailed();
    return *impl_->copy->latest();
}

template <class T>
bool Watched<T>::waitUntil(const std::function<bool(const T&)>& condition,
                           std::chrono::milliseconds timeout) const {
    return impl_->copy->waitUntil(condition, timeout);
}

template <class T>
void Watched<T>::onChange(std::function<void(const T&)> callback) {
    impl_->copy->onChange(std::move(callback));
}

template <class T>
void Watched<T>::onError(std::function<void(const Error&)> callback) {
    impl_->copy->onError(std::move(callback));
}

template class Watched<std::map<std::string, std::string>>;
template class Watched<std::map<std::string, ServiceAddress>>;
template class Watched<std::map<std::string, TaskProgress>>;
template class Watched<std::optional<VersionedData>>;

Group::Group(Client& client, const std::string& group) : Watched(client, group) {
    impl().start<recipes::Roster>(std::identity(), group);
}

ServiceDiscovery::ServiceDiscovery(Client& client, const std::string& directory, const std::string& service)
    : Watched(client, recipePath(directory, service)) {
    const auto convert = [](const recipes::Discovery::Instances& instances) {
        std::map<std::string, ServiceAddress> converted;
        for (const auto& [name, address] : instances)
            converted[name] = {address.host, address.port};
        return converted;
    };
    impl().start<recipes::Discovery>(convert, directory, service);
}

std::optional<ServiceAddress> ServiceDiscovery::next() {
    const auto address = impl().host.session->run([this](AsyncClient&) {
        return std::static_pointer_cast<recipes::Discovery>(impl().host.recipe)->next();
    });
    impl().copy->throwIfFailed();
    return address ? std::optional(ServiceAddress{address->host, address->port}) : std::nullopt;
}

ProgressBoard::ProgressBoard(Client& client, const std::string& tasks) : Watched(client, tasks) {
    const auto convert = [](const recipes::ProgressBoard::Tasks& running) {
        std::map<std::string, TaskProgress> converted;
        for (const auto& [name, progress] : running)
            converted[name] = {progress.done, progress.total, progress.text};
        return converted;
    };
    impl().start<recipes::ProgressBoard>(convert, tasks);
}

ConfigValue::ConfigValue(Client& client, const std::string& path) : Watched(client, path) {
    const auto convert = [](const std::optional<recipes::ConfigNode::Value>& value) {
        return value ? std::optional(VersionedData{value->data, value->version}) : std::nullopt;
    };
    impl().start<recipes::ConfigNode>(convert, path);
}

void ConfigValue::set(const std::string& data) {
    // Both attempts fail only if another client creates the znode between them.
    while (!compareAndSet(kAnyVersion, data) && !compareAndSet(std::nullopt, data)) {
    }
}

bool ConfigValue::compareAndSet(std::optional<std::int32_t> version, const std::string& data) {
    const auto& host = impl().host;
    const auto written = host.session->resultOf<std::int32_t>(
        "set", host.path, [&host, version, data](AsyncClient&, Callback<std::int32_t> done) {
            std::static_pointer_cast<recipes::ConfigNode>(host.recipe)->set(data, version, std::move(done));
        });
    if (written) return true;
    const Error error = toPublicError("set", host.path, written.error());
    if (version ? error.code() == ErrorCode::BadVersion || error.code() == ErrorCode::NoNode
                : error.code() == ErrorCode::NodeExists)
        return false;
    throw error;
}

} // namespace vivarium
