#include "ui/diagram/models/classroom_tooltips.h"

namespace viv {

using zk::trace::ServerState;

QString ClassroomTooltips::of(ServerState state) {
    switch (state) {
    case ServerState::Looking:
        return tr("This server has no leader and is sending its vote to the other servers. It does not serve "
                  "clients until a majority agrees on a leader.");
    case ServerState::Following:
        return tr("This follower logs and acknowledges the writes that the leader proposes. It serves reads "
                  "itself and forwards writes to the leader.");
    case ServerState::Leading:
        return tr("The leader assigns a zxid to each write and commits the write once a majority has it on "
                  "disk. It remains the leader as long as a majority follows it.");
    case ServerState::Observing:
        return tr("This observer receives committed writes and serves reads. Observers do not vote in "
                  "elections or on writes, so adding them does not slow down the ensemble.");
    case ServerState::Stopped:
        return tr("This server shut down cleanly, and every write that it accepted is on its disk. It cannot "
                  "vote until it restarts.");
    case ServerState::Crashed:
        return tr("This server was killed, and any data that had not reached its disk is lost. It cannot "
                  "vote until it restarts.");
    case ServerState::Standalone:
        return tr("This server is standalone and not part of an ensemble. It commits a write as soon as the "
                  "write is on its disk.");
    case ServerState::Paused:
        return tr("This server's process is frozen, as in a long garbage collection pause. The other servers "
                  "notice only after a timeout.");
    }
    return {};
}

QString ClassroomTooltips::of(Phase phase) {
    switch (phase) {
    case Phase::Down: break;
    case Phase::Election:
        return tr("Election: the servers vote for the candidate with the most recent data. The election ends "
                  "when a majority votes for the same server.");
    case Phase::Discovery:
        return tr("Discovery: the new leader collects the epochs of a majority of the servers and proposes a "
                  "larger epoch. Servers that accept it reject proposals from earlier leaders.");
    case Phase::Synchronisation:
        return tr(
            "Synchronisation: each follower receives the transactions that it is missing and discards any "
            "that the leader does not have. Afterwards, all followers have the same history as the leader.");
    case Phase::Broadcast:
        return tr("Broadcast: the ensemble serves clients. The leader proposes each write and commits it "
                  "once a majority has acknowledged it.");
    }
    return {};
}

QString ClassroomTooltips::of(MessageCategory category) {
    switch (category) {
    case MessageCategory::Votes:
        return tr("A vote names the sender's candidate for leader, with that candidate's epoch and zxid. The "
                  "receiver adopts the vote if it is better than its own, and otherwise replies with its own "
                  "vote.");
    case MessageCategory::Epoch:
        return tr("This message is part of agreeing on a new epoch. The epoch starts once a majority has "
                  "accepted it.");
    case MessageCategory::Synchronisation:
        return tr("This message is part of synchronising a follower with the leader. Once the follower is "
                  "synchronised, it serves clients.");
    case MessageCategory::Transactions:
        return tr("This message is part of a write. The leader proposes the write, a majority acknowledges "
                  "it, and the leader commits it.");
    }
    return {};
}

QString ClassroomTooltips::of(InDiagram thing) {
    switch (thing) {
    case InDiagram::LastWait:
        return tr("Final wait: a majority agrees with this server's vote. The server waits up to 200 ms for "
                  "a better vote and then ends the election.");
    case InDiagram::SyncTimeout:
        return tr("This server has lost contact with its leader or, if it is the leader, with the majority. "
                  "When the countdown ring runs out (syncLimit), the server starts a new election.");
    case InDiagram::Session:
        return tr("Unless the disconnected client reconnects before the small ring runs out, its session "
                  "expires and its ephemeral znodes are deleted.");
    case InDiagram::Link: return tr("This is the network link between two servers.");
    case InDiagram::CutLink:
        return tr("This link is cut, so its messages are lost. If it has an arrowhead, messages in that "
                  "direction still arrive.");
    case InDiagram::LostMessage:
        return tr("This message was lost because the link is cut or the receiver is down. Votes are resent. "
                  "A server that is waiting for any other message eventually times out.");
    case InDiagram::Majority:
        return tr("A quorum is a majority of the voting servers. Any two quorums share a server, so an epoch "
                  "never has two leaders.");
    case InDiagram::Time:
        return tr("This is the playback speed. At 1:100, 10 ms in the ensemble takes one second on screen.");
    case InDiagram::Inferred:
        return tr("The console can only poll the status of these servers. "
                  "A server that does not respond may be down "
                  "or unreachable.");
    }
    return {};
}

QString ClassroomTooltips::of(InVotes thing) {
    switch (thing) {
    case InVotes::Voter:
        return tr(
            "This column shows each server and its state. Every server has one vote, except observers.");
    case InVotes::For:
        return tr(
            "During an election, this is the candidate that the server votes for. An arrow leads from its "
            "previous candidate to the current one. After the election, this is the server's role.");
    case InVotes::Zxid:
        return tr("This is the last zxid in the server's own log. 1·2 is the second transaction of epoch 1. "
                  "If two candidates have the same epoch, the one with the larger zxid wins.");
    case InVotes::Epoch:
        return tr("This is the server's own current epoch, which increases with each new leader. It can be "
                  "larger than the epoch in its last zxid. The candidate with the larger epoch wins, "
                  "regardless of its zxid.");
    case InVotes::Reason:
        return tr("This is why the server last changed its vote. It compares the candidates' epochs, then "
                  "their zxids, then their IDs. The numbers are those at the time of the vote.");
    case InVotes::Round:
        return tr("This is the election round (logical clock) in which the server cast its vote. Votes from "
                  "an earlier round are ignored.");
    case InVotes::Weight:
        return tr("This ensemble uses groups and weighted votes, and ×2 is a weight of 2. A quorum needs "
                  "more than half of the weight "
                  "in more than half of the groups.");
    case InVotes::Tally:
        return tr("The bar shows the votes for the top candidate. When the votes reach the mark, the "
                  "candidate has a quorum and can become the leader.");
    }
    return {};
}

} // namespace viv
