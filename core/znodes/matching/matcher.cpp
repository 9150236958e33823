#include "matching/matcher.h"

#include "base/characters.h"
#include "matching/dialect.h"
#include "matching/numeric_escape.h"

#include <pcre2.h>

#include <algorithm>
#include <limits>

namespace zk::matching {
namespace {

// PCRE2 applies its own limit to each starting position, so that limit cannot bound the time for a long text.
// A match is therefore first tried with a low limit. If that is not enough, the steps of the slower
// interpreter are counted for the whole text.
constexpr std::uint32_t kQuickStepsPerPosition = 1000;
constexpr std::uint64_t kMaxSteps = 30'000'000, kMaxStepsPerByte = 20;
constexpr std::uint32_t kMaxHeapKiB = 256 * 1024;

template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

PCRE2_SPTR codeUnitsOf(std::string_view text) {
    return reinterpret_cast<PCRE2_SPTR>(text.empty() ? "" : text.data());
}

// Returns null and sets `error` if the expression is invalid.
Owned<pcre2_code> compileExpression(const Expression& expression, std::uint32_t options, int& error) {
    const Owned<pcre2_compile_context> context(pcre2_compile_context_create(nullptr),
                                               pcre2_compile_context_free);
    pcre2_set_newline(context.get(), PCRE2_NEWLINE_ANYCRLF);
    options |= PCRE2_MULTILINE |
               (expression.matchesBytes ? PCRE2_NEVER_UTF : PCRE2_UTF | PCRE2_UCP | PCRE2_NEVER_BACKSLASH_C);

    PCRE2_SIZE offset = 0;
    return {pcre2_compile(codeUnitsOf(expression.text), expression.text.size(), options, &error, &offset,
                          context.get()),
            pcre2_code_free};
}

Owned<pcre2_match_context> makeMatchContext(std::uint32_t stepsPerPosition) {
    Owned<pcre2_match_context> context(pcre2_match_context_create(nullptr), pcre2_match_context_free);
    pcre2_set_match_limit(context.get(), stepsPerPosition);
    pcre2_set_heap_limit(context.get(), kMaxHeapKiB);
    return context;
}

Error invalidPattern(const Pattern& pattern, int error) {
    if (!pattern.isRegex) return {Errc::Malformed, Core::tr("The text to find is too long.")};

    PCRE2_UCHAR message[256] = {};
    pcre2_get_error_message(error, message, std::size(message));
    return {Errc::Malformed, Core::tr("\"%1\" is not a valid regular expression: %2.", pattern.text,
                                      std::string(reinterpret_cast<const char*>(message)))};
}

// Chinese has no spaces between words, so only the letters of alphabets continue a word.
std::string asWholeWord(const std::string& expression) {
    const std::string letter = R"([0-9_\p{Latin}\p{Greek}\p{Cyrillic}])";
    const std::string notInWord = "(?:(?<!" + letter + ")|(?!" + letter + "))";
    return notInWord + "(?:" + expression + "\\E)" + notInWord;
}

// The result has the same length, so that offsets in it are also valid in the original.
std::string withoutInvalidBytes(std::string_view text) {
    constexpr char kSubstitute = '\x1a';
    std::string valid(text);
    for (std::size_t at = 0; at < text.size();) {
        const Character character = firstCharacter(text.substr(at));
        if (!character.valid) valid[at] = kSubstitute;
        at += character.bytes;
    }
    return valid;
}

bool allowsEmptyMatchAt(std::string_view text, std::size_t offset, const Expression& expression) {
    if (offset == text.size()) return expression.namesEnd || !text.ends_with('\n');
    return offset == 0 || text.substr(offset - 1, 2) != "\r\n";
}

// Such a pattern needs no regular expression, so its length is not limited.
bool isExactText(const Pattern& pattern) {
    return !pattern.isRegex && !pattern.ignoresCase && !pattern.matchesWholeWord && !pattern.text.empty();
}

} // namespace

struct Matcher::Compiled {
    Pattern pattern;
    Expression expression = {};
    std::uint32_t options = 0, groups = 0;
    Owned<pcre2_code> code = {nullptr, pcre2_code_free}; // It is null for exact text.
    Owned<pcre2_match_context> quickLimits = makeMatchContext(kQuickStepsPerPosition);
};

// Holds the state of one search through one text.
class Matcher::Scan {
  public:
    Scan(const Compiled& compiled, std::string_view text)
        : compiled_(compiled), text_(text), stepsLeft_(kMaxSteps + kMaxStepsPerByte * text.size()),
          data_(pcre2_match_data_create(compiled.groups + 1, nullptr), pcre2_match_data_free) {}

    // Returns the result of pcre2_match() for the next match.
    int next() {
        int result = match();
        if (result <= PCRE2_ERROR_UTF8_ERR1 && result >= PCRE2_ERROR_UTF8_ERR21) {
            text_ = validText_ = withoutInvalidBytes(text_);
            result = match();
        }

        options_ = PCRE2_NO_UTF_CHECK | PCRE2_NOTEMPTY_ATSTART;
        if (result > 0) offset_ = group(0).end;
        return result;
    }

    // Continues at `offset`, as if the last match had not been found. Returns false if too much text has been
    // searched again in this way.
    bool resumeAt(std::size_t offset) {
        const std::size_t repeatedBytes = offset_ - std::min(offset, offset_);
        if (repeatedBytes >= stepsLeft_) return false;

        stepsLeft_ -= repeatedBytes;
        offset_ = offset;
        options_ = PCRE2_NO_UTF_CHECK;
        return true;
    }

    Range group(std::size_t number) const {
        const PCRE2_SIZE* const offsets = pcre2_get_ovector_pointer(data_.get()) + 2 * number;
        return offsets[0] == PCRE2_UNSET ? Range() : Range{offsets[0], offsets[1]};
    }

  private:
    int match() {
        if (countedCode_) return matchWith(*countedCode_, *countedLimits_);

        const int result = matchWith(*compiled_.code, *compiled_.quickLimits);
        if (result != PCRE2_ERROR_MATCHLIMIT && result != PCRE2_ERROR_JIT_STACKLIMIT) return result;

        int ignored = 0;
        countedCode_ =
            compileExpression(compiled_.expression, compiled_.options | PCRE2_AUTO_CALLOUT, ignored);
        if (!countedCode_) return result;

        countedLimits_ = makeMatchContext(std::numeric_limits<std::uint32_t>::max());
        pcre2_set_callout(countedLimits_.get(), countStep, &stepsLeft_);
        return match();
    }

    int matchWith(const pcre2_code& code, pcre2_match_context& limits) const {
        return pcre2_match(&code, codeUnitsOf(text_), text_.size(), offset_, options_, data_.get(), &limits);
    }

    static int countStep(pcre2_callout_block*, void* stepsLeft) {
        return --*static_cast<std::uint64_t*>(stepsLeft) > 0 ? 0 : PCRE2_ERROR_CALLOUT;
    }

    const Compiled& compiled_;
    std::string_view text_;
    std::string validText_; // It replaces a text that is not valid UTF-8.
    std::size_t offset_ = 0;
    std::uint32_t options_ = 0;
    std::uint64_t stepsLeft_;
    const Owned<pcre2_match_data> data_;
    Owned<pcre2_code> countedCode_ = {nullptr, pcre2_code_free};
    Owned<pcre2_match_context> countedLimits_ = {nullptr, pcre2_match_context_free};
};

Result<Matcher> Matcher::compile(const Pattern& pattern) {
    const auto compiled = std::make_shared<Compiled>(Compiled{pattern});
    if (isExactText(pattern)) return Matcher(compiled);

    // The expression is first compiled alone, because the brackets around a whole word could hide an error.
    int error = 0;
    compiled->expression = translate(pattern);
    compiled->options = pattern.ignoresCase ? PCRE2_CASELESS : 0;
    compiled->code = compileExpression(compiled->expression, compiled->options, error);
    if (compiled->code && pattern.matchesWholeWord) {
        compiled->expression.text = asWholeWord(compiled->expression.text);
        compiled->code = compileExpression(compiled->expression, compiled->options, error);
    }
    if (!compiled->code) return invalidPattern(pattern, error);

    pcre2_pattern_info(compiled->code.get(), PCRE2_INFO_CAPTURECOUNT, &compiled->groups);
    pcre2_jit_compile(compiled->code.get(), PCRE2_JIT_COMPLETE); // If this fails, PCRE2 uses its interpreter.
    return Matcher(compiled);
}

Matcher Matcher::keepingEscapesWhole() const {
    Matcher matcher = *this;
    matcher.keepsEscapesWhole_ = true;
    return matcher;
}

const Pattern& Matcher::pattern() const {
    return compiled_->pattern;
}

std::size_t Matcher::groupCount() const {
    return compiled_->groups;
}

std::optional<std::size_t> Matcher::groupNumber(const std::string& name) const {
    if (!compiled_->code) return {};
    const int number = pcre2_substring_number_from_name(compiled_->code.get(), codeUnitsOf(name));
    if (number < 0) return {};
    return static_cast<std::size_t>(number);
}

std::optional<Range> Matcher::escapeSplitBy(std::string_view text, Range match) const {
    if (!keepsEscapesWhole_) return {};
    const std::optional<Range> escape = numericEscapeAround(text, match.begin);
    return escape ? escape : numericEscapeAround(text, match.end);
}

void Matcher::visitExactText(std::string_view text, const Visitor& visit) const {
    const std::string& wanted = pattern().text;
    for (std::size_t at = 0; (at = text.find(wanted, at)) != std::string_view::npos;) {
        const Range match[] = {{at, at + wanted.size()}};
        const std::optional<Range> escape = escapeSplitBy(text, match[0]);
        if (!escape && !visit(match)) return;
        at = escape.value_or(match[0]).end;
    }
}

Result<void> Matcher::forEachMatch(std::string_view text, const Visitor& visit) const {
    if (!compiled_->code) {
        visitExactText(text, visit);
        return {};
    }

    Scan scan(*compiled_, text);
    std::vector<Range> groups;
    int result = 0;
    while ((result = scan.next()) > 0) {
        if (const std::optional<Range> escape = escapeSplitBy(text, scan.group(0))) {
            if (!scan.resumeAt(escape->end)) break;
            continue;
        }

        groups.clear();
        for (std::size_t number = 0; number <= groupCount(); ++number)
            groups.push_back(scan.group(number));

        const bool counts = groups[0].begin < groups[0].end ||
                            allowsEmptyMatchAt(text, groups[0].begin, compiled_->expression);
        if (counts && !visit(groups)) return {};
    }

    if (result == PCRE2_ERROR_NOMATCH) return {};
    return Error{
        Errc::Malformed,
        Core::tr("The regular expression \"%1\" takes too long to match. Simplify it.", pattern().text)};
}

Result<std::vector<Range>> Matcher::findAll(std::string_view text, std::size_t limit) const {
    std::vector<Range> found;
    const Result<void> searched = forEachMatch(text, [&](std::span<const Range> groups) {
        found.push_back(groups.front());
        return found.size() < limit;
    });
    if (!searched) return searched.error();
    return found;
}

Result<bool> Matcher::matches(std::string_view text) const {
    const Result<std::vector<Range>> found = findAll(text, 1);
    if (!found) return found.error();
    return !found->empty();
}

} // namespace zk::matching
