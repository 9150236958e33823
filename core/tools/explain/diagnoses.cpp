// Groups the findings of all servers, so that one cause is shown once.
#include "explain/problems.h"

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

Diagnosis diagnosisOf(Group group) {
    // Of the servers that have the cause, the one with the worst measurement is shown first.
    const RankedFinding& cause = *group.front();
    const auto others = std::ranges::find_if(group, [&cause](const RankedFinding* each) {
        return each->finding.severity != cause.finding.severity || !hasSameCause(cause, *each);
    });
    std::ranges::stable_sort(group.begin(), others, std::greater(), &RankedFinding::amount);

    Diagnosis diagnosis{group.front()->finding};
    for (const RankedFinding* const each : std::span(group).subspan(1))
        diagnosis.related.push_back(each->finding);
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
    for (const RankedFinding& each : findings) {
        const auto fits = [&each](const Group& group) { return hasSameCause(*group.front(), each); };
        const auto found = std::ranges::find_if(groups, fits);
        (found != groups.end() ? *found : groups.emplace_back()).push_back(&each);
    }

    for (const Group& group : groups) {
        for (const RankedFinding* const each : group)
            result.findings.emplace_back(each->finding).diagnosis = result.diagnoses.size();
        result.diagnoses.push_back(diagnosisOf(group));
    }
}

} // namespace zk::explain
