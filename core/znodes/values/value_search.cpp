#include "values/value_search.h"

#include "acts/names.h"
#include "formats/escapes.h"
#include "syntax/json_text.h"

namespace zk::values {
namespace {

// Returns a predicate that stores the test's result, and accepts a form if that result ends the search.
auto storingResult(const TextTest& test, Result<bool>& result) {
    return [&test, &result](std::string_view form) {
        result = test(form);
        return !result || *result;
    };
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

Result<ValueMatch> testValue(const std::string& path, const std::string& bytes, const TextTest& test,
                             const Decode& decode, Layouts layouts) {
    Result<bool> result = false;
    const auto endsSearch = storingResult(test, result);

    if (!endsSearch(bytes)) {
        const Content content = contentOf(path, bytes, decode);
        const bool hasEnded = content.bytes != bytes && endsSearch(content.bytes);
        if (!hasEnded && content.isText && layouts == Layouts::StoredAndIndented)
            if (const auto json = syntax::indentLongLine(content.bytes)) endsSearch(json->indented);
        if (result && !*result) return ValueMatch{false, content.problem};
    }

    if (!result) return result.error();
    return ValueMatch{true};
}

} // namespace zk::values
