// VotePanel shows each server's vote and the reason for it, the progress towards a quorum, and the predicted
// leader.
#pragma once

#include "ui/classroom/models/meanings.h"
#include "ui/classroom/models/staged_ensemble.h"
#include "ui/classroom/views/picture.h"

#include <QPointer>

namespace viv {

class VotePanel : public Picture {
    Q_OBJECT

  public:
    explicit VotePanel(QWidget* parent = nullptr);
    void show(StagedEnsemble* staged);
    // Shows or hides the prediction. It is hidden while a lesson's question is open.
    void setPredicts(bool predicts);
    QSize sizeHint() const override { return QSize(390, 420) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(330, 200) * zoom(); }

  protected:
    void paintEvent(QPaintEvent* event) override;
    QString explain(QPointF place) const override;

  private:
    using Thing = Meanings::OfVotes;

    void follow();
    void refresh();
    void describe();
    double head(QPainter& painter) const;
    double row(QPainter& painter, double top, Sid sid, const SceneServer& server, bool roomy) const;
    double tally(QPainter& painter, double top, const ElectionScene& scene) const;
    void prediction(QPainter& painter, double top, const ElectionScene& scene) const;
    double room() const; // The width between the margins.
    void cell(QPainter& painter, double column, double top, const QString& text) const;

    QPointer<StagedEnsemble> staged_;
    ElectionScene shown_;
    double tally_ = 0, prediction_ = 0; // The top edges of these sections, as last painted.
    bool predicts_ = true;
};

} // namespace viv
