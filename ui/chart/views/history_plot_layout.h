// HistoryPlotLayout computes the geometry of a HistoryPlot: the area of the lines, and the positions and
// texts of the axes, the elections, the state lanes and the latest zxids. Each kind of label has its own
// margin around the lines, so that no label covers a line. GUI thread only.
#pragma once

#include "health/chart.h"
#include "ui/common/models/theme.h"

#include <QCoreApplication>
#include <QFont>
#include <QLineF>
#include <QRectF>

namespace viv {

// The data that a plot shows, and the options that affect its layout.
struct HistoryPlotData {
    std::shared_ptr<const zk::health::MetricHistory> history; // Null until the plot displays a history.
    std::vector<zk::health::ChartKey> keys;                   // Has one entry per member.
    zk::health::Chart lines;
    std::vector<std::vector<zk::health::StatePhase>> lanes; // Has one lane per member, or is empty.
    std::vector<zk::health::HistoryNote> notes;
    std::vector<zk::health::ChartEnd> ends;

    // The setters of HistoryPlot describe these options.
    std::optional<zk::WallTime> pausedAt;
    QSize corner{0, 0};
    bool live = true, activatable = false;
    bool statesOnly = false; // True if the lanes fill the plot.
    bool compact = false;

    // Returns true if the user can activate this election to replay it.
    bool canActivate(const zk::health::HistoryNote& note) const {
        return activatable && note.voted != zk::kNever;
    }
    // Returns the member that this member follows at this time, or else followed last. A leader follows
    // itself.
    std::optional<std::size_t> leaderOf(std::size_t member, zk::WallTime time) const;
};

class HistoryPlotLayout {
    Q_DECLARE_TR_FUNCTIONS(HistoryPlotLayout)

  public:
    struct Label {
        QRectF box;
        QString text;
        QFont font;
        QColor colour;
        std::optional<std::size_t> note = {}; // The index of the election that the label describes.
        bool inLane = false;                  // True if the label names the state of the lane below it.
    };
    struct Band {
        QRectF box;
        std::size_t note = 0;
    };
    // One phase of a member. It has the colour of the member's leader, as a server on a slide does.
    struct Lane {
        static constexpr double kCorner = 4;
        QRectF box;
        QColor fill;
        bool dashed = false; // True for LOOKING, which has a dashed edge in the theme's quiet colour.
    };
    // Marks holds everything around the lines, in the coordinates of the widget.
    struct Marks {
        std::vector<QLineF> grid;
        std::vector<Band> bands;
        std::vector<Lane> lanes;
        std::vector<Label> labels;
    };

    // `data` must outlive the layout.
    explicit HistoryPlotLayout(const HistoryPlotData& data) : data_(data) {}

    // Computes the layout for a widget of this size. Call it again whenever the data has changed.
    void update(QSize size, const QFont& labelFont, const Theme& theme);

    // The lines are drawn in area(), and the lanes below them in laneArea().
    const QRectF& area() const { return area_; }
    const QRectF& laneArea() const { return laneArea_; }
    const Marks& marks() const { return marks_; }
    // These convert a time and a value to the coordinates of the widget.
    double xOf(zk::WallTime time) const;
    double yOf(double value) const;

    // Returns the name of a state in a lane.
    QString laneText(zk::trace::ServerState state) const;
    // Returns the label at the end of a line, such as "Servers 1, 2: 1·40".
    QString endText(const zk::health::ChartEnd& end) const;

  private:
    QString laneName(std::size_t member) const;
    QStringList endLines(const zk::health::ChartEnd& end) const;
    QString electionText(const zk::health::HistoryNote& note, std::size_t level) const;
    double lastYOf(std::size_t member) const;
    std::vector<std::pair<zk::WallTime, QString>> timeTicks(int limit) const;
    QString rowName(const std::vector<std::size_t>& members) const;
    void assignRows(bool combines);
    void placeAreas();
    void placeValueAxis();
    void placeTimeAxis();
    void placeElections();
    void placeLanes();
    // The colours of a phase: its fill, the text on it, and text next to it.
    struct PhaseColours {
        QColor fill, text, beside;
    };
    PhaseColours coloursOf(std::size_t member, const zk::health::StatePhase& phase) const;
    bool placePhase(const std::vector<std::size_t>& members, const zk::health::StatePhase& phase,
                    const QRectF& cell, const QFont& font);
    void placePresentState(std::size_t member, const zk::health::StatePhase& phase, const QRectF& cell,
                           const QFont& font);
    void placeEnds();
    QString numberText(const std::string& label) const;

    const HistoryPlotData& data_;
    QSize size_;
    QFont labelFont_;
    const Theme* theme_ = nullptr;
    QRectF area_, laneArea_;
    std::vector<std::vector<std::size_t>> rows_; // The members that each row of lanes shows.
    Marks marks_;
};

} // namespace viv
