// A ReplaceReview replaces text in the values of subtrees. It reads them once, and makes a new plan whenever
// the user changes a field. GUI thread only.
#pragma once

#include "base/verdict.h"
#include "matching/replacer.h"
#include "ui/changes/models/review.h"

namespace viv {

class ReplaceReview : public Review {
  public:
    ReplaceReview(Session& session, const std::vector<std::string>& roots);

    // Reads the values again.
    void start() override;
    bool canRetry() const override;
    std::vector<Field> fields() override;
    std::vector<Option> options() override;
    QStringList notes() const override;
    QString warning() const override;

    // Returns true if the user has chosen to see the secrets, and to replace text in them.
    bool revealsSecrets() const { return revealsSecrets_; }

  protected:
    void produce() override;
    void conclude(const RunResult& result) override;

  private:
    void planReplacement(const zk::matching::Replacer& replacer);

    zk::matching::Pattern pattern_;
    bool revealsSecrets_ = false;
    std::string newText_;
    zk::Verdict verdict_; // It states what was searched for the current plan.
    std::shared_ptr<const SubtreeContents> values_;
    // If the new text contains the old one, a retry must not replace it a second time in these znodes.
    std::vector<RunResult> earlierRuns_;
};

} // namespace viv
