// FieldWriter and FieldReader encode the values in the control port's messages. They use jute's byte layout,
// and also accept types that jute lacks, so that most values need no separate record. Durations are
// nanoseconds, an optional is a boolean and a value, and a container is a count and its elements.
#pragma once

#include "base/time.h"
#include "jute/archive.h"

#include <bit>
#include <map>
#include <ranges>
#include <utility>

namespace zk::control {

// True for std::size_t and std::uint64_t, which are different types on some systems.
template <class Value>
inline constexpr bool kIsUnsignedLong =
    std::is_same_v<Value, std::size_t> || std::is_same_v<Value, std::uint64_t>;

// Appends the values that it is called with to `bytes`.
class FieldWriter {
  public:
    explicit FieldWriter(std::string& bytes) : out_(bytes) {}
    void operator()(const auto&... values) { (put(values), ...); }
    // Writes the number of elements, and calls `write` for each of them.
    void each(const auto& elements, const auto& write) {
        out_.i32(static_cast<std::int32_t>(elements.size()));
        for (const auto& element : elements)
            write(element);
    }

  private:
    template <class Value>
    void put(const Value& value) {
        if constexpr (jute::Record<Value>) {
            Value::visit(value, [this](const char*, const auto& field) { this->put(field); });
        } else if constexpr (std::ranges::range<Value>) {
            each(value, [this](const auto& element) { this->put(element); });
        } else if constexpr (kIsUnsignedLong<Value>) {
            out_.i64(static_cast<std::int64_t>(value));
        } else {
            jute::write(out_, value);
        }
    }
    void put(const std::string& value) { out_.bytes(value); }
    void put(std::uint16_t value) { out_.i32(value); }
    void put(double value) { out_.i64(std::bit_cast<std::int64_t>(value)); }
    void put(Duration value) { out_.i64(value.count()); }
    void put(const std::optional<std::int64_t>& value) { (*this)(value.has_value(), value.value_or(0)); }
    template <class First, class Second>
    void put(const std::pair<First, Second>& value) {
        (*this)(value.first, value.second);
    }

    jute::Writer out_;
};

// Reads the values that it is called with. After the first failure, all values are zero or empty.
class FieldReader : public jute::Reader {
  public:
    using Reader::Reader;
    void operator()(auto&... values) { (get(values), ...); }
    // Reads a number of elements, and calls `read` for each of them. Missing elements are appended first.
    void each(auto& elements, const auto& read) {
        const std::int32_t wanted = count();
        for (std::size_t index = 0; std::cmp_less(index, wanted) && ok(); ++index)
            read(index < elements.size() ? elements[index] : elements.emplace_back());
    }

  private:
    template <class Value>
    void get(Value& value) {
        if constexpr (jute::Record<Value>) {
            Value::visit(value, [this](const char*, auto& field) { this->get(field); });
        } else if constexpr (std::ranges::range<Value>) {
            for (std::int32_t left = count(); left > 0 && ok(); --left)
                getElement(value);
        } else if constexpr (std::is_enum_v<Value>) {
            value = static_cast<Value>(i32());
        } else if constexpr (kIsUnsignedLong<Value>) {
            value = static_cast<Value>(i64());
        } else {
            jute::read(*this, value);
        }
    }
    template <class Container>
    void getElement(Container& values) {
        typename Container::value_type value{};
        get(value);
        values.insert(values.end(), std::move(value));
    }
    template <class Key, class Value>
    void getElement(std::map<Key, Value>& values) {
        Key key{};
        get(key);
        get(values[key]);
    }
    void get(std::string& value) { value = ustring(); }
    void get(std::uint16_t& value) { value = static_cast<std::uint16_t>(i32()); }
    void get(double& value) { value = std::bit_cast<double>(i64()); }
    void get(Duration& value) { value = Duration(i64()); }
    void get(std::optional<std::int64_t>& value) {
        const bool isSet = boolean();
        value = i64();
        if (!isSet) value.reset();
    }
    template <class First, class Second>
    void get(std::pair<First, Second>& value) {
        (*this)(value.first, value.second);
    }
};

// Returns the values in their encoded form.
std::string encodeFields(const auto&... values) {
    std::string bytes;
    FieldWriter{bytes}(values...);
    return bytes;
}

} // namespace zk::control
