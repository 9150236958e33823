// The translatable texts that describe votes, predictions and protocol messages in the classroom.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/common/models/theme.h"

#include <QCoreApplication>
#include <QString>

namespace viv {

class ProtocolText {
    Q_DECLARE_TR_FUNCTIONS(ProtocolText)

  public:
    // Returns the name of a phase, such as "election".
    static QString of(Phase phase);
    // Returns the name of a state. A polled server that does not respond gets the name NO RESPONSE.
    static QString of(zk::trace::ServerState state, bool polled);
    // Returns the polled servers that do not respond.
    static std::set<Sid> unresponsive(const ElectionScene& scene);
    // Describes a vote: its candidate, with the candidate's epoch and zxid, and its round.
    static QString of(const zk::trace::Vote& vote);
    // The reason why a server changed its vote. All texts are empty if it has not changed it.
    struct Reason {
        QString brief{};    // An example is "larger zxid".
        QString compared{}; // Adds the numbers that decided, such as "larger zxid: 1·3 > 1·2".
        QString detail{};   // A second line can add, for example, "same epoch".
        QString sentence{}; // The whole reason.
    };
    static Reason reasonOf(const SceneServer& server);
    static QString whyChanged(const SceneServer& server) { return reasonOf(server).sentence; }
    // A prediction: a title such as "Prediction: server 3 will lead", and the reason.
    struct Caption {
        QString title, reason;
    };
    static Caption of(const Prediction& prediction, const ElectionScene& scene);
    // The candidate with the most votes. A follower counts only while it can reach its leader.
    struct Tally {
        Sid candidate = 0;
        std::set<Sid> votes{};
        bool elected = false; // The candidate is LEADING.
        bool even = false;    // There are several candidates, with one vote each.
    };
    static Tally tallyOf(const ElectionScene& scene);
    // Describes that tally, such as "2 votes for server 3".
    static QString tallyText(const ElectionScene& scene);
    // Returns true if the server is LEADING but can no longer reach a quorum of followers.
    static bool lacksQuorum(const ElectionScene& scene, Sid sid);
    // Formats server IDs as a list, such as "1, 2 and 3".
    static QString list(const std::set<Sid>& servers);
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
QColor colourOf(MessageCategory category, const Theme& theme);

} // namespace viv
