#include "ui/classroom/views/meanings.h"

namespace viv {

using zk::trace::ServerState;

QString Meanings::of(ServerState state) {
    switch (state) {
    case ServerState::Looking:
        return tr("It knows no leader, and tells the others whom it votes for. Until a majority has the same "
                  "vote, it serves no client.");
    case ServerState::Following:
        return tr(
            "It has a leader, whose writes it logs and acknowledges. It answers reads itself, and hands "
            "writes on.");
    case ServerState::Leading:
        return tr(
            "It gives each write its number, and commits it once a majority has it on disk. It leads for "
            "as long as a majority follows.");
    case ServerState::Observing:
        return tr("It is told what is committed, and answers reads. It votes neither for a leader nor for a "
                  "write, so that more of them slow nobody down.");
    case ServerState::Stopped:
        return tr(
            "Its process has ended in order, and all that it accepted is on its disk. It has no vote until "
            "it starts again.");
    case ServerState::Crashed:
        return tr("Its process was killed, and what was not yet on its disk is lost. It has no vote until it "
                  "starts again.");
    case ServerState::Standalone:
        return tr("It stands alone, without an ensemble. A write is committed once it is on its disk.");
    case ServerState::Paused:
        return tr(
            "Its process is there and does nothing, as in a long garbage collection. The others miss it "
            "when it has been silent for too long.");
    }
    return {};
}

QString Meanings::of(Phase phase) {
    switch (phase) {
    case Phase::Down: break;
    case Phase::Election:
        return tr(
            "Election: the servers look for the one that knows most. It ends when a majority has the same "
            "vote.");
    case Phase::Discovery:
        return tr(
            "Discovery: the new leader asks a majority which epochs they know, and offers a larger one. "
            "From then on nobody takes anything from a former leader.");
    case Phase::Synchronisation:
        return tr(
            "Synchronisation: each follower gets what it lacks, and cuts off what only it has. Then all "
            "have the history of the leader.");
    case Phase::Broadcast:
        return tr(
            "Broadcast: the ensemble serves clients. Each write is proposed, acknowledged by a majority, "
            "and committed.");
    }
    return {};
}

QString Meanings::of(Matter matter) {
    switch (matter) {
    case Matter::Votes:
        return tr("A vote: whom the sender wants to lead, and what speaks for that one. Who knows a better "
                  "candidate answers with it; who does not takes this one.");
    case Matter::Epoch: return tr("A message about the new epoch. It begins once a majority has taken it.");
    case Matter::Synchronisation:
        return tr(
            "A message that brings a follower to the history of its leader. After it the follower serves "
            "clients.");
    case Matter::Transactions:
        return tr(
            "A message about a write. The leader proposes it, a majority acknowledges it, and the leader "
            "commits it.");
    }
    return {};
}

QString Meanings::of(OnStage thing) {
    switch (thing) {
    case OnStage::LastWait:
        return tr(
            "The last wait: a majority has its vote. It waits for a better one, 200 ms at most, then the "
            "election is decided.");
    case OnStage::Patience:
        return tr("It hears nothing of its leader, or a leader of its majority. When this ring has run down "
                  "(syncLimit), it gives up and looks for a leader.");
    case OnStage::Session:
        return tr(
            "A client has lost this server. Its session, with the ephemeral znodes, ends when this ring has "
            "run down, unless it finds another server before.");
    case OnStage::Link:
        return tr("The link between two servers: each hears the other. Draw a line across it to cut it.");
    case OnStage::CutLink:
        return tr(
            "This link is cut: a server beside a cross hears nothing of the other. Draw a line across it to "
            "join it again.");
    case OnStage::LostMessage:
        return tr(
            "A message that nobody received: the link is cut, or the other is down. Votes are sent again; "
            "whoever waits for anything else gives up after a while.");
    case OnStage::Majority:
        return tr(
            "How many servers run, and how many votes the first candidate has. The mark is the majority: two "
            "of them always share a server, so there are never two leaders in one epoch.");
    case OnStage::Time:
        return tr("How the time of this picture runs. 1:100 shows a hundredth of a second for a whole one.");
    case OnStage::Inferred:
        return tr("Drawn dashed: these servers are only asked how they stand, and are numbered as the "
                  "connection lists them. One that does not answer may be down, or out of reach.");
    }
    return {};
}

QString Meanings::of(OfZnodes thing) {
    switch (thing) {
    case OfZnodes::Znode:
        return tr("A znode that the lesson's clients have made, with its value. It stands here once a "
                  "majority has committed it.");
    case OfZnodes::Ephemeral:
        return tr("An ephemeral znode: it belongs to the session of this client. When that ends, it goes.");
    case OfZnodes::Watch:
        return tr("These clients have left a watch here. They are told of the next change, and then it is "
                  "used up.");
    }
    return {};
}

QString Meanings::of(OfVotes thing) {
    switch (thing) {
    case OfVotes::Voter:
        return tr("The server that votes, and its state. Servers have one vote each; an observer has none.");
    case OfVotes::For:
        return tr(
            "Whom it votes for, and whom it voted for before. First each votes for itself, and then for "
            "the best candidate that it has heard of.");
    case OfVotes::Zxid:
        return tr(
            "The last transaction in its log: the epoch, and its number within that. With the same epoch "
            "the larger zxid wins an election, since it knows more.");
    case OfVotes::Epoch:
        return tr(
            "The epoch of the candidate: the number of the last leader that it has followed. The larger one "
            "wins, whatever the zxid.");
    case OfVotes::Round:
        return tr(
            "The election in which the vote was cast, as this server counts them (the logical clock). A vote "
            "of a former round does not count.");
    case OfVotes::Weight:
        return tr(
            "Here servers vote in groups, and a vote may weigh more than another. A majority is more than "
            "half of the weight in more than half of the groups.");
    case OfVotes::Tally:
        return tr(
            "The votes for the first candidate, against what is needed. Behind the mark it is a majority, "
            "and it can lead.");
    case OfVotes::Prediction:
        return tr(
            "Who will lead, from what each server has and who hears whom. Afterwards it says whether it came "
            "so and, if not, why.");
    }
    return {};
}

QString Meanings::of(InHistory thing) {
    switch (thing) {
    case InHistory::Life:
        return tr(
            "The life of one server, from left to right, in the colour of its state. Where it is dotted the "
            "server is down.");
    case InHistory::Silence:
        return tr("Nothing happened here for a while. This time is drawn shorter than it was.");
    case InHistory::NewEpoch:
        return tr("A leader begins to serve in a new epoch. Every zxid from here on begins with its number.");
    case InHistory::Cut:
        return tr(
            "A link is cut here, or joined again. The half line stands at the server that hears nothing from "
            "then on.");
    case InHistory::Moment: return tr("The moment that is shown. Click anywhere to go to another one.");
    }
    return {};
}

} // namespace viv
