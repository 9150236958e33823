// Lays out the classroom's diagram: the servers on the left, one panel on the right, and a caption below. The
// overview gives the servers the whole width, and a lesson's clients can take the place of both. Live
// ensembles, replays and lessons all have this layout. Use these functions on the GUI thread only.
#pragma once

#include "lesson/clients.h"
#include "ui/diagram/models/canvas.h"
#include "ui/diagram/models/diagram_goals.h"
#include "ui/diagram/models/overview_input.h"
#include "ui/replay/models/protocol_text.h"
#include "ui/replay/models/recording.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace viv {

using zk::lesson::View;

// Selects the messages that a timeline shows.
struct TimelineFilter {
    std::set<MessageCategory> hiddenCategories{};
    std::set<ServerKey> hiddenServers{};
    std::size_t maxMessages = SIZE_MAX; // Only this many of the latest messages are shown.

    // Returns false if the message's category, sender or receiver is hidden.
    bool shows(const Recording& recording, const Recording::Message& message) const;
    bool operator==(const TimelineFilter&) const = default;
};

// A lesson's question. All texts are plain text in the current language.
struct SlideQuestion {
    QString ask{}, why{};
    QStringList answers{};
    QStringList keys{}; // The key that chooses each answer.
    std::size_t right = 0;
    bool revealed = false;
    std::optional<std::size_t> chosen{};
    std::vector<int> hands{};              // Each answer has a count, or none has if hands are not counted.
    std::optional<std::size_t> counting{}; // The answer whose count is being typed.
};

// What a step of a lesson adds to a diagram. All texts are plain text in the current language.
struct SlideStep {
    QString title{}, text{};
    QString problem{}; // The reason why the step failed, or an empty string.
    std::optional<SlideQuestion> question{};
    bool isSentence = false;                 // See Step::isSentence().
    std::optional<SlideExercise> exercise{}; // If this is set, its goals replace the caption.
};

// The input fully determines what a diagram shows.
struct DiagramInput {
    const Recording& recording;
    Instant moment{};
    View view = View::Votes;
    Instant since{};     // The start of the step, or of the recording. Older changes are not emphasised.
    Duration shortest{}; // The minimum time for which a message is visible, in recording time.
    // The last frame of a step is clean: it shows no messages in flight, except those named in `messages`.
    bool clean = false;
    std::vector<std::string> messages{}; // See Step::messages.
    bool reducedMotion = false;          // A message in flight stays in the middle of its path.
    bool predicts = true;                // If false, the diagram does not predict the next leader.
    std::optional<ServerKey> selected{};
    zk::lesson::ClientScene clients{};
    OverviewInput overview{};
    QString caption{}; // If space is short, paths and zxids that occur in it are dropped last.
    // During a lesson, the caption has this step's text, and the panel has its question.
    std::optional<SlideStep> lesson{};
    // If false, the caption and the question are omitted. An exported page shows those of a lesson as HTML.
    bool captioned = true;
    // During a replay, the diagram has this step's messages and caption.
    const Replay* replay = nullptr;
    const ReplayStep* step = nullptr;
    std::optional<double> stepProgress{}; // The messages travel from 0 to 1. They stand still if it is empty.
    TimelineFilter timeline{};
    // The current time, if the diagram shows the present of a live ensemble. It then has pulses instead of
    // messages, and its caption describes the latest event.
    std::optional<Instant> now{};
    bool showsChart = false;      // If true, the item "chart" keeps the panel free for the chart's widget.
    bool hasPanelButtons = false; // If true, the top right corner stays free for the buttons of the panels.

    // Returns true if the diagram draws a lesson's question.
    bool hasQuestion() const { return captioned && lesson && lesson->question; }
    // Returns the name of a server. See ElectionScene::nameOf().
    QString nameOf(ServerKey key) const { return viv::nameOf(recording.firstScene(), key); }
    // Returns the scene to draw.
    ElectionScene scene() const;
};

// Returns the diagram for an area of this size. An area that is taller than it is wide gets a stacked layout.
Frame layOutDiagram(const DiagramInput& input, QSizeF size);
// Returns the size below which the diagram of this input would lose important content, for an area with the
// width and the proportions of `available`. A view that has less space scales the diagram down.
QSizeF minimumDiagramSize(const DiagramInput& input, QSizeF available);
// Returns a one-line summary, such as "Synchronisation, epoch 2 · quorum: 2 of 3".
QString statusOf(const DiagramInput& input);
// Returns the phase of a server. Its synchronisation starts as soon as the leader sends DIFF, TRUNC or SNAP.
Phase phaseOf(const SceneServer& server);
// Returns the phase of the whole ensemble. It is Down if there is neither a working leader nor an election.
Phase phaseOf(const ElectionScene& scene);
// Returns the tooltip of the summary.
QString statusExplanation(const DiagramInput& input);

// The parts of a diagram. Each stays inside its area, and includes its own heading and legend.
void drawServers(Canvas& canvas, const DiagramInput& input, const QRectF& area);
void drawVotes(Canvas& canvas, const DiagramInput& input, const QRectF& area);
void drawLogs(Canvas& canvas, const DiagramInput& input, const QRectF& area);
void drawTimeline(Canvas& canvas, const DiagramInput& input, const QRectF& area);
void drawClients(Canvas& canvas, const DiagramInput& input, const QRectF& area);
// Draws the logs and the acknowledgements during the replay of a write.
void drawWrite(Canvas& canvas, const DiagramInput& input, const QRectF& area);
// Returns the legend's entries for the marks that drawServers() uses, with the most important first.
std::vector<LegendEntry> serversLegend(const DiagramInput& input);
// Adds a bar to the current item. Each voter of `share` is a segment whose width is its weight, and those in
// `counted` are first and have the colour `hue`. The others are grey. A mark shows the quorum. Returns the
// mark's horizontal position.
double drawQuorumBar(Canvas& canvas, const ElectionScene& scene, const zk::ensemble::VoteShare& share,
                     const std::set<ServerKey>& counted, Hue hue, const QRectF& bar);
// Adds the size of the quorum to the current item, at the top of the area and above that mark.
void drawQuorumLabel(Canvas& canvas, const ElectionScene& scene, double mark, const QRectF& area);
// These return the heights below which drawServers() and drawVotes() cannot show this many servers.
double minimumServersHeight(std::size_t servers);
double minimumVotesHeight(std::size_t servers);

// Returns the protocol's name of the message that an event sends, such as "FOLLOWERINFO", or "VOTE".
std::string messageName(const zk::trace::Event& sending);
// Returns the label of that message, such as "TRUNC 1·2", and its colour. A vote has the colour of its
// candidate, and a packet has that of the leader.
QString messageLabel(const zk::trace::Event& sending);
Hue messageHue(const zk::trace::Event& sending);

} // namespace viv
