#include "values/text_replacement.h"

#include "formats/escapes.h"
#include "summary/secret_ranges.h"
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

// Returns true if the range includes part of a secret. Text that is inserted at either end would extend it.
bool touchesSecret(const std::vector<summary::SecretRange>& secrets, Range range) {
    const std::size_t margin = range.begin == range.end ? 1 : 0;
    const auto next = std::ranges::partition_point(
        secrets, [&](summary::SecretRange secret) { return secret.end + margin <= range.begin; });
    return next != secrets.end() && next->start < range.end + margin;
}

// Returns true if each of the secrets in `before` is still a whole secret in `after`.
bool keepsSecrets(std::string_view path, std::string_view before,
                  const std::vector<summary::SecretRange>& wanted, std::string_view after) {
    if (wanted.empty()) return true;

    auto next = wanted.begin();
    for (const auto& [start, end] : summary::secretRangesOfValue(path, after))
        if (next != wanted.end() &&
            after.substr(start, end - start) == before.substr(next->start, next->end - next->start))
            ++next;
    return next == wanted.end();
}

std::vector<summary::SecretRange> secretsToKeep(std::string_view path, std::string_view text,
                                                Secrets secrets) {
    return secrets == Secrets::Keep ? summary::secretRangesOfValue(path, text)
                                    : std::vector<summary::SecretRange>();
}

// Replaces in the different forms of one value.
struct FormReplacer {
    std::string_view path;
    const matching::Replacer& replacer;
    Secrets secrets;
    std::string_view original;
    const std::vector<summary::SecretRange>& keptInOriginal;

    Result<TextReplacement> replaceIn(std::string_view text) const {
        const auto kept = text == original ? keptInOriginal : secretsToKeep(path, text, secrets);
        // A group in a lookaround can copy a secret that is outside the match.
        const auto copiesSecret = [&kept](Range group) {
            return group.begin < group.end && touchesSecret(kept, group);
        };
        std::size_t inSecrets = 0;
        Result<ReplacedText> replaced = replacer.replaceIf(text, [&](std::span<const Range> groups) {
            const bool isKept =
                touchesSecret(kept, groups.front()) || std::ranges::any_of(groups, copiesSecret);
            inSecrets += isKept ? 1 : 0;
            return !isKept;
        });
        if (!replaced) return replaced.error();

        const Result<bool> isComplete = showsAllMatches(replacer.matcher(), text, formats::kMaxEscapeLevels);
        if (!isComplete) return isComplete.error();
        return TextReplacement{std::move(replaced->text), replaced->count, !*isComplete, inSecrets};
    }

    Result<TextReplacement> replaceInDisplayed(std::string_view stored, Layouts layouts) const {
        const std::optional<DisplayedText> displayed = displayedJson(stored, layouts);
        if (!displayed || syntax::syntaxOf(stored, path) != syntax::Syntax::Json) return replaceIn(stored);

        Result<TextReplacement> result = replaceIn(displayed->text);
        if (!result) return result;

        // An invalid result could not be stored on one line again, so the text without indentation is
        // preferred.
        const auto hasMatch = [](const TextReplacement& each) { return each.count + each.inSecrets > 0; };
        const bool isIndented = displayed->conversion.line.has_value();
        if (!hasMatch(*result) || (isIndented && !canParse(result->text, syntax::Syntax::Json))) {
            Result<TextReplacement> plainer =
                isIndented ? replaceInDisplayed(stored, Layouts::Stored) : replaceIn(stored);
            if (!plainer || hasMatch(*plainer) || plainer->isIncomplete) return plainer;
        }

        result->text = displayed->conversion.storedText(result->text);
        return result;
    }
};

} // namespace

Result<TextReplacement> replaceInText(std::string_view stored, std::string_view path,
                                      const matching::Replacer& replacer, Layouts layouts, Secrets secrets) {
    const std::vector<summary::SecretRange> kept = secretsToKeep(path, stored, secrets);
    Result<TextReplacement> result =
        FormReplacer{path, replacer, secrets, stored, kept}.replaceInDisplayed(stored, layouts);
    if (result && result->count > 0) result->harmsSecret = !keepsSecrets(path, stored, kept, result->text);
    return result;
}

} // namespace zk::values
