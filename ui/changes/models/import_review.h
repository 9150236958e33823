// An ImportReview writes an export file or a folder at a path that the user can change. For a known folder
// (known_folders.h), it does not select the rows that would revert a change on the server. GUI thread only.
#pragma once

#include "ui/changes/models/source_review.h"

namespace viv {

class ImportReview : public SourceReview {
  public:
    // The proposed destination is the znode of a known folder, or else a child of `parent`. If that is empty,
    // it is the path that is stored in the file, unless formats::defaultDestination() fails.
    ImportReview(Session& session, const QString& file, std::string parent);

    std::vector<Field> fields() override;
    QStringList notes() const override;

  protected:
    void readSource(const OnSubtreesRead& done) override;
    void planFor(SubtreeContents contents, const QString& status) override;
    void prepare(plan::WriteRequest& write) override { write.findsExtras = true; }
    void confirm() override;

    // Writes the path `place` of the file at `destination`. The roots of the file must be at or below
    // `place`.
    void setPlacement(std::string place, std::string destination);

  private:
    void planUpload(SubtreeContents contents, const QString& status);

    const QString file_;
    const std::string parent_;
    std::optional<std::string> place_, destination_;
    QByteArray digest_; // The hash of the file from which the plan was made. It is empty for a folder.
    QString warning_;
    bool isFolder_ = false, isUnknownFolder_ = false;
};

} // namespace viv
