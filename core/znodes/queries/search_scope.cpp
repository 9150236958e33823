#include "queries/search_scope.h"

namespace zk::queries {
namespace {

// Returns a number such as "180,000".
std::string groupedDigits(std::size_t number) {
    std::string digits = std::to_string(number);
    for (std::size_t end = digits.size(); end > 3; end -= 3)
        digits.insert(end - 3, ",");
    return digits;
}

} // namespace

void SearchScope::Skipped::add(const std::string& path, const Sentence& problem) {
    if (count++ > 0) return;
    firstPath = path;
    firstProblem = problem;
}

void SearchScope::stop() {
    endings.push_back(
        {std::string(kStopped), Core::tr("The rest was not searched, because you stopped the search.")});
}

void SearchScope::fail(const Sentence& problem) {
    endings.push_back(
        {std::string(kFailed), Core::tr("The search did not finish, because of an error."), problem});
}

Verdict SearchScope::verdict() const {
    const std::string znodes = groupedDigits(searched);
    Verdict result;
    if (matches > 0)
        result.setFound(Core::tr("%1 {match|matches}. %2 {znode was|znodes were} searched.",
                                 groupedDigits(matches), znodes));
    if (searched > 0 || (endings.empty() && protectedSubtrees.count + unreadable.count == 0))
        result.setExamined(Core::tr("Nothing matches. %1 {znode was|znodes were} searched.", znodes),
                           Core::tr("No match in %1 {znode|znodes}.", znodes));

    for (const Verdict::Omission& ending : endings)
        result.omit(ending);
    if (protectedSubtrees.count > 0)
        result.omit({std::string(kProtected),
                     Core::tr("%1 protected {subtree was|subtrees were} not searched.",
                              groupedDigits(protectedSubtrees.count)),
                     Core::tr("Authenticate as a user who may read %1.", protectedSubtrees.firstPath)});
    if (unreadable.count > 0)
        result.omit(
            {std::string(kUnreadable),
             Core::tr("%1 {znode was|znodes were} not searched completely.", groupedDigits(unreadable.count)),
             Core::tr("%1: %2", unreadable.firstPath, unreadable.firstProblem)});
    if (ephemerals > 0)
        result.omit(
            {std::string(kEphemeral),
             Core::tr("%1 ephemeral {znode was|znodes were} not searched.", groupedDigits(ephemerals)),
             {},
             Verdict::Omission::Effect::NarrowsScope});
    return result;
}

} // namespace zk::queries
