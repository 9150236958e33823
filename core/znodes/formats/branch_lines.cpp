// Parses the text form of an exported subtree. Each znode is a line with its path, followed by indented
// lines.
#include "base/base64.h"
#include "base/characters.h"
#include "base/parse.h"
#include "formats/branch_entry.h"

#include <utility>

namespace zk::formats {
namespace {

struct LineReader {
    EntriesRead read;
    int line = 0;
    std::string base64;  // The Base64 text of the current znode so far.
    bool isOpen = false; // True while the current znode has no ACL line.
    bool begun = false;  // The line with the version has been read.

    void fail(const Sentence& why) {
        if (read.problem.empty()) read.problem = Core::tr("Line %1: %2", line, why);
    }
    static std::int64_t number(std::string_view text) { return parseInteger(text).value_or(-1); }

    void take(std::string_view text) {
        ++line;
        if (text.ends_with('\r')) text.remove_suffix(1); // Values with a CR are exported as Base64.
        const std::size_t first = text.find_first_not_of(" \t");
        if (first == std::string_view::npos || text[first] == '#') return;
        if (!std::exchange(begun, true)) return begin(trimmed(text));
        if (!isUtf8(text)) return fail(Core::tr("the text is not valid UTF-8. Save the file as UTF-8."));
        if (text.starts_with('/')) return add(text);
        if (const auto character = text[first] == '|' ? std::nullopt : lookAlike(text.substr(0, first + 3)))
            return fail(Core::tr("%1.", *character));
        if (first == 0 || read.entries.empty())
            return fail(Core::tr("expected a path that starts with a slash."));
        detail(text.substr(first));
    }
    void begin(std::string_view text) {
        if (const auto character = lookAlike(text);
            character && text.find("vivarium") != std::string_view::npos)
            return fail(Core::tr("%1.", *character));
        if (!text.starts_with(kLinesBegin) || number(trimmed(text.substr(kLinesBegin.size()))) < 1)
            return fail(Core::tr("this file is not a subtree exported by Vivarium, zkui or ZooNavigator. "
                                 "Vivarium's files start with \"%1%2\", or with { if they are JSON.",
                                 kLinesBegin, kBranchFileVersion));
        read.problem = branchFileVersionProblem(number(trimmed(text.substr(kLinesBegin.size()))));
    }
    void add(std::string_view path) {
        finish();
        read.entries.push_back({std::string(path), {}, jute::openAcl(), {}});
        read.lines.push_back(line);
        isOpen = true;
    }
    void detail(std::string_view text) {
        acts::Image& one = read.entries.back();
        const std::size_t space = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, space),
                               rest = text.substr(std::min(space + 1, text.size()));
        if ((word == "|" && !base64.empty()) || (word == "base64" && one.bytes))
            fail(Core::tr("a value can use either \"|\" lines or \"base64\" lines, but not both."));
        else if ((word == "container" || word == "ttl") && one.stat.ephemeralOwner != 0)
            fail(Core::tr("a znode can have either \"container\" or \"ttl\", and only once."));
        else if (word == "|")
            (one.bytes ? * one.bytes += '\n' : one.bytes.emplace()) += rest;
        else if (word == "base64")
            base64 += trimmed(rest);
        else if (word == "acl")
            addAcl(one, trimmed(rest));
        else if (word == "container")
            one.stat.ephemeralOwner = tree::kContainerOwner;
        else if (word != "ttl")
            fail(Core::tr("unknown keyword \"%1\". Use |, base64, acl, container or ttl.", word));
        else if (!setTtl(one, number(trimmed(rest))))
            fail(Core::tr("\"%1\" is not a valid time to live in milliseconds.", rest));
    }
    void addAcl(acts::Image& one, std::string_view text) {
        const auto entry = aclFrom(text);
        if (!entry)
            return fail(Core::tr("\"%1\" is not a valid ACL entry. Use the form scheme:id:cdrwa.", text));
        if (std::exchange(isOpen, false)) one.acl.clear();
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
        if (!line_.empty()) reader_.take(line_);
        reader_.finish();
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
