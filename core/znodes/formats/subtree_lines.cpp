// Parses the text form of an exported subtree. Each znode is a line with its path, followed by indented
// lines.
#include "base/base64.h"
#include "base/encoding.h"
#include "base/error_message.h"
#include "base/parse.h"
#include "formats/export_escapes.h"
#include "formats/subtree_entry.h"

#include <utility>

namespace zk::formats {
namespace {

struct LineReader {
    EntriesRead read;
    int line = 0;
    std::string base64;          // The Base64 text of the current znode so far.
    bool begun = false;          // The line with the version has been read.
    bool awaitsEnd = false;      // True if the closing comment has been announced, but not read.
    bool afterEmptyLine = false; // True if there was an empty line after the last path or indented line.
    int commentedPathLine = 0;   // The line of a commented-out path after the current znode's path, or 0.
    std::size_t omitted = 0;

    void fail(const Sentence& why) {
        if (why && read.problem.empty()) read.problem = Core::tr("Line %1: %2", line, why);
    }
    void warn(const Sentence& why) {
        if (read.warning.empty()) read.warning = Core::tr("Line %1: %2", line, why);
    }
    static std::int64_t number(std::string_view text) { return parseInteger(text).value_or(-1); }
    std::string pathFrom(std::string_view text) const {
        return read.version >= kFirstVersionWithEscapes ? unescapeField(text) : std::string(text);
    }

    void take(std::string_view text) {
        ++line;
        if (text.ends_with('\r')) text.remove_suffix(1); // Values with a CR are exported as Base64.

        const std::size_t first = text.find_first_not_of(" \t");
        if (first == std::string_view::npos) {
            afterEmptyLine = true;
            return;
        }
        if (text[first] == '#') {
            noteOmissions(text.substr(first));
            return comment(trimmed(text), first > 0);
        }

        if (!std::exchange(begun, true)) return begin(trimmed(text));
        if (const auto valid = checkUtf8(text); !valid) return fail(valid.error().sentence());
        if (read.entries.empty() && trimmed(text) == kLinesValuesOnly) {
            read.valuesOnly = true;
            return;
        }
        if (read.entries.empty() && text.substr(first).starts_with(kLinesChroot))
            return fail(
                errorMessage(setChroot(read, pathFrom(trimmed(text.substr(first + kLinesChroot.size()))))));
        if (text.starts_with('/')) return add(text);

        if (const auto character = text[first] == '|' ? std::nullopt : lookAlike(text.substr(0, first + 3)))
            return fail(Core::tr("%1.", *character));
        if (first > 0 && commentedPathLine > 0)
            return fail(Core::tr("this line belongs to the path that is commented out in line %1. Comment "
                                 "out all lines of that znode, or remove the comment.",
                                 commentedPathLine));
        if (first == 0 || read.entries.empty())
            return fail(Core::tr("expected a path that starts with a slash."));

        if (std::exchange(afterEmptyLine, false) && (read.entries.back().bytes || !base64.empty()))
            warn(Core::tr("this line follows an empty line, but still belongs to %1. Check whether a path or "
                          "a \"|\" is missing.",
                          read.entries.back().path));
        detail(text.substr(first));
    }
    // Pasting a file can turn its spaces into no-break spaces, but a path may also contain them.
    void noteOmissions(std::string_view text) {
        std::string plain;
        for (std::string_view rest = text; !rest.empty();) {
            const Character character = firstCharacter(rest);
            plain += character.code == 0xA0 ? " " : rest.substr(0, character.bytes);
            rest.remove_prefix(character.bytes);
        }

        if (plain.starts_with(kLinesOmitted)) ++omitted;
        noteOmission(pathFrom(plain));
        if (plain != text) noteOmission(pathFrom(text));
    }
    void noteOmission(std::string_view text) {
        if (text.starts_with(kLinesQuota) && tree::isValidPath(text.substr(kLinesQuota.size())))
            read.quotas.emplace_back(text.substr(kLinesQuota.size()));
        if (text.starts_with(kLinesEphemeral)) addOmission(read, text.substr(kLinesEphemeral.size()), true);
        if (!text.starts_with(kLinesOmitted)) return;

        // The path and the reason may both contain the separator, so each reading counts as omitted.
        constexpr int kMaxReadings = 32;
        text.remove_prefix(kLinesOmitted.size());
        std::size_t end = text.find(": ");
        for (int reading = 0; reading < kMaxReadings; ++reading) {
            addOmission(read, text.substr(0, end), false);
            if (end != std::string_view::npos) end = text.find(": ", end + 1);
            if (end == std::string_view::npos) break;
        }
    }
    void comment(std::string_view text, bool indented) {
        if (text == kLinesEndNotice) awaitsEnd = true;
        if (text == kLinesEnd) awaitsEnd = false;

        using enum EntriesRead::Counters;
        if (text == kLinesEndNotice && read.counters == Unknown) read.counters = Lost;
        if (text == kLinesCountersNotice) read.counters = Recorded;

        const std::size_t start = text.find_first_not_of("# \t");
        // An indented comment among the lines of a znode is a note, even if it starts with a slash.
        if (start != std::string_view::npos && text[start] == '/' && (!indented || afterEmptyLine))
            commentedPathLine = line;
    }
    void begin(std::string_view text) {
        if (const auto character = lookAlike(text);
            character && text.find("vivarium") != std::string_view::npos)
            return fail(Core::tr("%1.", *character));
        if (!text.starts_with(kLinesBegin) || number(trimmed(text.substr(kLinesBegin.size()))) < 1)
            return fail(Core::tr("this file is not a subtree exported by Vivarium, zkui or ZooNavigator. "
                                 "Vivarium's files start with \"%1%2\", or with { if they are JSON.",
                                 kLinesBegin, 1));

        read.version = number(trimmed(text.substr(kLinesBegin.size())));
        read.problem = errorMessage(checkSubtreeFileVersion(read.version));
    }
    void add(std::string_view path) {
        finish();
        read.entries.push_back({pathFrom(path), {}, {}, {}});
        read.lines.push_back(line);
        afterEmptyLine = false;
        commentedPathLine = 0;
        if (path.find(" #") != std::string_view::npos)
            warn(Core::tr(
                "\"#\" and the text after it become part of the name. Put a comment on its own line."));
        if (path.find(" |") != std::string_view::npos || path.find(" =") != std::string_view::npos)
            warn(Core::tr("the whole line becomes the path. To set a value, put it on the next line, after "
                          "two spaces and \"| \"."));
    }
    void detail(std::string_view text) {
        acts::Image& one = read.entries.back();
        const std::size_t space = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, space),
                               rest = text.substr(std::min(space + 1, text.size()));

        if ((word == "|" && !base64.empty()) || (word == "base64" && one.bytes))
            return fail(Core::tr("a value can use either \"|\" lines or \"base64\" lines, but not both."));
        if ((word == "container" || word == "ttl") && one.stat.ephemeralOwner != 0)
            return fail(Core::tr("a znode can have either \"container\" or \"ttl\", and only once."));

        if (word == "|" && one.bytes)
            one.bytes->append("\n").append(rest);
        else if (word == "|")
            one.bytes.emplace(rest);
        else if (word == "base64")
            base64 += trimmed(rest);
        else if (word == "acl")
            addAcl(one, trimmed(rest));
        else if (word == "container")
            one.stat.ephemeralOwner = tree::kContainerOwner;
        else if (word == "counter")
            fail(errorMessage(setCounter(one, number(trimmed(rest)), rest)));
        else if (word != "ttl")
            fail(Core::tr("unknown keyword \"%1\". Use |, base64, acl, container, ttl or counter.", word));
        else if (!setTtl(one, number(trimmed(rest))))
            fail(Core::tr("\"%1\" is not a valid time to live in milliseconds.", rest));
    }
    void addAcl(acts::Image& one, std::string_view text) {
        const auto entry = aclFrom(text);
        if (!entry)
            return fail(Core::tr("\"%1\" is not a valid ACL entry. Use the form scheme:id:cdrwa.", text));
        one.acl.push_back(*entry);
    }
    // Completes the current znode.
    void finish() {
        if (base64.empty()) return;
        const auto bytes = fromBase64(base64);
        if (!bytes) return fail(Core::tr("the preceding value is not valid Base64."));
        read.entries.back().bytes = *bytes;
        base64.clear();
    }
};

class LinesExportParser : public ExportParser {
  public:
    bool add(std::string_view text) override {
        for (std::size_t end = 0; !reader_.read.problem && (end = text.find('\n')) != std::string_view::npos;
             text.remove_prefix(end + 1)) {
            reader_.take(line_.append(text.substr(0, end)));
            line_.clear();
        }
        if (!reader_.read.problem) line_ += text;
        return !reader_.read.problem;
    }

    EntriesRead finish() override {
        const bool readToEnd = !reader_.read.problem;
        if (!line_.empty()) reader_.take(line_);
        reader_.finish();
        // The truncation explains any error in the last line.
        if (readToEnd && reader_.awaitsEnd)
            reader_.read.problem =
                Core::tr("The export is truncated: it ends in line %1, without the line \"%2\". Export it "
                         "again. If you shortened it on purpose, add that line.",
                         reader_.line, kLinesEnd);
        completeEntries(reader_.read, reader_.omitted);
        return std::move(reader_.read);
    }

  private:
    LineReader reader_;
    std::string line_; // The start of a line whose end has not arrived.
};

} // namespace

std::unique_ptr<ExportParser> makeLinesParser() {
    return std::make_unique<LinesExportParser>();
}

} // namespace zk::formats
