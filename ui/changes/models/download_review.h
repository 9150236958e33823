// A DownloadReview writes a subtree into a folder by the rules of formats/download.h, and updates the
// folder's record (known_folders.h). It only reads from its session. GUI thread only.
#pragma once

#include "formats/download.h"
#include "ui/changes/models/review.h"

namespace viv {

class DownloadReview : public Review {
  public:
    // If `valuesOnly` is true, no ACL is read or stored.
    DownloadReview(Session& session, const std::string& root, const QString& folder, bool valuesOnly = false);

    QStringList notes() const override;
    ValueReader valueReader() const override;
    bool canApply() const override { return stage() == Stage::Ready && session() != nullptr; }
    bool needsCare() const override { return false; }
    Undoability undoability() const override { return Undoability::NoCopy; }
    bool stop() override;

    // Returns the sentence that reports the result of the last attempt.
    const QString& resultText() const { return resultText_; }

  protected:
    // The values have been read when the plan is ready.
    Needs needs() const override {
        return {{session(), stage() == Stage::Reading ? Need::Read : Need::Nothing}};
    }
    void produce() override;
    void confirm() override;

  private:
    using SharedDownload = std::shared_ptr<zk::formats::Download>;
    void compareWithFolder(const SharedDownload& download);
    void finish(const zk::Result<zk::formats::DownloadResult>& result);

    const QString folder_;
    const bool omitsAcls_;
    std::shared_ptr<const zk::formats::Download> download_;
    QString resultText_;
};

} // namespace viv
