// TimelineComparison shows the timeline of a second recording below the main timeline. Both are aligned at
// their first LOOKING state, and seeking or scrolling in one also moves the other.
#pragma once

#include "ui/classroom/views/timeline_view.h"

#include <QPointer>
#include <QWidget>

#include <memory>

class QLabel;

namespace viv {

class TimelineComparison : public QWidget {
    Q_OBJECT

  public:
    // `above` is the main timeline.
    explicit TimelineComparison(TimelineView& above, QWidget* parent = nullptr);
    ~TimelineComparison() override;
    // The recordings must be aligned (see recording/recorded.h). `first` is the one that the classroom shows.
    void begin(ClassroomEnsemble& first, const zk::recording::Recorded& other, const QString& name);
    // Compares the current ending of a simulation with another of its endings. The simulation stays usable.
    // The comparison closes when the user switches endings or forks.
    void beginWithEnding(ClassroomEnsemble& simulation, int number);
    void end();
    TimelineView& view() { return *view_; }
    // Returns the second recording, or null if there is no comparison.
    ClassroomEnsemble* other() const { return other_.get(); }

  private:
    void shareAxis();
    void follow(ClassroomEnsemble& leads, ClassroomEnsemble& follows);

    TimelineView& above_;
    TimelineView* view_;
    QLabel* name_;
    QPointer<ClassroomEnsemble> first_;
    std::unique_ptr<ClassroomEnsemble> other_;
    bool moving_ = false;
};

} // namespace viv
