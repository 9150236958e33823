// The rules that turn what a Tracker knows into findings. Each rule is a row of the table in rules.cpp, from
// which resources/help/findings.md is generated.
//
// Time windows are counted in polls. A rule prefers trends and differences between members to fixed limits,
// and reports nothing if the servers do not provide its signal.
#pragma once

#include "health/tracker_situation.h"

namespace zk::health::rules {

class Alarm;

struct Rule {
    std::string_view id;
    Severity severity; // This is the default severity, which `check` may override.
    int holdPolls;     // After its condition has ended, a finding is clearing for this many polls.
    Finding::Page page;
    void (*check)(const Situation& situation, Alarm& alarm);
    std::string_view needs;   // The sources of the signal, in Markdown, for the manual.
    std::string_view detects; // The condition, in Markdown, for the manual.
    Sentence remedy;
};

// Returns all rules. Findings of equal severity are listed in this order.
const std::vector<Rule>& table();

// The findings of one rule. Each has a subject, such as an address or a path, which identifies it over time.
class Alarm {
  public:
    explicit Alarm(const Rule& rule) : rule_(&rule) {}

    // Applies the rule, and returns an event for each finding that was raised or cleared.
    std::vector<Event> update(const Situation& situation);
    // Appends the findings. Those that are clearing state how long before `now` their evidence was observed.
    void appendTo(std::vector<Finding>& findings, Instant now) const;

    // Rule::check calls the following functions.

    // Reports that the condition holds now. Rule::check may modify the returned finding until it returns.
    Finding& raise(const std::string& subject, Sentence title, Sentence evidence);
    // Raises a finding about a member, with the subject subjectOf(member).
    Finding& raise(const MemberTrend& member, Sentence title, Sentence evidence);
    // Returns the current finding, or null. A rule may use a lower threshold for clearing than for raising.
    const Finding* active(const std::string& subject) const;
    // Keeps a current finding unchanged, because this poll can neither confirm nor refute it.
    void keep(const std::string& subject);
    // Removes a finding at once and without an event, because another finding replaces it, or because the
    // monitor can no longer observe its subject. Neither means that the problem is resolved.
    void withdraw(const std::string& subject) { active_.erase(subject); }

  private:
    struct Active {
        Finding finding;
        Instant confirmedAt, severityConfirmedAt;
    };
    const Rule* rule_;
    std::map<std::string, Active> active_;
    std::map<std::string, Finding> raised_; // Used during update().
};

// The subject of a finding about the whole ensemble.
inline const std::string kEnsemble;
inline std::string subjectOf(const MemberTrend& member) {
    return client::toString(member.member.address);
}

// Returns sentences that list the members that are not serving.
Sentence describeFailures(const Situation& situation);

// The functions of the rules. The table documents their conditions.

// These are defined in rules_members.cpp.
void checkQuorum(const Situation& situation, Alarm& alarm);
void checkVisibility(const Situation& situation, Alarm& alarm);
void checkLogin(const Situation& situation, Alarm& alarm);
void checkCertificates(const Situation& situation, Alarm& alarm);
void checkRivalLeaders(const Situation& situation, Alarm& alarm);
void checkDataLoss(const Situation& situation, Alarm& alarm);
void checkAgreement(const Situation& situation, Alarm& alarm);
void checkServerLists(const Situation& situation, Alarm& alarm);
void checkDown(const Situation& situation, Alarm& alarm);
void checkHung(const Situation& situation, Alarm& alarm);
void checkLooking(const Situation& situation, Alarm& alarm);
void checkTolerance(const Situation& situation, Alarm& alarm);
void checkEnsembleSize(const Situation& situation, Alarm& alarm);
void checkLag(const Situation& situation, Alarm& alarm);
void checkElections(const Situation& situation, Alarm& alarm);

// This is defined in rules_disk.cpp.
void checkDisk(const Situation& situation, Alarm& alarm);

// These are defined in rules_load.cpp.
void checkRequests(const Situation& situation, Alarm& alarm);
void checkExpiries(const Situation& situation, Alarm& alarm);
void checkWrites(const Situation& situation, Alarm& alarm);
void checkReads(const Situation& situation, Alarm& alarm);
void checkWatches(const Situation& situation, Alarm& alarm);

// These are defined in rules_limits.cpp.
void checkConnections(const Situation& situation, Alarm& alarm);
void checkDescriptors(const Situation& situation, Alarm& alarm);
void checkTree(const Situation& situation, Alarm& alarm);
void checkDirectory(const Situation& situation, Alarm& alarm);
void checkValues(const Situation& situation, Alarm& alarm);
void checkChildLists(const Situation& situation, Alarm& alarm);
void checkZxid(const Situation& situation, Alarm& alarm);
void checkSequences(const Situation& situation, Alarm& alarm);

// This is defined in rules_versions.cpp.
void checkVersions(const Situation& situation, Alarm& alarm);

} // namespace zk::health::rules
