// Membership is this server's view of the ensemble's members.
//
// It starts with the servers in zoo.cfg. A leader changes the members with a reconfig transaction or, if only
// the version increases, in the NEWLEADER packet. Between logging a change and learning that it is committed,
// both member lists apply. A quorum then needs a majority of each, so that no leader can be elected by one
// list alone. A change is pending only as long as its transaction is part of this server's history.
//
// At startup, a newer member list in the data overrides zoo.cfg, unless the data belongs to another ensemble
// (for example, it is a copy). Texts have the format of config::quorumText(). The version of a list is the
// zxid of its transaction.
#pragma once

#include "server/recovery.h"

#include <utility>

namespace zk::server {

class Membership {
  public:
    explicit Membership(const config::ServerConfig& config); // `config` must outlive this object.

    const config::Members& agreed() const { return agreed_; }
    bool isChanging() const { return proposed_.has_value(); }
    const config::Members& newest() const { return proposed_ ? *proposed_ : agreed_; }
    // Returns the newest list in a history that ends with this zxid.
    const config::Members& at(Zxid zxid) const;
    const Quorum& quorum() const { return quorum_; }
    // Returns this server's entry in the last committed list that had one. Its client address is the one that
    // the server should listen on, or nothing if the server has no port for unencrypted clients.
    const config::Server& own() const { return own_; }
    // Returns true if this server, with a log that ends at this zxid, connects as an observer. A server that
    // is not a member connects as a follower, so that it can acknowledge the change that adds it.
    bool observes(Zxid lastLogged) const;
    // Returns the members of both lists, with their committed addresses. A voter of either is a participant.
    std::map<Sid, config::Server> everyone() const;
    // Returns the election addresses in the pending list that differ from the committed ones.
    std::map<Sid, config::Endpoint> pendingElectionAddresses() const;

    // Records a change that may not be committed yet. It follows a log that ends at `lastLogged`. An earlier
    // change in that log is committed, because a leader proposes only one at a time.
    void propose(config::Members members, Zxid lastLogged);
    // Like propose(), for the list in NEWLEADER. It also drops a change that the leader does not have.
    void adoptFromLeader(config::Members members, Zxid lastLogged);
    // Called when a snapshot replaces the history. `text` is the snapshot's list, which may be uncommitted.
    void adoptFromSnapshot(std::string_view text);
    // Drops the pending change if its transaction is not in a log that ends at this zxid.
    void dropBeyond(Zxid lastLogged);
    // Records a committed change. Ignores older versions.
    void agree(config::Members members);
    // Commits the pending change if its version is at most `zxid`.
    void agreeUpTo(Zxid zxid);
    // Restores the state after startup or log truncation.
    void recover(const Recovered& recovered);

    // Returns the text for this server's votes: the committed list, preceded by the pending one as comments,
    // which Apache ignores.
    std::string voteText() const;
    // Notes the pending list in the text of a committed voter's vote, if it has voters that are unknown here.
    // The sender needs a majority of that list, and may vote for one of those voters. Without the list, this
    // server could neither support nor reach such a candidate, and the election would never end. A reported
    // list is used only to elect and reach a leader. It is never saved or committed.
    void noteReported(Sid from, std::string_view text);
    void forgetReported();
    void forgetReportedBy(Sid sid) {
        if (sid == reporter_) forgetReported();
    }
    // Returns quorum(), combined with the quorum of a reported list.
    Quorum electionQuorum() const { return reported_ ? Quorum(quorum_, reported_->quorum()) : quorum_; }

    // Returns true if either list has changed since the last call.
    bool takeChanged() { return std::exchange(changed_, false); }
    // Returns the lists if they have changed since the last call, or else null.
    std::shared_ptr<const SavedMembers> takeUnsaved() { return unsaved_ ? save() : nullptr; }
    // Returns a warning with the lines that zoo.cfg should contain, if the server does not update that file
    // itself. Each version is reported once.
    Sentence takeOutdatedConfigWarning();

    // Returns true if the list describes our ensemble, that is, if any server has the address that we know.
    bool isOurs(const config::Members& members) const;

  private:
    void setProposed(std::optional<config::Members> members);
    void update();
    std::shared_ptr<const SavedMembers> save();

    const config::ServerConfig& config_;
    config::Members agreed_;
    std::optional<config::Members> proposed_, reported_;
    Sid reporter_ = 0;
    config::Server own_;
    Quorum quorum_;
    bool changed_ = false, unsaved_ = false;
    std::uint64_t reportedVersion_ = 0;
};

} // namespace zk::server
