// Writes the text and JSON forms of an exported subtree, and validates parsed files. The parsers are in
// branch_lines.cpp and branch_json.cpp.
#include "formats/branch_file.h"

#include "acts/znode_kind.h"
#include "base/base64.h"
#include "base/characters.h"
#include "base/text_file.h"
#include "formats/branch_entry.h"
#include "formats/znode_text.h"
#include "tree/path.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <new>
#include <unordered_set>

namespace zk::formats {
namespace {

constexpr std::size_t kBase64LineLength = 76;

std::string aclWord(const jute::Acl& entry) {
    return entry.id.scheme + ":" + entry.id.id + ":" + permsText(entry.perms);
}

// Returns true if the value can be stored as text lines, even if version control changes the line endings.
bool isLines(const std::string& value) {
    return isPlainText(value) && value.find('\r') == std::string::npos;
}

// Returns a warning if the path ends with a space or has an invisible character. Such a path is probably a
// typing mistake, but it is accepted because a real znode can have that name.
Sentence doubtAbout(const std::string& path) {
    if (path.ends_with(' ')) return Core::tr("the path ends with a space, which becomes part of the name.");
    const auto character = invisibleCharacter(path);
    return character ? Core::tr("%1.", *character) : Sentence();
}

void addValue(std::string& text, const std::string& value) {
    const bool plain = isLines(value);
    const std::string shown = plain ? value : base64(value);
    for (std::size_t at = 0; at <= shown.size();) {
        const std::size_t end = plain ? std::min(shown.find('\n', at), shown.size())
                                      : std::min(at + kBase64LineLength, shown.size());
        text += plain ? (end == at ? "  |" : "  | ") : "  base64 ";
        text += shown.substr(at, end - at) + "\n";
        at = end + std::size_t(plain);
        if (!plain && at == shown.size()) break;
    }
}

} // namespace

std::string branchAsLines(const acts::Images& znodes) {
    std::string text = std::string(kLinesBegin) + std::to_string(kBranchFileVersion) + "\n\n";
    for (const acts::Image& one : znodes) {
        text += one.path + "\n";
        if (acts::isContainer(one.stat)) text += "  container\n";
        if (acts::isTtl(one.stat))
            text += "  ttl " + std::to_string(tree::ttlMsOf(one.stat.ephemeralOwner)) + "\n";
        if (one.acl != jute::openAcl())
            for (const jute::Acl& entry : one.acl)
                text += "  acl " + aclWord(entry) + "\n";
        if (one.bytes) addValue(text, *one.bytes);
    }
    return text;
}

std::string branchAsJson(const acts::Images& znodes) {
    std::string text =
        "{\"" + std::string(kJsonVersion) + "\": " + std::to_string(kBranchFileVersion) + ", \"znodes\": [";
    const char* between = "\n";
    for (const acts::Image& one : znodes) {
        boost::json::object out{{"path", one.path}};
        if (acts::isContainer(one.stat)) out["container"] = true;
        if (acts::isTtl(one.stat)) out["ttl"] = tree::ttlMsOf(one.stat.ephemeralOwner);
        if (one.acl != jute::openAcl()) {
            boost::json::array acl;
            for (const jute::Acl& entry : one.acl)
                acl.emplace_back(aclWord(entry));
            out["acl"] = std::move(acl);
        }
        addDataJson(out, one.bytes);
        text += between + boost::json::serialize(out);
        between = ",\n";
    }
    return text + "\n]}\n";
}

std::optional<jute::Acl> aclFrom(std::string_view word) {
    const std::size_t first = word.find(':'), last = word.rfind(':');
    if (first == std::string_view::npos || first == last || first == 0) return {};
    const auto perms = parseAcl("world:anyone" + std::string(word.substr(last)));
    if (!perms || perms->size() != 1) return {};
    return jute::Acl{
        perms->front().perms,
        {std::string(word.substr(0, first)), std::string(word.substr(first + 1, last - first - 1))}};
}

bool setTtl(acts::Image& image, std::int64_t ms) {
    if (ms < 1 || ms > tree::kMaxTtlMs) return false;
    image.stat.ephemeralOwner = tree::ttlOwner(ms);
    return true;
}

Sentence branchFileVersionProblem(std::int64_t version) {
    if (version == kBranchFileVersion) return {};
    return Core::tr("The file has format version %1, but this program supports version %2. Open it with a "
                    "newer version of Vivarium.",
                    version, kBranchFileVersion);
}

BranchFile readBranchFile(std::string_view text) {
    const std::size_t begin = text.find_first_not_of(" \t\r\n");
    const bool json = begin != std::string_view::npos && text[begin] == '{';
    EntriesRead read = json ? entriesOfJson(text) : entriesOfLines(text);
    BranchFile file{{}, read.problem};
    std::unordered_set<std::string_view> paths;
    for (std::size_t at = 0; at < read.entries.size() && file.problem.empty(); ++at) {
        const std::string& path = read.entries[at].path;
        Sentence fault = tree::pathFault(path);
        if (!fault && !isUtf8(path)) fault = Core::tr("the path is not valid UTF-8. Save the file as UTF-8.");
        if (!fault && tree::isReserved(path)) fault = Core::tr("this path is reserved for ZooKeeper.");
        if (!fault && !paths.insert(path).second) fault = Core::tr("this path appears twice.");
        const auto withPlace = [&](const Sentence& what) {
            return json ? Core::tr("Znode %1, \"%2\": %3", at + 1, path, what)
                        : Core::tr("Line %1, \"%2\": %3", read.lines[at], path, what);
        };
        if (fault) file.problem = withPlace(fault);
        if (const Sentence doubt = file.warning ? Sentence() : doubtAbout(path))
            file.warning = withPlace(doubt);
    }
    if (!file.problem && read.entries.empty()) file.problem = Core::tr("The file contains no znodes.");
    if (!file.problem.empty()) return file;
    for (const acts::Image& one : read.entries)
        if (one.path == "/" || !paths.contains(tree::parentOf(one.path)))
            file.branch.roots.push_back(one.path);
    file.branch.znodes = std::move(read.entries);
    acts::sortParentsFirst(file.branch.znodes);
    return file;
}

BranchFile openBranchFile(const std::string& file) {
    const auto text = readTextFile(file, kBranchFileLimit, [](std::string_view start) {
        return start.find(kLinesBegin) != std::string_view::npos ||
               start.find(kJsonVersion) != std::string_view::npos ||
               start.find("\"znodes\"") != std::string_view::npos;
    });
    if (!text) return {{}, text.error().sentence()};
    try {
        BranchFile read = readBranchFile(*text);
        if (read.problem) read.problem = Core::tr("%1 could not be loaded. %2", file, read.problem);
        return read;
    } catch (const std::bad_alloc&) {
        return {{}, Core::tr("There is not enough memory to read %1.", file)};
    }
}

} // namespace zk::formats
