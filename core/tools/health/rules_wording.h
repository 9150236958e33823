// Formats the numbers, sizes, rates and names in findings, events and gaps.
#pragma once

#include "health/sample.h"

namespace zk::health::rules {

// Returns the nearest integer with grouped digits, such as "1,204".
std::string grouped(double number);
// Returns a size such as "512 B", "860 kB" or "1.00 MB". A kB is 1,024 bytes, as elsewhere in the console.
std::string sizeText(double bytes);
// Returns a rate such as "2,600 per day", in the shortest unit of time that makes it at least 10.
Sentence rateText(double perSecond);
// Returns the member's id, or its address if the id is unknown.
std::string shortName(const MemberInfo& member);
// Returns "2 (zk2:2181)", or the address if the id is unknown.
std::string fullName(const MemberInfo& member);
// Returns a word such as "down" or "LEADING". See Sample::noAccess.
Sentence stateText(State state, bool noAccess = false);
// Returns a list such as "a, b, c and 2 more".
Sentence listText(const std::vector<std::string>& items);
// Returns two messages, one after the other. Either may be empty.
Sentence followedBy(const Sentence& first, const Sentence& second);
// Returns the steps that replace a member's data with the leader's, and the conditions under which they lose
// nothing. All advice to remove a member's data must use it: an empty member and an outdated one can form a
// quorum, and the member with the complete data then truncates its log.
Sentence resynchronisationAdvice();

} // namespace zk::health::rules
