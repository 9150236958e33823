// WriteTimeline holds what the timeline of the History page shows: the write activity in a range of time,
// and the events that are marked in it. It computes both in the background. GUI thread only.
#pragma once

#include <QObject>
#include <QString>

#include "inspect/timeline.h"
#include "ui/bridge/background_task.h"

namespace viv {

class WriteTimeline : public QObject {
    Q_OBJECT

  public:
    static constexpr std::int64_t kShortestRangeMs = 200;
    static constexpr std::size_t kMaxMarkers = 200; // The limit for each kind.

    struct Marker {
        enum class Kind { Burst, Damage, Gap, Epoch, Snapshot }; // In order of importance.
        Kind kind = Kind::Burst;
        std::int64_t ms = 0;
        QString label, description;
        zk::Zxid zxid;    // For a burst, this is the moment before its first deletion.
        std::string path; // The subtree of a burst.
    };
    // A round time on the axis.
    struct Tick {
        std::int64_t ms = 0;
        QString label;
    };

    using QObject::QObject;

    // Keeps the range if the user has zoomed in.
    void setDirectory(std::shared_ptr<const zk::inspect::DataDirectory> directory);
    const std::shared_ptr<const zk::inspect::DataDirectory>& directory() const { return directory_; }
    void setBarCount(std::size_t count);

    // Returns true once the range is known. A directory without transactions never has one.
    bool hasRange() const { return range_.to > range_.from; }
    std::int64_t from() const { return range_.from; }
    std::int64_t to() const { return range_.to; }
    bool isZoomed() const { return range_ != whole_; }
    // Divides the range by `factor`, and keeps the time `around` at its place.
    void zoom(double factor, std::int64_t around);
    void pan(std::int64_t ms);
    void showAll() { setRange(whole_.from, whole_.to - whole_.from); }

    // After a change of the range, this still covers the previous one until changed() is emitted again.
    const zk::inspect::Timeline& activity() const { return activity_; }
    // Returns the markers in the range, the most important first.
    const std::vector<Marker>& markers() const { return markers_; }
    // Returns at most about `count` ticks in the range.
    std::vector<Tick> ticks(int count) const;

    // Returns the last transaction that is not later than the time, or the moment before the first one.
    zk::Zxid zxidAt(std::int64_t ms) const;
    // Returns the time of a moment. Before the first transaction, it is the time of that transaction.
    std::int64_t timeOf(zk::Zxid zxid) const;
    // Returns the moment that is one bar later or earlier, and at least one transaction away.
    zk::Zxid stepBar(zk::Zxid zxid, bool forward) const;
    // Returns the nearest burst after or before a moment, in the whole directory.
    std::optional<Marker> adjacentBurst(zk::Zxid zxid, bool forward) const;

  Q_SIGNALS:
    void changed();

  private:
    struct Range {
        std::int64_t from = 0, to = 0;
        bool operator==(const Range&) const = default;
    };

    void setRange(std::int64_t from, std::int64_t length);
    void computeActivity();
    void updateMarkers();
    Marker markerOf(const zk::inspect::Burst& burst) const;
    static Marker markerOf(const zk::inspect::Landmark& landmark);

    std::shared_ptr<const zk::inspect::DataDirectory> directory_;
    std::size_t barCount_ = 200;
    Range whole_, range_;
    bool wholeIsKnown_ = false; // False until whole_ has been computed for the current directory.
    zk::inspect::Timeline activity_;
    std::vector<zk::inspect::Burst> bursts_;
    std::vector<Marker> markers_;
    BackgroundTask activityTask_, burstTask_;
};

} // namespace viv
