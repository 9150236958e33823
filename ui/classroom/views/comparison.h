// Comparison: beneath what happened in the recording on the stage what happened in another one, moment by
// moment from their first LOOKING. Whoever moves in one of them moves in both.
#pragma once

#include "ui/classroom/views/happened_view.h"

#include <QWidget>

#include <memory>

class QLabel;

namespace viv {

class Comparison : public QWidget {
    Q_OBJECT

  public:
    // `above`: the view of the first.
    explicit Comparison(HappenedView& above, QWidget* parent = nullptr);
    // Both have been aligned (see recording/recorded.h). `first` is on the stage.
    void begin(StagedEnsemble& first, const zk::recording::Recorded& other, const QString& name);
    void end();
    HappenedView& view() { return *view_; }
    // Null: nothing is compared.
    StagedEnsemble* other() const { return other_.get(); }

  private:
    void follow(StagedEnsemble& leads, StagedEnsemble& follows);

    HappenedView* view_;
    QLabel* name_;
    std::unique_ptr<StagedEnsemble> other_;
    bool moving_ = false;
};

} // namespace viv
