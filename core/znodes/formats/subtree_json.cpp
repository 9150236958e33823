// Parses the JSON form of an exported subtree.
#include "base/base64.h"
#include "base/bytes.h"
#include "base/error_message.h"
#include "base/join.h"
#include "formats/json_stream.h"
#include "formats/subtree_entry.h"

#include <boost/json/parse_options.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

namespace json = boost::json;

// Returns a number without a fraction. Some tools write 1 as 1.0.
std::optional<std::int64_t> wholeNumberOf(const json::value& value) {
    boost::system::error_code error;
    const auto number = value.to_number<std::int64_t>(error);
    return error ? std::nullopt : std::optional(number);
}

bool hasTrue(const json::value& object, std::string_view key) {
    const json::value* const member = object.is_object() ? object.get_object().if_contains(key) : nullptr;
    return member != nullptr && member->is_bool() && member->get_bool();
}

Result<void> readValue(const json::object& object, acts::Image& one) {
    const json::value* const text = object.if_contains("data");
    const json::value* const encoded = object.if_contains("dataBase64");
    const bool hasText = text != nullptr && !text->is_null(),
               hasEncoded = encoded != nullptr && !encoded->is_null();
    if (hasText && hasEncoded) return makeError(Core::tr("use either \"data\" or \"dataBase64\", not both."));
    if (hasText && !text->is_string())
        return makeError(Core::tr("\"data\" must be a string or null. Write it as %1.",
                                  shortened(json::serialize(json::value(json::serialize(*text))), 80)));
    if (hasText) one.bytes = std::string(text->get_string());
    if (!hasEncoded) return {};
    if (encoded->is_string()) one.bytes = fromBase64(encoded->get_string());
    if (one.bytes) return {};
    return makeError(Core::tr("the value is not valid Base64."));
}

Result<void> readAcl(const json::value& in, acts::Image& one) {
    if (!in.is_array() || in.get_array().empty())
        return makeError(Core::tr("\"acl\" must be a list with at least one entry."));
    for (const json::value& each : in.get_array()) {
        const std::string word = each.is_string() ? std::string(each.get_string()) : json::serialize(each);
        const auto entry = each.is_string() ? aclFrom(word) : std::nullopt;
        if (!entry)
            return makeError(
                Core::tr("\"%1\" is not a valid ACL entry. Use the form scheme:id:cdrwa.", word));
        one.acl.push_back(*entry);
    }
    return {};
}

Result<void> readEntry(const json::value& in, acts::Image& one) {
    const json::object* object = in.if_object();
    const json::value* const path = object != nullptr ? object->if_contains("path") : nullptr;
    if (path != nullptr && path->is_string()) one.path = path->get_string();
    if (object != nullptr)
        if (auto known =
                checkKeys(*object, {"path", "data", "dataBase64", "acl", "container", "ttl", "counter"});
            !known)
            return known;
    if (path == nullptr || !path->is_string()) return makeError(Core::tr("\"path\" is missing."));

    if (auto parsed = readValue(*object, one); !parsed) return parsed;
    if (const json::value* container = object->if_contains("container")) {
        if (!container->is_bool()) return makeError(Core::tr("\"container\" must be true or false."));
        if (container->get_bool() && object->contains("ttl"))
            return makeError(Core::tr("a znode can have either \"container\" or \"ttl\", and only once."));
        if (container->get_bool()) one.stat.ephemeralOwner = tree::kContainerOwner;
    }

    if (const json::value* ttl = object->if_contains("ttl"))
        if (!setTtl(one, wholeNumberOf(*ttl).value_or(0)))
            return makeError(
                Core::tr("\"%1\" is not a valid time to live in milliseconds.", json::serialize(*ttl)));

    if (const json::value* counter = object->if_contains("counter"))
        if (auto valid = setCounter(one, wholeNumberOf(*counter).value_or(-1), json::serialize(*counter));
            !valid)
            return valid;

    const json::value* acl = object->if_contains("acl");
    return acl != nullptr ? readAcl(*acl, one) : Result<void>();
}

class JsonExportParser : public ExportParser {
  public:
    bool add(std::string_view text) override { return stream_.add(text); }

    // The version may follow the znodes, and an unsupported one explains any error in them.
    EntriesRead finish() override {
        json::value whole;
        auto valid = stream_.finish(whole);
        if (valid) valid = readTopLevel(whole.get_object());
        if (!valid) read_.problem = valid.error().sentence();

        completeEntries(read_, omitted_);
        return std::move(read_);
    }

  private:
    Result<void> readTopLevel(const json::object& object) {
        const json::value* version = object.if_contains(kJsonVersion);
        const json::value* znodes = object.if_contains("znodes");
        if (version == nullptr || !wholeNumberOf(*version) || znodes == nullptr || !znodes->is_array())
            return makeError(
                Core::tr("This file is not a subtree exported by Vivarium. It must contain the keys "
                         "\"%1\" (an integer) and \"znodes\" (a list).",
                         kJsonVersion));

        read_.version = wholeNumberOf(*version).value();
        if (auto supported = checkSubtreeFileVersion(read_.version); !supported) return supported;
        const auto known = checkKeys(
            object, {kJsonVersion, "znodes", "chroot", "valuesOnly", "counters", "omitted", "quotas"});
        if (!known) return makeError(Core::tr("In the top-level object: %1", known.error()));
        for (const char* key : {"valuesOnly", "counters"})
            if (object.contains(key) && !object.at(key).is_bool())
                return makeError(Core::tr("\"%1\" must be true or false.", key));

        using enum EntriesRead::Counters;
        read_.valuesOnly = object.contains("valuesOnly") && object.at("valuesOnly").get_bool();
        if (object.contains("counters")) read_.counters = object.at("counters").get_bool() ? Recorded : Lost;

        const json::value* const chroot = object.if_contains("chroot");
        if (chroot == nullptr) return {};
        return setChroot(read_, chroot->is_string() ? std::string_view(chroot->get_string()) : "");
    }

    // Converts the elements of "znodes". No element of a top-level list is kept as JSON.
    bool filter(std::span<const JsonStream::Parent> parents, const json::value& value) {
        if (parents.size() != 2 || !parents[1].value.is_array()) return true;
        if (parents[0].key == "omitted") noteOmission(value);
        if (parents[0].key == "quotas" && value.is_string()) read_.quotas.emplace_back(value.get_string());
        if (parents[0].key != "znodes" || read_.problem) return false;
        acts::Image& znode = read_.entries.emplace_back();
        if (const auto parsed = readEntry(value, znode); !parsed)
            read_.problem =
                Core::tr("Znode %1, \"%2\": %3", read_.entries.size(), znode.path, parsed.error());
        return false;
    }

    void noteOmission(const json::value& value) {
        const bool isEphemeral = hasTrue(value, "expected");
        if (!isEphemeral) ++omitted_;

        const json::value* const path = value.is_object() ? value.get_object().if_contains("path") : &value;
        if (path != nullptr && path->is_string()) addOmission(read_, path->get_string(), isEphemeral);
    }

    EntriesRead read_;
    std::size_t omitted_ = 0;
    JsonStream stream_{json::parse_options().max_depth, std::bind_front(&JsonExportParser::filter, this)};
};

} // namespace

Result<void> checkKeys(const json::object& object, std::initializer_list<std::string_view> known) {
    for (const auto& member : object) {
        if (std::ranges::find(known, std::string_view(member.key())) != known.end()) continue;
        return makeError(Core::tr("unknown key \"%1\". The keys are case-sensitive: %2.",
                                  std::string_view(member.key()), joinWith(known, ", ")));
    }
    return {};
}

std::unique_ptr<ExportParser> makeJsonParser() {
    return std::make_unique<JsonExportParser>();
}

} // namespace zk::formats
