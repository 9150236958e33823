#include "health/rules.h"

#include "base/time_format.h"

namespace zk::health::rules {

std::vector<Event> Alarm::update(const Situation& situation) {
    rule_->check(situation, *this);

    const Instant heldSince = situation.ago(rule_->holdPolls);
    std::vector<Event> events;
    for (auto& [subject, finding] : raised_) {
        const auto [found, isNew] = active_.try_emplace(subject);
        Active& entry = found->second;
        const bool isWorse = isNew || finding.severity > entry.finding.severity;
        if (isWorse || finding.severity == entry.finding.severity || entry.severityConfirmedAt <= heldSince)
            entry.severityConfirmedAt = situation.now;
        else
            finding.severity = entry.finding.severity;

        if (isWorse)
            events.push_back({situation.time, Event::Kind::FindingRaised, finding.severity, finding.title});
        finding.since = isNew ? situation.time : entry.finding.since;
        entry.finding = std::move(finding);
        entry.confirmedAt = situation.now;
    }

    std::erase_if(active_, [&](const auto& each) {
        if (raised_.contains(each.first) || each.second.confirmedAt > heldSince) return false;
        events.push_back({situation.time, Event::Kind::FindingCleared, Severity::Info,
                          Core::tr("Resolved: %1", each.second.finding.title)});
        return true;
    });

    for (auto& [subject, entry] : active_)
        entry.finding.clearing = !raised_.contains(subject);
    raised_.clear();
    return events;
}

void Alarm::appendTo(std::vector<Finding>& findings, Instant now) const {
    for (const auto& [subject, entry] : active_) {
        Finding& finding = findings.emplace_back(entry.finding);
        if (!finding.clearing) continue;
        finding.title = Core::tr("No longer observed: %1", finding.title);
        finding.evidence =
            Core::tr("Last observed %1 ago: %2", durationText(now - entry.confirmedAt), finding.evidence);
        finding.metric.reset();
    }
}

Finding& Alarm::raise(const std::string& subject, Sentence title, Sentence evidence) {
    Finding& finding = raised_[subject];
    finding.id = rule_->id;
    finding.severity = rule_->severity;
    finding.title = std::move(title);
    finding.evidence = std::move(evidence);
    finding.remedy = rule_->remedy;
    finding.page = rule_->page;
    return finding;
}

Finding& Alarm::raise(const MemberTrend& member, Sentence title, Sentence evidence) {
    Finding& finding = raise(subjectOf(member), std::move(title), std::move(evidence));
    finding.member = member.member.address;
    return finding;
}

const Finding* Alarm::active(const std::string& subject) const {
    const auto found = active_.find(subject);
    return found == active_.end() ? nullptr : &found->second.finding;
}

void Alarm::keep(const std::string& subject) {
    if (const Finding* finding = active(subject)) raised_[subject] = *finding;
}

} // namespace zk::health::rules
