// StageView is the interactive ensemble view. A click or the arrow keys select a server, and the context menu
// lists the actions on it. Dragging across links cuts or restores them.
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
    // Shows an ensemble. Null clears the view.
    void show(StagedEnsemble* staged);
    std::optional<Sid> chosen() const { return chosen_; }
    void choose(std::optional<Sid> sid);
    // Draws messages as if playback were running, for export as an animated GIF.
    void setAnimated() { animated_ = true; }
    // Returns a caption for the phase of the whole ensemble.
    static QString headline(const ElectionScene& scene);
    QSize sizeHint() const override { return QSize(640, 460) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(320, 260) * zoom(); }

  Q_SIGNALS:
    void choiceChanged();
    void menuRequested(const QPoint& at);

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    QString explain(QPointF place) const override;
    QPointF selectionPoint() const override; // The position of the selected server.

  private:
    void follow();
    bool isMoving() const;
    Ring ring() const;
    StagePicture picture() const;
    void chooseNext(int step);
    void cutAcross(const QLineF& line);
    void describe();
    static Phase phaseOf(const ElectionScene& scene); // The phase of the whole ensemble.
    QString explainServer(Sid sid) const;
    QString explainMessage(QPointF place) const;
    QString explainLink(QPointF place) const;
    QString time() const;

    QPointer<StagedEnsemble> staged_;
    std::optional<Sid> chosen_;
    std::optional<QLineF> stroke_; // The line that the user is dragging.
    // The state at the last call of follow().
    ElectionScene shown_;
    QString time_;
    bool moving_ = false;
    bool animated_ = false;
};

} // namespace viv
