// Groups the findings of all servers, so that one cause is shown once.
#include "explain/problems.h"
#include "health/rules_wording.h"

namespace zk::explain {

namespace {

using Group = std::vector<const RankedFinding*>;

// A refused or closed connection, or a missing response, is the least specific evidence about a peer.
bool isVague(const RankedFinding& each) {
    return each.rank == Rank::Peer && each.weight == Weight::Transient;
}

// Returns true if the finding usually results from another problem.
bool isSymptom(const RankedFinding& each) {
    return isVague(each) || each.rank == Rank::Consequence;
}

bool isLossOfHistory(const RankedFinding& each) {
    return each.finding.id == "epoch-reused" || each.finding.id == "zxid-decreased";
}

// Returns true if the findings have the same title or remedy, apart from the names and numbers in it.
// The two sides of a failed TLS handshake describe it differently. Past problems with different peers, such
// as the losses of two leaders, are separate incidents.
bool hasSameCause(const RankedFinding& one, const RankedFinding& other) {
    const Finding &first = one.finding, &second = other.finding;
    if (first.clearing && first.peer != second.peer) return false;

    const bool hasSameWording =
        first.title.text() == second.title.text() || first.remedy.text() == second.remedy.text();
    return first.id == second.id && first.clearing == second.clearing && one.wording == other.wording &&
           (hasSameWording || first.id == "tls-failed");
}

// Returns the title with `subject` in the place of the finding's own server.
Sentence titleAbout(const RankedFinding& each, const Sentence& subject) {
    std::vector<Sentence> values = each.finding.title.values();
    std::ranges::replace(values, each.writer->subject, subject);
    return Sentence::phrase(std::string(each.finding.title.text()), std::move(values));
}

// Returns true if one sentence can describe both findings.
bool canMerge(const RankedFinding& one, const RankedFinding& other) {
    const bool hasDistinctIds =
        one.finding.server && other.finding.server && one.finding.server != other.finding.server;
    if (!hasDistinctIds || !hasSameCause(one, other) || one.finding.severity != other.finding.severity)
        return false;

    return titleAbout(one, other.writer->subject) == other.finding.title;
}

Finding merged(const Group& same) {
    const RankedFinding& example = *std::ranges::max(same, {}, &RankedFinding::amount);
    if (same.size() == 1) return example.finding;

    Finding all = example.finding;
    all.count = 0;
    std::set<Sid> servers;
    for (const RankedFinding* const each : same) {
        servers.insert(each->finding.server.value());
        all.count += each->finding.count;
        all.since.ms = std::min(all.since.ms, each->finding.since.ms);
    }

    all.title = titleAbout(example, Core::tr("Each of servers %1", idListText(servers)));
    all.extent = Core::tr("logged %1 times in total", health::rules::grouped(static_cast<double>(all.count)));
    if (all.since.ms != 0)
        all.extent = Core::tr("%1, first at %2", all.extent, timeText(LogTime(all.since.ms)));
    return all;
}

// Adds the finding to the first group for which `fits` returns true, or else to a new one.
void addToGroup(std::vector<Group>& groups, const RankedFinding& finding,
                const std::function<bool(const Group&)>& fits) {
    const auto found = std::ranges::find_if(groups, fits);
    (found != groups.end() ? *found : groups.emplace_back()).push_back(&finding);
}

Diagnosis diagnosisOf(Group group) {
    // Of the servers that have the cause, the one with the worst measurement is shown first.
    const RankedFinding& cause = *group.front();
    const auto others = std::ranges::find_if(group, [&cause](const RankedFinding* each) {
        return each->finding.severity != cause.finding.severity || !hasSameCause(cause, *each);
    });
    std::ranges::stable_sort(group.begin(), others, std::greater(), &RankedFinding::amount);

    std::vector<Group> sentences;
    for (const RankedFinding* const each : group)
        addToGroup(sentences, *each, [each](const Group& same) { return canMerge(*same.front(), *each); });

    Diagnosis diagnosis{merged(sentences.front())};
    for (const Group& same : std::span(sentences).subspan(1))
        diagnosis.related.push_back(merged(same));
    return diagnosis;
}

} // namespace

void groupByCause(std::vector<RankedFinding> findings, Explanation& result) {
    // The order puts each cause before its symptoms.
    std::ranges::stable_sort(findings, {}, [](const RankedFinding& each) {
        const bool isAboutClients = each.weight >= Weight::ClientFault;
        const bool isSecondary = isSymptom(each) && each.weight != Weight::Fatal;
        return std::tuple(-static_cast<int>(each.finding.severity), each.finding.clearing, isAboutClients,
                          !isLossOfHistory(each), isSecondary, each.rank, isVague(each), each.weight);
    });

    std::vector<Group> groups;
    for (const RankedFinding& each : findings)
        addToGroup(groups, each, [&each](const Group& group) { return hasSameCause(*group.front(), each); });

    for (const Group& group : groups) {
        for (const RankedFinding* const each : group)
            result.findings.emplace_back(each->finding).diagnosis = result.diagnoses.size();
        result.diagnoses.push_back(diagnosisOf(group));
    }
}

} // namespace zk::explain
