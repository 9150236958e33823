#include "formats/folder_acls.h"

#include "base/parse.h"
#include "formats/export_escapes.h"
#include "formats/subtree_entry.h"
#include "formats/znode_text.h"
#include "plan/plan.h"
#include "tree/acl.h"

#include <algorithm>

namespace zk::formats {

// Ignoring an invalid line would upload its znode without protection.
Result<ListedAcls> readListedAcls(const std::filesystem::path& folder) {
    const auto lines = readFolderList(folder / kAclsFile, kAclsHeader);
    if (!lines) return lines.error();

    ListedAcls acls;
    for (const std::string& line : *lines) {
        std::string_view rest = trimmed(line);
        if (rest.empty()) continue;

        std::vector<jute::Acl>& acl = acls[unescapeField(takeUntil(rest, ' '))];
        if (rest.empty() || !acl.empty()) return damagedListError(folder / kAclsFile);
        while (!rest.empty()) {
            const std::optional<jute::Acl> entry = aclFrom(takeUntil(rest, ' '));
            if (!entry) return damagedListError(folder / kAclsFile);
            acl.push_back({entry->perms, {unescapeField(entry->id.scheme), unescapeField(entry->id.id)}});
        }
    }
    return acls;
}

std::string listedAclsText(const ListedAcls& acls) {
    std::string text;
    for (const auto& [name, acl] : acls) {
        text += escapeField(name, " ");
        for (const jute::Acl& entry : tree::masked(acl))
            text += ' ' + escapeField(entry.id.scheme, ": ") + ':' + escapeField(entry.id.id, " ") + ':' +
                    permsText(entry.perms);
        text += '\n';
    }
    return text;
}

Sentence missingDigestsAdvice(const plan::Plan& upload) {
    if (std::ranges::count(upload.rows, plan::Skip::HiddenAcl, &plan::Row::skip) == 0) return {};
    return Core::tr(
        "A folder stores no password digests. Create the skipped znodes with their ACLs first, or "
        "import an export file instead.");
}

} // namespace zk::formats
