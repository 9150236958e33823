// The translatable texts that describe votes, predictions and protocol messages in the classroom.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/common/models/theme.h"

#include <QCoreApplication>
#include <QString>

namespace viv {

class Words {
    Q_DECLARE_TR_FUNCTIONS(Words)

  public:
    // Returns the name of a phase, such as "election".
    static QString of(Phase phase);
    // Returns the reason why the server changed its vote, or an empty string if it has not changed it.
    static QString whyChanged(const SceneServer& server);
    // A prediction: a title such as "Server 3 will lead", and the reason.
    struct Told {
        QString title, reason;
    };
    static Told of(const Prediction& prediction, const ElectionScene& scene);
    // Describes the leading candidate ("2 votes for server 3"), or the quorum if there are no votes.
    static QString front(const ElectionScene& scene);
    // Returns true if several servers have voted and no candidate has more than one vote.
    static bool isEven(const ElectionScene& scene);
    // Formats server IDs as a list, such as "1, 2".
    static QString list(const std::set<Sid>& servers);
    // Formats a duration, such as "742.0 ms" or "12.345 s".
    static QString time(Duration since);
    // Formats a speed: "1:100" for slow motion, or "10:1" for faster than real time.
    static QString speed(double slowness);
};

// The categories of messages, by which the timeline can be filtered.
enum class Matter { Votes, Epoch, Synchronisation, Transactions };
Matter matterOf(const zk::trace::Event& sending);

// The description of a message: a short label for its envelope, and a full text for tooltips.
struct Letter {
    QString brief, whole;
};
Letter letterOf(const zk::trace::Event& sending);
QColor colourOf(Matter matter, const Theme& theme);

} // namespace viv
