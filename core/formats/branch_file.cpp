// Writing, and what both forms have in common. How each is read stands in branch_lines.cpp and
// branch_json.cpp.
#include "bridge/branch_file.h"

#include "bridge/branch_entry.h"
#include "bridge/text.h"
#include "shell/print.h"
#include "shell/text.h"
#include "tree/path.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <QCoreApplication>

#include <algorithm>
#include <unordered_set>

namespace viv {
namespace {

constexpr std::size_t kLettersALine = 76; // of base64

std::string aclWord(const zk::jute::Acl& entry) {
    return entry.id.scheme + ":" + entry.id.id + ":" + zk::shell::permsText(entry.perms);
}

// Can stand in a file as lines of text, whatever a version control system does to their ends.
bool isLines(const std::string& value) {
    return zk::shell::isText(value) && std::all_of(value.begin(), value.end(), [](char letter) {
               return letter == '\n' || letter == '\t' ||
                      (static_cast<unsigned char>(letter) >= ' ' && letter != 0x7f);
           });
}

void addValue(std::string& text, const std::string& value) {
    const bool plain = isLines(value);
    const std::string shown = plain ? value : zk::shell::base64(value);
    for (std::size_t at = 0; at <= shown.size();) {
        const std::size_t end =
            plain ? std::min(shown.find('\n', at), shown.size()) : std::min(at + kLettersALine, shown.size());
        text += plain ? (end == at ? "  |" : "  | ") : "  base64 ";
        text += shown.substr(at, end - at) + "\n";
        at = end + std::size_t(plain);
        if (!plain && at == shown.size()) break;
    }
}

} // namespace

std::string branchAsLines(const Images& znodes) {
    std::string text = std::string(kLinesBegin) + std::to_string(kBranchFileVersion) + "\n\n";
    for (const Image& one : znodes) {
        text += one.path + "\n";
        if (isContainer(one.stat)) text += "  container\n";
        if (isTtl(one.stat))
            text += "  ttl " + std::to_string(zk::tree::ttlMsOf(one.stat.ephemeralOwner)) + "\n";
        if (one.acl != zk::jute::openAcl())
            for (const zk::jute::Acl& entry : one.acl)
                text += "  acl " + aclWord(entry) + "\n";
        if (one.bytes) addValue(text, *one.bytes);
    }
    return text;
}

std::string branchAsJson(const Images& znodes) {
    std::string text =
        "{\"" + std::string(kJsonVersion) + "\": " + std::to_string(kBranchFileVersion) + ", \"znodes\": [";
    const char* between = "\n";
    for (const Image& one : znodes) {
        boost::json::object out{{"path", one.path}};
        if (isContainer(one.stat)) out["container"] = true;
        if (isTtl(one.stat)) out["ttl"] = zk::tree::ttlMsOf(one.stat.ephemeralOwner);
        if (one.acl != zk::jute::openAcl()) {
            boost::json::array acl;
            for (const zk::jute::Acl& entry : one.acl)
                acl.emplace_back(aclWord(entry));
            out["acl"] = std::move(acl);
        }
        zk::shell::addDataJson(out, one.bytes);
        text += between + boost::json::serialize(out);
        between = ",\n";
    }
    return text + "\n]}\n";
}

std::optional<zk::jute::Acl> aclFrom(std::string_view word) {
    const std::size_t first = word.find(':'), last = word.rfind(':');
    if (first == std::string_view::npos || first == last || first == 0) return {};
    const auto perms = zk::shell::parseAcl("world:anyone" + std::string(word.substr(last)));
    if (!perms || perms->size() != 1) return {};
    return zk::jute::Acl{
        perms->front().perms,
        {std::string(word.substr(0, first)), std::string(word.substr(first + 1, last - first - 1))}};
}

bool setTtl(Image& image, std::int64_t ms) {
    if (ms < 1 || ms > zk::tree::kMaxTtlMs) return false;
    image.stat.ephemeralOwner = zk::tree::ttlOwner(ms);
    return true;
}

QString branchFileVersionProblem(qint64 version) {
    if (version == kBranchFileVersion) return {};
    return QCoreApplication::translate(
               "BranchFile", "The file has version %1 of its form, and this program reads version %2. "
                             "Open it with a newer Vivarium.")
        .arg(version)
        .arg(kBranchFileVersion);
}

BranchFile readBranchFile(std::string_view text) {
    const std::size_t begin = text.find_first_not_of(" \t\r\n");
    const bool json = begin != std::string_view::npos && text[begin] == '{';
    EntriesRead read = json ? entriesOfJson(text) : entriesOfLines(text);
    BranchFile file{{}, read.problem};
    std::unordered_set<std::string_view> paths;
    for (std::size_t at = 0; at < read.entries.size() && file.problem.isEmpty(); ++at) {
        const std::string& path = read.entries[at].path;
        QString fault = fromCore(zk::tree::pathFault(path));
        if (fault.isEmpty() && zk::tree::isReserved(path))
            fault = QCoreApplication::translate("BranchFile", "it belongs to the servers.");
        if (fault.isEmpty() && !paths.insert(path).second)
            fault = QCoreApplication::translate("BranchFile", "it stands there twice.");
        if (!fault.isEmpty())
            file.problem = (json ? QCoreApplication::translate("BranchFile", "Znode %1, \u201c%2\u201d: %3")
                                 : QCoreApplication::translate("BranchFile", "Line %1, \u201c%2\u201d: %3"))
                               .arg(json ? int(at) + 1 : read.lines[at])
                               .arg(fromUtf8(path), fault);
    }
    if (file.problem.isEmpty() && read.entries.empty())
        file.problem = QCoreApplication::translate("BranchFile", "There is no znode in this file.");
    if (!file.problem.isEmpty()) return file;
    for (const Image& one : read.entries)
        if (one.path == "/" || !paths.contains(zk::tree::parentOf(one.path)))
            file.branch.roots.push_back(one.path);
    file.branch.znodes = std::move(read.entries);
    sortParentsFirst(file.branch.znodes);
    return file;
}

} // namespace viv
