// Detects the format of an exported subtree, and validates its znodes. Each format has its parser in another
// branch_*.cpp file.
#include "formats/subtree_file.h"

#include "acts/znode_kind.h"
#include "base/characters.h"
#include "base/error_message.h"
#include "base/text_file.h"
#include "formats/export_escapes.h"
#include "formats/packing.h"
#include "formats/subtree_entry.h"
#include "formats/znode_text.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>
#include <new>
#include <unordered_set>
#include <utility>

namespace zk::formats {
namespace {

// Returns a warning if the path ends with a space or has an invisible character. Such a path is probably a
// typing mistake, but it is accepted because a real znode can have that name.
Sentence suspiciousPathWarning(const std::string& path) {
    if (path.ends_with(' ')) return Core::tr("the path ends with a space, which becomes part of the name.");
    const auto character = invisibleCharacter(path);
    return character ? Core::tr("%1.", *character) : Sentence();
}

bool isGzipFile(std::string_view bytes) {
    return bytes.starts_with("\x1f\x8b");
}

// Returns the first character other than white space, or 0 if there is none.
char firstSymbolOf(std::string_view text) {
    const std::size_t begin = text.find_first_not_of(" \t\r\n");
    return begin == std::string_view::npos ? '\0' : text[begin];
}

// Collects the whole text, and parses it at the end.
class ZkuiExportParser : public ExportParser {
  public:
    bool add(std::string_view text) override {
        text_ += text;
        return true;
    }
    EntriesRead finish() override { return entriesOfZkui(text_); }

  private:
    std::string text_;
};

std::unique_ptr<ExportParser> makeParserFor(std::string_view start) {
    if (firstSymbolOf(start) == '{') return makeJsonParser();
    if (firstSymbolOf(start) == '[') return makeZooNavigatorParser();
    if (isZkuiExport(start)) return std::make_unique<ZkuiExportParser>();
    return makeLinesParser();
}

Result<std::string> decompressExport(std::string_view bytes) {
    const Result<std::string> content = unpacked(bytes, Packing::Gzip);
    if (!content) return content.error();
    if (unknownTrailerBytes(bytes, Packing::Gzip) > 0)
        return Error{Errc::Malformed, Core::tr("More data follows the compressed stream.")};
    return decodeText(*content);
}

// If this returns false for the start of a file, parsing that start fails, so the rest need not be read.
bool mayStartExport(std::string_view start) {
    return start.find(kLinesBegin) != std::string_view::npos ||
           start.find(kJsonVersion) != std::string_view::npos ||
           start.find("\"znodes\"") != std::string_view::npos || firstSymbolOf(start) == '[' ||
           isZkuiExport(start);
}

SubtreeFile validatedExport(EntriesRead read) {
    const auto withPlace = [&read](std::size_t at, const Sentence& what) {
        const std::string path = shortened(read.entries[at].path, 200);
        return read.lines.empty() ? Core::tr("Znode %1, \"%2\": %3", at + 1, path, what)
                                  : Core::tr("Line %1, \"%2\": %3", read.lines[at], path, what);
    };
    SubtreeFile file{{}, read.problem};
    std::unordered_set<std::string_view> paths;
    for (std::size_t at = 0; at < read.entries.size() && file.problem.empty(); ++at) {
        const std::string& path = read.entries[at].path;
        Sentence fault = tree::pathFault(path);
        if (!fault && !paths.insert(path).second) fault = Core::tr("this path appears twice.");
        if (fault) file.problem = withPlace(at, fault);
        if (const Sentence doubt = file.warning ? Sentence() : suspiciousPathWarning(path))
            file.warning = withPlace(at, doubt);
    }
    if (!file.problem && read.entries.empty()) file.problem = Core::tr("The file contains no znodes.");
    if (!file.problem.empty()) return file;

    using enum EntriesRead::Counters;
    file.warning = joinWarnings(read.warning, file.warning);
    if (read.counters == Lost || (read.counters == Unknown && hasSequentialNames(read.entries)))
        file.importWarning = missingCountersWarning();

    for (std::size_t at = 0; at < read.entries.size(); ++at) {
        const std::string& path = read.entries[at].path;
        if (path != "/" && paths.contains(tree::parentOf(path))) continue;
        // An import adds the missing ancestors, whose total size grows with the square of the depth.
        if (const auto fits = checkImportLimits(1, path); !fits)
            return {{}, withPlace(at, fits.error().sentence())};
        file.branch.roots.push_back(path);
    }

    file.branch.omissions = std::move(read.omissions);
    file.branch.quotas = std::move(read.quotas);
    file.branch.valuesOnly = read.valuesOnly;
    file.branch.chroot = read.chroot;
    file.branch.znodes = std::move(read.entries);
    acts::sortParentsFirst(file.branch.znodes);
    return file;
}

// Parses a file while it is being read, unless it is compressed. It reads the file only once, because it may
// be a pipe.
Result<SubtreeFile> parseExportFile(const std::string& file) {
    TextDecoder decoder;
    std::unique_ptr<ExportParser> parser;
    std::string compressed, text;
    bool binary = false;
    const auto done = readPieces(file, kSubtreeFileLimit, [&](std::string_view bytes) {
        if (!compressed.empty() || (!parser && isGzipFile(bytes))) {
            compressed += bytes;
            return true;
        }

        decoder.add(bytes, text);
        if (parser) return parser->add(std::exchange(text, {}));
        if (text.empty()) return true;

        // zkui writes zero bytes of values as they are.
        binary = text.find('\0') != std::string::npos && !isZkuiExport(text);
        parser = makeParserFor(text);
        return !binary && mayStartExport(text);
    });
    if (!done) return done.error();
    if (binary) return notTextError(file);

    if (!compressed.empty()) return readSubtreeFile(compressed);
    decoder.finish(text);
    if (!parser) return readSubtreeFile(text);
    parser->add(text);
    return validatedExport(parser->finish());
}

} // namespace

void completeEntries(EntriesRead& read, std::size_t omitted) {
    for (acts::Image& entry : read.entries) {
        if (read.version >= kFirstVersionWithEscapes)
            for (jute::Acl& each : entry.acl)
                each.id = {unescapeField(each.id.scheme), unescapeField(each.id.id)};
        if (entry.acl.empty() && !read.valuesOnly) entry.acl = jute::openAcl();
    }

    if (read.version == kVersionWithCounters) read.counters = EntriesRead::Counters::Recorded;
    if (omitted > 0)
        read.warning =
            joinWarnings(read.warning, Core::tr("The export omits %1 {znode|znodes} that could not be read. "
                                                "See the list at the start of the file.",
                                                omitted));
}

Result<void> setChroot(EntriesRead& read, std::string_view path) {
    if (read.chroot || !tree::isValidPath(path))
        return makeError(Core::tr("\"chroot\" must be one valid path. Use / if there is no chroot."));

    read.chroot = path == "/" ? std::string_view() : path;
    return {};
}

void addOmission(EntriesRead& read, std::string_view path, bool isEphemeral) {
    if (!tree::isValidPath(path)) return;
    const Sentence reason =
        isEphemeral ? Core::tr("it is an ephemeral znode.") : Core::tr("the export could not read it.");
    read.omissions.push_back({std::string(path), reason, isEphemeral});
}

bool hasSequentialNames(const acts::Images& znodes) {
    return std::ranges::any_of(
        znodes, [](const acts::Image& znode) { return subtrees::sequenceOf(znode.path) >= 0; });
}

Sentence missingCountersWarning() {
    return Core::tr(
        "The source does not record sequence counters, so the numbers of new sequential znodes may "
        "repeat. If an application depends on them, use a new export file from Vivarium, or copy "
        "the servers' data directory.");
}

Result<void> setCounter(acts::Image& image, std::int64_t counter, std::string_view text) {
    if (counter < 0 || counter > INT32_MAX)
        return makeError(
            Core::tr("\"%1\" is not a valid sequence counter. Use a number from 0 to %2.", text, INT32_MAX));
    if (subtrees::recordedCounter(image))
        return makeError(Core::tr("a znode can have only one \"counter\"."));

    subtrees::recordCounter(image, static_cast<std::int32_t>(counter));
    return {};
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

Result<void> checkSubtreeFileVersion(std::int64_t version) {
    if (version >= 1 && version <= kSubtreeFileVersion) return {};
    return makeError(
        Core::tr("The file has format version %1, but this program supports version %2. Open it with a "
                 "newer version of Vivarium.",
                 version, kSubtreeFileVersion));
}

Result<void> checkImportLimits(std::size_t number, std::string_view path) {
    if (number > kMaxImportZnodes)
        return makeError(
            Core::tr("the file has more than %1 znodes. Export the subtree in parts.", kMaxImportZnodes));
    if (static_cast<std::size_t>(std::ranges::count(path, '/')) > kMaxImportDepth)
        return makeError(
            Core::tr("the path has more than %1 levels. Export a smaller subtree.", kMaxImportDepth));
    return {};
}

Sentence joinWarnings(const Sentence& first, const Sentence& second) {
    if (first && second) return Sentence::phrase("%1 %2", {first, second});
    return first ? first : second;
}

SubtreeFile readSubtreeFile(std::string_view text) {
    const bool gzip = isGzipFile(text);
    const auto decompressed = gzip ? decompressExport(text) : Result<std::string>(std::string());
    if (!decompressed)
        return {{},
                Core::tr("%1 Decompress the file with gunzip, and open the result.", decompressed.error())};
    const std::string_view plain = gzip ? std::string_view(*decompressed) : text;
    const auto parser = makeParserFor(plain);
    parser->add(plain);
    return validatedExport(parser->finish());
}

SubtreeFile openSubtreeFile(const std::string& file) {
    try {
        Result<SubtreeFile> read = parseExportFile(file);
        if (!read) return {{}, read.error().sentence()};
        if (read->problem) read->problem = Core::tr("%1 could not be loaded. %2", file, read->problem);
        return std::move(*read);
    } catch (const std::bad_alloc&) {
        return {{}, Core::tr("There is not enough memory to read %1.", file)};
    }
}

} // namespace zk::formats
