// A branch's file as lines: a znode's path begins a line, and what belongs to it follows, indented.
#include "bridge/branch_entry.h"
#include "bridge/text.h"
#include "shell/text.h"

#include <QCoreApplication>

#include <charconv>

namespace viv {
namespace {

struct LineReader {
    Q_DECLARE_TR_FUNCTIONS(BranchFile)

  public:
    EntriesRead read;
    int line = 0;
    std::string base64;  // of the last znode, so far
    bool isOpen = false; // the last znode has no ACL line yet

    void fail(const QString& why) {
        if (read.problem.isEmpty()) read.problem = tr("Line %1: %2").arg(line).arg(why);
    }
    static std::int64_t number(std::string_view text) {
        std::int64_t value = -1;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
        return error == std::errc() && end == text.data() + text.size() ? value : -1;
    }

    void take(std::string_view text) {
        ++line;
        if (text.ends_with('\r')) text.remove_suffix(1); // no value has one: those stand there as base64
        if (line == 1) return begin(text);
        if (text.starts_with('/')) return add(text);
        const std::size_t first = text.find_first_not_of(" \t");
        if (first == std::string_view::npos || text[first] == '#') return;
        if (first == 0 || read.entries.empty())
            return fail(tr("a path is expected here, which begins with a slash."));
        detail(text.substr(first));
    }
    void begin(std::string_view text) {
        if (!text.starts_with(kLinesBegin))
            return fail(tr("this is not a branch that Vivarium has exported: it begins with \u201c%1\u201d.")
                            .arg(fromUtf8(kLinesBegin) + QLatin1Char('1')));
        read.problem = branchFileVersionProblem(number(text.substr(kLinesBegin.size())));
    }
    void add(std::string_view path) {
        finish();
        read.entries.push_back({std::string(path), {}, zk::jute::openAcl(), {}});
        read.lines.push_back(line);
        isOpen = true;
    }
    void detail(std::string_view text) {
        Image& one = read.entries.back();
        const std::size_t space = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, space),
                               rest = text.substr(std::min(space + 1, text.size()));
        if (word == "|")
            one.bytes = one.bytes ? *one.bytes + "\n" + std::string(rest) : std::string(rest);
        else if (word == "base64")
            base64 += rest;
        else if (word == "acl")
            addAcl(one, rest);
        else if (word == "container")
            one.stat.ephemeralOwner = zk::tree::kContainerOwner;
        else if (word != "ttl")
            fail(tr("\u201c%1\u201d is not known. There are |, base64, acl, container and ttl.")
                     .arg(fromUtf8(word)));
        else if (!setTtl(one, number(rest)))
            fail(tr("\u201c%1\u201d is no time to live in milliseconds.").arg(fromUtf8(rest)));
    }
    void addAcl(Image& one, std::string_view text) {
        const auto entry = aclFrom(text);
        if (!entry)
            return fail(tr("\u201c%1\u201d does not have the form scheme:id:cdrwa.").arg(fromUtf8(text)));
        if (std::exchange(isOpen, false)) one.acl.clear();
        one.acl.push_back(*entry);
    }
    // Of the last znode.
    void finish() {
        if (base64.empty()) return;
        const auto bytes = zk::shell::fromBase64(base64);
        if (!bytes) return fail(tr("the value above is not base64."));
        read.entries.back().bytes = *bytes;
        base64.clear();
    }
};

} // namespace

EntriesRead entriesOfLines(std::string_view text) {
    LineReader reader;
    for (std::size_t at = 0; at < text.size() && reader.read.problem.isEmpty();) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        reader.take(text.substr(at, end - at));
        at = end + 1;
    }
    reader.finish();
    return std::move(reader.read);
}

} // namespace viv
