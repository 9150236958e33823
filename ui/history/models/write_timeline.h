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
    static constexpr std::size_t kMaxMarkers = 200; // This limit applies to each kind of marker separately.

    struct Marker {
        enum class Kind { Burst, Damage, Gap, Epoch, Snapshot }; // The most important kind is first.
        Kind kind = Kind::Burst;
        std::int64_t ms = 0;
        QString label, description;
        zk::Zxid zxid;    // For a burst of deletions, this is the last zxid before the burst.
        std::string path; // For a burst of deletions, this is the root of the affected subtree.
    };
    // A labelled mark on the time axis.
    struct Tick {
        std::int64_t ms = 0;
        QString label;
    };

    using QObject::QObject;

    // Sets the directory to show. If the user has zoomed in, the time range is kept.
    void setDirectory(std::shared_ptr<const zk::inspect::DataDirectory> directory);
    const std::shared_ptr<const zk::inspect::DataDirectory>& directory() const { return directory_; }
    void setBarCount(std::size_t count);

    // Returns true once the range is known. A directory without transactions never has one.
    bool hasRange() const { return range_.to > range_.from; }
    std::int64_t from() const { return range_.from; }
    std::int64_t to() const { return range_.to; }
    bool isZoomed() const { return range_ != whole_; }
    // Divides the length of the range by `factor`. The time `around` keeps its position on the axis.
    void zoom(double factor, std::int64_t around);
    void pan(std::int64_t ms);
    void showAll() { setRange(whole_.from, whole_.to - whole_.from); }

    // Returns the write activity. After a zoom or pan, it covers the old range until the next changed().
    const zk::inspect::Timeline& activity() const { return activity_; }
    // Returns the markers in the range, the most important first.
    const std::vector<Marker>& markers() const { return markers_; }
    // Returns at most about `count` ticks in the range.
    std::vector<Tick> ticks(int count) const;

    // Returns the zxid of the last transaction at or before this time, or else the zxid before the first one.
    zk::Zxid zxidAt(std::int64_t ms) const;
    // Returns the time of a zxid in ms. For a zxid before the logs, it returns the first transaction's time.
    std::int64_t timeOf(zk::Zxid zxid) const;
    // Returns the zxid that is one bar of the chart later or earlier, and at least one transaction away.
    zk::Zxid stepBar(zk::Zxid zxid, bool forward) const;
    // Returns the nearest burst of deletions after or before a zxid, even if it is outside the range.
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
