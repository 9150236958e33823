// MemberPreview shows the quorum of an ensemble before and after a change of members, and the warnings.
#pragma once

#include <QWidget>

#include "ensemble/quorum_preview.h"

#include <array>

class QLabel;

namespace viv {

class MemberPreview : public QWidget {
    Q_OBJECT

  public:
    explicit MemberPreview(QWidget* parent = nullptr);

    // Without a preview, the table shows dashes.
    void setPreview(const std::optional<zk::ensemble::QuorumPreview>& preview);

  private:
    static constexpr std::size_t kRows = 5;
    static std::array<QString, kRows> cellsOf(const zk::ensemble::QuorumSummary& summary);

    std::array<QLabel*, kRows> before_{}, after_{};
    QLabel* warnings_;
};

} // namespace viv
