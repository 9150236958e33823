// Matches the short lines of a lesson, such as "1 and 2 are LOOKING", against forms such as "SERVERS is/are
// STATE". A form consists of literal words, alternatives separated by "/", and placeholders in capitals.
// Parsing and the manual's reference tables use the same tables of forms.
#pragma once

#include "ensemble/ensemble.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

// The servers of a lesson. Voters have the IDs 1, 2 and so on, and observers come after them.
struct ServerCounts {
    int servers = 3, observers = 0;
    std::vector<Sid> all() const;
    bool operator==(const ServerCounts&) const = default;
};

// The values of a form's placeholders.
struct Placeholders {
    std::vector<std::vector<Sid>> servers; // Each SERVERS ("1, 2 and 3", "all") and SERVER, in order.
    bool all = false;                      // SERVERS was written as "all".
    std::string client;
    std::optional<Sid> at; // The server in CLIENT@SERVER.
    bool movable = false;  // That server was followed by "+".
    ensemble::Verb verb = ensemble::Verb::Start;
    trace::ServerState state = trace::ServerState::Looking;
    std::int64_t number = 0;
    Duration time{0};
    std::vector<std::string> words; // WORDS is the rest of the line, split into words.
    std::string line;               // LINE is the rest of the line, as written.
    std::string_view message;       // MESSAGE is one of messageNames().
    std::string path;
};

// Returns the placeholder values, or nothing if the line does not match the form. If the line has this form
// but a value is invalid, also sets `wrong` to the error.
std::optional<Placeholders> match(std::string_view form, std::string_view line, const ServerCounts& seats,
                                  Sentence& wrong);

// Parses a duration such as "3 s", "200 ms" or "2 min". Returns nothing if it is invalid or over one hour.
std::optional<Duration> parseTime(std::string_view text);

// Returns the names of the messages that a lesson can refer to, such as "VOTE" and "TRUNC".
std::span<const std::string_view> messageNames();
// Returns the element of messageNames() that equals the word. Fails with Errc::Malformed if there is none.
Result<std::string_view> parseMessageName(std::string_view word);

// A row of the table of actions or conditions.
struct Form {
    std::string_view form, example, meaning;
};

// Explains why a line matches none of the forms: a full-width character, wrong capitals, a missing space or a
// misspelt word. `isValid` tests possible corrections. Returns an empty message if it finds no such cause.
Sentence explainMismatch(const std::string& line, std::span<const Form> forms,
                         const std::function<bool(const std::string&)>& isValid);

} // namespace zk::lesson
