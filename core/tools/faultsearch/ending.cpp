#include "faultsearch/ending.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/join.h"
#include "base/parse.h"
#include "matching/matcher.h"
#include "matching/replacer.h"

#include <algorithm>
#include <utility>

namespace zk::faultsearch {

namespace {

constexpr std::size_t kLastLines = 200, kMostErrorLines = 1000, kKeptLineBytes = 400;
// From this status on, the command was ended by timeout(1) or by a signal, or could not be run.
constexpr int kFirstAbnormalStatus = 124;

// Each alternative is the form in which some languages report an error.
constexpr const char* kErrorLine =
    R"re(^(?!.*EndOfStreamException: ))re" // The Java client logs this whenever its connection ends.
    R"re((?:Caused by: |Suppressed: |Exception in thread "[^"]*" )?)re" // The prefixes of Java
    // An exception's name
    R"re((?:[\w$.]*(?:Error|Exception)|(?:[a-z_]\w*\.)+[A-Z][\w$]*|[A-Z]\w*\$[\w$]+))re"
    R"re((?::?$|: | \[))re"
    R"re(|^=> )re"                                         // JUnit's console launcher
    R"re(|(?:^|: '?)Exception: )re"                        // The client for Node
    R"re(|^(?:panic|fatal error): |^\w+_test\.go:\d+: )re" // Go
    R"re(|^error: ['"|]|^not ok )re"                       // TAP, as in node --test
    // GoogleTest, C and Rust
    R"re(|(?::\d+|^unknown file): Failure\b|\b[Aa]ssertion\b.*\bfailed\b|\bpanicked at )re";

// A test runner ends its output with one of these lines, whatever the error was.
constexpr const char* kFooterLine =
    R"re(^\W*$|^[= ]*\d+ (?:failed|errors?)\b|^FAILED |^Tests run: |^BUILD FAILED)re"
    R"re(|^\d+ actionable task|^\[ +\d+ tests |^FAIL(?:\t|$)|^exit status \d|^Node\.js v)re"
    R"re(|^(?:#|\x{2139}) (?:Subtest: |[a-z_]+ [\d.]+$))re"
    R"re(|^npm |^\d+ FAILED TEST|^make.*: \*\*\* .* Error \d\d?$|^Errors while running CTest|^note: run with )re"
    R"re(|^error: test failed|^make.*not remade because of errors|^\d+ of \d+ tests? failed|^\d+% tests passed)re"
    R"re(|^\[  (?:FAILED|PASSED)  \] |^\[[=-]{10}\] |^Total time: )re"
    // The rest are Maven's. A program may log its own errors with the same prefix.
    R"re(|^\[INFO\]|^\[ERROR\](?:$|   | (?:Tests run:|Errors:|Failures:|Failed to execute goal|Please refer to))re"
    R"re(| (?:See |-> |\[Help|To see the full|Re-run Maven|For more information|After correcting)|.*<<< ERROR!))re";

// A line with one of these words may report an error in a form that kErrorLine does not know.
constexpr const char* kAlarmingWord =
    R"re((?i)fail|error|exception|assert|abort|\bfault\b|panic|fatal|killed|terminated|^make.*: \*\*\* )re"
    // The rest are ZooKeeper's own errors, as the clients and the shells word them, and those of a shell.
    R"re(|\bno ?node|node ?exists|node already exists|node does not exist|not ?empty|bad ?version|version conflict)re"
    R"re(|is not valid|\bno ?auth|not authenticated|insufficient permission|critical|command not found)re";

// Most indented lines are stack frames and quoted source code, so they count only with this word.
constexpr const char* kIndentedAlarm = R"re(\bFAIL(?:ED)?\b|^[\w ]*\bfailed\b(?::|$))re";

// These lines have such a word whatever the error was: a runner's headings, and the client library's log.
constexpr const char* kRoutineLine =
    R"re(^>|\babove exception\b|^[= ]*(?:FAILURES|ERRORS)\b|^ERROR: \w+ \([\w.]+\)$|^--- FAIL: )re"
    R"re(|^There (?:was|were) \d+ failure|^Failures \(\d+\)|^\x{2716} |EndOfStreamException: )re"
    R"re(|ZOO_[A-Z]+@|\bClientCnxn\b|\b(?:Recv|Send) loop terminated: |\bFailed to connect to )re"
    R"re(|\bConnection dropped: |\bFailed connecting to Zookeeper|^SLF4J: |^# +`.*' failed)re";

// The number of failed tests in a runner's summary. A line can have one for failures and one for errors.
constexpr const char* kFailureCount =
    R"re((?i)(?:^|\s)(\d{1,3}) (?:of \d+ )?(?:tests? )?(?:failed|failing|failures?|errors?)\b)re"
    R"re(|(?:\b(?:failures|errors)(?:=|: )|^\S+ fail )(\d{1,3})\b)re";

// The names of the two errors in the clients for Java, Python, C, Go and Node, and in viv shell.
constexpr const char* kConnectionError =
    "(?i)connection[ _]?(?:loss|closed|was lost)|session[ _]?(?:has )?(?:been )?expired";

// A position such as test.js:3:8 does not vary, and distinguishes two assertions.
constexpr const char* kVaryingPart = R"re(0x[0-9a-fA-F]+|\b[0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{12,})re"
                                     R"re(|(?<![a-z]:)(?<!\d)\d+(?:[:.,]\d+)+|\d{4,}|\d+ ?m?s\b)re";

matching::Matcher compiled(const char* expression) {
    return matching::Matcher::compile({expression, true}).value();
}

bool containsMatch(std::string_view text, const matching::Matcher& matcher) {
    const auto found = matcher.matches(text);
    return found && *found;
}

bool isConnectionError(const std::string& line) {
    static const matching::Matcher kMatcher = compiled(kConnectionError);
    static const matching::Matcher kAssertion = compiled(R"((?i)assert|\bexpected)");
    return containsMatch(line, kMatcher) && !containsMatch(line, kAssertion);
}

bool isFooter(const OutputLine& line) {
    static const matching::Matcher kMatcher = compiled(kFooterLine);
    return containsMatch(line.text, kMatcher);
}

bool isAlarming(const OutputLine& line) {
    static const matching::Matcher kWord = compiled(kAlarmingWord), kIndented = compiled(kIndentedAlarm);
    static const matching::Matcher kRoutine = compiled(kRoutineLine);
    return containsMatch(line.text, line.isIndented ? kIndented : kWord) &&
           !containsMatch(line.text, kRoutine) && !isFooter(line);
}

std::size_t countedFailures(const OutputLine& line) {
    static const matching::Matcher kMatcher = compiled(kFailureCount);
    std::size_t count = 0;
    (void)kMatcher.forEachMatch(line.text, [&](std::span<const matching::Range> groups) {
        for (const matching::Range& number : groups.subspan(1))
            count += parseInteger<std::size_t>(line.text.substr(number.begin, number.end - number.begin))
                         .value_or(0);
        return true;
    });
    return count;
}

// Returns the lines that passing runs do not explain. An error that those have survived may still have ended
// this run, so it counts if it is the last line, or if it is more frequent here.
std::vector<OutputLine> evidenceAmong(const std::vector<OutputLine>& lines, const LineCounts& harmless) {
    std::vector<OutputLine> evidence;
    LineCounts counts;
    for (const OutputLine& line : lines) {
        const auto known = harmless.find(line.key);
        const bool isMoreFrequent = known != harmless.end() && ++counts[line.key] > known->second;
        const bool mayBeCause =
            (line.namesError || isAlarming(line)) && (isMoreFrequent || &line == &lines.back());
        if (known == harmless.end() || mayBeCause) evidence.push_back(line);
    }
    return evidence;
}

// Small numbers remain, because "expected 1 but was 0" and "expected 1 but was 2" are different bugs. A
// connection error is the same at every znode.
std::string keyOfLine(const std::string& text) {
    static const auto kNumbers = matching::Replacer::compile({kVaryingPart, true}, "#").value();
    static const auto kPaths = matching::Replacer::compile({R"(/\S*)", true}, "/").value();

    auto replaced = kNumbers.replace(text);
    if (replaced && isConnectionError(text)) replaced = kPaths.replace(replaced->text);
    return replaced ? replaced->text : text;
}

// A shell reports a process that a signal has ended as 128 plus the number of the signal.
std::string statusText(int status) {
    std::string text = "exit status " + std::to_string(status);
    switch (status - 128) {
    case 6: return text + " (SIGABRT)";
    case 9: return text + " (SIGKILL)";
    case 11: return text + " (SIGSEGV)";
    default: return text;
    }
}

// Finds the errors in the reports of Python and pytest by their position, because an exception can have any
// name.
class PythonErrors {
  public:
    // Takes the next line of the output. Returns the error that it states, or an empty text.
    std::string_view take(std::string_view line) {
        // The lines of an ExceptionGroup are framed.
        const std::size_t frame = line.find_first_not_of(" +");
        if (frame != std::string_view::npos && frame > 0 && line.substr(frame).starts_with("| "))
            line.remove_prefix(frame + 2);

        const bool continuesBlock = std::exchange(isInErrorBlock_, line == "E" || line.starts_with("E "));
        if (isInErrorBlock_) return continuesBlock ? "" : trimmed(line.substr(1));
        if (line.ends_with("Traceback (most recent call last):")) {
            isInTraceback_ = true;
            return {};
        }
        if (!line.starts_with(' ') && std::exchange(isInTraceback_, false)) return line;

        // This is pytest's summary of a test. A message that it has shortened is ignored.
        const std::size_t dash = line.find(" - ");
        const bool isSummary = (line.starts_with("FAILED ") || line.starts_with("ERROR ")) &&
                               dash != std::string_view::npos && line.find("::") < dash;
        return isSummary && !line.ends_with("...") ? line.substr(dash + 3) : "";
    }

  private:
    bool isInTraceback_ = false, isInErrorBlock_ = false;
};

// Joins a line that only introduces an error to the line that states it, because an introduction is the
// same for every error.
std::vector<std::string> joinedLines(std::string_view output) {
    static const matching::Matcher kIntroduction =
        compiled(R"re((?i)^\s*error:.*(?::|\|-)$|(?::\d+|^unknown file): Failure$)re");
    std::vector<std::string> lines;
    bool isContinuation = false;
    for (const std::string_view line : splitAt(output, '\n')) {
        if (trimmed(line).empty()) continue;

        // In TAP, the block after a failed test has its error.
        if (trimmed(line) == "---" && !lines.empty() && trimmed(lines.back()).starts_with("not ok "))
            lines.pop_back();

        if (std::exchange(isContinuation, containsMatch(line, kIntroduction)) && !lines.empty())
            lines.back() += " " + std::string(trimmed(line));
        else
            lines.emplace_back(line);
    }
    return lines;
}

// Returns the lines that name errors. The last line counts too, because a script may report a wrong result in
// its own words after it has logged an exception.
std::vector<OutputLine> errorsAmong(const std::vector<OutputLine>& lines) {
    std::vector<OutputLine> errors;
    std::ranges::copy_if(lines, std::back_inserter(errors), &OutputLine::namesError);

    const auto last = std::find_if_not(lines.rbegin(), lines.rend(), isFooter);
    if (last == lines.rend() || last->namesError) return errors;
    if (errors.empty() || (last == lines.rbegin() && !last->isIndented)) errors.push_back(*last);
    return errors;
}

} // namespace

std::string reportable(std::string_view text) {
    std::string valid;
    while (!text.empty()) {
        if (text.starts_with("\x1b[")) {
            text.remove_prefix(std::min(text.find_first_not_of("0123456789;?", 2), text.size() - 1) + 1);
            continue;
        }
        if (text.starts_with("\r\n")) text.remove_prefix(1);

        const Character first = firstCharacter(text);
        const bool isControl = first.isControl() && first.code != '\n' && first.code != '\t';
        if (first.code == '\r')
            valid += '\n';
        else
            valid +=
                isControl || first.code == 0xFFFE || first.code == 0xFFFF ? "?" : text.substr(0, first.bytes);
        text.remove_prefix(first.bytes);
    }
    return valid;
}

std::vector<OutputLine> notableLines(std::string_view output) {
    static const matching::Matcher kMatcher = compiled(kErrorLine);
    const std::vector<std::string> lines = joinedLines(reportable(output));

    std::vector<OutputLine> notable;
    std::set<std::string> errors;
    PythonErrors python;
    for (std::size_t index = 0; index < lines.size(); ++index) {
        OutputLine line;
        const std::string_view error = python.take(lines[index]);
        line.text =
            shortened(trimmed(error.empty() ? std::string_view(lines[index]) : error), kKeptLineBytes);
        line.isIndented = lines[index].starts_with(' ') || lines[index].starts_with('\t');
        line.namesError = !error.empty() || containsMatch(line.text, kMatcher);
        const bool isLate = index + kLastLines >= lines.size();
        if (!isLate && !line.namesError && !isAlarming(line)) continue;

        line.key = keyOfLine(line.text);
        const bool isNew = errors.size() < kMostErrorLines && errors.insert(line.key).second;
        if (isLate || isNew || notable.size() < kMostErrorLines) notable.push_back(std::move(line));
    }
    return notable;
}

Ending endingOf(std::optional<int> status, const std::vector<OutputLine>& lines, const LineCounts& harmless) {
    const std::vector<OutputLine> evidence = evidenceAmong(lines, harmless);
    std::set<std::string> keys;
    std::size_t counted = 0;
    for (const OutputLine& line : evidence) {
        keys.insert(line.key);
        counted = std::max(counted, countedFailures(line));
    }

    if (!status)
        return {
            .kind = Ending::Kind::Hang, .headline = "the command did not end", .key = joinWith(keys, "\n")};
    Ending ending{.headline = statusText(*status),
                  .key = std::to_string(*status) + "\n" + joinWith(keys, "\n")};

    const std::vector<OutputLine> errors = errorsAmong(evidence);
    if (errors.empty() || *status >= kFirstAbnormalStatus) return ending;

    for (const OutputLine& line : errors)
        if (keys.erase(line.key) > 0) ending.errors.push_back(line.text);

    const auto other = std::ranges::find_if_not(ending.errors, isConnectionError);
    if (other == ending.errors.end() && counted <= errors.size()) ending.kind = Ending::Kind::ConnectionError;
    ending.headline = other == ending.errors.end() ? ending.errors.back() : *other;
    return ending;
}

} // namespace zk::faultsearch
