// Parses the export files of ZooNavigator (elkozmon/zoonavigator; see JsonCofree,
// JsonZNodeExport and JsonAcl). A file is a JSON list of trees. A tree is {"h": znode, "t": [trees]}, and a
// znode is {"path", "data" in Base64, "acl": [{"scheme", "id", "permissions": [names]}]}.
#include "base/base64.h"
#include "base/bytes.h"
#include "base/error_message.h"
#include "formats/json_stream.h"
#include "formats/subtree_entry.h"
#include "tree/path.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <algorithm>
#include <deque>

namespace zk::formats {
namespace {

struct NavigatorPermission {
    std::string_view name;
    std::int32_t bit;
};
constexpr NavigatorPermission kNavigatorPermissions[] = {{"create", jute::kPermCreate},
                                                         {"delete", jute::kPermDelete},
                                                         {"read", jute::kPermRead},
                                                         {"write", jute::kPermWrite},
                                                         {"admin", jute::kPermAdmin}};

// Fails unless the value is an object with exactly these keys.
Result<void> requireKeys(const boost::json::value& value, std::initializer_list<std::string_view> keys) {
    const boost::json::object* const object = value.if_object();
    if (object != nullptr)
        if (auto known = checkKeys(*object, keys); !known) return known;
    for (const std::string_view key : keys)
        if (object == nullptr || !object->contains(key))
            return makeError(
                Core::tr("expected an object with the key \"%1\", as in ZooNavigator's export files.", key));
    return {};
}

Result<void> readNavigatorAclEntry(const boost::json::value& in, jute::Acl& entry) {
    if (auto valid = requireKeys(in, {"scheme", "id", "permissions"}); !valid) return valid;
    const boost::json::value &scheme = in.at("scheme"), &id = in.at("id"), &names = in.at("permissions");
    if (!scheme.is_string() || scheme.get_string().empty() || !id.is_string() || !names.is_array())
        return makeError(
            Core::tr("in an ACL entry, \"scheme\" and \"id\" must be strings, and \"permissions\" must be "
                     "a list."));

    entry = {0, {std::string(scheme.get_string()), std::string(id.get_string())}};
    for (const boost::json::value& name : names.get_array()) {
        const std::string_view word = name.is_string() ? std::string_view(name.get_string()) : "";
        const auto* const found = std::ranges::find(kNavigatorPermissions, word, &NavigatorPermission::name);
        if (found == std::end(kNavigatorPermissions))
            return makeError(Core::tr("unknown permission %1. Use create, delete, read, write or admin.",
                                      shortened(boost::json::serialize(name), 80)));
        entry.perms |= found->bit;
    }
    return {};
}

Result<void> readNavigatorValueAndAcl(const boost::json::value& in, acts::Image& znode) {
    if (const boost::json::string* const data = in.at("data").if_string()) znode.bytes = fromBase64(*data);
    if (!znode.bytes) return makeError(Core::tr("the value is not valid Base64."));
    const boost::json::array* const acl = in.at("acl").if_array();
    if (acl == nullptr || acl->empty())
        return makeError(Core::tr("\"acl\" must be a list with at least one entry."));
    for (const boost::json::value& entry : *acl)
        if (auto parsed = readNavigatorAclEntry(entry, znode.acl.emplace_back()); !parsed) return parsed;
    if (acts::hidesAcl(znode))
        return makeError(
            Core::tr("the server hid the password digest in its ACL from ZooNavigator, so that user would "
                     "lose access. Export again as a user with the admin permission."));
    return {};
}

// Reads the member "h" of a tree.
Result<void> readNavigatorZnode(const boost::json::value& head, acts::Image& znode) {
    const boost::json::value* const path = head.is_object() ? head.get_object().if_contains("path") : nullptr;
    if (path != nullptr && path->is_string()) znode.path = path->get_string();
    if (auto valid = requireKeys(head, {"path", "data", "acl"}); !valid) return valid;
    if (auto valid = toResult(tree::pathFault(znode.path)); !valid) return valid;
    return readNavigatorValueAndAcl(head, znode);
}

// Other tools also write JSON lists. Returns an error message if the first element is unlike ZooNavigator's.
Sentence unknownFormatProblem(const boost::json::value& first) {
    const boost::json::object* const object = first.if_object();
    if (object == nullptr || object->contains("h") || object->contains("t")) return {};
    return Core::tr("The format of this JSON file is unknown. The supported formats are the export files of "
                    "Vivarium, zkui and ZooNavigator.");
}

class ZooNavigatorParser : public ExportParser {
  public:
    bool add(std::string_view text) override { return stream_.add(text); }

    EntriesRead finish() override {
        boost::json::value emptyList;
        if (const auto parsed = stream_.finish(emptyList); !parsed) read_.problem = parsed.error().sentence();
        return std::move(read_);
    }

  private:
    // Each level of znodes takes an object and a list, the root adds a level, and an ACL takes four more.
    static constexpr std::size_t kMaxNesting = 2 * (kMaxImportDepth + 1) + 4;

    struct Head {
        acts::Image znode;
        Result<void> parsed;
    };

    // Replaces each "h" with its index in heads_, so that only the shape of a tree is kept as JSON.
    bool filter(std::span<const JsonStream::Parent> parents, boost::json::value& value) {
        if (parents.size() == 1) {
            if (read_.entries.empty() && !read_.problem) read_.problem = unknownFormatProblem(value);
            if (!read_.problem) addTree(value, nullptr);
            heads_.clear();
            return false;
        }
        if (parents.back().key == "h") {
            Head& head = heads_.emplace_back();
            head.parsed = readNavigatorZnode(value, head.znode);
            value = static_cast<std::uint64_t>(heads_.size() - 1);
        }
        return true;
    }

    // Takes the znode at the top of a tree. `parent` is null for a tree in the top-level list.
    Result<void> takeZnode(const boost::json::value& in, const std::string* parent, acts::Image& znode) {
        if (auto valid = requireKeys(in, {"h", "t"}); !valid) return valid;
        Head& head = heads_[static_cast<std::size_t>(in.at("h").get_uint64())];
        znode = std::move(head.znode);
        if (!head.parsed) return head.parsed;
        if (parent != nullptr && (znode.path == "/" || tree::parentOf(znode.path) != *parent))
            return makeError(
                Core::tr("it is listed as a child of %1, but its path has a different parent.", *parent));
        if (!in.at("t").is_array())
            return makeError(Core::tr("\"t\" must be a list of the znode's children."));
        return checkImportLimits(read_.entries.size() + 1, znode.path);
    }

    // The JSON parser's limit on nesting bounds the recursion.
    void addTree(const boost::json::value& in, const std::string* parent) {
        acts::Image znode;
        if (const auto taken = takeZnode(in, parent, znode); !taken) {
            read_.problem = Core::tr("Znode %1, \"%2\": %3", read_.entries.size() + 1,
                                     shortened(znode.path, 200), taken.error());
            return;
        }

        // An export of the root includes /zookeeper, which the user cannot deselect.
        if (tree::isReserved(znode.path)) {
            read_.warning = Core::tr("/zookeeper and its descendants are skipped, because they are reserved "
                                     "for ZooKeeper.");
            return;
        }

        const std::string path = znode.path;
        read_.counters = EntriesRead::Counters::Lost;
        read_.entries.push_back(std::move(znode));
        for (const boost::json::value& child : in.at("t").get_array())
            if (!read_.problem) addTree(child, &path);
    }

    EntriesRead read_;
    std::deque<Head> heads_; // The znodes of the top-level tree that is being parsed.
    JsonStream stream_{kMaxNesting, std::bind_front(&ZooNavigatorParser::filter, this)};
};

} // namespace

std::unique_ptr<ExportParser> makeZooNavigatorParser() {
    return std::make_unique<ZooNavigatorParser>();
}

} // namespace zk::formats
