// The follower and observer roles: the link to the leader and its packets.
#include "server/role.h"

namespace zk::server {

namespace {

// A leader may finish the election after its followers, and an Apache leader only starts listening then.
constexpr Duration kDialDelay = std::chrono::milliseconds(20),
                   kDialPatience = std::chrono::milliseconds(1200);
// Back-off after failed attempts to follow: kRetryDelay for each after the first, at most kRetryLimit.
constexpr Duration kRetryDelay = std::chrono::milliseconds(50), kRetryLimit = std::chrono::seconds(1);

} // namespace

Following::Following(const zab::LearnerOptions& options, Zxid lastLogged, const History& history,
                     Common& common)
    : leader(options.leader), observes(options.observer), sink(treeOptions(common.config)),
      learner(common.now, options, lastLogged, history.currentEpoch(), history.acceptedEpoch(), sink,
              common.tracer),
      since(common.now) {}

Origin Following::takeOrigin(const jute::TxnHeader& header) {
    const auto place = writes.find(header.clientId);
    if (place == writes.end() || place->second.front().cxid != header.cxid) return {};
    const Origin origin = place->second.front().origin;
    place->second.pop_front();
    if (place->second.empty()) writes.erase(place);
    return origin;
}

void Role::follow(const election::Decision& decision) {
    ++term_;
    endReadOnly();
    hangUpAll();
    reportState(decision.state);
    const config::ServerConfig& config = common_.config;
    zab::LearnerOptions options;
    options.self = common_.sid;
    options.leader = decision.vote.leader;
    options.observer = !common_.members.votes();
    options.configVersion = static_cast<std::int64_t>(common_.members.agreed().version);
    options.tick = config.tickTime;
    options.initLimit = config.initLimit;
    options.syncLimit = config.syncLimit;
    options.packetDataLimit = packetDataLimit();
    // After a failed truncation, this server needs a snapshot. A Vivarium leader sends one if the offer is
    // withdrawn, and labels it so that it safely replaces the log. An Apache leader repeats the TRUNC, and
    // sends a snapshot only if this server then reports an empty log.
    options.offersTruncation = config.offersTruncation && failedTruncations_ == 0;
    const Zxid reported = failedTruncations_ > 1 ? Zxid() : history_.lastLogged();
    Following& following = state_.emplace<Following>(options, reported, history_, common_);
    const int limit = config.connectToLearnerMasterLimit;
    following.dialAt = common_.now;
    if (failedFollows_ > 1) following.dialAt += std::min(kRetryDelay * (failedFollows_ - 1), kRetryLimit);
    following.dialUntil =
        following.dialAt +
        std::min<Duration>(kDialPatience, config.tickTime * (limit > 0 ? limit : config.initLimit));
    if (following.dialAt == common_.now) dial();
}

void Role::dial() {
    Following& following = *as<Following>();
    following.dialAt = kNever;
    following.link = ++lastLink_;
    following.linkUp = false;
    links_[following.link];
    common_.ready.dial.push_back({following.link, following.leader});
}

void Role::quorumConnected(LinkId link) {
    auto* const following = as<Following>();
    if (following == nullptr || link != following->link) return;
    following->linkUp = true;
    following->learner.connected(common_.now);
}

void Role::quorumClosed(LinkId link, const Sentence& why) {
    if (links_.erase(link) == 0) return;
    if (auto* const leading = as<Leading>()) leading->leader.closed(common_.now, link);
    auto* const following = as<Following>();
    if (following == nullptr || link != following->link) return;
    const Instant again = common_.now + kDialDelay;
    if (!following->linkUp && again < following->dialUntil)
        following->dialAt = again;
    else
        following->learner.closed(common_.now, why);
}

bool Role::pumpLearner() {
    Following& following = *as<Following>();
    zab::LearnerReady ready = following.learner.take();
    common_.ready.wakeAt = std::min(common_.ready.wakeAt, ready.wakeAt);
    for (zab::Persist& duty : ready.persist) {
        const auto* const append = std::get_if<zab::Append>(&duty);
        if (append != nullptr && !history_.keep(append->entry)) {
            lookForLeader(Core::tr("cannot decode transaction %1 from the leader", hex(append->entry.zxid)));
            return true;
        }
        persist(duty);
    }
    if (!ready.sendNow.empty()) send(following.link, std::move(ready.sendNow));
    if (!ready.sendAfterSync.empty()) {
        common_.store.after(
            [this, term = term_, link = following.link, output = std::move(ready.sendAfterSync)]() mutable {
                if (term == term_) send(link, std::move(output));
            });
    }
    if (ready.agreedEpoch) {
        if (const auto proposed = common_.members.propose(ready.members); !proposed)
            common_.tracer.log(trace::Severity::Warning, proposed.error().sentence());
    }
    commitAndSync(ready.committed, ready.syncs);
    if (ready.established) {
        election_->epochAgreed(history_.currentEpoch());
        if (common_.members.agreeUpTo(std::max(history_.lastProcessed(), Zxid(history_.currentEpoch(), 0))))
            history_.writeMembers();
        following.serves = true;
        serve();
    }
    for (const jute::RevalidateReply& reply : ready.revalidated)
        if (const auto asked = following.revalidating.extract(reply.session); !asked.empty())
            clients_.opened(asked.mapped(), reply.valid);
    if (!ready.failed.empty()) {
        lookForLeader(std::move(ready.failed));
        if (ready.successor && !truncating_) election_->appoint(*ready.successor);
        return true;
    }
    return !ready.persist.empty() || !ready.committed.empty() || ready.established || ready.agreedEpoch;
}

} // namespace zk::server
