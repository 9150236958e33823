#include "ui/operate/models/compare_review.h"

#include "ui/bridge/error_text.h"
#include "ui/changes/models/review_requests.h"

namespace viv {

CompareReview::CompareReview(const ComparisonJob& comparison, WhichSide target, CopySelection selection)
    : Review(*comparison.session(target),
             writingRequest(comparison.session(otherSide(target)) == nullptr ? Kind::Import : Kind::Copy,
                            {comparison.scope().roots[target]}, comparison.describe(otherSide(target), ""))),
      read_(comparison.readerOf(otherSide(target), selection.paths)),
      from_(comparison.scope().roots[otherSide(target)]), to_(comparison.scope().roots[target]),
      selection_(std::move(selection)) {}

void CompareReview::produce() {
    read_(attempt(), [this](SubtreeContents source, const zk::Result<void>& result) {
        if (!result) return setStage(Stage::Ended, errorText(result));

        std::vector<std::string> outdated;
        if (request().kind == Kind::Copy)
            outdated = movedFrom(from_, changedSinceComparison(selection_, source.znodes), to_);

        plan::Expectations expected;
        for (const auto& [path, seen] : selection_.atTarget)
            expected[path] = plan::unchangedSince(seen, plan::Goal::Write);
        for (const std::string& path : outdated)
            expected[path] = plan::Conflict();

        const std::vector<std::string> targets = movedFrom(from_, source.roots, to_);
        plan::WriteRequest write = plan::requestToWrite(std::move(source), targets, expected);
        planWith(producerOf(std::move(write)),
                 outdated.empty() ? QString() : Review::tr("The source has changed since the comparison."));
    });
}

} // namespace viv
