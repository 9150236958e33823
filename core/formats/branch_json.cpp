// Parses the JSON form of an exported subtree.
#include "base/base64.h"
#include "base/bytes.h"
#include "base/characters.h"
#include "formats/branch_entry.h"

#include <boost/json/serialize.hpp>
#include <boost/json/stream_parser.hpp>
#include <boost/json/value.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

namespace json = boost::json;

// Returns the offset of the first key that occurs twice in one object of this valid JSON text, or npos. The
// parser would keep only the last value.
std::size_t findRepeatedKey(std::string_view text) {
    std::vector<std::vector<std::string_view>> objects;
    std::string_view lastString;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '"') {
            const std::size_t start = at;
            for (++at; text[at] != '"'; ++at)
                if (text[at] == '\\') ++at;
            lastString = text.substr(start, at - start);
        } else if (text[at] == '{') {
            objects.emplace_back();
        } else if (text[at] == '}') {
            objects.pop_back();
        } else if (text[at] == ':' &&
                   objects.back().size() < 16) { // A larger object has unknown keys anyway.
            if (std::ranges::find(objects.back(), lastString) != objects.back().end()) return at;
            objects.back().push_back(lastString);
        }
    }
    return std::string_view::npos;
}

Sentence readValue(const json::object& object, acts::Image& one) {
    const json::value* const text = object.if_contains("data");
    const json::value* const encoded = object.if_contains("dataBase64");
    const bool hasText = text != nullptr && !text->is_null(),
               hasEncoded = encoded != nullptr && !encoded->is_null();
    if (hasText && hasEncoded) return Core::tr("use either \"data\" or \"dataBase64\", not both.");
    if (hasText && !text->is_string())
        return Core::tr("\"data\" must be a string or null. Write it as %1.",
                        shortened(json::serialize(json::value(json::serialize(*text))), 80));
    if (hasText) one.bytes = std::string(text->get_string());
    if (!hasEncoded) return {};
    if (encoded->is_string()) one.bytes = fromBase64(encoded->get_string());
    return one.bytes ? Sentence() : Core::tr("the value is not valid Base64.");
}

// Returns an error message, or an empty one on success.
Sentence readAcl(const json::value& in, acts::Image& one) {
    if (!in.is_array() || in.get_array().empty())
        return Core::tr("\"acl\" must be a list with at least one entry.");
    one.acl.clear();
    for (const json::value& each : in.get_array()) {
        const std::string word = each.is_string() ? std::string(each.get_string()) : json::serialize(each);
        const auto entry = each.is_string() ? aclFrom(word) : std::nullopt;
        if (!entry) return Core::tr("\"%1\" is not a valid ACL entry. Use the form scheme:id:cdrwa.", word);
        one.acl.push_back(*entry);
    }
    return {};
}

Sentence readEntry(const json::value& in, acts::Image& one) {
    const json::object* object = in.if_object();
    one.acl = jute::openAcl();
    const json::value* const path = object != nullptr ? object->if_contains("path") : nullptr;
    if (path != nullptr && path->is_string()) one.path = path->get_string();
    if (object != nullptr)
        if (Sentence why = unknownKey(*object, {"path", "data", "dataBase64", "acl", "container", "ttl"}))
            return why;
    if (path == nullptr || !path->is_string()) return Core::tr("\"path\" is missing.");
    if (Sentence why = readValue(*object, one)) return why;
    if (const json::value* container = object->if_contains("container")) {
        if (!container->is_bool()) return Core::tr("\"container\" must be true or false.");
        if (container->get_bool() && object->contains("ttl"))
            return Core::tr("a znode can have either \"container\" or \"ttl\", and only once.");
        if (container->get_bool()) one.stat.ephemeralOwner = tree::kContainerOwner;
    }
    if (const json::value* ttl = object->if_contains("ttl"))
        if (!ttl->is_int64() || !setTtl(one, ttl->get_int64()))
            return Core::tr("\"%1\" is not a valid time to live in milliseconds.", json::serialize(*ttl));
    const json::value* acl = object->if_contains("acl");
    return acl != nullptr ? readAcl(*acl, one) : Sentence();
}

} // namespace

Sentence unknownKey(const json::object& object, std::initializer_list<std::string_view> known) {
    for (const auto& member : object) {
        if (std::ranges::find(known, std::string_view(member.key())) != known.end()) continue;
        std::string names;
        for (const std::string_view name : known)
            names += (names.empty() ? "" : ", ") + std::string(name);
        return Core::tr("unknown key \"%1\". The keys are case-sensitive: %2.",
                        std::string_view(member.key()), names);
    }
    return {};
}

Sentence parseExportJson(std::string_view text, std::size_t maxNesting, json::value& out) {
    json::parse_options options;
    options.max_depth = maxNesting;
    json::stream_parser parser(json::storage_ptr(), options);
    boost::system::error_code error;
    const std::size_t taken = parser.write_some(text.data(), text.size(), error);
    if (!error) parser.finish(error);
    if (!error && taken < text.size()) error = json::error::extra_data;
    const auto lineAt = [&](std::size_t offset) {
        return 1 + std::ranges::count(text.substr(0, offset), '\n');
    };
    if (error == json::error::too_deep)
        return Core::tr("Line %1: the JSON is nested too deeply. Export a smaller subtree.", lineAt(taken));
    if (error) {
        const auto character = lookAlike(text.substr(taken, 3));
        return Core::tr("Line %1: invalid JSON (%2).", lineAt(taken),
                        character       ? *character
                        : !isUtf8(text) ? Core::tr("the file is not valid UTF-8")
                                        : toSentence(error.message()));
    }
    if (const std::size_t repeated = findRepeatedKey(text); repeated != std::string_view::npos)
        return Core::tr("Line %1: the same key appears twice in one object. Remove one of them.",
                        lineAt(repeated));
    out = parser.release();
    return {};
}

EntriesRead entriesOfJson(std::string_view text) {
    EntriesRead read;
    json::value whole;
    read.problem = parseExportJson(text, json::parse_options().max_depth, whole);
    if (read.problem) return read;
    const json::object& object = whole.get_object(); // The text starts with a brace, so it is an object.
    const json::value* version = object.if_contains(kJsonVersion);
    const json::value* znodes = object.if_contains("znodes");
    if (version == nullptr || !version->is_int64() || znodes == nullptr || !znodes->is_array()) {
        read.problem = Core::tr("This file is not a subtree exported by Vivarium. It must contain the keys "
                                "\"%1\" (a number) and \"znodes\" (a list).",
                                kJsonVersion);
        return read;
    }
    read.problem = branchFileVersionProblem(version->get_int64());
    if (const Sentence why = unknownKey(object, {kJsonVersion, "znodes"}); why && !read.problem)
        read.problem = Core::tr("In the top-level object: %1", why);
    for (const json::value& each : znodes->get_array()) {
        if (!read.problem.empty()) break;
        const std::size_t number = read.entries.size() + 1;
        const Sentence why = readEntry(each, read.entries.emplace_back());
        if (!why.empty())
            read.problem = Core::tr("Znode %1, \"%2\": %3", number, read.entries.back().path, why);
    }
    return read;
}

} // namespace zk::formats
