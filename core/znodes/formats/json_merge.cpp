#include "formats/json_merge.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace zk::formats {
namespace {

constexpr std::string_view kJsonSpace = " \t\r\n";
constexpr std::size_t kDeepestJson = 200;

// The text of a value. It is empty if the key does not exist.
using ValueText = std::string_view;

// The functions below rely on the text being valid JSON.

std::size_t endOfString(std::string_view text, std::size_t at) {
    for (++at; text[at] != '"'; ++at)
        if (text[at] == '\\') ++at;
    return at + 1;
}

std::size_t endOfValue(std::string_view text, std::size_t at) {
    if (text[at] != '"' && text[at] != '{' && text[at] != '[') return text.find_first_of(",}] \t\r\n", at);
    std::size_t depth = 0;
    do {
        if (text[at] == '{' || text[at] == '[') ++depth;
        if (text[at] == '}' || text[at] == ']') --depth;
        at = text[at] == '"' ? endOfString(text, at) : at + 1;
    } while (depth > 0);
    return at;
}

std::string withoutSpacing(ValueText text) {
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = text[at] == '"' ? endOfString(text, at) : at + 1;
        if (kJsonSpace.find(text[at]) == std::string_view::npos) out += text.substr(at, end - at);
        at = end;
    }
    return out;
}

bool isSameJson(ValueText one, ValueText other) {
    return one == other || withoutSpacing(one) == withoutSpacing(other);
}

struct ObjectText {
    struct Member {
        std::string_view
            before; // The spacing before the key, with the comma unless this is the first member.
        std::string_view key, colon, value;
    };
    std::vector<Member> members;
    std::unordered_map<std::string_view, ValueText> values;
    std::string_view end; // The spacing before the closing brace, and the brace.

    explicit ObjectText(ValueText text) {
        std::size_t at = 1;
        for (std::size_t next = text.find_first_not_of(kJsonSpace, at); text[next] != '}';
             next = text.find_first_not_of(kJsonSpace, at)) {
            const std::size_t key = text.find('"', at), colon = endOfString(text, key);
            const std::size_t value = text.find_first_not_of(": \t\r\n", colon),
                              after = endOfValue(text, value);
            members.push_back({text.substr(at, key - at), text.substr(key, colon - key),
                               text.substr(colon, value - colon), text.substr(value, after - value)});
            values.emplace(members.back().key, members.back().value);
            at = after;
        }
        end = text.substr(at);
    }
    ValueText operator[](std::string_view key) const {
        const auto found = values.find(key);
        return found == values.end() ? ValueText() : found->second;
    }
    bool repeatsKeys() const { return values.size() != members.size(); }
};

std::vector<ValueText> elementsOf(ValueText array) {
    std::vector<ValueText> elements;
    for (std::size_t at = 1; array[at = array.find_first_not_of(", \t\r\n", at)] != ']';
         at += elements.back().size())
        elements.push_back(array.substr(at, endOfValue(array, at) - at));
    return elements;
}

// Returns the comma and spacing to put before a member that is added to `theirs`.
std::string separatorFor(const ObjectText& mine, const ObjectText& theirs) {
    for (const ObjectText* object : {&theirs, &mine})
        if (object->members.size() > 1) return std::string(object->members[1].before);
    if (theirs.members.empty()) return ",";
    const ObjectText::Member& only = theirs.members.front();
    return "," + std::string(only.before.empty() && only.colon.ends_with(' ') ? " " : only.before);
}

struct Versions {
    ValueText base, mine, theirs;
    bool allStartWith(char bracket) const {
        return base.starts_with(bracket) && mine.starts_with(bracket) && theirs.starts_with(bracket);
    }
};

// Returns what one side has put into an array of unchanged length: its objects' changed members, and its
// other changed elements.
std::unordered_set<std::string> newContentOf(const std::vector<ValueText>& side,
                                             const std::vector<ValueText>& base) {
    std::unordered_set<std::string> content;
    for (std::size_t index = 0; index < base.size(); ++index) {
        if (isSameJson(side[index], base[index])) continue;
        content.insert(withoutSpacing(side[index]));
        if (!side[index].starts_with('{')) continue;

        const ObjectText before(base[index].starts_with('{') ? base[index] : "{}"), after(side[index]);
        for (const ObjectText::Member& member : after.members)
            if (!isSameJson(member.value, before[member.key]))
                content.insert(std::string(member.key) + withoutSpacing(member.value));
    }
    return content;
}

std::optional<std::string> mergeArrays(const Versions& value) {
    if (!value.allStartWith('[')) return {};
    const auto base = elementsOf(value.base), mine = elementsOf(value.mine),
               theirs = elementsOf(value.theirs);
    if (mine.size() != base.size() || theirs.size() != base.size()) return {};

    // Both sides may have added the same entry, each in place of another one.
    const std::unordered_set<std::string> theirContent = newContentOf(theirs, base);
    for (const std::string& content : newContentOf(mine, base))
        if (theirContent.contains(content)) return {};

    std::string out;
    const char* copied = value.theirs.data();
    for (std::size_t index = 0; index < base.size(); ++index) {
        if (isSameJson(mine[index], base[index])) continue;
        if (!isSameJson(theirs[index], base[index])) return {};
        out.append(copied, theirs[index].data()).append(mine[index]);
        copied = theirs[index].data() + theirs[index].size();
    }
    return out.append(copied, value.theirs.data() + value.theirs.size());
}

struct JsonMerger {
    std::span<const JsonSide> choices;
    std::vector<std::string> collisions;

    // Returns nothing if the versions collide. `prefix` is the path of the value's keys, as "db.".
    std::optional<std::string> mergeValue(const Versions& value, const std::string& prefix) {
        if (isSameJson(value.mine, value.base) || isSameJson(value.mine, value.theirs))
            return std::string(value.theirs);
        if (auto merged = mergeObjects(value, prefix)) return merged;
        if (auto merged = mergeArrays(value)) return merged;
        if (isSameJson(value.theirs, value.base)) return std::string(value.mine);
        return {};
    }

    std::string mergeMember(const Versions& value, const std::string& path) {
        if (auto merged = mergeValue(value, path + '.')) return std::move(*merged);

        const JsonSide side =
            collisions.size() < choices.size() ? choices[collisions.size()] : JsonSide::Mine;
        collisions.push_back(path);
        if (side == JsonSide::Base) return std::string(value.base);
        return std::string(side == JsonSide::Mine ? value.mine : value.theirs);
    }

    std::optional<std::string> mergeObjects(const Versions& value, const std::string& prefix) {
        if (!value.allStartWith('{')) return {};
        const ObjectText base(value.base), mine(value.mine), theirs(value.theirs);
        if (base.repeatsKeys() || mine.repeatsKeys() || theirs.repeatsKeys()) return {};

        std::vector<ObjectText::Member> members = theirs.members;
        for (const ObjectText::Member& member : mine.members)
            if (theirs[member.key].empty()) members.push_back(member);

        const std::string separator = separatorFor(mine, theirs);
        std::string out = "{";
        for (std::size_t index = 0; index < members.size(); ++index) {
            const auto& [before, key, colon, text] = members[index];
            const std::string merged = mergeMember({base[key], mine[key], theirs[key]},
                                                   prefix + std::string(key.substr(1, key.size() - 2)));
            if (merged.empty()) continue;

            if (out.size() == 1)
                out += members.front().before;
            else
                out += index < theirs.members.size() ? before : std::string_view(separator);
            out.append(key).append(colon).append(merged);
        }
        return out.append(theirs.members.empty() && out.size() > 1 ? mine.end : theirs.end);
    }
};

// Returns the object or array without the spacing around it, or an empty text if this is neither.
ValueText containerIn(std::string_view text) {
    boost::json::parse_options options;
    options.max_depth = kDeepestJson;
    boost::system::error_code error;
    if (!boost::json::parse(text, error, {}, options).is_structured()) return {};
    text.remove_prefix(text.find_first_not_of(kJsonSpace));
    return text.substr(0, text.find_last_not_of(kJsonSpace) + 1);
}

} // namespace

std::optional<JsonMerge> mergeJson(std::string_view base, std::string_view mine, std::string_view theirs,
                                   std::span<const JsonSide> choices) {
    const Versions value{containerIn(base), containerIn(mine), containerIn(theirs)};
    if (value.base.empty() || value.mine.empty() || value.theirs.empty()) return {};
    JsonMerger merger{choices, {}};
    const auto merged = merger.mergeValue(value, {});
    if (!merged) return {};
    std::string text(theirs);
    text.replace(theirs.find_first_not_of(kJsonSpace), value.theirs.size(), *merged);
    return JsonMerge{std::move(text), std::move(merger.collisions)};
}

} // namespace zk::formats
