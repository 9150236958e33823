// Lets an editor hold a text without holding its secrets. Each secret is replaced with a *chip*: one
// character from a private use area of Unicode, which the user can move or delete but not divide. The text
// with chips is called *concealed*. Use each object on one thread at a time.
#pragma once

#include "summary/secret_ranges.h"
#include "syntax/check.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::values {

using summary::SecretRange;
using SecretRanges = std::vector<SecretRange>;

class SecretChips {
  public:
    static constexpr std::size_t kChipBytes = 4, kMaxChips = 32'000;

    // Returns the character of the chip with this index, in UTF-8.
    static std::string chipAt(std::size_t index);
    std::size_t size() const { return secrets_.size(); }

    // Replaces the ranges, which may overlap and be in any order, with chips. Equal secrets share a chip. A
    // character of the text that could be mistaken for a chip is replaced too, so that reveal() always
    // restores the text. Returns nothing if more than kMaxChips chips would be needed.
    std::optional<std::string> conceal(std::string_view text, SecretRanges secrets);
    // These replace each chip with its secret, or with summary::kMask.
    std::string reveal(std::string_view concealed) const;
    std::string mask(std::string_view concealed) const;

    // Returns the byte offsets of the chips.
    std::vector<std::size_t> chipsIn(std::string_view concealed) const;
    // Returns the places of their secrets in the revealed text.
    SecretRanges secretsIn(std::string_view concealed) const;

    // These convert a byte offset between the two texts. An offset inside a secret becomes that of its chip.
    std::size_t revealedOffset(std::string_view concealed, std::size_t offset) const;
    std::size_t concealedOffset(std::string_view concealed, std::size_t offset) const;
    // Returns the concealed line for each revealed line, counted from 0. A secret may have several lines.
    std::vector<int> concealedLines(std::string_view concealed) const;
    // Moves a fault that was found in the revealed text to its place in the concealed one.
    syntax::Fault concealedFault(std::string_view concealed, syntax::Fault fault) const;

  private:
    const std::string& secretAt(std::string_view concealed, std::size_t offset) const;

    std::vector<std::string> secrets_;
    std::map<std::string, std::size_t, std::less<>> indices_;
};

// Returns true if each byte of `inner` is in one of the ranges of `outer`.
bool covers(SecretRanges outer, const SecretRanges& inner);

// Returns the places where an edit has put secrets of `before` without a name that identifies them, as
// renaming their key does. Unchanged lines without a secret are not searched. Very short secrets are ignored,
// because they also occur by chance.
SecretRanges displacedSecrets(std::string_view before, std::string_view after);

} // namespace zk::values
