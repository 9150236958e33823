// Finds the table's patterns in text. A hash of the last five visible characters selects the patterns to try,
// so the cost for each byte does not depend on the size of the table.
#include "base/address.h"
#include "base/assert.h"
#include "base/parse.h"
#include "explain/layout.h"
#include "explain/messages.h"

#include <algorithm>
#include <array>

namespace zk::explain {

namespace {

constexpr std::size_t kAnchorBytes = 5, kLongestValue = 300;
constexpr int kAnchorHashBits = 14;

enum class Field {
    None,
    Self,
    Peer,
    Leader,
    Zxid,
    LearnerZxid,
    Round,
    Epoch,
    Ms,
    State,
    PeerState,
    Address,
    Name,
    Any,
    Alone
};
constexpr std::string_view kFieldNames[] = {"",      "self",  "peer", "leader", "zxid",      "learnerZxid",
                                            "round", "epoch", "ms",   "state",  "peerState", "address",
                                            "name",  "*",     "alone"};

// A text without spaces, and the placeholder after it.
struct Token {
    std::string literal;
    Field field;
};

bool isInvisible(char each) {
    return static_cast<unsigned char>(each) <= ' ';
}

std::size_t anchorHash(std::uint64_t window) {
    return static_cast<std::size_t>((window << (64 - 8 * kAnchorBytes)) * 0x9E3779B97F4A7C15 >>
                                    (64 - kAnchorHashBits));
}

std::vector<Token> tokensOf(std::string_view pattern) {
    std::vector<Token> tokens;
    while (!pattern.empty()) {
        std::string literal(takeUntil(pattern, '{'));
        std::erase(literal, ' ');
        const auto* const name = std::ranges::find(kFieldNames, takeUntil(pattern, '}'));
        ZK_ASSERT(name != std::end(kFieldNames));
        tokens.push_back({std::move(literal), static_cast<Field>(name - kFieldNames)});
    }
    return tokens;
}

struct PatternIndex {
    PatternIndex() : buckets(1) {
        for (const Pattern& pattern : patterns()) {
            std::vector<Token> tokens = tokensOf(pattern.text);
            ZK_ASSERT(tokens.front().literal.size() >= kAnchorBytes && buckets.size() <= UINT8_MAX);
            std::uint64_t window = 0;
            for (const char each : tokens.front().literal.substr(0, kAnchorBytes))
                window = window << 8 | static_cast<unsigned char>(each);

            std::uint8_t& bucket = bucketOf[anchorHash(window)];
            if (bucket == 0) {
                bucket = static_cast<std::uint8_t>(buckets.size());
                buckets.emplace_back();
            }
            buckets[bucket].emplace_back(&pattern, std::move(tokens));
        }
    }

    std::array<std::uint8_t, 1 << kAnchorHashBits> bucketOf{}; // Bucket 0 is empty.
    std::vector<std::vector<std::pair<const Pattern*, std::vector<Token>>>> buckets;
};

// Matches one pattern at one position. Each function returns false if the text does not match.
class Cursor {
  public:
    Cursor(std::string_view text, std::size_t begin) : text_(text), begin_(begin), at_(begin) {}

    std::size_t position() const { return at_; }

    bool literal(std::string_view expected) {
        std::size_t at = at_;
        for (const char each : expected) {
            while (at < text_.size() && isInvisible(text_[at]))
                ++at;
            if (at == text_.size() || text_[at++] != each) return false;
        }
        at_ = at;
        return true;
    }

    bool match(std::span<const Token> tokens, Message& message) {
        if (tokens.empty()) return true;
        if (!literal(tokens.front().literal)) return false;
        if (tokens.front().field != Field::Any)
            return capture(tokens.front().field, message) && match(tokens.subspan(1), message);

        const std::size_t limit = std::min(text_.size(), at_ + kLongestValue);
        for (std::size_t from = at_; from < limit; ++from) {
            at_ = from;
            if (!isInvisible(text_[from]) && match(tokens.subspan(1), message)) return true;
        }
        return false;
    }

  private:
    bool capture(Field field, Message& message) {
        switch (field) {
        case Field::Self: return number(message.self.emplace()) && *message.self >= 0;
        case Field::Peer: return number(message.peer.emplace());
        case Field::Leader: return number(message.vote.leader);
        case Field::Zxid: return number(message.vote.zxid.value);
        case Field::LearnerZxid: return number(message.learnerZxid.value);
        case Field::Round: return number(message.vote.round);
        case Field::Epoch: return number(message.vote.peerEpoch);
        case Field::Ms: return number(message.ms) && message.ms >= 0 && message.ms <= INT32_MAX;
        case Field::State: return state(message.state);
        case Field::PeerState: return state(message.peerState);
        case Field::Address: return host(message.address) && !Endpoint(message.address).port.empty();
        case Field::Name: return host(message.address);
        case Field::Alone: return isWholeMessage();
        default: return true;
        }
    }

    // Takes the characters that `accepts` allows. A terminal may have wrapped the value, so it continues
    // after a line break, unless a word starts there.
    std::string run(bool (*accepts)(char)) {
        while (at_ < text_.size() && isInvisible(text_[at_]))
            ++at_;

        std::string value;
        for (std::size_t from = at_; value.size() < kLongestValue; from = at_ + 1) {
            std::size_t end = from;
            while (end < text_.size() && end - from < kLongestValue && accepts(text_[end]))
                ++end;
            if (end == from || (!value.empty() && end < text_.size() && isAsciiLetter(text_[end]) &&
                                !isAsciiDigit(text_[from])))
                break;

            value += text_.substr(from, end - from);
            at_ = end;
            if (!text_.substr(end).starts_with('\n')) break;
        }
        return value;
    }

    bool number(std::int64_t& value) {
        const bool isNegative = literal("-"), isHex = literal("0x");
        const auto isHexDigit = [](char each) { return isAsciiDigit(each) || (each >= 'a' && each <= 'f'); };
        const auto bits =
            parseInteger<std::uint64_t>(isHex ? run(isHexDigit) : run(isAsciiDigit), isHex ? 16 : 10);
        if (bits) value = static_cast<std::int64_t>(isNegative ? 0 - *bits : *bits);
        return bits.has_value();
    }

    bool state(std::optional<trace::ServerState>& value) {
        using enum trace::ServerState;
        for (const trace::ServerState each : {Looking, Following, Leading, Observing}) {
            if (!literal(trace::name(each))) continue;
            value = each;
            return true;
        }
        return false;
    }

    // Remedies quote hosts in commands, so a host cannot contain the characters that start another command.
    bool host(std::string& value) {
        value = run([](char each) {
            return isAsciiLetter(each) || isAsciiDigit(each) ||
                   std::string_view(".-_:/[]<>%").find(each) != std::string_view::npos;
        });
        value.erase(value.find_last_not_of(".:") + 1);
        return !value.empty();
    }

    // The name of a state is a message of its own, but is also a part of each vote.
    bool isWholeMessage() {
        const std::string_view before = trimmed(text_.substr(0, begin_)), after = text_.substr(at_);
        if (before.ends_with("state:") || before.ends_with(',') || before.ends_with("och)")) return false;
        if (begin_ > 0 && !isInvisible(text_[begin_ - 1])) return false;
        const bool followsWord =
            !before.empty() && before.back() >= 'a' && before.back() <= 'z' && text_[begin_ - 1] == ' ';
        if (followsWord) return false;
        if (Cursor(after, 0).literal("(org.")) return true;

        const std::string_view next = trimmed(after);
        const bool endsLine = trimmed(after.substr(0, after.find('\n'))).empty();
        return endsLine && next.find_first_of("(),;") != 0 && !Cursor(after, 0).literal("atzxid");
    }

    std::string_view text_;
    std::size_t begin_, at_;
};

// Returns the start of the last kAnchorBytes visible characters before `end`.
std::size_t anchorStart(std::string_view text, std::size_t end) {
    for (std::size_t left = kAnchorBytes; left > 0 && end > 0;)
        if (!isInvisible(text[--end])) --left;
    return end;
}

} // namespace

void findMessages(std::string_view text, std::vector<Match>& matches) {
    static const PatternIndex index;
    matches.clear();

    std::uint64_t window = 0;
    for (std::size_t at = 0; at < text.size();) {
        const char each = text[at++];
        if (isInvisible(each)) continue;
        window = window << 8 | static_cast<unsigned char>(each);
        const std::uint8_t bucket = index.bucketOf[anchorHash(window)];
        if (bucket == 0) continue;

        const std::size_t begin = anchorStart(text, at);
        for (const auto& [pattern, tokens] : index.buckets[bucket]) {
            if (!Cursor(text, begin).literal(tokens.front().literal)) continue;
            Cursor cursor(text, begin);
            Message message = pattern->meaning;
            if (!cursor.match(tokens, message)) continue;

            at = cursor.position();
            window = 0;
            matches.push_back({std::move(message), begin, at, pattern});
            break;
        }
    }
}

Endpoint::Endpoint(std::string_view address) {
    const std::size_t colon = address.rfind(':');
    if (colon != std::string_view::npos && parseInteger<std::uint16_t>(address.substr(colon + 1))) {
        port = address.substr(colon + 1);
        address = address.substr(0, colon);
    }

    for (const std::string_view part : listItems(address, '/')) {
        if (part.find_first_of("<>") != std::string_view::npos) continue;
        (parseIpAddress(withoutBrackets(part)) ? ip : name) = withoutBrackets(part);
    }
}

} // namespace zk::explain
