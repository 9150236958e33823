#include "summary/secrets.h"

#include "acts/names.h"
#include "base/bytes.h"
#include "base/characters.h"
#include "base/parse.h"
#include "formats/escapes.h"
#include "summary/secret_names.h"
#include "summary/secret_scanner.h"

#include <algorithm>

namespace zk::summary {

namespace {

// Dubbo stores a rule under the name of its service or application, followed by one of these suffixes.
constexpr std::string_view kDubboRuleSuffixes[] = {".configurators", ".condition-router", ".tag-router",
                                                   ".script-router"};

constexpr int kMaxUrlLevels = 2;

// Returns the ranges that are secrets in the text as it is, or unescaped up to `levels` times. The format of
// the text is unknown, so a range counts if it is a secret in any of these forms.
std::vector<SecretRange> findSecrets(std::string_view text, int levels) {
    std::vector<SecretRange> secrets = scanForSecrets(text);
    if (levels == 0) return secrets;

    for (const formats::UnescapedText& form : formats::unescapedForms(text))
        for (const auto& [start, end] : findSecrets(form.text(), levels - 1))
            secrets.push_back({form.sourceOffset(start), form.sourceOffset(end)});
    return secrets;
}

// Sorts the ranges that are not empty, and joins those that overlap or touch.
std::vector<SecretRange> joinedRanges(std::vector<SecretRange> ranges) {
    std::erase_if(ranges, [](SecretRange range) { return range.start >= range.end; });
    std::ranges::sort(ranges, {}, &SecretRange::start);
    std::vector<SecretRange> joined;
    for (const SecretRange& range : ranges) {
        if (joined.empty() || range.start > joined.back().end)
            joined.push_back(range);
        else
            joined.back().end = std::max(joined.back().end, range.end);
    }
    return joined;
}

// Masks each line of a secret separately.
std::string withoutEscapedSecrets(std::string_view text) {
    std::string result;
    std::size_t copied = 0;
    for (const auto& [start, end] : joinedRanges(findSecrets(text, formats::kMaxEscapeLevels))) {
        result += text.substr(copied, start - copied);
        for (const std::string_view line : splitAt(text.substr(start, end - start), '\n'))
            result.append(line.empty() ? "" : kMask).push_back('\n');
        result.pop_back();
        copied = end;
    }
    return result.append(text.substr(copied));
}

std::string urlDecodedLine(std::string_view line) {
    std::string decoded = urlDecoded(line);
    std::ranges::replace(decoded, '\n', ' ');
    return decoded;
}

// Dubbo encodes a URL to use it as a name, and its parameters may be encoded URLs too.
std::string withoutEncodedSecrets(std::string_view line) {
    std::string result(line), decoded(line);
    for (int level = 0; level < kMaxUrlLevels && decoded.find('%') != std::string::npos; ++level) {
        decoded = urlDecodedLine(decoded);
        if (std::string masked = withoutEscapedSecrets(decoded); masked != decoded)
            result = decoded = std::move(masked);
    }
    return result;
}

// Returns the ranges of a line that are secrets if it is URL-decoded up to `levels` times.
std::vector<SecretRange> findEncodedSecrets(std::string_view line, int levels) {
    if (levels == 0 || line.find('%') == std::string_view::npos) return {};

    const std::string decoded = urlDecodedLine(line);
    std::vector<SecretRange> secrets = findSecrets(decoded, formats::kMaxEscapeLevels);
    std::ranges::copy(findEncodedSecrets(decoded, levels - 1), std::back_inserter(secrets));
    if (secrets.empty()) return secrets;

    constexpr std::size_t kEscapeBytes = 3;
    std::vector<std::size_t> offsets{0};
    for (std::size_t at = 0; at < line.size(); offsets.push_back(at)) {
        const std::string_view escape = line.substr(at, kEscapeBytes);
        at += escape.size() == kEscapeBytes && urlDecoded(escape).size() == 1 ? kEscapeBytes : 1;
    }

    for (SecretRange& secret : secrets)
        secret = {offsets.at(secret.start), offsets.at(secret.end)};
    return secrets;
}

Secrecy secrecyOfZnode(std::string_view path) {
    const std::string name = acts::decodedName(path.substr(path.rfind('/') + 1));
    if (std::ranges::any_of(kDubboRuleSuffixes, [&name](auto suffix) { return name.ends_with(suffix); }))
        return Secrecy::None;

    // A URL may mention a secret in any parameter, but its value is an ordinary one.
    if (name.find("://") != std::string::npos) return Secrecy::None;
    return std::max(secrecyOf(name), secrecyOf(withEnglishSecretWords(name).value_or("")));
}

} // namespace

std::vector<SecretRange> secretRanges(std::string_view text) {
    std::vector<SecretRange> secrets = findSecrets(text, formats::kMaxEscapeLevels);
    for (std::string_view rest = text; !rest.empty();) {
        const std::size_t lineStart = text.size() - rest.size();
        for (const auto& [start, end] : findEncodedSecrets(takeUntil(rest, '\n'), kMaxUrlLevels))
            secrets.push_back({lineStart + start, lineStart + end});
    }
    return joinedRanges(std::move(secrets));
}

bool isWholeValueSecret(std::string_view path, std::string_view text) {
    const Secrecy secrecy = secrecyOfZnode(path);
    if (text.empty() || secrecy == Secrecy::Possible) return false;
    return isSecretValue(text, secrecy) && !isFlagValue(trimmed(text));
}

std::vector<SecretRange> secretRangesOfValue(std::string_view path, std::string_view text) {
    if (isWholeValueSecret(path, text)) return {{0, text.size()}};
    return secretRanges(text);
}

std::string withoutSecrets(std::string_view text) {
    std::string masked = withoutEscapedSecrets(text), result;
    if (masked.find('%') == std::string::npos) return masked;
    for (const std::string_view line : splitAt(masked, '\n'))
        result.append(withoutEncodedSecrets(line)).push_back('\n');
    result.pop_back();
    return result;
}

// Each mask gets a marker in its middle. If masking then removes a marker, that mask is in a secret.
std::optional<std::size_t> firstMaskedLine(std::string_view text) {
    if (text.find(kMask) == std::string_view::npos) return {};
    if (trimmed(text) == kMask) return 1 + std::ranges::count(text.substr(0, text.find(kMask)), '\n');

    constexpr char marker = '\1';
    std::string marked(text);
    std::erase(marked, marker);
    for (std::size_t at = marked.find(kMask); at != std::string::npos;) {
        const std::size_t end = std::min(marked.find_first_not_of('*', at), marked.size());
        if (end - at == kMask.size()) marked[at + 1] = marker;
        at = marked.find(kMask, end);
    }

    const std::string masked = withoutSecrets(marked);
    std::string_view before = marked, after = masked;
    for (std::size_t line = 1; !before.empty(); ++line) {
        const auto markers = std::ranges::count(takeUntil(before, '\n'), marker);
        if (std::ranges::count(takeUntil(after, '\n'), marker) < markers) return line;
    }
    return {};
}

bool isSecretZnode(std::string_view path) {
    return secrecyOfZnode(path) == Secrecy::Certain;
}

bool isFlagValue(std::string_view value) {
    return value == "true" || value == "false" || value == "null";
}

} // namespace zk::summary
