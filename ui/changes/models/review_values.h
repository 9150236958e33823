// A plan does not hold the current values of its znodes. ReviewValues reads them for the rows on screen and
// for the current row, and reads them again when they change. It passes the states and the previews to the
// model, so the user never sees a value that the plan does not expect. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

#include <atomic>

namespace viv {

class ReviewValues : public QObject {
    Q_OBJECT

  public:
    // The review must have an open session, and must outlive this object.
    ReviewValues(Review& review, QObject* parent);
    ~ReviewValues() override { *stopped_ = true; }

    // Sets the rows of the table to read. `current` is -1 if there is none.
    void watch(int first, int last, int current);
    // Checks the rows for changes now, instead of at the next interval.
    void poll();

    // Returns the result of reading the znode with this index in the plan, or null if there is none yet.
    const zk::Result<zk::acts::Image>* find(std::size_t index) const;

  Q_SIGNALS:
    // Emitted when find() has a new result for this index.
    void read(std::size_t index);

  private:
    using Results = std::map<std::size_t, zk::Result<zk::acts::Image>>;

    void forget();
    bool needsReading(std::size_t index) const;
    void receive(const Results& results);
    void makePreviews();

    const Review& review_;
    const QPointer<Session> session_;
    ReviewModel& model_;
    std::set<std::size_t> watched_;
    std::optional<std::size_t> current_;
    Results results_;
    std::map<std::size_t, QString> previews_;
    std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
    bool isReading_ = false;
    QTimer nextPoll_;
};

} // namespace viv
