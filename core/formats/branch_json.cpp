// A branch's file as JSON.
#include "bridge/branch_entry.h"
#include "bridge/text.h"
#include "shell/text.h"

#include <boost/json/stream_parser.hpp>
#include <boost/json/value.hpp>

#include <QCoreApplication>

#include <algorithm>

namespace viv {
namespace {

namespace json = boost::json;

struct JsonText {
    Q_DECLARE_TR_FUNCTIONS(BranchFile)
};

bool takeText(const json::object& in, std::string_view key, std::string& text) {
    const json::value* value = in.if_contains(key);
    if (value == nullptr || !value->is_string()) return false;
    text = value->get_string();
    return true;
}

// What is wrong with it; empty: nothing.
QString readAcl(const json::value& in, Image& one) {
    if (!in.is_array() || in.get_array().empty()) return JsonText::tr("“acl” is no list of entries.");
    one.acl.clear();
    for (const json::value& each : in.get_array()) {
        const std::string word = each.is_string() ? std::string(each.get_string()) : std::string();
        const auto entry = aclFrom(word);
        if (!entry)
            return JsonText::tr("\u201c%1\u201d does not have the form scheme:id:cdrwa.").arg(fromUtf8(word));
        one.acl.push_back(*entry);
    }
    return {};
}

QString readEntry(const json::value& in, Image& one) {
    const json::object* object = in.if_object();
    one.acl = zk::jute::openAcl();
    if (object == nullptr || !takeText(*object, "path", one.path))
        return JsonText::tr("it has no \u201cpath\u201d.");
    std::string value;
    if (takeText(*object, "data", value)) one.bytes = value;
    if (takeText(*object, "dataBase64", value)) {
        one.bytes = zk::shell::fromBase64(value);
        if (!one.bytes) return JsonText::tr("its value is not base64.");
    }
    if (const json::value* is = object->if_contains("container"); is != nullptr && *is == json::value(true))
        one.stat.ephemeralOwner = zk::tree::kContainerOwner;
    if (const json::value* ttl = object->if_contains("ttl"))
        if (!ttl->is_int64() || !setTtl(one, ttl->get_int64()))
            return JsonText::tr("\u201cttl\u201d is no time to live in milliseconds.");
    const json::value* acl = object->if_contains("acl");
    return acl != nullptr ? readAcl(*acl, one) : QString();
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
        read.problem =
            JsonText::tr("Line %1: this is not JSON (%2).").arg(line).arg(fromUtf8(error.message()));
        return read;
    }
    const json::value whole = parser.release();
    const json::object& object = whole.get_object(); // it begins with a brace
    const json::value* version = object.if_contains(kJsonVersion);
    const json::value* znodes = object.if_contains("znodes");
    if (version == nullptr || !version->is_int64() || znodes == nullptr || !znodes->is_array()) {
        read.problem =
            JsonText::tr("This is not a branch that Vivarium has exported: it has no \u201c%1\u201d "
                         "with a number, or no list \u201cznodes\u201d.")
                .arg(fromUtf8(kJsonVersion));
        return read;
    }
    read.problem = branchFileVersionProblem(version->get_int64());
    for (const json::value& each : znodes->get_array()) {
        if (!read.problem.isEmpty()) break;
        const std::size_t number = read.entries.size() + 1;
        const QString why = readEntry(each, read.entries.emplace_back());
        if (!why.isEmpty())
            read.problem = JsonText::tr("Znode %1, \u201c%2\u201d: %3")
                               .arg(number)
                               .arg(fromUtf8(read.entries.back().path), why);
    }
    return read;
}

} // namespace viv
