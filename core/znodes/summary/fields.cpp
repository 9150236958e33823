#include "summary/fields.h"

#include "base/parse.h"

#include <boost/json/serialize.hpp>

namespace zk::summary {

namespace {

const boost::json::value* fieldAt(const JsonObject* object, std::string_view key) {
    return object == nullptr ? nullptr : object->if_contains(key);
}

} // namespace

std::string jsonText(const boost::json::value& value) {
    if (const auto* text = value.if_string()) return {text->data(), text->size()};
    return value.is_null() ? std::string() : boost::json::serialize(value);
}

std::string textAt(const JsonObject* object, std::string_view key) {
    const auto* field = fieldAt(object, key);
    return field == nullptr ? std::string() : jsonText(*field);
}

std::optional<std::int64_t> integerAt(const JsonObject* object, std::string_view key) {
    return parseInteger(textAt(object, key));
}

const JsonObject* objectAt(const JsonObject* object, std::string_view key) {
    const auto* field = fieldAt(object, key);
    return field == nullptr ? nullptr : field->if_object();
}

std::optional<std::vector<std::string>> listAt(const JsonObject* object, std::string_view key) {
    const auto* field = fieldAt(object, key);
    if (field == nullptr || !field->is_array()) return std::nullopt;
    std::vector<std::string> elements;
    for (const auto& element : field->get_array())
        elements.push_back(jsonText(element));
    return elements;
}

} // namespace zk::summary
