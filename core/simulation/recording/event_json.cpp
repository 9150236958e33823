#include "recording/event_json.h"

#include "base/parse.h"

#include <boost/json/array.hpp>

#include <cstdint>
#include <limits>

namespace zk::recording {

namespace json = boost::json;

namespace {

constexpr std::int64_t kMaxExactInteger = std::int64_t(1) << 53;
constexpr std::string_view kHex = "0x";

bool takeHex(std::string_view text, std::int64_t& into) {
    if (!text.starts_with(kHex)) return false;
    const auto bits = parseInteger<std::uint64_t>(text.substr(kHex.size()), 16);
    if (bits) into = static_cast<std::int64_t>(*bits);
    return bits.has_value();
}

std::string_view name(trace::Severity severity) {
    switch (severity) {
    case trace::Severity::Info: return "info";
    case trace::Severity::Warning: return "warning";
    case trace::Severity::Error: return "error";
    }
    return {};
}

// A peer may send a value that has no name. Such a value is written as a number.
template <class Enum>
json::value nameOrNumber(Enum value) {
    const std::string_view known = name(value);
    return known == "UNKNOWN" ? json::value(static_cast<std::int32_t>(value)) : json::value(known);
}

// Parses a number, or the name of an enumerator in the range from `first` to `last`.
template <class Enum>
bool takeName(const json::value& value, Enum& into, Enum first, Enum last) {
    if (std::int32_t number = 0; fromJson(value, number)) {
        into = static_cast<Enum>(number);
        return true;
    }
    const json::string* const text = value.if_string();
    if (text == nullptr) return false;
    for (auto each = static_cast<std::int32_t>(first); each <= static_cast<std::int32_t>(last); ++each) {
        into = static_cast<Enum>(each);
        if (name(into) == std::string_view(*text)) return true;
    }
    return false;
}

} // namespace

json::value toJson(std::int64_t value) {
    if (value < -kMaxExactInteger || value > kMaxExactInteger) return json::value(hex(value));
    return value;
}
json::value toJson(Zxid value) {
    return json::value(hex(value));
}
json::value toJson(const Sentence& value) {
    if (value.isData() || value.empty()) return json::value(value.text());
    json::array parts{value.text()};
    for (const Sentence& each : value.values())
        parts.push_back(toJson(each));
    return parts;
}
json::value toJson(trace::Severity value) {
    return json::value(name(value));
}
json::value toJson(trace::ServerState value) {
    return nameOrNumber(value);
}
json::value toJson(trace::Port value) {
    return json::value(name(value));
}
json::value toJson(jute::PacketType value) {
    return nameOrNumber(value);
}

bool fromJson(const json::value& value, std::int64_t& into) {
    if (const json::string* const text = value.if_string()) return takeHex(*text, into);
    const std::int64_t* const number = value.if_int64();
    if (number != nullptr) into = *number;
    return number != nullptr;
}
bool fromJson(const json::value& value, std::int32_t& into) {
    const std::int64_t* const number = value.if_int64();
    if (number == nullptr || *number < std::numeric_limits<std::int32_t>::min() ||
        *number > std::numeric_limits<std::int32_t>::max())
        return false;
    into = static_cast<std::int32_t>(*number);
    return true;
}
bool fromJson(const json::value& value, bool& into) {
    const bool* const is = value.if_bool();
    if (is != nullptr) into = *is;
    return is != nullptr;
}
bool fromJson(const json::value& value, Zxid& into) {
    const json::string* const text = value.if_string();
    return text != nullptr && takeHex(*text, into.value);
}
bool fromJson(const json::value& value, std::string& into) {
    const json::string* const text = value.if_string();
    if (text != nullptr) into.assign(text->data(), text->size());
    return text != nullptr;
}
// The JSON parser's depth limit bounds this recursion.
bool fromJson(const json::value& value, Sentence& into) {
    std::string text;
    if (fromJson(value, text)) {
        into = Sentence::data(std::move(text));
        return true;
    }
    const json::array* const parts = value.if_array();
    if (parts == nullptr || parts->empty() || !fromJson(parts->front(), text)) return false;
    std::vector<Sentence> values(parts->size() - 1);
    for (std::size_t each = 0; each < values.size(); ++each)
        if (!fromJson((*parts)[each + 1], values[each])) return false;
    into = Sentence::phrase(std::move(text), std::move(values));
    return true;
}
bool fromJson(const json::value& value, trace::Severity& into) {
    return takeName(value, into, trace::Severity::Info, trace::Severity::Error);
}
bool fromJson(const json::value& value, trace::ServerState& into) {
    return takeName(value, into, trace::ServerState::Looking, trace::ServerState::Paused);
}
bool fromJson(const json::value& value, trace::Port& into) {
    return takeName(value, into, trace::Port::Election, trace::Port::Quorum);
}
bool fromJson(const json::value& value, jute::PacketType& into) {
    return takeName(value, into, jute::PacketType::Request, jute::PacketType::InformAndActivate);
}

} // namespace zk::recording
