#include "lesson/fields.h"

#include "base/characters.h"
#include "base/join.h"
#include "yaml/spelling.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace zk::lesson {

namespace {

constexpr std::array kSections{Section::Lesson, Section::Step, Section::Question, Section::Goal,
                               Section::Text};

std::span<const std::string_view> keysOf(Section section) {
    static constexpr std::string_view kLesson[] = {"title", "about",    "group", "servers", "observers",
                                                   "seed",  "election", "steps", "end"};
    static constexpr std::string_view kStep[] = {"title",   "text",     "do",       "until",    "within",
                                                 "slower",  "show",     "draw",     "messages", "labels",
                                                 "holders", "question", "setup",    "goals",    "hints",
                                                 "allow",   "fewest",   "solution", "success"};
    static constexpr std::string_view kQuestion[] = {"ask", "answers", "right", "why"};
    static constexpr std::string_view kGoal[] = {"text", "when"};
    static constexpr std::string_view kText[] = {"en", "zh"};

    switch (section) {
    case Section::Lesson: return kLesson;
    case Section::Step: return kStep;
    case Section::Question: return kQuestion;
    case Section::Goal: return kGoal;
    case Section::Text: break;
    }
    return kText;
}

std::optional<Section> sectionOf(std::string_view key) {
    for (const Section section : kSections)
        if (const auto keys = keysOf(section); std::ranges::find(keys, key) != keys.end()) return section;
    return std::nullopt;
}

Sentence misplacedKey(const std::string& key, Section home) {
    switch (home) {
    case Section::Lesson:
        return Core::tr("The key “%1” belongs to the lesson itself. Check the indentation of this line.",
                        key);
    case Section::Step:
        return Core::tr("The key “%1” belongs to a step. Check the indentation of this line.", key);
    case Section::Question:
        return Core::tr("The key “%1” belongs to a question. Check the indentation of this line.", key);
    case Section::Goal:
        return Core::tr("The key “%1” belongs to a goal. Check the indentation of this line.", key);
    case Section::Text: break;
    }
    return Core::tr("The key “%1” belongs to a text in two languages. Check the indentation of this line.",
                    key);
}

struct KeyProblem {
    Sentence what;
    std::optional<std::string_view> meant{};
};

KeyProblem explainUnknownKey(YamlNode mapping, Section section, const std::string& key, YamlNode value) {
    const auto known = keysOf(section);
    const std::string start = key.substr(0, std::min(key.find(':'), key.find("：")));
    const auto whole = std::ranges::find(known, start);
    if (whole != known.end() && key[start.size()] == ':')
        return {Core::tr("Invalid YAML: a space is missing after “%1”.", start + ":"), *whole};

    const bool ofLanguage = section == Section::Text && (key == "cn" || key.starts_with("zh"));
    const auto meant = ofLanguage ? std::optional<std::string_view>("zh") : yaml::nearestWord(start, known);
    if (const auto odd = lookAlikeAtName(key); odd && meant)
        return {Core::tr("Invalid YAML: %1.", *odd), meant};

    const bool isFirst = mapping.pairs().front().first.scalar() == key;
    if (mapping.isFlow() && !isFirst && (value.isNull() || key.find(' ') != std::string::npos))
        return {
            Core::tr("The comma before “%1” ends the value. If the comma is part of the value, put the whole "
                     "value in quotation marks.",
                     key)};

    if (const auto home = sectionOf(key)) return {misplacedKey(key, *home)};
    if (meant) return {Core::tr("Unknown key “%1”. Did you mean “%2”?", key, *meant), meant};
    if (section == Section::Text && isFirst)
        return {Core::tr(
            "Unknown language “%1”. Use “en” or “zh”. If the colon is part of the text, put the whole "
            "text in quotation marks.",
            key)};
    return {Core::tr("Unknown key “%1”. Valid keys: %2.", key, joinWith(known, ", "))};
}

} // namespace

std::vector<std::string_view> allKeys() {
    std::vector<std::string_view> all;
    for (const Section section : kSections)
        all.insert(all.end(), keysOf(section).begin(), keysOf(section).end());
    return all;
}

Fields FieldReader::fields(YamlNode node, Section section) {
    constexpr std::size_t kMostUnknownKeys = 20; // More than these mean that the file is not a lesson.
    const auto known = keysOf(section);
    Fields found{node, {}};
    if (!node.isMapping())
        failValue(node, Core::tr("Expected “key: value” pairs. Valid keys: %1.", joinWith(known, ", ")));

    std::set<std::string> seen;
    std::size_t unknown = 0;
    for (const auto& [key, value] : node.pairs()) {
        const std::string name = key.scalar();
        const auto place = std::ranges::find(known, name);
        if (place == known.end()) {
            if (++unknown > kMostUnknownKeys) continue;
            const KeyProblem problem = explainUnknownKey(node, section, name, value);
            fail(key, problem.what);
            if (problem.meant) found.values.emplace(*problem.meant, value);
        } else if (seen.insert(name).second) {
            found.values[*place] = value;
        } else if (section == Section::Step && name == "title") {
            fail(key,
                 Core::tr(
                     "Duplicate key “title”. If this line starts a new step, write “- title” and indent it "
                     "like the other steps."));
        } else {
            fail(key, Core::tr("Duplicate key “%1”. Remove one of the two entries.", name));
        }
    }
    return found;
}

bool FieldReader::require(const Fields& fields, std::string_view key) {
    if (!fields[key].isNull()) return true;
    if (fields.values.contains(key))
        fail(fields[key], Core::tr("The key “%1” has no value.", key));
    else if (fields.node.isMapping())
        fail(fields.node, Core::tr("The required key “%1” is missing.", key));
    return false;
}

Text FieldReader::text(YamlNode node) {
    const auto bracketed = [] {
        return Core::tr(
            "Expected a text. If it starts with a bracket or a dash, or contains a colon, put it in "
            "quotation marks.");
    };

    if (node.isNull()) return {};
    if (node.isScalar()) return {node.scalar(), node.scalar()};
    if (node.isList()) {
        fail(node, bracketed());
        return {};
    }

    const Fields languages = fields(node, Section::Text);
    for (const auto& [language, value] : languages.values)
        if (!value.isScalar()) warn(value, bracketed()); // Earlier versions accepted this.
    return {languages["en"].scalar(), languages["zh"].scalar()};
}

Text FieldReader::requiredText(const Fields& fields, std::string_view key) {
    if (!require(fields, key)) return {};
    const std::size_t before = faults.size();
    Text read = text(fields[key]);
    if (read.empty() && faults.size() == before)
        fail(fields[key], Core::tr("The key “%1” has no value.", key));
    return read;
}

void FieldReader::failValue(YamlNode value, const Sentence& what) {
    const auto odd = lookAlike(value.scalar());
    fail(value, odd ? Core::tr("%1 %2", what, Core::tr("Invalid character: %1.", *odd)) : what);
}

std::int64_t FieldReader::number(const Fields& fields, std::string_view key, std::int64_t least,
                                 std::int64_t most, std::int64_t usual) {
    const YamlNode node = fields[key];
    if (node.isNull()) return usual;
    const auto read = node.number();
    if (read && *read >= least && *read <= most) return *read;
    failValue(node, Core::tr("The value of “%1” must be an integer from %2 to %3.", key, least, most));
    return most;
}

std::optional<std::size_t> FieldReader::choice(const Fields& fields, std::string_view key,
                                               std::span<const std::string_view> choices) {
    const YamlNode node = fields[key];
    if (node.isNull()) return std::nullopt;
    const std::string value = node.scalar();
    if (const auto found = std::ranges::find(choices, value); found != choices.end())
        return static_cast<std::size_t>(found - choices.begin());
    const auto meant = lookAlike(value) ? std::nullopt : yaml::nearestWord(value, choices);
    failValue(node, meant ? Core::tr("Unknown value “%1” for “%2”. Did you mean “%3”?", value, key, *meant)
                          : Core::tr("The value of “%1” must be one of: %2.", key, joinWith(choices, ", ")));
    return std::nullopt;
}

} // namespace zk::lesson
