// The translatable texts that describe votes, predictions and protocol messages in the classroom.
#pragma once

#include "ui/common/models/theme.h"
#include "ui/replay/models/recording.h"

#include <QCoreApplication>
#include <QString>

namespace viv {

// Returns the zxid, or a dash if it is unknown.
QString zxidText(const std::optional<zk::Zxid>& zxid);

// Returns ElectionScene::nameOf() as a QString.
QString nameOf(const ElectionScene& scene, ServerKey key);

class ProtocolText {
    Q_DECLARE_TR_FUNCTIONS(ProtocolText)

  public:
    // Returns the name of a phase, such as "election".
    static QString of(Phase phase);
    // Returns the name of a state. A polled server that does not respond gets the name NO RESPONSE.
    static QString of(zk::trace::ServerState state, bool polled);
    // Returns the name of the server's state, or UNKNOWN.
    static QString stateOf(const SceneServer& server);
    // Returns the server's epoch, or a dash if that is unknown.
    static QString epochOf(const SceneServer& server);
    // Returns the server's zxid, with "≈" before it if it is a sample, or a dash if it is unknown.
    static QString zxidOf(const SceneServer& server);
    // Returns the running servers that can reach this leader, but have not finished synchronising with it.
    static std::set<ServerKey> unsynchronised(const ElectionScene& scene, ServerKey leader);
    // Names those servers in a sentence, or returns an empty string if there are none.
    static QString unsynchronisedText(const ElectionScene& scene, ServerKey leader);
    // Names a server that is LEADING without a quorum and will not lead again, or returns an empty string.
    static QString deposedLeader(const ElectionScene& scene);
    // Returns true if the servers are only polled, so that their votes are unknown.
    static bool isPolled(const ElectionScene& scene);
    // Names the servers of which nothing is recorded, or returns an empty string if there are none.
    static QString missingLogs(const ElectionScene& scene);
    // Returns the polled servers that do not respond.
    static std::set<ServerKey> unresponsive(const ElectionScene& scene);
    // Describes a vote: its candidate, with the candidate's epoch and zxid, and its round.
    static QString of(const zk::trace::Vote& vote);
    // The reason why a server changed its vote. All texts are empty if it has not changed it.
    struct Reason {
        QString brief{};    // An example is "larger zxid".
        QString compared{}; // Adds the numbers that decided, such as "larger zxid: 1·3 > 1·2".
        QString detail{};   // A second line can add, for example, "same epoch".
        QString sentence{}; // The whole reason.
        QString caption{};  // Why the winner of a comparison wins, with the numbers.
    };
    // Explains why `winner` beats `loser`. All texts are empty if it does not. `polls` is as in SceneServer.
    static Reason compare(const zk::trace::Vote& winner, const zk::trace::Vote& loser, bool polls);
    // Returns true if the vote has another epoch or zxid than the scene shows for its candidate.
    static bool isOutdated(const zk::trace::Vote& vote, const ElectionScene& scene);
    // Like the next function, but during an election it points out a vote that is outdated.
    static Reason reasonOf(const ElectionScene& scene, ServerKey key);
    static Reason reasonOf(const SceneServer& server);
    static QString whyChanged(const SceneServer& server) { return reasonOf(server).sentence; }
    // A prediction: a title such as "Prediction: server 3 will lead", and the reason.
    struct Caption {
        QString title, reason;
    };
    static Caption of(const Prediction& prediction, const ElectionScene& scene);
    // Names the voters that a prediction leaves out, with the reasons.
    static QString absent(const Prediction& prediction, const ElectionScene& scene);
    // Describes a scene outside a replay. It names the next leader only if `predicts` is true and the zxids
    // of all running voters are known.
    static Caption summaryOf(const Recording& recording, const ElectionScene& scene, bool predicts);
    // The votes for one candidate. A follower counts only while it can reach its leader.
    struct Tally {
        ServerKey candidate{};
        std::set<ServerKey> votes{};
        bool elected = false; // The candidate is LEADING.
        bool even = false;    // There are several candidates, with one vote each.
    };
    // Returns the tally of each candidate, with the most votes first. There is always at least one entry.
    // Several candidates with one vote each share the last entry.
    static std::vector<Tally> talliesOf(const ElectionScene& scene);
    // Describes a tally, such as "2 votes for server 3". The default is the first one.
    static QString tallyText(const ElectionScene& scene, const Tally& tally);
    static QString tallyText(const ElectionScene& scene) {
        return tallyText(scene, talliesOf(scene).front());
    }
    // Returns true if the server is LEADING but can no longer reach a quorum of followers.
    static bool lacksQuorum(const ElectionScene& scene, ServerKey key);
    // Formats server IDs as a list, such as "1, 2 and 3".
    static QString list(const std::set<Sid>& servers);
    // Lists the names of these servers in the same way.
    static QString list(const ElectionScene& scene, const std::set<ServerKey>& servers);
    // Formats a duration, such as "742.0 ms" or "12.345 s".
    static QString time(Duration since);
    // Formats a speed: "1:100" for slow motion, or "10:1" for faster than real time.
    static QString speed(double slowness);
};

// The categories of messages, by which the timeline can be filtered.
enum class MessageCategory { Votes, Epoch, Synchronisation, Transactions };
MessageCategory categoryOf(const zk::trace::Event& sending);

// The description of a message: a label with its name in the protocol, and a full text for tooltips.
struct MessageDescription {
    QString brief, whole;
};
MessageDescription describeMessage(const zk::trace::Event& sending);

} // namespace viv
