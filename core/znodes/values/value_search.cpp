#include "values/value_search.h"

#include "acts/names.h"
#include "formats/escapes.h"
#include "syntax/json_text.h"

#include <algorithm>

namespace zk::values {
namespace {

// Returns a predicate that stores the test's result, and accepts a form if that result ends the search.
auto storingResult(const TextTest& test, Result<bool>& result) {
    return [&test, &result](std::string_view form) {
        result = test(form);
        return !result || *result;
    };
}

// Most values do not match, so it is checked last whether the console really indents this one.
Result<bool> testIndented(std::string_view text, const TextTest& test) {
    if (!syntax::resemblesLongLine(text)) return false;

    Result<bool> result = test(syntax::walkJson(text, syntax::Layout::Indented).out);
    if (result && !*result) return false;
    return syntax::indentLongLine(text) ? result : false;
}

} // namespace

Result<bool> testName(std::string_view name, const TextTest& test) {
    Result<bool> result = false;
    acts::matchesName(name, storingResult(test, result));
    return result;
}

Result<bool> testUnescaped(std::string_view text, const TextTest& test) {
    Result<bool> result = false;
    formats::matchesValue(text, storingResult(test, result));
    return result;
}

Layouts displayedLayoutsFor(const matching::Pattern& pattern) {
    const bool mayMatchSpace = pattern.isRegex || pattern.text.find_first_of(" \n") != std::string::npos;
    return mayMatchSpace ? Layouts::StoredAndIndented : Layouts::Stored;
}

Sought soughtBy(std::string_view pattern) {
    const bool isAscii = std::ranges::all_of(pattern, [](unsigned char byte) { return byte < 0x80; });
    return isAscii ? Sought::Ascii : Sought::OtherText;
}

Result<ValueMatch> testValue(const std::string& path, const std::string& bytes, const TextTest& test,
                             const Decode& decode, Layouts layouts, Sought sought) {
    Result<bool> result = test(bytes);
    const auto isUndecided = [&result] { return result && !*result; };

    const Content content = isUndecided() ? contentOf(path, bytes, decode) : Content();
    if (isUndecided() && content.bytes != bytes) result = test(content.bytes);
    if (isUndecided() && content.isText && layouts == Layouts::StoredAndIndented)
        result = testIndented(content.bytes, test);

    if (!result) return result.error();
    if (*result) return ValueMatch{true};
    if (!content.problem && sought == Sought::OtherText && mayBeTextInUnknownEncoding(content))
        return ValueMatch{false, Core::tr("The value may be text in an encoding that was not recognised.")};
    return ValueMatch{false, content.problem};
}

} // namespace zk::values
