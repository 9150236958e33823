#include "health/rules_wording.h"

#include "health/chart.h"

#include <algorithm>
#include <cmath>

namespace zk::health::rules {

namespace {

constexpr double kMinute = 60, kHour = 60 * kMinute, kDay = 24 * kHour;

// Negative and absurd numbers can only come from a faulty server.
std::int64_t roundedCount(double number) {
    return number > 0 ? std::llround(std::min(number, 1e18)) : 0;
}

// printf is not used because its decimal separator depends on the locale.
std::string withDecimals(double number, std::size_t decimals) {
    std::string digits = std::to_string(roundedCount(number * std::pow(10, decimals)));
    if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
    return digits.insert(digits.size() - decimals, ".");
}

} // namespace

std::string grouped(double number) {
    return valueLabel(static_cast<double>(roundedCount(number)));
}

std::string sizeText(double bytes) {
    constexpr const char* kUnits[] = {" B", " kB", " MB", " GB", " TB"};
    std::size_t unit = 0;
    for (; bytes >= 1000 && unit + 1 < std::size(kUnits); ++unit)
        bytes /= 1024;
    return (unit == 0 || bytes >= 100 ? grouped(bytes) : withDecimals(bytes, bytes < 10 ? 2 : 1)) +
           kUnits[unit];
}

Sentence rateText(double perSecond) {
    if (perSecond >= 10) return Core::tr("%1 per second", grouped(perSecond));
    if (perSecond * kMinute >= 10) return Core::tr("%1 per minute", grouped(perSecond * kMinute));
    if (perSecond * kHour >= 10) return Core::tr("%1 per hour", grouped(perSecond * kHour));
    return Core::tr("%1 per day", grouped(perSecond * kDay));
}

std::string shortName(const MemberInfo& member) {
    return member.id ? std::to_string(*member.id) : client::toString(member.address);
}

std::string fullName(const MemberInfo& member) {
    return member.id ? shortName(member) + " (" + client::toString(member.address) + ")" : shortName(member);
}

Sentence stateText(State state, bool noAccess) {
    if (state == State::Down) return noAccess ? Core::tr("inaccessible") : Core::tr("down");
    if (state == State::NotResponding) return Core::tr("not responding");
    if (state == State::NotServing) return Core::tr("not serving");
    if (state == State::Unknown) return Core::tr("unknown");
    return toSentence(name(state));
}

Sentence listText(const std::vector<std::string>& items) {
    constexpr std::size_t kNamed = 5;
    std::string named;
    for (std::size_t index = 0; index < std::min(items.size(), kNamed); ++index)
        named += (index == 0 ? "" : ", ") + items[index];
    if (items.size() <= kNamed) return Sentence::data(named);
    return Core::tr("%1 and %2 more", named, grouped(static_cast<double>(items.size() - kNamed)));
}

Sentence followedBy(const Sentence& first, const Sentence& second) {
    if (!first) return second;
    if (!second) return first;
    return Core::tr("%1 %2", first, second);
}

Sentence resynchronisationAdvice() {
    return Core::tr("Only if the running servers with the correct data form a quorum, stop the faulty "
                    "server, move its version-2 directories aside and keep them. Start it when the others "
                    "have a leader, so that it copies the leader's data.");
}

} // namespace zk::health::rules
