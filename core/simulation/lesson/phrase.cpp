#include "lesson/phrase.h"

#include "base/characters.h"
#include "base/join.h"
#include "base/parse.h"
#include "tree/path.h"
#include "yaml/spelling.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>
#include <span>
#include <utility>

namespace zk::lesson {

using trace::ServerState;

namespace {

using Words = std::vector<std::string_view>; // Views into a line, which must outlive them.

constexpr std::string_view kWhitespace = " \t\r\n";
constexpr std::chrono::hours kLongestTime{1};

Words wordsOf(std::string_view line) {
    Words words;
    for (std::size_t at = line.find_first_not_of(kWhitespace); at != std::string_view::npos;) {
        const std::size_t end = std::min(line.find_first_of(kWhitespace, at), line.size());
        words.push_back(line.substr(at, end - at));
        at = line.find_first_not_of(kWhitespace, end);
    }
    return words;
}

// Returns true if the word is one of the alternatives, such as "is" in "is/are".
bool isOneOf(std::string_view word, std::string_view choice) {
    return std::ranges::count(splitAt(choice, '/'), word) != 0;
}

// Matches a line against one form. Holds the remaining words and the placeholder values found so far.
class LineMatcher {
  public:
    LineMatcher(std::string_view line, const Words& words, const ServerCounts& seats)
        : line_(line), left_(words), seats_(seats) {}

    bool take(std::string_view part) {
        if (left_.empty()) return false;
        if (part == "SERVERS") return takeServers(SIZE_MAX);
        if (part == "SERVER") return takeServers(1);
        if (part == "WORDS" || part == "LINE") return takeRest();
        if (part == "TIME") return takeTime();

        const std::string_view word = left_.front();
        left_ = left_.subspan(1);
        if (part == "STATE") return takeState(word);
        if (part == "MESSAGE") return takeMessage(word);
        if (part == "PATH") return takePath(word);
        if (part == "VERB") return takeVerb(word);
        if (part == "CLIENT") return takeClient(word);
        if (part == "CLIENT:" || part == "CLIENT@SERVER:")
            return word.ends_with(':') && (word.find('@') != word.npos) == (part != "CLIENT:") &&
                   takeClient(word.substr(0, word.size() - 1));
        if (part != "NUMBER") return isOneOf(word, part);

        const auto number = parseInteger(word);
        given.number = number.value_or(0);
        return number.has_value();
    }
    bool isAtEnd() const { return left_.empty(); }

    Placeholders given;
    Sentence wrong; // The first error.

  private:
    void fail(Sentence what) {
        if (!wrong) wrong = std::move(what);
    }
    bool takeRest() {
        given.words.assign(left_.begin(), left_.end());
        given.line = line_.substr(static_cast<std::size_t>(left_.front().data() - line_.data()));
        left_ = {};
        return true;
    }
    bool takeTime() {
        const auto time =
            left_.size() < 2 ? std::nullopt : parseTime(std::string(left_[0]) + " " + std::string(left_[1]));
        if (!time) return false;
        given.time = *time;
        left_ = left_.subspan(2);
        return true;
    }
    bool takeState(std::string_view word) {
        if (std::ranges::any_of(word, [](char each) { return each < 'A' || each > 'Z'; })) return false;
        for (int each = 0; each <= static_cast<int>(ServerState::Paused); ++each)
            if (given.state = static_cast<ServerState>(each); name(given.state) == word) return true;
        fail(Core::tr("Unknown server state %1. Use LOOKING, FOLLOWING, LEADING, OBSERVING, STOPPED, CRASHED "
                      "or PAUSED.",
                      word));
        return true;
    }
    bool takeMessage(std::string_view word) {
        if (lookAlike(word)) return false;
        const auto known = parseMessageName(word);
        if (known)
            given.message = *known;
        else
            fail(known.error().sentence());
        return true;
    }
    bool takePath(std::string_view word) {
        given.path = word;
        if (const Sentence fault = tree::pathFault(word))
            fail(Core::tr("%1: %2", word, fault));
        else if (word.size() > trace::kForeignLimit)
            fail(Core::tr("The path in a condition must not be longer than %1 bytes.", trace::kForeignLimit));
        return true;
    }
    bool takeVerb(std::string_view word) {
        for (const ensemble::LabCommand& command : ensemble::labCommands())
            if (given.verb = command.verb; !word.empty() && command.keyword == word) return true;
        return false;
    }
    bool takeClient(std::string_view word) { // Accepts "A", "A@2" and "A@2+".
        given.movable = word.find('@') != std::string_view::npos && word.ends_with('+');
        if (given.movable) word.remove_suffix(1);
        const std::size_t at = std::min(word.find('@'), word.size());
        given.client = word.substr(0, at);
        if (at < word.size()) {
            given.at = parseInteger(word.substr(at + 1));
            if (!given.at) return false;
            checkServer(*given.at);
        }
        return !given.client.empty() && word.front() >= 'A' && word.front() <= 'Z';
    }
    void checkServer(Sid sid) {
        const std::vector<Sid> all = seats_.all();
        if (std::ranges::find(all, sid) == all.end())
            fail(Core::tr("Server %1 does not exist. The server IDs in this lesson range from 1 to %2.", sid,
                          all.size()));
    }
    bool takeServers(std::size_t most) {
        std::vector<Sid> named;
        if (most > 1 && left_.front() == "all") {
            given.servers.push_back(seats_.all());
            given.all = true;
            left_ = left_.subspan(1);
            return true;
        }

        while (named.size() < most && !left_.empty()) {
            std::string_view word = left_.front();
            if (word.ends_with(',')) word.remove_suffix(1);
            const auto sid = parseInteger(word);
            if (!sid && (word != "and" || named.empty())) break;
            left_ = left_.subspan(1);
            if (!sid) continue;
            checkServer(*sid);
            named.push_back(*sid);
        }

        given.servers.push_back(std::move(named));
        return !given.servers.back().empty();
    }

    const std::string_view line_;
    std::span<const std::string_view> left_;
    const ServerCounts& seats_;
};

} // namespace

std::vector<Sid> ServerCounts::all() const {
    std::vector<Sid> sids(static_cast<std::size_t>(servers + observers));
    std::iota(sids.begin(), sids.end(), Sid(1));
    return sids;
}

std::optional<Placeholders> match(std::string_view form, std::string_view line, const ServerCounts& seats,
                                  Sentence& wrong) {
    const Words words = wordsOf(line);
    LineMatcher reading(line, words, seats);
    for (const std::string_view part : wordsOf(form))
        if (!reading.take(part)) return std::nullopt;
    if (!reading.isAtEnd()) return std::nullopt;
    wrong = reading.wrong;
    if (wrong) return std::nullopt;
    return std::move(reading.given);
}

std::span<const std::string_view> messageNames() {
    static const auto kNames = [] {
        using jute::PacketType;
        std::vector<std::string_view> names{"VOTE"};
        // Servers do not report PING.
        for (int each = static_cast<int>(PacketType::Request);
             name(static_cast<PacketType>(each)) != "UNKNOWN"; ++each)
            if (static_cast<PacketType>(each) != PacketType::Ping)
                names.push_back(name(static_cast<PacketType>(each)));
        return names;
    }();
    return kNames;
}

Result<std::string_view> parseMessageName(std::string_view word) {
    const auto nearest = yaml::nearestWord(word, messageNames());
    if (nearest == word) return *nearest;
    if (nearest)
        return Error{Errc::Malformed, Core::tr("Unknown message “%1”. Did you mean “%2”?", word, *nearest)};
    const std::string all = joinWith(messageNames(), ", ");
    return Error{Errc::Malformed, Core::tr("Unknown message “%1”. Valid messages: %2.", word, all)};
}

std::optional<Duration> parseTime(std::string_view text) {
    static constexpr std::array<std::pair<std::string_view, std::int64_t>, 3> kUnits{
        {{"ms", 1}, {"s", 1000}, {"min", 60'000}}};
    const Words words = wordsOf(text);
    if (words.size() != 2) return std::nullopt;
    const auto number = parseInteger(words[0]);
    const auto unit = std::ranges::find(kUnits, words[1], &std::pair<std::string_view, std::int64_t>::first);
    if (!number || unit == kUnits.end() || *number < 0) return std::nullopt;
    if (*number > std::chrono::milliseconds(kLongestTime).count() / unit->second) return std::nullopt;
    return std::chrono::milliseconds(*number * unit->second);
}

} // namespace zk::lesson
