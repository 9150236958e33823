// Writes the text and JSON forms of an exported subtree.
#include "base/base64.h"
#include "base/characters.h"
#include "base/error_message.h"
#include "base/escaping.h"
#include "base/path.h"
#include "formats/export_escapes.h"
#include "formats/subtree_entry.h"
#include "formats/znode_text.h"
#include "storage/disk.h"
#include "subtrees/protection.h"
#include "subtrees/sequence_counter.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <unordered_map>
#include <utility>

namespace zk::formats {
namespace {

constexpr std::size_t kExportPieceBytes = 64 * 1024;
constexpr std::size_t kBase64LineLength = 76;

std::string aclWord(const jute::Acl& entry) {
    return escapeField(entry.id.scheme, ": ") + ":" + escapeField(entry.id.id) + ":" + permsText(entry.perms);
}

// Returns true if the value can be stored as text lines, even if version control changes the line endings.
bool isLines(const std::string& value) {
    return !hasUnsafeCharacter(value, "\n\t");
}

void addValue(std::string& text, const std::string& value) {
    const bool plain = isLines(value);
    const std::string shown = plain ? value : base64(value);
    for (std::size_t at = 0; at <= shown.size();) {
        const std::size_t end = plain ? std::min(shown.find('\n', at), shown.size())
                                      : std::min(at + kBase64LineLength, shown.size());
        if (plain)
            text += end == at ? "  |" : "  | ";
        else
            text += "  base64 ";
        text += shown.substr(at, end - at) + "\n";
        at = end + std::size_t(plain);
        if (!plain && at == shown.size()) break;
    }
}

using ExportedCounters = std::unordered_map<std::string_view, std::int64_t>; // The key is the path.

// Returns the counters that a file must contain. A counter is not needed if creating the exported children
// restores it, and none of them has a sequential name.
ExportedCounters countersToExport(const subtrees::SubtreeContents& branch) {
    if (subtrees::unknownCountersWarning(branch)) return {};

    const acts::Images& znodes = branch.znodes;
    struct Children {
        std::int64_t count = 0;
        bool areSequential = false;
    };
    std::unordered_map<std::string_view, Children> parents;
    for (const acts::Image& znode : znodes) {
        if (znode.path == "/") continue;
        Children& children = parents[tree::parentOf(znode.path)];
        ++children.count;
        if (subtrees::sequenceOf(znode.path) >= 0) children.areSequential = true;
    }

    ExportedCounters counters;
    for (const acts::Image& znode : znodes) {
        const std::int64_t counter = subtrees::recordedCounter(znode).value_or(0);
        if (counter == 0) continue;
        const Children& children = parents[znode.path];
        if (counter > children.count || children.areSequential) counters[znode.path] = counter;
    }
    return counters;
}

bool recordsCounters(const subtrees::SubtreeContents& branch) {
    if (subtrees::unknownCountersWarning(branch)) return false;
    return !branch.znodes.empty() && subtrees::recordedCounter(branch.znodes.back());
}

std::string chrootField(const std::string& chroot) {
    return chroot.empty() ? "/" : chroot;
}

std::string exportedJson(const boost::json::value& value) {
    return escapedJson(boost::json::serialize(value));
}

std::string znodeAsLines(const acts::Image& one, const ExportedCounters& counters) {
    std::string text = escapeField(one.path) + "\n";
    if (acts::isContainer(one.stat)) text += "  container\n";
    if (acts::isTtl(one.stat))
        text += "  ttl " + std::to_string(tree::ttlMsOf(one.stat.ephemeralOwner)) + "\n";
    if (counters.contains(one.path)) text += "  counter " + std::to_string(counters.at(one.path)) + "\n";
    if (one.acl != jute::openAcl())
        for (const jute::Acl& entry : one.acl)
            text += "  acl " + aclWord(entry) + "\n";
    if (one.bytes) addValue(text, *one.bytes);
    return text;
}

std::string znodeAsJson(const acts::Image& one, const ExportedCounters& counters) {
    boost::json::object out{{"path", one.path}};
    if (acts::isContainer(one.stat)) out["container"] = true;
    if (acts::isTtl(one.stat)) out["ttl"] = tree::ttlMsOf(one.stat.ephemeralOwner);
    if (counters.contains(one.path)) out["counter"] = counters.at(one.path);
    if (!one.acl.empty() && one.acl != jute::openAcl()) {
        boost::json::array acl;
        for (const jute::Acl& entry : one.acl)
            acl.emplace_back(aclWord(entry));
        out["acl"] = std::move(acl);
    }
    addDataJson(out, one.bytes);
    return exportedJson(std::move(out));
}

void writeLinesForm(const subtrees::SubtreeContents& branch, const TextSink& add) {
    const auto addLine = [&add](std::string_view line) { return add(std::string(line) + "\n"); };
    const ExportedCounters counters = countersToExport(branch);
    addLine(std::string(kLinesBegin) + std::to_string(kSubtreeFileVersion));
    if (branch.chroot) addLine(std::string(kLinesChroot) + escapeField(chrootField(*branch.chroot), " "));
    if (branch.valuesOnly) addLine(kLinesValuesOnly);
    addLine(kLinesEndNotice);
    if (recordsCounters(branch)) addLine(kLinesCountersNotice);

    for (const auto& [path, reason, isEphemeral] : branch.omissions)
        addLine(escapeField(isEphemeral ? std::string(kLinesEphemeral) + path
                                        : std::string(kLinesOmitted) + path + ": " + reason.english()));
    for (const std::string& path : branch.quotas)
        addLine(escapeField(std::string(kLinesQuota) + path));

    addLine("");
    for (const acts::Image& znode : branch.znodes)
        if (!add(znodeAsLines(znode, counters))) return;
    addLine(kLinesEnd);
}

void writeJsonForm(const subtrees::SubtreeContents& branch, const TextSink& add) {
    const ExportedCounters counters = countersToExport(branch);
    add("{\"" + std::string(kJsonVersion) + "\": " + std::to_string(kSubtreeFileVersion) + ", ");
    if (branch.chroot)
        add("\"chroot\": " + exportedJson(boost::json::string(chrootField(*branch.chroot))) + ", ");
    if (branch.valuesOnly) add("\"valuesOnly\": true, ");
    add("\"counters\": " + exportedJson(recordsCounters(branch)) + ", ");
    add("\"omitted\": " + exportedJson(omissionsJson(branch.omissions)) + ", ");
    if (!branch.quotas.empty())
        add("\"quotas\": " + exportedJson(boost::json::array(branch.quotas.begin(), branch.quotas.end())) +
            ", ");

    add("\"znodes\": [");
    const char* separator = "\n";
    for (const acts::Image& znode : branch.znodes)
        if (!add(std::exchange(separator, ",\n") + znodeAsJson(znode, counters))) return;
    add("\n]}\n");
}

// A replaced file keeps its readers only if they could also read its new contents on the server.
storage::ReplaceOptions replaceOptionsFor(bool isPublic) {
    return isPublic ? storage::ReplaceOptions() : storage::kPrivateFile;
}

} // namespace

boost::json::array omissionsJson(const std::vector<subtrees::Omission>& omissions) {
    boost::json::array list;
    for (const auto& [path, reason, expected] : omissions)
        list.push_back(
            boost::json::object{{"path", path}, {"reason", reason.english()}, {"expected", expected}});
    return list;
}

ExportForm exportFormOf(std::string_view file) {
    return lowered(file).ends_with(".json") ? ExportForm::Json : ExportForm::Text;
}

std::uint64_t writeSubtree(const subtrees::SubtreeContents& branch, ExportForm form, const TextSink& sink) {
    std::string piece;
    std::uint64_t bytes = 0;
    bool continues = true;
    const auto flush = [&] {
        if (sink && continues) continues = sink(piece);
        bytes += piece.size();
        piece.clear();
    };

    const auto write = form == ExportForm::Json ? writeJsonForm : writeLinesForm;
    write(branch, [&](std::string_view text) {
        piece += text;
        if (piece.size() >= kExportPieceBytes) flush();
        return continues;
    });
    flush();
    return bytes;
}

Result<void> checkExportTarget(const std::string& file, const subtrees::SubtreeContents& branch) {
    if (lowered(file).ends_with(".gz"))
        return makeError(
            Core::tr("exports are not compressed. Choose a name without .gz, and then run gzip"));

    const bool isComplete =
        branch.leftOut == 0 && std::ranges::all_of(branch.omissions, &subtrees::Omission::expected);
    std::error_code missing;
    if (isComplete || std::filesystem::file_size(pathOf(file), missing) == 0 || missing) return {};
    return makeError(Core::tr("the export is incomplete, so it can be written only to a new file"));
}

Result<std::uint64_t> saveSubtreeFile(const std::string& file, const subtrees::SubtreeContents& branch,
                                      ExportForm form, const scheduling::Stopped& stopped) {
    if (const auto allowed = checkExportTarget(file, branch); !allowed) return allowed.error();

    std::uint64_t size = 0;
    const auto fill = [&](storage::File& target) {
        Result<void> written;
        writeSubtree(branch, form, [&](std::string_view piece) {
            written = target.write(size, piece);
            size += piece.size();
            if (size > kSubtreeFileLimit)
                written = makeError(Core::tr(
                    "the file would exceed the 1 GiB that an import can read. Export the subtree in parts"));
            if (scheduling::isStopped(stopped))
                written = subtrees::stoppedError(Core::tr("the file was not written"));
            return written.has_value();
        });
        return written;
    };

    const subtrees::Protection protection = subtrees::protectionOf(branch.znodes);
    const bool isPublic = !branch.valuesOnly && protection.unreadable + protection.withDigests == 0;
    const auto saved = storage::replaceFile(*storage::privateDisk(), file, fill, replaceOptionsFor(isPublic));
    if (!saved) return saved.error();
    return size;
}

Result<void> saveZnodeValue(const std::string& file, std::string_view bytes, bool isPublic) {
    return storage::replaceFile(*storage::privateDisk(), file, bytes, replaceOptionsFor(isPublic));
}

} // namespace zk::formats
