// ZnodePanel lists a lesson's znodes at the playback position, with their values, owners and watches. It
// appears with the first znode and does not shrink during a lesson, so that the layout stays steady.
#pragma once

#include "ui/classroom/models/lesson_play.h"
#include "ui/classroom/views/picture.h"

#include <QPointer>

namespace viv {

class ZnodePanel : public Picture {
    Q_OBJECT

  public:
    explicit ZnodePanel(QWidget* parent = nullptr);
    // Shows the znodes of a lesson. If `play` is null, the panel is hidden.
    void follow(LessonPlay* play);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    void paintEvent(QPaintEvent* event) override;
    QString explain(QPointF place) const override;

  private:
    void refresh();
    void row(QPainter& painter, double top, const zk::lesson::Znode& znode) const;
    std::size_t rowsInSight() const;
    QString nameOf(const zk::lesson::Znode& znode) const;
    static QString holdersOf(const zk::lesson::Znode& znode);

    QPointer<LessonPlay> play_;
    zk::lesson::Znodes shown_;
    std::size_t most_ = 0; // The largest number of znodes listed at once in this lesson.
};

} // namespace viv
