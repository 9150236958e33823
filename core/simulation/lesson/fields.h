// FieldReader reads the keys and values of a lesson's YAML mappings, and collects the errors and warnings.
#pragma once

#include "lesson/lesson.h"
#include "yaml/yaml_tree.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

using yaml::Fault;
using yaml::YamlNode;

// The kinds of mapping in a lesson file.
enum class Section { Lesson, Step, Question, Goal, Text };

// Returns the keys of all sections.
std::vector<std::string_view> allKeys();

// The values of one mapping.
struct Fields {
    YamlNode node;
    std::map<std::string_view, YamlNode> values;

    // Returns a null node if the key is missing.
    YamlNode operator[](std::string_view key) const {
        const auto found = values.find(key);
        return found == values.end() ? YamlNode() : found->second;
    }
};

class FieldReader {
  public:
    void fail(YamlNode where, Sentence what) { faults.push_back({where.line(), std::move(what)}); }
    void warn(YamlNode where, Sentence what) { warnings.push_back({where.line(), std::move(what)}); }

    // Reports unknown and duplicate keys. A misspelt key counts as the intended one, to avoid further errors.
    Fields fields(YamlNode node, Section section);
    // Reports a missing key. Returns true if the key has a value.
    bool require(const Fields& fields, std::string_view key);
    // Reads either one text for both languages, or {en: ..., zh: ...}.
    Text text(YamlNode node);
    Text requiredText(const Fields& fields, std::string_view key);
    // Returns `usual` if the key is missing, and `most` after an error.
    std::int64_t number(const Fields& fields, std::string_view key, std::int64_t least, std::int64_t most,
                        std::int64_t usual);
    // Returns the index of the key's value in `choices`, or nothing if it is missing or invalid.
    std::optional<std::size_t> choice(const Fields& fields, std::string_view key,
                                      std::span<const std::string_view> choices);
    // Reports an invalid value. If it has a full-width or invisible character, the error also names that.
    void failValue(YamlNode value, const Sentence& what);

    std::vector<Fault> faults, warnings;
};

} // namespace zk::lesson
