#include "inspect/time_text.h"

#include "base/parse.h"

#include <algorithm>
#include <array>
#include <span>

namespace zk::inspect {

namespace {

// Each word is followed by its other spellings.
constexpr std::array<std::string_view, 12> kMonthWords = {
    "jan january", "feb february", "mar march",          "apr april",   "may",          "jun june",
    "jul july",    "aug august",   "sep sept september", "oct october", "nov november", "dec december"};
constexpr std::array<std::string_view, 7> kWeekdayWords = {
    "sun sunday 周日",   "mon monday 周一", "tue tuesday 周二", "wed wednesday 周三",
    "thu thursday 周四", "fri friday 周五", "sat saturday 周六"};
constexpr std::array<std::string_view, 2> kHalfDayWords = {"am 上午", "pm 下午"};

// The abbreviations that Java and the C library print, by their offset from UTC in minutes.
constexpr std::pair<int, std::string_view> kZoneWords[] = {{-600, "hst"},
                                                           {-540, "akst"},
                                                           {-480, "pst akdt"},
                                                           {-420, "mst pdt"},
                                                           {-360, "cst mdt"},
                                                           {-300, "est cdt cot pet"},
                                                           {-240, "ast edt clt vet"},
                                                           {-210, "nst"},
                                                           {-180, "adt art brt clst uyt"},
                                                           {-150, "ndt"},
                                                           {0, "z utc gmt wet"},
                                                           {60, "cet met west bst ist wat"},
                                                           {120, "cest mest eet ist sast cat"},
                                                           {180, "eest msk idt trt eat ast"},
                                                           {210, "irst"},
                                                           {240, "gst"},
                                                           {300, "pkt"},
                                                           {330, "ist"},
                                                           {345, "npt"},
                                                           {360, "bdt"},
                                                           {420, "ict wib"},
                                                           {480, "cst hkt sgt myt pht pst awst wita"},
                                                           {540, "jst kst wit"},
                                                           {570, "acst"},
                                                           {600, "aest"},
                                                           {630, "acdt"},
                                                           {660, "aedt"},
                                                           {720, "nzst"},
                                                           {780, "nzdt"}};

bool isAmongTimeWords(std::string_view word, std::string_view words) {
    const std::vector<std::string_view> list = splitAt(words, ' ');
    return std::ranges::find(list, word) != list.end();
}

std::optional<int> indexOfTimeWord(std::string_view word, std::span<const std::string_view> table) {
    for (std::size_t index = 0; index < table.size(); ++index)
        if (isAmongTimeWords(word, table[index])) return static_cast<int>(index);
    return std::nullopt;
}

// Reads the fields in any order, because each program and each locale has its own.
class TimeTextParser {
  public:
    explicit TimeTextParser(std::string_view text) : text_(text) {}

    std::vector<TimeText> parse() {
        while (valid_ && !text_.empty()) {
            if (skip({" ", ",", "[", "]", "(", ")"})) continue;
            if (digits() > 0)
                numbers();
            else if (text_.front() == '+' || text_.front() == '-')
                offset();
            else
                word();
        }
        finish();
        return valid_ ? readings() : std::vector<TimeText>();
    }

  private:
    bool skip(std::initializer_list<std::string_view> spellings) {
        const auto* const found = std::ranges::find_if(
            spellings, [this](std::string_view spelling) { return text_.starts_with(spelling); });
        if (found != spellings.end()) text_.remove_prefix(found->size());
        return found != spellings.end();
    }
    // Skips one of the characters, but only if a digit follows it.
    bool skipBeforeDigit(std::string_view characters) {
        const bool found = text_.size() > 1 && characters.find(text_[0]) != std::string_view::npos &&
                           text_[1] >= '0' && text_[1] <= '9';
        if (found) text_.remove_prefix(1);
        return found;
    }
    void require(bool condition) { valid_ = valid_ && condition; }
    void setOnce(std::optional<int>& field, int value) {
        require(!field);
        field = value;
    }
    bool hasClock() const { return time_.precisionMs != kDayMs; }
    std::size_t digits() const { return std::min(text_.find_first_not_of("0123456789"), text_.size()); }
    int number(std::size_t leastDigits, std::size_t mostDigits, int highest) {
        const std::size_t count = std::min(digits(), mostDigits);
        const int value = parseInteger<int>(text_.substr(0, count)).value_or(0);
        require(count >= leastDigits && value <= highest);
        text_.remove_prefix(count);
        return value;
    }

    void numbers() {
        const bool isYear = digits() == 4;
        const int first = isYear ? number(4, 4, 9999) : number(1, 2, 99);
        require(digits() == 0);
        if (skip({":", "时", "時"})) return clock(first);
        if (skipBeforeDigit("-/.")) return numericDate(first, isYear);
        if (skip({"月"})) return setOnce(time_.month, first);
        skip({isYear ? "年" : "日"});
        setOnce(isYear ? time_.year : time_.day, first);
        if (isYear) time_.zoneBeforeYear = !time_.zone.empty();
    }

    void numericDate(int first, bool startsWithYear) {
        const int second = number(1, 2, 31);
        require(skipBeforeDigit("-/.") && !time_.year && !time_.month && !time_.day);
        const bool endsWithYear = !startsWithYear && digits() == 4;
        const int third = endsWithYear ? number(4, 4, 9999) : number(1, 2, 99);
        require(digits() == 0);
        skipBeforeDigit("t");
        // The fields are stored as if the year came first, and readings() tries the other orders.
        time_.year = first;
        time_.month = second;
        time_.day = third;
        unknownOrder_ = !startsWithYear;
    }

    void clock(int hour) {
        require(!hasClock() && hour <= 23);
        time_.clockMs = std::int64_t{hour * 60 + number(2, 2, 59)} * 60'000;
        time_.precisionMs = 60'000;

        if (skip({":", "分"})) {
            time_.clockMs += std::int64_t{number(2, 2, 59)} * 1000;
            time_.precisionMs = 1000;
            // Apache's log messages have a comma before the milliseconds.
            for (const bool fraction = !skip({"秒"}) && skipBeforeDigit(".,"); fraction && digits() > 0;) {
                const int digit = number(1, 1, 9);
                if (time_.precisionMs == 1) continue;
                time_.precisionMs /= 10;
                time_.clockMs += digit * time_.precisionMs;
            }
        }
        require(digits() == 0);
    }

    void offset() {
        const int sign = text_.front() == '-' ? -1 : 1;
        text_.remove_prefix(1);
        int minutes = number(2, 2, 23) * 60;
        if (skip({":"}) || digits() > 0) minutes += number(2, 2, 59);
        require(hasClock() && !time_.offsetMs && digits() == 0);
        time_.offsetMs = std::int64_t{sign * minutes} * 60'000;
    }

    // Any unknown word belongs to the name of the zone, which has several words on Windows.
    void word() {
        const std::size_t length = std::min(text_.find_first_of("0123456789 ,[]()+-"), text_.size());
        const std::string name = plainZoneName(text_.substr(0, length));
        text_.remove_prefix(length);
        if (const auto month = indexOfTimeWord(name, kMonthWords)) {
            time_.truncated = true;
            return setOnce(time_.month, *month + 1);
        }
        if (const auto weekday = indexOfTimeWord(name, kWeekdayWords))
            return setOnce(time_.weekday, *weekday);
        if (const auto half = indexOfTimeWord(name, kHalfDayWords)) return setOnce(halfDay_, *half);
        require(!name.empty() && !time_.zoneBeforeYear);
        time_.zone += name;
    }

    void finish() {
        if (halfDay_) {
            const std::int64_t hour = time_.clockMs / 3'600'000;
            require(hour >= 1 && hour <= 12);
            time_.clockMs = time_.clockMs % (kDayMs / 2) + halfDay_.value() * (kDayMs / 2);
        }
        require(time_.month.has_value() == time_.day.has_value() && (time_.month || !time_.year));
        require(hasClock() || (time_.month && time_.zone.empty()));
        if (time_.offsetMs) require(time_.zone.empty() || isAmongTimeWords(time_.zone, "utc gmt"));
        if (time_.offsetMs || isAmongTimeWords(time_.zone, "localtime 本地时间")) time_.zone.clear();
        time_.truncated = (time_.truncated || unknownOrder_ || halfDay_) && time_.precisionMs == 1000;
    }

    std::vector<TimeText> readings() const {
        if (!unknownOrder_) return {time_};
        const int first = time_.year.value_or(0), second = time_.month.value_or(0),
                  third = time_.day.value_or(0);
        std::vector<TimeText> all;
        for (const auto& [year, month, day] :
             {std::array{third, first, second}, {third, second, first}, {first, second, third}}) {
            TimeText& reading = all.emplace_back(time_);
            reading.year = year < 100 ? 2000 + year : year;
            reading.month = month;
            reading.day = day;
        }
        return all;
    }

    std::string_view text_;
    TimeText time_;
    std::optional<int> halfDay_; // 0 before noon, and 1 after it.
    bool valid_ = true, unknownOrder_ = false;
};

} // namespace

// A Chinese keyboard types full-width characters, and copied text can contain no-break spaces.
std::string plainMomentText(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        const auto byte = [&text](std::size_t at) {
            return at < text.size() ? static_cast<unsigned char>(text[at]) : 0;
        };

        int code = byte(0);
        std::size_t length = 1;
        if (code == 0xEF && (byte(1) == 0xBC || byte(1) == 0xBD) && (byte(2) & 0xC0) == 0x80) {
            code = ' ' + (byte(1) - 0xBC) * 64 + (byte(2) & 0x3F);
            length = 3;
        }

        for (const auto& [spelling, ascii] : {std::pair<std::string_view, char>{"\u00b7", '.'},
                                              {"\u3002", '.'},
                                              {"\u00a0", ' '},
                                              {"\u202f", ' '},
                                              {"\u3000", ' '},
                                              {"\t", ' '},
                                              {"\r", ' '},
                                              {"\n", ' '}})
            if (text.starts_with(spelling)) {
                code = static_cast<unsigned char>(ascii);
                length = spelling.size();
            }

        if (code >= 'A' && code <= 'Z') code += 'a' - 'A';
        if (code != ' ' || (!plain.empty() && plain.back() != ' ')) plain += static_cast<char>(code);
        text.remove_prefix(length);
    }

    if (plain.ends_with(' ')) plain.pop_back();
    return plain;
}

std::string plainZoneName(std::string_view name) {
    std::string plain = plainMomentText(name);
    std::erase_if(
        plain, [](char letter) { return std::string_view(" .()").find(letter) != std::string_view::npos; });
    return plain;
}

std::vector<TimeText> parseTimeText(std::string_view plain) {
    // The console's Stat tab appends the age, as in "2026-03-01 20:14:07.123, 5 minutes ago".
    for (const std::string_view age : {" ago", "just now", "前", "刚刚"})
        if (plain.ends_with(age)) plain = plain.substr(0, plain.find(','));
    return TimeTextParser(plain).parse();
}

std::vector<std::int64_t> zoneOffsetsMs(std::string_view zone) {
    std::vector<std::int64_t> offsets;
    for (const auto& [minutes, words] : kZoneWords)
        if (isAmongTimeWords(zone, words)) offsets.push_back(std::int64_t{minutes} * 60'000);
    return offsets;
}

} // namespace zk::inspect
