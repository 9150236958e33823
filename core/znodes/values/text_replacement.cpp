#include "values/text_replacement.h"

#include "formats/escapes.h"
#include "syntax/check.h"

#include <algorithm>
#include <limits>

namespace zk::values {
namespace {

using matching::Range;
using matching::ReplacedText;

// `ranges` must be in order, and must not overlap each other.
bool overlapsAny(const std::vector<Range>& ranges, Range range) {
    const auto next = std::ranges::upper_bound(ranges, range.begin, {}, &Range::end);
    return next != ranges.end() && next->begin < range.end;
}

// Returns true if every match that a search finds in the unescaped forms of `text` is also one in `text`.
// Empty matches are ignored, because ^ and $ would match at each escaped line break.
Result<bool> showsAllMatches(const matching::Matcher& matcher, std::string_view text, int levels) {
    constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();
    if (levels == 0) return true;

    for (const formats::UnescapedText& form : formats::unescapedForms(text)) {
        const Result<std::vector<Range>> found = matcher.findAll(form.text(), kAll);
        if (!found) return found.error();
        const Result<std::vector<Range>> shown = matcher.findAll(text, kAll);
        if (!shown) return shown.error();

        const auto isHidden = [&](Range match) {
            return match.begin < match.end &&
                   !overlapsAny(*shown, {form.sourceOffset(match.begin), form.sourceOffset(match.end)});
        };
        if (std::ranges::any_of(*found, isHidden)) return false;
        if (Result<bool> deeper = showsAllMatches(matcher, form.text(), levels - 1); !deeper || !*deeper)
            return deeper;
    }
    return true;
}

Result<TextReplacement> replaceIn(std::string_view text, const matching::Replacer& replacer) {
    Result<ReplacedText> replaced = replacer.replace(text);
    if (!replaced) return replaced.error();

    const Result<bool> isComplete = showsAllMatches(replacer.matcher(), text, formats::kMaxEscapeLevels);
    if (!isComplete) return isComplete.error();
    return TextReplacement{std::move(replaced->text), replaced->count, !*isComplete};
}

} // namespace

Result<TextReplacement> replaceInText(std::string_view stored, std::string_view path,
                                      const matching::Replacer& replacer, Layouts layouts) {
    const std::optional<DisplayedText> displayed = displayedJson(stored, layouts);
    if (!displayed || syntax::syntaxOf(stored, path) != syntax::Syntax::Json)
        return replaceIn(stored, replacer);

    Result<TextReplacement> result = replaceIn(displayed->text, replacer);
    if (!result) return result;

    // An invalid result could not be stored on one line again, so the text without indentation is preferred.
    const bool isIndented = displayed->conversion.line.has_value();
    if (result->count == 0 || (isIndented && !canParse(result->text, syntax::Syntax::Json))) {
        Result<TextReplacement> plainer =
            isIndented ? replaceInText(stored, path, replacer, Layouts::Stored) : replaceIn(stored, replacer);
        if (!plainer || plainer->count > 0 || plainer->isIncomplete) return plainer;
    }

    result->text = displayed->conversion.storedText(result->text);
    return result;
}

} // namespace zk::values
