#include "formats/znode_text.h"

#include "base/base64.h"
#include "base/characters.h"
#include "base/parse.h"

#include <boost/json/value.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

struct Perm {
    char letter;
    std::int32_t bit;
};
// In the order in which zkCli prints them.
constexpr Perm kPerms[] = {{'c', jute::kPermCreate},
                           {'d', jute::kPermDelete},
                           {'r', jute::kPermRead},
                           {'w', jute::kPermWrite},
                           {'a', jute::kPermAdmin}};

} // namespace

bool isPlainText(std::string_view bytes) {
    const auto isControl = [](unsigned char byte) {
        return (byte < 0x20 && byte != '\t' && byte != '\n' && byte != '\r') || byte == 0x7f;
    };
    const auto isAscii = [](unsigned char byte) { return byte < 0x80; };
    return std::ranges::none_of(bytes, isControl) && (std::ranges::all_of(bytes, isAscii) || isUtf8(bytes));
}

void addDataJson(boost::json::object& out, const Buffer& data) {
    if (!data)
        out["data"] = nullptr;
    else if (isUtf8(*data))
        out["data"] = *data;
    else
        out["dataBase64"] = base64(*data);
}

std::string permsText(std::int32_t perms) {
    std::string text;
    for (const Perm& perm : kPerms)
        if (perms & perm.bit) text += perm.letter;
    return text;
}

Result<std::vector<jute::Acl>> parseAcl(std::string_view text) {
    std::vector<jute::Acl> acl;
    for (const std::string_view entry : splitAt(text, ',')) {
        const std::size_t first = entry.find(':'), last = entry.rfind(':');
        if (first == std::string_view::npos || first == last || first == 0)
            return Error{Errc::Malformed, Core::tr("%1 does not have the form scheme:id:perm", entry)};

        jute::Acl parsed;
        parsed.id = {std::string(entry.substr(0, first)),
                     std::string(entry.substr(first + 1, last - first - 1))};
        for (const char letter : entry.substr(last + 1)) {
            const auto* const perm = std::ranges::find(kPerms, letter, &Perm::letter);
            if (perm == std::end(kPerms))
                return Error{Errc::Malformed,
                             Core::tr("Unknown perm type: %1. The permissions are c (create), d (delete), r "
                                      "(read), w (write) and a (admin).",
                                      letter)};
            parsed.perms |= perm->bit;
        }
        acl.push_back(std::move(parsed));
    }
    return acl;
}

} // namespace zk::formats
