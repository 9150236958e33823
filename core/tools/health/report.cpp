#include "health/report.h"

#include "base/time_format.h"
#include "health/rules_wording.h"

namespace zk::health {
namespace {

using OmissionEffect = Verdict::Omission::Effect;

// Records the voters that may have failed without a finding, and those whose metrics are not read.
void omitUnseenVoters(const Report& report, Verdict& verdict) {
    // As in the rules, a connect string with three servers is assumed to be complete.
    constexpr std::size_t kPlausibleVoters = 3;
    const Quorum& quorum = report.quorum;
    const Sentence remedy = Core::tr("Add the client address of every server to the connect string.");
    const auto listed = static_cast<std::size_t>(std::ranges::count_if(
        report.members, [](const Member& member) { return member.mayVote() && !member.shared; }));
    const std::size_t polled = listed - std::min(listed, quorum.duplicates);

    const bool namesUnmonitored = std::ranges::any_of(verdict.omissions(), [](const Verdict::Omission& each) {
        return each.id == kMembersNotMonitored && each.effect == OmissionEffect::Inconclusive;
    });

    if (!quorum.sizeKnown)
        verdict.omit(
            {"voters-unknown",
             Core::tr("The number of voters is unknown, so only the listed servers were checked."),
             polled < kPlausibleVoters ? remedy : Sentence(),
             polled < kPlausibleVoters ? OmissionEffect::Inconclusive : OmissionEffect::NarrowsScope});
    else if (polled < quorum.voters && quorum.serving < quorum.voters)
        verdict.omit({"voters-unknown",
                      Core::tr("The state of %1 of the %2 voters is unknown.", quorum.voters - quorum.serving,
                               quorum.voters),
                      remedy});
    else if (polled < quorum.voters && !namesUnmonitored)
        verdict.omit({kMembersNotMonitored,
                      Core::tr("The check covered only %1 of the %2 voters.", polled, quorum.voters),
                      remedy});
}

void omitUnknownStates(const Report& report, Verdict& verdict) {
    std::vector<std::string> names;
    for (const Member& member : report.members) {
        const auto isAboutMember = [&member](const Finding& finding) {
            return finding.member == member.address && finding.isProblem();
        };
        if (!isServing(member.state) && std::ranges::none_of(report.findings, isAboutMember))
            names.push_back(rules::shortName(member));
    }

    if (!names.empty())
        verdict.omit(
            {"state-unknown",
             Core::tr("These servers are not known to be serving: %1.", rules::listText(names)),
             Core::tr(
                 "Check again in a few seconds, and make sure that these servers allow the command srvr.")});
}

} // namespace

Sentence Timing::text() const {
    const Sentence time = durationText(took);
    if (request == Request::Sync)
        return isComplete ? Core::tr("A sync took %1.", time)
                          : Core::tr("A sync has not completed after %1.", time);
    return isComplete ? Core::tr("Opening a session took %1.", time)
                      : Core::tr("Opening a session has not completed after %1.", time);
}

void sortLatestFirst(std::vector<Event>& events) {
    std::ranges::stable_sort(events, std::greater(), [](const Event& each) { return each.time.ms; });
}

Sentence Report::headline() const {
    return rules::followedBy(Core::tr("%1.", quorum.summary), timing ? timing->text() : Sentence());
}

Verdict Report::verdict() const {
    Verdict made;
    for (const Gap& gap : gaps)
        if (gap.omission) made.omit(*gap.omission);
    for (const Verdict::Omission& omission : unchecked)
        made.omit(omission);

    const auto problems = std::ranges::count_if(findings, &Finding::isProblem);
    if (problems > 0) made.setFound(Core::tr("%1 {problem was|problems were} found.", problems));

    // Without a quorum, the findings already name the servers that do not serve.
    if (quorum.exists || problems == 0) omitUnknownStates(*this, made);
    if (!quorum.exists) return made;

    omitUnseenVoters(*this, made);

    // A member that times out has fewer polls than the others, and already has its omission.
    if (rounds < kRoundsOfACheck && problems == 0 && !made.hasOmission("state-unknown"))
        made.omit({"too-few-polls",
                   Core::tr("Disks, lag and load are checked from the third poll on."),
                   {},
                   OmissionEffect::NarrowsScope});

    made.setExamined(headline(), headline());
    return made;
}

std::vector<Gap> Report::gapsAndOmissions() const {
    std::vector<Gap> all = gaps;
    const Verdict made = verdict();
    for (const Verdict::Omission& omission : made.omissions())
        if (std::ranges::count(gaps, std::optional(omission), &Gap::omission) == 0)
            all.push_back({omission.reason, omission.remedy, {}, false, omission});
    return all;
}

} // namespace zk::health
