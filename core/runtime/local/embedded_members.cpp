// The EmbeddedEnsemble functions that add and remove servers, and that record a client's reconfiguration.
#include "local/embedded.h"

#include "base/error_message.h"
#include "lab/files.h"
#include "lab/member_list.h"
#include "lab/members.h"
#include "local/file_budget.h"
#include "local/reconfigurer.h"
#include "net/sockets.h"

#include <algorithm>

namespace zk::local {

using ensemble::MemberEdit;
using ensemble::ServerView;
using ensemble::Verb;

// Called on any thread when a server has changed.
void EmbeddedEnsemble::scheduleFollow() {
    if (followScheduled_.exchange(true)) return;
    changes_.post([this] {
        followScheduled_ = false;
        follow();
    });
}

// Updates the files and the view if a server has committed a newer member list than the files have.
void EmbeddedEnsemble::follow() {
    ServerView newest;
    for (const ServerView& server : view().servers)
        if (server.serving && ensemble::isAwake(server.state) && server.configVersion > newest.configVersion)
            newest = server;
    if (newest.configVersion == 0 || newest.configVersion == followedVersion_ || !checkDirectory()) return;
    const auto servers = lab::readLayout(*disk_, directory_);
    if (!servers) return;
    if (newest.configVersion > lab::membersOf(*servers).version) {
        const auto members = membersOnServer(*this, newest.sid);
        if (!members || !record(*members)) return; // The next change of any server causes another attempt.
    }
    followedVersion_ = newest.configVersion;
}

Result<void> EmbeddedEnsemble::record(const config::Members& members) {
    auto servers = lab::readLayout(*disk_, directory_);
    if (!servers) return servers.error();
    lab::assignMembers(*servers, members);
    auto saved = lab::saveLayout(*disk_, *servers);
    for (const lab::Server& server : *servers)
        if (const auto member = labMember(server.sid())) member->adoptMembers(members);
    take(*servers);
    return saved;
}

// Returns an error if the running servers could not commit the change.
Result<void> EmbeddedEnsemble::checkQuorum(const Servers& before, const Servers& after) const {
    std::set<Sid> serving = rollout_.serving();
    for (const config::Server& external : lab::externalMembers(before))
        serving.insert(external.sid); // Only the leader knows whether it runs.
    const Quorum now = lab::quorumOf(before), then = lab::quorumOf(after);
    if (!now.contains(serving))
        return makeError(
            Core::tr("Cannot add or remove a server while the lab has no quorum. Start more servers first."));
    for (const Sid sid : then.voters())
        if (!now.isVoter(sid)) serving.insert(sid); // The change starts it.
    if (then.contains(serving)) return {};
    return makeError(Core::tr("This change would leave the lab with no quorum. Start more servers first."));
}

// Changes the files of a lab whose servers are all stopped.
Result<void> EmbeddedEnsemble::rewrite(const Servers& before, Servers after) {
    if (lab::quorumOf(before).voters() != lab::quorumOf(after).voters())
        if (auto inSync = lab::checkInSync(*disk_, before, after); !inSync) return inSync;
    lab::overrideStoredMembers(*disk_, after);
    if (const auto saved = lab::saveLayout(*disk_, after); !saved) {
        (void)lab::saveLayout(*disk_, before);
        return saved.error();
    }
    take(after);
    return {};
}

Result<config::Members> EmbeddedEnsemble::reconfigure(const MemberEdit& edit) {
    const auto password = [this](Sid sid) {
        const auto member = labMember(sid);
        return member ? member->ownerPassword() : std::string();
    };
    return reconfigureLab(*this, rollout_, password, edit);
}

Result<void> EmbeddedEnsemble::add(bool observer) {
    follow();
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error();
    const std::size_t running = rollout_.running().size();
    if (const auto fits = checkFileBudget(before->size() + 1, running, makeMember_ && !memory_); !fits)
        return fits.error();

    const auto after =
        lab::withNewServer(directory_, *before, observer, std::bind_front(&HeldPorts::claim, ports_.get()));
    if (!after) return after.error();
    const lab::Server& added = after->back();
    if (running > 0 && !before->front().config.standalone()) {
        if (auto possible = checkQuorum(*before, *after); !possible) return possible;
        return join(*before, added);
    }

    // A standalone server does not run the quorum protocol, so it has to restart.
    if (auto awake = checkNonePaused(); !awake) return awake;
    auto rewritten = rollout_.whileStopped([&] { return rewrite(*before, *after); });
    if (!find(added.sid())) (void)removeFiles(added);
    if (!rewritten || running == 0) return rewritten;

    if (auto started = rollout_.act(Verb::Start, added.sid()); !started) {
        (void)rollout_.whileStopped([&] { return rewrite(*after, *before); });
        if (!find(added.sid())) (void)removeFiles(added);
        return started;
    }
    return rollout_.awaitServing(rollout_.running());
}

// Starts the new server as a non-member, and makes it a member once it has synchronised with the leader.
Result<void> EmbeddedEnsemble::join(const Servers& before, const lab::Server& added) {
    const Sid sid = added.sid();
    const auto undo = [&](const Error& error) {
        (void)discard(sid);
        (void)removeFiles(added);
        return error;
    };

    Servers joining = before;
    joining.push_back(added);
    lab::assignMembers(joining, lab::membersOf(before));
    if (const auto saved = lab::saveServer(*disk_, joining.back()); !saved) return undo(saved.error());
    take(joining);

    if (const auto started = rollout_.act(Verb::Start, sid); !started) return undo(started.error());
    if (const auto ready = rollout_.awaitServing({sid}); !ready) return undo(ready.error());
    const std::set<Sid> serving = rollout_.serving();
    if (!serving.contains(sid))
        return undo(makeError(Core::tr("Server %1 stopped before it could join the lab.", sid)));

    const auto members = reconfigure({MemberEdit::Kind::Add, added.config.servers.at(sid)});
    if (!members) // If the change may still take effect, the server must stay.
        return client::is(members.error(), jute::ErrorCode::ConnectionLoss) ? members.error()
                                                                            : undo(members.error());

    if (auto recorded = record(*members); !recorded) return recorded;
    return rollout_.awaitServing(serving, members->version);
}

Result<void> EmbeddedEnsemble::remove(Sid sid) {
    follow();
    const auto before = lab::readLayout(*disk_, directory_);
    if (!before) return before.error();
    const auto after = lab::withoutServer(*before, sid);
    if (!after) return after.error();

    const auto removed = std::ranges::find(*before, sid, &lab::Server::sid);
    if (rollout_.running().empty()) {
        if (auto rewritten = rewrite(*before, lab::standaloneIfSingle(*after)); !rewritten) return rewritten;
        return removed == before->end() ? Result<void>() : removeFiles(*removed);
    }

    if (removed != before->end() && !removed->isMember) return discard(sid);
    if (auto possible = checkQuorum(*before, *after); !possible) return possible;

    std::set<Sid> remaining = rollout_.serving();
    remaining.erase(sid);
    MemberEdit edit{MemberEdit::Kind::Remove};
    edit.server.sid = sid;
    const auto members = reconfigure(edit);
    if (!members) return members.error();
    if (auto recorded = record(*members); !recorded) return recorded;

    // Until the others know that the change is committed, an election may need this server's vote and data.
    if (auto ready = rollout_.awaitServing(remaining, members->version); !ready) return ready;
    return discard(sid);
}

// Stops a server that is not a member, and deletes its files.
Result<void> EmbeddedEnsemble::discard(Sid sid) {
    auto servers = lab::readLayout(*disk_, directory_);
    if (!servers) return servers.error();
    const auto found = std::ranges::find(*servers, sid, &lab::Server::sid);
    if (found == servers->end()) return {};
    const lab::Server discarded = *found;
    servers->erase(found);
    (void)rollout_.act(Verb::Stop, sid);
    take(*servers);
    return removeFiles(discarded);
}

Result<void> EmbeddedEnsemble::removeFiles(const lab::Server& server) const {
    if (!memory_) return lab::removeServerFiles(server.directory);
    host::VolatileDisk(*memory_).removeBelow(server.directory);
    return {};
}

} // namespace zk::local
