// HappenedView: what happened, as a space-time diagram: a line for each server in the colours of its states,
// and the messages between them. The one under the pointer shows which message made its sender send it, and
// what came of it; a double click or Enter opens it. Silences are shown shorter than they were. Only what is
// in sight is looked at, however long the recording is.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"
#include "ui/classroom/views/picture.h"
#include "ui/classroom/views/words.h"

#include <QPixmap>
#include <QPointer>

#include <functional>
#include <set>

class QMenu;

namespace viv {

class HappenedView : public Picture {
    Q_OBJECT

  public:
    explicit HappenedView(QWidget* parent = nullptr);
    void show(StagedEnsemble* staged);
    void setShown(Matter matter, bool shown);
    // At so much of the recording's axis, from there on.
    void look(double left, double span);
    void setShown(Sid server, bool shown);
    bool isShown(Sid server) const { return !away_.contains(server); }
    // Each server, to be shown or not.
    void listServers(QMenu& menu);
    // Shows a message with all that is known of it.
    void open(std::size_t message);
    QSize sizeHint() const override { return QSize(900, 240) * zoom(); }
    QSize minimumSizeHint() const override { return QSize(320, 120) * zoom(); }

  Q_SIGNALS:
    void looked(double left, double span);
    void serverChosen(zk::Sid server, bool shown); // in listServers()

  protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    QString explain(QPointF place) const override;

  private:
    using Message = Recording::Message;
    static constexpr double kMargin = 16, kAxis = 22; // at the left and right; beneath, for the times

    double xOf(Instant moment) const;
    Instant momentAt(double x) const;
    double laneOf(Sid sid) const;
    QRectF plot() const;
    void follow();
    std::pair<Instant, Instant> inSight() const;
    void stale();
    // Calls `use` with each message that is to be seen.
    void forEachInSight(const std::function<void(const Message&)>& use) const;
    QLineF lineOf(const Message& message) const;
    std::optional<std::size_t> messageAt(QPointF point) const;
    std::optional<std::size_t> lastArrived() const; // at the moment that is shown

    void draw();
    void drawTime(QPainter& painter);
    void drawSilences(QPainter& painter) const;
    void drawLives(QPainter& painter) const;
    void drawMessages(QPainter& painter) const;
    void drawEpochs(QPainter& painter) const;
    void drawCuts(QPainter& painter) const;
    void drawMoment(QPainter& painter) const;
    void drawNames(QPainter& painter) const;
    void drawCauses(QPainter& painter, std::size_t message) const;
    void drawLetter(QPainter& painter, const Message& message) const;

    QPointer<StagedEnsemble> staged_;
    std::vector<Sid> lanes_;
    std::set<Matter> hidden_;
    std::set<Sid> away_;                            // servers that are left out
    double left_ = 0, span_ = 0;                    // what is in sight, on the recording's axis
    QPixmap drawn_;                                 // all but the moment that is shown, and
    std::vector<std::pair<double, QString>> times_; // what stands beneath: where, and which time
    std::optional<std::size_t> under_;              // the message under the pointer
};

} // namespace viv
