#include "formats/json_merge.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <unordered_map>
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
        std::string_view indent, key, colon, value;
    };
    std::vector<Member> members;
    std::unordered_map<std::string_view, ValueText> values;
    std::string_view end; // The spacing before the closing brace, and the brace.

    explicit ObjectText(ValueText text) {
        std::size_t at = 1;
        for (std::size_t next = text.find_first_not_of(kJsonSpace, at); text[next] != '}';
             next = text.find_first_not_of(kJsonSpace, at)) {
            if (text[next] == ',') at = next + 1;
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

struct Versions {
    ValueText base, mine, theirs;
};

std::string mergeValue(const Versions& value, ValueText Versions::* preferred);

std::optional<std::string> mergeObjects(const Versions& value, ValueText Versions::* preferred) {
    if (!value.base.starts_with('{') || !value.mine.starts_with('{') || !value.theirs.starts_with('{'))
        return {};
    const ObjectText base(value.base), mine(value.mine), theirs(value.theirs);
    if (base.repeatsKeys() || mine.repeatsKeys() || theirs.repeatsKeys()) return {};
    std::vector<ObjectText::Member> members = theirs.members;
    for (const ObjectText::Member& member : mine.members)
        if (theirs[member.key].empty()) members.push_back(member);
    // The first member often has less spacing than the others, whichever key ends up there.
    const auto& layout = theirs.members.size() > 1 || mine.members.size() < 2 ? members : mine.members;
    std::string out = "{";
    for (std::size_t index = 0; index < members.size(); ++index) {
        const ObjectText::Member& member = members[index];
        const std::string merged =
            mergeValue({base[member.key], mine[member.key], theirs[member.key]}, preferred);
        if (merged.empty()) continue;
        const bool first = out.size() == 1;
        if (!first) out += ',';
        const bool added = index >= theirs.members.size() && layout.size() > 1;
        out += first ? members.front().indent : added ? layout[1].indent : member.indent;
        out.append(member.key).append(member.colon).append(merged);
    }
    return out.append(theirs.end);
}

std::string mergeValue(const Versions& value, ValueText Versions::* preferred) {
    if (isSameJson(value.mine, value.base) || isSameJson(value.mine, value.theirs))
        return std::string(value.theirs);
    if (value.theirs == value.base) return std::string(value.mine);
    if (auto merged = mergeObjects(value, preferred)) return std::move(*merged);
    return std::string(isSameJson(value.theirs, value.base) ? value.mine : value.*preferred);
}

// Returns the object without the spacing around it, or an empty text if this is not a JSON object.
ValueText objectIn(std::string_view text) {
    boost::json::parse_options options;
    options.max_depth = kDeepestJson;
    boost::system::error_code error;
    if (!boost::json::parse(text, error, {}, options).is_object()) return {};
    text.remove_prefix(text.find('{'));
    return text.substr(0, text.rfind('}') + 1);
}

} // namespace

std::optional<JsonMerge> mergeJson(std::string_view base, std::string_view mine, std::string_view theirs) {
    const Versions objects{objectIn(base), objectIn(mine), objectIn(theirs)};
    if (objects.base.empty() || objects.mine.empty() || objects.theirs.empty()) return {};
    const auto merged = [&](ValueText Versions::* preferred) {
        return std::string(theirs.substr(0, theirs.find('{'))) + mergeValue(objects, preferred) +
               std::string(theirs.substr(theirs.rfind('}') + 1));
    };
    return JsonMerge{merged(&Versions::base), merged(&Versions::mine), merged(&Versions::theirs)};
}

} // namespace zk::formats
