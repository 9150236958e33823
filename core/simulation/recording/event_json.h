// Converts records to and from JSON objects, using the fields that they list with ZK_FIELDS.
//
// An integer is a JSON number if a double can represent it exactly. Larger integers and zxids are hexadecimal
// strings. Enumerators are written by name. A Sentence that is plain data is a string. Any other Sentence is
// an array: the template with its %1, %2 and so on, followed by the arguments.
#pragma once

#include "trace/trace.h"

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <concepts>
#include <limits>
#include <string>
#include <string_view>

namespace zk::recording {

boost::json::value toJson(std::int64_t value);
boost::json::value toJson(Zxid value);
boost::json::value toJson(const Sentence& value);
boost::json::value toJson(trace::Severity value);
boost::json::value toJson(trace::ServerState value);
boost::json::value toJson(trace::Port value);
boost::json::value toJson(jute::PacketType value);
inline boost::json::value toJson(std::int32_t value) {
    return value;
}
inline boost::json::value toJson(const std::string& value) {
    return boost::json::value(value);
}
boost::json::value toJson(std::same_as<bool> auto value) {
    return boost::json::value(value);
}

// Adds the record's fields to the object.
template <jute::Record T>
void addFields(boost::json::object& out, const T& record);
template <jute::Record T>
boost::json::value toJson(const T& record) {
    boost::json::object out;
    addFields(out, record);
    return out;
}
template <jute::Record T>
void addFields(boost::json::object& out, const T& record) {
    T::visit(record, [&out](const char* name, const auto& field) { out[name] = toJson(field); });
}

// The inverses of toJson(). They return false if the value has the wrong type or is out of range.
bool fromJson(const boost::json::value& value, std::int64_t& into);
bool fromJson(const boost::json::value& value, std::int32_t& into);
bool fromJson(const boost::json::value& value, bool& into);
bool fromJson(const boost::json::value& value, Zxid& into);
bool fromJson(const boost::json::value& value, std::string& into);
bool fromJson(const boost::json::value& value, Sentence& into);
bool fromJson(const boost::json::value& value, trace::Severity& into);
bool fromJson(const boost::json::value& value, trace::ServerState& into);
bool fromJson(const boost::json::value& value, trace::Port& into);
bool fromJson(const boost::json::value& value, jute::PacketType& into);

// Reads the record's fields. Returns the name of the first field that is missing or invalid, or an empty
// string on success. Unknown keys are ignored.
template <jute::Record T>
std::string_view takeFields(const boost::json::object& in, T& record);
template <jute::Record T>
bool fromJson(const boost::json::value& value, T& record) {
    return value.is_object() && takeFields(value.get_object(), record).empty();
}
template <jute::Record T>
std::string_view takeFields(const boost::json::object& in, T& record) {
    std::string_view wrong;
    T::visit(record, [&](const char* name, auto& field) {
        const boost::json::value* const found = in.if_contains(name);
        if (wrong.empty() && (found == nullptr || !fromJson(*found, field))) wrong = name;
    });
    return wrong;
}

} // namespace zk::recording
