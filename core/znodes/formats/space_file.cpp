#include "formats/space_file.h"

#include "tree/path.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

constexpr const char* kSpaceFormatName = "vivarium-space";

boost::json::object usageAsJson(const queries::ZnodeUsage& znode) {
    return {{"path", znode.subtree.path},
            {"znodes", znode.subtree.znodes},
            {"subtreeBytes", znode.subtree.valueBytes},
            {"ephemerals", znode.subtree.ephemerals},
            {"valueBytes", znode.ownBytes},
            {"children", znode.children},
            {"listBytes", znode.listBytes}};
}

// Reads the members of JSON objects, and remembers the first key whose value is missing or invalid.
class SpaceFields {
  public:
    const boost::json::value& member(const boost::json::value& object, const char* key) {
        const boost::json::value* found = object.is_object() ? object.get_object().if_contains(key) : nullptr;
        if (found == nullptr) reject(key);
        return found != nullptr ? *found : null_;
    }
    std::int64_t number(const boost::json::value& object, const char* key) {
        constexpr std::int64_t kLargest = std::int64_t{1} << 48; // Sums of such numbers cannot overflow.
        const std::int64_t* found = member(object, key).if_int64();
        if (found != nullptr && *found >= 0 && *found <= kLargest) return *found;
        reject(key);
        return 0;
    }
    std::string text(const boost::json::value& object, const char* key) {
        const boost::json::string* found = member(object, key).if_string();
        if (found != nullptr) return {found->data(), found->size()};
        reject(key);
        return {};
    }
    queries::ZnodeUsage usage(const boost::json::value& object) {
        return {{text(object, "path"), number(object, "znodes"), number(object, "subtreeBytes"),
                 number(object, "ephemerals")},
                number(object, "valueBytes"),
                number(object, "children"),
                number(object, "listBytes")};
    }
    void reject(const char* key) {
        if (invalidKey_.empty()) invalidKey_ = key;
    }
    const std::string& invalidKey() const { return invalidKey_; }

  private:
    const boost::json::value null_;
    std::string invalidKey_;
};

// Returns true if the root is first, and is followed by its descendants in tree order. The characters of the
// names are not checked, because some servers accept more of them than Apache ZooKeeper does.
bool hasOrderedSubtree(const queries::SpaceSummary& scan) {
    if (!scan.root.starts_with('/') || scan.znodes.empty() || scan.znodes.front().subtree.path != scan.root)
        return false;
    for (std::size_t index = 1; index < scan.znodes.size(); ++index) {
        const std::string& path = scan.znodes[index].subtree.path;
        if (!path.starts_with('/') || !tree::isAtOrBelow(path, scan.root) ||
            !tree::inTreeOrder(scan.znodes[index - 1].subtree.path, path))
            return false;
    }
    return true;
}

} // namespace

std::string writeSpaceFile(const queries::SpaceSummary& scan) {
    boost::json::array znodes;
    for (const queries::ZnodeUsage& znode : scan.znodes) {
        boost::json::object usage = usageAsJson(znode);
        if (znode.unreadable != scan.unreadable) usage["unreadable"] = znode.unreadable;
        znodes.push_back(std::move(usage));
    }

    boost::json::object file{{"format", kSpaceFormatName},
                             {"version", kSpaceFileVersion},
                             {"root", scan.root},
                             {"time", scan.time.ms},
                             {"unreadable", scan.unreadable}};
    file["omitted"] = usageAsJson(scan.omitted);
    file["largest"] = std::move(znodes);
    return boost::json::serialize(file) + '\n';
}

Result<queries::SpaceSummary> readSpaceFile(std::string_view text) {
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true; // Names are stored as the server sent them.
    boost::system::error_code error;
    const boost::json::value file = boost::json::parse(text, error, {}, options);
    SpaceFields fields;
    if (error || fields.text(file, "format") != kSpaceFormatName)
        return Error{Errc::Malformed, Core::tr("the file is damaged or is not a saved scan. Delete it.")};
    const std::int64_t version = fields.number(file, "version");
    if (version > kSpaceFileVersion)
        return Error{Errc::Malformed,
                     Core::tr("the scan has format version %1. Upgrade Vivarium to read it.", version)};
    if (version == 0) fields.reject("version");

    queries::SpaceSummary scan;
    scan.root = fields.text(file, "root");
    scan.time = {fields.number(file, "time")};
    scan.complete = true;
    scan.unreadable = fields.number(file, "unreadable");
    scan.omitted = fields.usage(fields.member(file, "omitted"));
    constexpr std::size_t kMostZnodes =
        3 * queries::SpaceSummary::kSubtrees + 2 * queries::SpaceSummary::kLargest;
    const boost::json::array* znodes = fields.member(file, "largest").if_array();
    if (znodes != nullptr && znodes->size() <= kMostZnodes)
        for (const boost::json::value& znode : *znodes) {
            // Earlier files have only the count of the whole scan, which is an upper bound for each subtree.
            const bool hasCount = znode.is_object() && znode.get_object().contains("unreadable");
            scan.znodes.push_back(fields.usage(znode));
            scan.znodes.back().unreadable = hasCount ? fields.number(znode, "unreadable") : scan.unreadable;
        }
    if (!hasOrderedSubtree(scan)) fields.reject("largest");
    if (fields.invalidKey().empty()) return scan;
    return Error{
        Errc::Malformed,
        Core::tr("the key \"%1\" is missing or has an invalid value. Delete the file.", fields.invalidKey())};
}

Result<queries::SpaceSummary> openSpaceFile(const std::string& file) {
    const auto text = readTextFile(file, kSpaceFileLimit);
    if (!text) return text.error();
    auto scan = readSpaceFile(*text);
    if (scan) return scan;
    return Error{scan.error().code, Core::tr("%1: %2", file, scan.error())};
}

} // namespace zk::formats
