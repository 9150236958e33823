#include "values/secret_chips.h"

#include "base/parse.h"
#include "summary/secrets.h"

#include <algorithm>
#include <set>

namespace zk::values {
namespace {

// The chips are the code points from U+F8000 on. In UTF-8, they start with 0xF3 and a byte from 0xB8 on.
constexpr char kChipLead = '\xF3';
constexpr unsigned kChipSecond = 0xB8, kContinuation = 0x80;

// Returns the index of the chip that the character at this offset would be.
std::optional<std::size_t> chipIndexAt(std::string_view text, std::size_t offset) {
    if (text.size() - offset < SecretChips::kChipBytes) return {};

    const auto byte = [&](std::size_t index) { return unsigned(std::uint8_t(text[offset + index])); };
    const bool isChip = (byte(1) & 0xF8) == kChipSecond && (byte(2) & 0xC0) == kContinuation &&
                        (byte(3) & 0xC0) == kContinuation;
    if (!isChip) return {};
    return (byte(1) & 0x07) << 12 | (byte(2) & 0x3F) << 6 | (byte(3) & 0x3F);
}

// Returns the offsets of the characters that would be chips with an index below `limit`.
std::vector<std::size_t> findChips(std::string_view text, std::size_t limit) {
    std::vector<std::size_t> offsets;
    for (auto at = text.find(kChipLead); at != std::string_view::npos; at = text.find(kChipLead, at + 1))
        if (chipIndexAt(text, at).value_or(limit) < limit) offsets.push_back(at);
    return offsets;
}

// Sorts the ranges, and joins those that overlap. Ranges that only touch remain separate.
SecretRanges withoutOverlaps(SecretRanges ranges) {
    std::ranges::sort(ranges, {}, &SecretRange::start);

    SecretRanges joined;
    for (const SecretRange& range : ranges) {
        if (range.start == range.end) continue;
        if (joined.empty() || range.start >= joined.back().end)
            joined.push_back(range);
        else
            joined.back().end = std::max(joined.back().end, range.end);
    }
    return joined;
}

std::string_view lineAround(std::string_view text, std::size_t offset) {
    const std::size_t start = text.rfind('\n', offset) + 1; // It is 0 in the first line.
    return text.substr(start, text.find('\n', start) - start);
}

bool startsCharacter(char byte) {
    return (std::uint8_t(byte) & 0xC0) != kContinuation;
}

std::size_t offsetOfFault(std::string_view text, const syntax::Fault& fault) {
    std::size_t offset = 0;
    for (int line = 1; line < fault.line && offset < text.size(); ++offset)
        line += text[offset] == '\n';

    for (int column = 1; column < fault.column && offset < text.size();)
        column += ++offset == text.size() || startsCharacter(text[offset]);
    return offset;
}

} // namespace

std::string SecretChips::chipAt(std::size_t index) {
    return {kChipLead, char(kChipSecond | index >> 12), char(kContinuation | (index >> 6 & 0x3F)),
            char(kContinuation | (index & 0x3F))};
}

std::optional<std::string> SecretChips::conceal(std::string_view text, SecretRanges secrets) {
    for (const std::size_t offset : findChips(text, kMaxChips))
        secrets.push_back({offset, offset + kChipBytes});

    std::string concealed;
    std::size_t copied = 0;
    for (const auto& [start, end] : withoutOverlaps(std::move(secrets))) {
        const std::string_view secret = text.substr(start, end - start);
        auto known = indices_.find(secret);
        if (known == indices_.end()) {
            if (size() == kMaxChips) return {};
            known = indices_.emplace(secret, size()).first;
            secrets_.emplace_back(secret);
        }

        concealed.append(text.substr(copied, start - copied)).append(chipAt(known->second));
        copied = end;
    }
    concealed.append(text.substr(copied));
    return concealed;
}

std::vector<std::size_t> SecretChips::chipsIn(std::string_view concealed) const {
    return secrets_.empty() ? std::vector<std::size_t>() : findChips(concealed, size());
}

const std::string& SecretChips::secretAt(std::string_view concealed, std::size_t offset) const {
    return secrets_[chipIndexAt(concealed, offset).value()];
}

std::string SecretChips::reveal(std::string_view concealed) const {
    std::string text;
    std::size_t copied = 0;
    for (const std::size_t chip : chipsIn(concealed)) {
        text.append(concealed.substr(copied, chip - copied)).append(secretAt(concealed, chip));
        copied = chip + kChipBytes;
    }
    text.append(concealed.substr(copied));
    return text;
}

std::string SecretChips::mask(std::string_view concealed) const {
    std::string text;
    std::size_t copied = 0;
    for (const std::size_t chip : chipsIn(concealed)) {
        text.append(concealed.substr(copied, chip - copied)).append(summary::kMask);
        copied = chip + kChipBytes;
    }
    text.append(concealed.substr(copied));
    return text;
}

SecretRanges SecretChips::secretsIn(std::string_view concealed) const {
    SecretRanges ranges;
    std::size_t passed = 0, revealed = 0;
    for (const std::size_t chip : chipsIn(concealed)) {
        const std::size_t start = revealed + (chip - passed);
        revealed = start + secretAt(concealed, chip).size();
        passed = chip + kChipBytes;
        ranges.push_back({start, revealed});
    }
    return ranges;
}

std::size_t SecretChips::revealedOffset(std::string_view concealed, std::size_t offset) const {
    return reveal(concealed.substr(0, offset)).size();
}

std::size_t SecretChips::concealedOffset(std::string_view concealed, std::size_t offset) const {
    std::size_t result = offset;
    for (const auto& [start, end] : secretsIn(concealed)) {
        if (offset <= start) break;
        if (offset < end) return result - (offset - start);
        result = result + kChipBytes - (end - start);
    }
    return result;
}

std::vector<int> SecretChips::concealedLines(std::string_view concealed) const {
    std::vector<int> lines;
    int line = 0;
    for (const std::string_view text : splitAt(concealed, '\n')) {
        lines.push_back(line);
        for (const std::size_t chip : chipsIn(text))
            lines.insert(lines.end(), std::size_t(std::ranges::count(secretAt(text, chip), '\n')), line);
        ++line;
    }
    return lines;
}

syntax::Fault SecretChips::concealedFault(std::string_view concealed, syntax::Fault fault) const {
    if (chipsIn(concealed).empty()) return fault;

    const std::string_view before =
        concealed.substr(0, concealedOffset(concealed, offsetOfFault(reveal(concealed), fault)));
    fault.line = 1 + int(std::ranges::count(before, '\n'));
    fault.column = 1 + int(std::ranges::count_if(before.substr(before.rfind('\n') + 1), startsCharacter));
    return fault;
}

bool covers(SecretRanges outer, const SecretRanges& inner) {
    const auto bytesOf = [](SecretRanges ranges) {
        std::size_t bytes = 0;
        for (const auto& [start, end] : withoutOverlaps(std::move(ranges)))
            bytes += end - start;
        return bytes;
    };

    const std::size_t covered = bytesOf(outer);
    outer.insert(outer.end(), inner.begin(), inner.end());
    return bytesOf(std::move(outer)) == covered;
}

SecretRanges displacedSecrets(std::string_view before, std::string_view after) {
    constexpr std::size_t kShortestSecret = 4;

    const auto lines = splitAt(before, '\n');
    std::set<std::string_view> missing, plainLines(lines.begin(), lines.end());
    for (const auto& [start, end] : summary::secretRanges(before)) {
        if (end - start >= kShortestSecret) missing.insert(before.substr(start, end - start));
        plainLines.erase(lineAround(before, start));
    }
    if (missing.empty()) return {};
    for (const auto& [start, end] : summary::secretRanges(after))
        missing.erase(after.substr(start, end - start));

    SecretRanges places;
    for (const std::string_view secret : missing)
        for (auto at = after.find(secret); at != std::string_view::npos; at = after.find(secret, at + 1)) {
            const bool hasSeveralLines = secret.find('\n') != std::string_view::npos;
            if (hasSeveralLines || !plainLines.contains(lineAround(after, at)))
                places.push_back({at, at + secret.size()});
        }
    return places;
}

} // namespace zk::values
