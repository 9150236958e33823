#include <vivarium/ensemble_settings_map.h>

#include <mutex>

namespace vivarium {

namespace {

// Returns the map for an address, after deleting the elements of any earlier object at that address.
// The maps are never destroyed, because the destructors of static objects may still use their settings.
EnsembleSettingsMap::Map& emptyMapFor(const EnsembleSettingsMap* owner) {
    struct Storage {
        std::mutex mutex;
        std::map<const EnsembleSettingsMap*, EnsembleSettingsMap::Map> byOwner;
    };
    static auto* storage = new Storage;

    const std::lock_guard lock(storage->mutex);
    EnsembleSettingsMap::Map& map = storage->byOwner[owner];
    if (!map.empty()) map.clear(); // Other threads may be reading an empty map.
    return map;
}

} // namespace

EnsembleSettingsMap::Map& EnsembleSettingsMap::map() {
    if (map_ == nullptr) map_ = &emptyMapFor(this);
    return *map_;
}

const EnsembleSettingsMap::Map& EnsembleSettingsMap::map() const {
    return map_ != nullptr ? *map_ : emptyMapFor(this);
}

} // namespace vivarium
