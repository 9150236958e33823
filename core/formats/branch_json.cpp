// A branch's file as JSON.
#include "base/base64.h"
#include "formats/branch_entry.h"

#include <boost/json/serialize.hpp>
#include <boost/json/stream_parser.hpp>
#include <boost/json/value.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

namespace json = boost::json;

bool takeText(const json::object& in, std::string_view key, std::string& text) {
    const json::value* value = in.if_contains(key);
    if (value == nullptr || !value->is_string()) return false;
    text = value->get_string();
    return true;
}

// What is wrong with it; empty: nothing.
Sentence readAcl(const json::value& in, acts::Image& one) {
    if (!in.is_array() || in.get_array().empty())
        return Core::tr("\"acl\" must be a list with at least one entry.");
    one.acl.clear();
    for (const json::value& each : in.get_array()) {
        const std::string word = each.is_string() ? std::string(each.get_string()) : std::string();
        const auto entry = aclFrom(word);
        if (!entry) return Core::tr("\"%1\" is not a valid ACL entry. Use the form scheme:id:cdrwa.", word);
        one.acl.push_back(*entry);
    }
    return {};
}

Sentence readEntry(const json::value& in, acts::Image& one) {
    const json::object* object = in.if_object();
    one.acl = jute::openAcl();
    if (object == nullptr || !takeText(*object, "path", one.path)) return Core::tr("\"path\" is missing.");
    std::string value;
    if (takeText(*object, "data", value)) one.bytes = value;
    if (takeText(*object, "dataBase64", value)) {
        one.bytes = fromBase64(value);
        if (!one.bytes) return Core::tr("the value is not valid Base64.");
    }
    if (const json::value* is = object->if_contains("container"); is != nullptr && *is == json::value(true))
        one.stat.ephemeralOwner = tree::kContainerOwner;
    if (const json::value* ttl = object->if_contains("ttl"))
        if (!ttl->is_int64() || !setTtl(one, ttl->get_int64()))
            return Core::tr("\"%1\" is not a valid time to live in milliseconds.", json::serialize(*ttl));
    const json::value* acl = object->if_contains("acl");
    return acl != nullptr ? readAcl(*acl, one) : Sentence();
}

} // namespace

EntriesRead entriesOfJson(std::string_view text) {
    EntriesRead read;
    json::stream_parser parser;
    boost::system::error_code error;
    const std::size_t taken = parser.write_some(text.data(), text.size(), error);
    if (!error) parser.finish(error);
    if (error) {
        const auto line = 1 + std::count(text.begin(), text.begin() + std::ptrdiff_t(taken), '\n');
        read.problem = Core::tr("Line %1: invalid JSON (%2).", line, error.message());
        return read;
    }
    const json::value whole = parser.release();
    const json::object& object = whole.get_object(); // it begins with a brace
    const json::value* version = object.if_contains(kJsonVersion);
    const json::value* znodes = object.if_contains("znodes");
    if (version == nullptr || !version->is_int64() || znodes == nullptr || !znodes->is_array()) {
        read.problem =
            Core::tr("This file is not a subtree exported by Vivarium: it needs a number \"%1\" and a list "
                     "\"znodes\".",
                     kJsonVersion);
        return read;
    }
    read.problem = branchFileVersionProblem(version->get_int64());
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
