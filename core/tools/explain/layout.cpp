#include "explain/layout.h"

#include "base/parse.h"
#include "base/time_format.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <cmath>

namespace zk::explain {

namespace {

constexpr std::size_t kHeaderBytes = 160; // The time and the level are expected within this many bytes.
constexpr std::size_t kNowhere = std::string_view::npos;

// Returns true if the text starts with the shape, in which 0 is any digit and ? is any character.
bool hasShape(std::string_view text, std::string_view shape) {
    return text.size() >= shape.size() &&
           std::equal(shape.begin(), shape.end(), text.begin(), [](char wanted, char found) {
               return wanted == '0' ? isAsciiDigit(found) : wanted == '?' || wanted == found;
           });
}

int digitsAt(std::string_view text, std::size_t at, std::size_t count) {
    int number = 0;
    for (const char each : text.substr(at, count))
        number = number * 10 + (each - '0');
    return number;
}

// Returns the first timestamp, and removes the text up to its end.
std::optional<LogTime> takeTime(std::string_view& text) {
    using namespace std::chrono;
    constexpr std::string_view kDate = "0000?00?00?";
    for (std::size_t colon = text.find(':', 2); colon != kNowhere; colon = text.find(':', colon + 1)) {
        const std::size_t at = colon - 2;
        if (!hasShape(text.substr(at), "00:00:00") || (at > 0 && isAsciiDigit(text[at - 1]))) continue;

        LogTime time = hours(digitsAt(text, at, 2)) + minutes(digitsAt(text, at + 3, 2)) +
                       seconds(digitsAt(text, at + 6, 2));
        if (at >= kDate.size() && hasShape(text.substr(at - kDate.size()), kDate)) {
            const auto date =
                year(digitsAt(text, at - 11, 4)) / digitsAt(text, at - 6, 2) / digitsAt(text, at - 3, 2);
            if (date.ok() && date.year() >= year(1970) && date.year() < year(2100))
                time += sys_days(date).time_since_epoch();
        }

        text.remove_prefix(at + 8);
        if (hasShape(text, ",000") || hasShape(text, ".000")) {
            time += LogTime(digitsAt(text, 1, 3));
            text.remove_prefix(4);
        }
        return time;
    }
    return std::nullopt;
}

Line::Level levelNamed(std::string_view word, bool allowsLowerCase) {
    if (word == "INFO" || word == "WARN" || word == "WARNING") return Line::Level::Normal;
    if (word == "ERROR" || word == "FATAL") return Line::Level::Error;
    if (word == "DEBUG" || word == "TRACE") return Line::Level::Debug;
    if (allowsLowerCase && (word == "info" || word == "warning")) return Line::Level::Normal;
    return allowsLowerCase && word == "error" ? Line::Level::Error : Line::Level::None;
}

void findLevel(Line& line) {
    const std::string_view head = line.text.substr(0, kHeaderBytes);
    for (std::size_t at = 0; at < head.size(); ++at) {
        if (!isAsciiLetter(head[at])) continue;
        const std::size_t begin = at;
        while (at < head.size() && isAsciiLetter(head[at]))
            ++at;

        // Vivarium's levels are ordinary words, which directly follow the time.
        const bool followsTime = begin >= 5 && hasShape(head.substr(begin - 5), ",000 ");
        line.level = levelNamed(head.substr(begin, at - begin), followsTime);
        if (line.level == Line::Level::None) continue;
        line.afterLevel = at;
        return;
    }
}

void skipIndentation(std::string_view& text) {
    while (text.starts_with(' ') || text.starts_with('\t') || text.starts_with("> ") ||
           text.starts_with(">>"))
        text.remove_prefix(1);
}

// Removes "NAME |" of Docker Compose, or "[pod/NAME/CONTAINER]" of kubectl. Compose reports an exit without
// the bar.
void takeContainerPrefix(Line& line) {
    std::string_view rest = line.text;
    const std::string_view word = takeUntil(rest, ' ');
    skipIndentation(rest);
    if (word.size() > kHeaderBytes) return;

    if (word.starts_with("[pod/") && word.ends_with(']')) {
        line.label = word.substr(5, word.size() - 6);
        line.text = rest;
    } else if (rest.starts_with("exited with code")) {
        line.label = word;
        line.text = rest;
    } else if (rest.starts_with('|') && std::ranges::any_of(word, isAsciiLetter) &&
               word.find(':') == kNowhere && levelNamed(word, true) == Line::Level::None) {
        line.label = word;
        line.text = rest.substr(1);
    }
}

// Removes "TIME HOST PROGRAM[PID]:" of the journal, or the time that a container runtime adds.
void takeTimePrefix(Line& line) {
    const bool isIso = hasShape(line.text, "0000-00-00T00:00:00");
    if (!isIso && !hasShape(line.text, "??? ?0 00:00:00")) return;
    std::string_view rest = line.text;
    const auto time = takeTime(rest);
    const std::string_view zone = takeUntil(rest, ' ');

    std::string_view message = rest;
    const std::string_view host = takeUntil(message, ' '), program = takeUntil(message, ' ');
    const bool isJournal =
        program.ends_with(isIso ? "]:" : ":") && levelNamed(host, true) == Line::Level::None;
    if (isJournal)
        line.label = rest.substr(0, std::min(kHeaderBytes, host.size() + 1 + program.find_first_of("[:")));
    else if (!isIso || !hasShape(zone, "000"))
        return;

    line.time = time;
    line.clock = time && hasDate(*time) ? Line::Clock::Prefix : Line::Clock::PrefixWithoutDate;
    line.text = isJournal || host == "stdout" || host == "stderr" ? message : rest;
}

// Removes a leading time that is not that of a message's header, as Docker Desktop adds it.
void takeBareTime(Line& line) {
    if (!hasShape(line.text, "0000-00-00?00:00:00")) return;
    line.time = takeTime(line.text);
    line.clock = line.time && hasDate(*line.time) ? Line::Clock::Prefix : Line::Clock::PrefixWithoutDate;
    if (line.text.starts_with(" |")) line.text.remove_prefix(2);
    skipIndentation(line.text);
}

// The server's own time is the last one before the level. Few layouts have it after the level.
void findOwnTime(Line& line) {
    constexpr std::size_t kTimeBytes = 26;
    const bool startsWithLevel = line.afterLevel < 10;
    std::string_view head = line.text.substr(0, line.afterLevel + (startsWithLevel ? kTimeBytes : 0));
    while (const auto time = takeTime(head)) {
        if (!hasDate(*time) && line.clock >= Line::Clock::Prefix) {
            line.clock = Line::Clock::Prefix;
            return;
        }

        const bool endsWithSeconds = *(head.data() - 3) == ':';
        line.time = time;
        line.clock = endsWithSeconds ? Line::Clock::Seconds : Line::Clock::Milliseconds;
        if (!hasDate(*time)) line.clock = Line::Clock::WithoutDate;
    }
}

bool isFrame(std::string_view text) {
    return text.starts_with("at org.") || text.starts_with("at java");
}

bool namesException(std::string_view text) {
    if (text.starts_with("Caused by:")) return true;
    for (int words = 0; words < 4 && !text.empty(); ++words) { // The first words may be an unknown prefix.
        std::string_view word = takeUntil(text, ' ');
        if (word.ends_with(':')) word.remove_suffix(1);
        if ((word.ends_with("Exception") || word.ends_with("Error")) && word.find('.') != kNowhere)
            return true;
    }
    return false;
}

// Returns the value of the first key that has a string.
std::optional<std::string> jsonText(const boost::json::object& object,
                                    std::initializer_list<const char*> keys) {
    for (const char* const key : keys)
        if (const auto* const value = object.if_contains(key); value != nullptr && value->is_string())
            return std::string(value->get_string());
    return std::nullopt;
}

// Returns the number that the key has, or 0.
double jsonNumber(const boost::json::object& object, const char* key) {
    const auto* const value = object.if_contains(key);
    return value != nullptr && value->is_number() ? value->to_number<double>() : 0;
}

// Returns the time in the form of a server's own header. A number is the time since 1970 in any usual unit.
std::string jsonTime(const boost::json::object& object) {
    if (auto text = jsonText(object, {"@timestamp", "timestamp", "time"})) {
        if (hasShape(*text, "0000-00-00T")) (*text)[10] = ' ';
        return *text;
    }

    double time = 0;
    for (const char* const key : {"@timestamp", "timestamp", "time", "timeMillis"})
        time = std::max(time, jsonNumber(object, key));
    if (const auto* const instant = object.if_contains("instant"); instant != nullptr && instant->is_object())
        time = jsonNumber(instant->get_object(), "epochSecond") +
               jsonNumber(instant->get_object(), "nanoOfSecond") / 1e9;

    constexpr double kMillisecondsIn2100 = 4.1e12;
    for (const double unit : {1e3, 1.0, 1e-3, 1e-6})
        if (time > 0 && time * unit < kMillisecondsIn2100)
            return utcText({std::llround(time * unit)}, "%Y-%m-%d %H:%M:%S,%L");
    return {};
}

std::string jsonException(const boost::json::object& object) {
    const auto* const thrown = object.if_contains("thrown"); // Log4j 2 writes an object.
    if (thrown == nullptr || !thrown->is_object())
        return jsonText(object, {"error.stack_trace", "stack_trace", "stacktrace", "exception"}).value_or("");
    return jsonText(thrown->get_object(), {"name"}).value_or("") + ": " +
           jsonText(thrown->get_object(), {"message"}).value_or("");
}

std::optional<std::string> linesOfJson(std::string_view text) {
    boost::system::error_code invalid;
    const boost::json::value parsed = boost::json::parse(text, invalid);
    if (invalid || !parsed.is_object()) return std::nullopt;
    const boost::json::object& object = parsed.get_object();

    auto message = jsonText(object, {"message", "msg", "log", "MESSAGE", "textPayload"});
    const auto level = jsonText(object, {"log.level", "level"});
    if (!message || !level) return message;

    const auto thread = jsonText(object, {"process.thread.name", "thread_name", "threadName", "thread"});
    const auto logger = jsonText(object, {"log.logger", "logger_name", "loggerName", "logger"});
    return jsonTime(object) + " " + *level + " [" + thread.value_or("") + ":" + logger.value_or("") + "] - " +
           *message + "\n" + jsonException(object);
}

} // namespace

Line parseLine(std::string_view text) {
    Line line;
    line.text = text;
    skipIndentation(line.text);
    takeContainerPrefix(line);
    skipIndentation(line.text);
    takeTimePrefix(line);
    skipIndentation(line.text);

    if (!isFrame(line.text)) findLevel(line);
    if (line.level != Line::Level::None) {
        line.type = Line::Type::Header;
        findOwnTime(line);
        return line;
    }

    takeBareTime(line);
    if (line.text.empty() || line.text.starts_with("```") || line.text.starts_with("==> "))
        line.type = Line::Type::Separator;
    else if (isFrame(line.text))
        line.type = Line::Type::Frame;
    else if (namesException(line.text))
        line.type = Line::Type::Exception;
    return line;
}

std::optional<std::string> plainLines(std::string_view text) {
    if (const std::size_t brace = text.ends_with('}') ? text.find("{\"") : kNowhere; brace < kHeaderBytes) {
        const std::string_view prefix = text.substr(0, brace);
        if (const auto lines = linesOfJson(text.substr(brace)); lines && parseLine(prefix).text.empty())
            return std::string(prefix) + *lines;
    }

    constexpr std::string_view kColour = "\x1b[", kNoBreakSpace = "\xC2\xA0";
    if (text.find(kColour) == kNowhere && text.find(kNoBreakSpace) == kNowhere) return std::nullopt;
    std::string plain;
    while (!text.empty()) {
        std::size_t taken = 1;
        if (text.starts_with(kColour)) {
            taken = std::min(text.find_first_not_of("0123456789;", kColour.size()), text.size() - 1) + 1;
        } else if (text.starts_with(kNoBreakSpace)) {
            plain += ' ';
            taken = kNoBreakSpace.size();
        } else {
            plain += text.front();
        }
        text.remove_prefix(taken);
    }
    return plain;
}

} // namespace zk::explain
