// Sample znodes of every kind for the tests of the export format, and a text form to compare them by.
#pragma once

#include "acts/znode_kind.h"
#include "formats/subtree_file.h"

#include <random>

namespace zk::formats {

using acts::Image;
using acts::Images;
using jute::Acl;

inline const std::vector<Acl> kOpen = jute::openAcl();

inline Images everyKind() {
    Images all{{"/app", "", kOpen, {}},
               {"/app/lines", "host = 10.0.0.7\nport = 2181\n", kOpen, {}},
               {"/app/null", std::nullopt, kOpen, {}},
               {"/app/two words ", "  indented\n\n| a bar\n# no remark", kOpen, {}},
               {"/app/windows", "a\r\nb", kOpen, {}},
               {"/app/zero", std::string("a\0b", 3), kOpen, {}},
               {"/app/\xe8\x8a\x82\xe7\x82\xb9", "\xef\xbb\xbfmark", kOpen, {}}};
    all[1].acl = {{31, {"digest", "alice:hash="}}, {1, {"x509", "CN=a,O=b: c"}}};
    all[2].stat.ephemeralOwner = tree::kContainerOwner;
    all[3].stat.ephemeralOwner = std::int64_t(0xff) << 56 | 60000;
    std::mt19937 generator(7); // NOLINT: the same bytes every time
    std::string bytes(5000, '\0');
    for (char& each : bytes)
        each = static_cast<char>(generator());
    all.push_back({"/app/bytes", bytes, kOpen, {}});
    sortParentsFirst(all);
    return all;
}

inline std::string exported(const subtrees::SubtreeContents& branch, ExportForm form) {
    std::string text;
    writeSubtree(branch, form, [&text](std::string_view piece) {
        text += piece;
        return true;
    });
    return text;
}
inline std::string subtreeAsLines(const Images& znodes) {
    return exported({{}, znodes, 0, {}, 0}, ExportForm::Text);
}
inline std::string subtreeAsJson(const Images& znodes) {
    return exported({{}, znodes, 0, {}, 0}, ExportForm::Json);
}

inline std::string shown(const Images& images) {
    std::string text;
    for (const Image& one : images) {
        text += one.path + " " + one.bytes.value_or("(null)") + " " + std::to_string(one.stat.ephemeralOwner);
        for (const Acl& entry : one.acl)
            text += " " + entry.id.scheme + ":" + entry.id.id + ":" + std::to_string(entry.perms);
        text += "\n";
    }
    return text;
}

} // namespace zk::formats
