// What the theatre says: the protocol's own terms in whole sentences, each of which can be translated.
#pragma once

#include "ui/classroom/models/recording.h"
#include "ui/common/models/theme.h"

#include <QCoreApplication>
#include <QString>

namespace viv {

class Words {
    Q_DECLARE_TR_FUNCTIONS(Words)

  public:
    // "election"
    static QString of(Phase phase);
    // "2 beats 1: same epoch, same zxid, larger id"; empty where the server has not changed its vote.
    static QString whyChanged(const SceneServer& server);
    // "3 will lead", and in a sentence or two why.
    struct Told {
        QString title, reason;
    };
    static Told of(const Prediction& prediction, const ElectionScene& scene);
    // "2 votes for 3", of who has most; "2 needed" where nobody votes.
    static QString front(const ElectionScene& scene);
    // Several have a vote, and nobody more than one.
    static bool isEven(const ElectionScene& scene);
    // "1, 2"
    static QString list(const std::set<Sid>& servers);
    // "0.742 s"
    static QString time(Duration since);
    // "1:100", or "10:1" where the picture is quicker.
    static QString speed(double slowness);
};

// What messages are about: what they can be chosen by.
enum class Matter { Votes, Epoch, Synchronisation, Transactions };
Matter matterOf(const zk::trace::Event& sending);

// What a message says: in few letters for its envelope, and whole for somebody who asks.
struct Letter {
    QString brief, whole;
};
Letter letterOf(const zk::trace::Event& sending);
QColor colourOf(Matter matter, const Theme& theme);

} // namespace viv
