// Tolerant access to the values that applications write. Every function accepts a null object, and treats a
// field of the wrong type as missing. The functions may be called on any thread.
#pragma once

#include <boost/json/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::summary {

using JsonObject = boost::json::object;

// Returns a string as it is, null as an empty text, and any other value as JSON.
std::string jsonText(const boost::json::value& value);
// Returns jsonText() of the field, or an empty text if it is missing.
std::string textAt(const JsonObject* object, std::string_view key);
// Returns the field as an integer. It may be stored as a string.
std::optional<std::int64_t> integerAt(const JsonObject* object, std::string_view key);
// Returns the field, or null if it is not an object.
const JsonObject* objectAt(const JsonObject* object, std::string_view key);
// Returns jsonText() of each element, or nothing if the field is not an array.
std::optional<std::vector<std::string>> listAt(const JsonObject* object, std::string_view key);

} // namespace zk::summary
