// The type of EnsembleOptions::settings. It has the interface of std::map<std::string, std::string>, and
// converts to and from that type. Unlike a map, it may be part of a constexpr variable while it is empty.
//
// In C++17, such a type cannot have a destructor. The library therefore owns the elements, and frees them
// when another object at the same address is first used. Only the const member functions are thread-safe.
#pragma once

#include <initializer_list>
#include <map>
#include <string>
#include <utility>

namespace vivarium {

// NOLINTBEGIN(readability-identifier-naming): these are the names of std::map.
class EnsembleSettingsMap {
  public:
    using Map = std::map<std::string, std::string>;
    using key_type = Map::key_type;
    using mapped_type = Map::mapped_type;
    using value_type = Map::value_type;
    using size_type = Map::size_type;
    using iterator = Map::iterator;
    using const_iterator = Map::const_iterator;

    constexpr EnsembleSettingsMap() = default;
    constexpr EnsembleSettingsMap(const EnsembleSettingsMap& other) { *this = other; }
    constexpr EnsembleSettingsMap(EnsembleSettingsMap&& other) noexcept { *this = std::move(other); }
    EnsembleSettingsMap(Map values) { map() = std::move(values); }
    EnsembleSettingsMap(std::initializer_list<value_type> values) { map() = values; }
    template <class Iterator>
    EnsembleSettingsMap(Iterator first, Iterator last) {
        insert(first, last);
    }

    // NOLINTNEXTLINE(bugprone-unhandled-self-assignment): The maps are compared instead.
    constexpr EnsembleSettingsMap& operator=(const EnsembleSettingsMap& other) {
        if (map_ != other.map_) map() = other.map();
        return *this;
    }
    constexpr EnsembleSettingsMap& operator=(EnsembleSettingsMap&& other) noexcept {
        if (map_ != other.map_) map() = std::move(other.map());
        return *this;
    }

    // Returns the underlying map, for example for a template that deduces its type.
    Map& map();
    const Map& map() const;
    operator Map&() { return map(); }
    operator const Map&() const { return map(); }

    auto begin() { return map().begin(); }
    auto begin() const { return map().begin(); }
    auto end() { return map().end(); }
    auto end() const { return map().end(); }
    auto rbegin() { return map().rbegin(); }
    auto rbegin() const { return map().rbegin(); }
    auto rend() { return map().rend(); }
    auto rend() const { return map().rend(); }
    auto cbegin() const { return map().cbegin(); }
    auto cend() const { return map().cend(); }
    auto crbegin() const { return map().crbegin(); }
    auto crend() const { return map().crend(); }
    auto size() const { return map().size(); }
    constexpr bool empty() const { return map_ == nullptr || map_->empty(); }

    std::string& operator[](const std::string& key) { return map()[key]; }
    std::string& at(const std::string& key) { return map().at(key); }
    const std::string& at(const std::string& key) const { return map().at(key); }
    size_type count(const std::string& key) const { return map().count(key); }
    bool contains(const std::string& key) const { return count(key) > 0; }
    auto find(const std::string& key) { return map().find(key); }
    auto find(const std::string& key) const { return map().find(key); }
    auto lower_bound(const std::string& key) { return map().lower_bound(key); }
    auto lower_bound(const std::string& key) const { return map().lower_bound(key); }
    auto upper_bound(const std::string& key) { return map().upper_bound(key); }
    auto upper_bound(const std::string& key) const { return map().upper_bound(key); }
    auto equal_range(const std::string& key) { return map().equal_range(key); }
    auto equal_range(const std::string& key) const { return map().equal_range(key); }

    auto insert(const value_type& value) { return map().insert(value); }
    auto insert(const_iterator hint, const value_type& value) { return map().insert(hint, value); }
    void insert(std::initializer_list<value_type> values) { map().insert(values); }
    template <class... Arguments>
    auto insert(Arguments&&... arguments) {
        return map().insert(std::forward<Arguments>(arguments)...);
    }
    template <class... Arguments>
    auto insert_or_assign(Arguments&&... arguments) {
        return map().insert_or_assign(std::forward<Arguments>(arguments)...);
    }
    template <class... Arguments>
    auto emplace(Arguments&&... arguments) {
        return map().emplace(std::forward<Arguments>(arguments)...);
    }
    template <class... Arguments>
    auto emplace_hint(Arguments&&... arguments) {
        return map().emplace_hint(std::forward<Arguments>(arguments)...);
    }
    template <class... Arguments>
    auto try_emplace(Arguments&&... arguments) {
        return map().try_emplace(std::forward<Arguments>(arguments)...);
    }
    template <class... Arguments>
    auto erase(Arguments&&... arguments) {
        return map().erase(std::forward<Arguments>(arguments)...);
    }
    auto extract(const std::string& key) { return map().extract(key); }
    auto extract(const_iterator position) { return map().extract(position); }
    void merge(Map& other) { map().merge(other); }
    void merge(Map&& other) { map().merge(other); }
    void swap(Map& other) { map().swap(other); }
    void clear() { map().clear(); }

    friend bool operator==(const EnsembleSettingsMap& a, const EnsembleSettingsMap& b) {
        return a.map() == b.map();
    }
    friend bool operator!=(const EnsembleSettingsMap& a, const EnsembleSettingsMap& b) { return !(a == b); }

  private:
    Map* map_ = nullptr;
};
// NOLINTEND(readability-identifier-naming)

} // namespace vivarium
