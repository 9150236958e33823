// Comparison shows the timeline of a second recording below the main timeline. Both are aligned at their
// first LOOKING state, and seeking or scrolling in one also moves the other.
#pragma once

#include "ui/classroom/views/happened_view.h"

#include <QPointer>
#include <QWidget>

#include <memory>

class QLabel;

namespace viv {

class Comparison : public QWidget {
    Q_OBJECT

  public:
    // `above` is the main timeline.
    explicit Comparison(HappenedView& above, QWidget* parent = nullptr);
    ~Comparison() override;
    // The recordings must be aligned (see recording/recorded.h). `first` is the one that the classroom shows.
    void begin(StagedEnsemble& first, const zk::recording::Recorded& other, const QString& name);
    // Compares the current ending of a simulation with another of its endings. The simulation stays usable.
    // The comparison closes when the user switches endings or forks.
    void beginWithEnding(StagedEnsemble& simulation, int number);
    void end();
    HappenedView& view() { return *view_; }
    // Returns the second recording, or null if there is no comparison.
    StagedEnsemble* other() const { return other_.get(); }

  private:
    void shareAxis();
    void follow(StagedEnsemble& leads, StagedEnsemble& follows);

    HappenedView& above_;
    HappenedView* view_;
    QLabel* name_;
    QPointer<StagedEnsemble> first_;
    std::unique_ptr<StagedEnsemble> other_;
    bool moving_ = false;
};

} // namespace viv
