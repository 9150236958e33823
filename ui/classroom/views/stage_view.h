// StageView: the stage, to look at and to act on. A click or the arrow keys choose a server, a line drawn
// across links cuts them or joins them again, and the menu has everything that can be done with the server.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"
#include "ui/classroom/views/picture.h"
#include "ui/classroom/views/stage_painter.h"

#include <QPointer>

namespace viv {

class StageView : public Picture {
    Q_OBJECT

  public:
    explicit StageView(QWidget* parent = nullptr);
    // Null: nobody is on the stage.
    void show(StagedEnsemble* staged);
    std::optional<Sid> chosen() const { return chosen_; }
    void choose(std::optional<Sid> sid);
    // Its pictures become a film: the time goes on, though nobody plays.
    void setFilmed() { filmed_ = true; }
    // What the ensemble as a whole is at.
    static QString headline(const ElectionScene& scene);
    QSize sizeHint() const override { return QSize(640, 460) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(320, 260) * zoom(); }

  Q_SIGNALS:
    void choiceChanged();
    void menuAsked(const QPoint& at);

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    QString explain(QPointF place) const override;
    QPointF asked() const override; // the server that is chosen

  private:
    void follow();
    bool isMoving() const;
    Ring ring() const;
    StagePicture picture() const;
    void chooseNext(int step);
    void cutAcross(const QLineF& line);
    void describe();
    static Phase phaseOf(const ElectionScene& scene); // of the ensemble as a whole
    QString explainServer(Sid sid) const;
    QString explainMessage(QPointF place) const;
    QString explainLink(QPointF place) const;
    QString time() const;

    QPointer<StagedEnsemble> staged_;
    std::optional<Sid> chosen_;
    std::optional<QLineF> stroke_; // being drawn
    // What follow() has seen last.
    ElectionScene shown_;
    QString time_;
    bool moving_ = false;
    bool filmed_ = false;
};

} // namespace viv
