#include "ensemble/availability.h"

#include "ensemble/election_scene.h"

namespace zk::ensemble {
namespace {

// A deposed leader can still be LEADING, but its epoch is older.
const ServerView* latestServingLeader(const std::vector<ServerView>& servers) {
    const ServerView* found = nullptr;
    for (const ServerView& server : servers) {
        const bool leads = server.state == ServerState::Leading || server.state == ServerState::Standalone;
        if (leads && (server.serving || server.inferred) && (found == nullptr || server.epoch > found->epoch))
            found = &server;
    }
    return found;
}

// A follower that does not serve yet may have elected another leader. An epoch of 0 is unknown.
bool followsInEpoch(const ServerView& server, std::int64_t epoch) {
    return server.serving && (server.epoch == epoch || server.epoch == 0 || epoch == 0);
}

} // namespace

Availability availabilityOf(const std::vector<ServerView>& servers, const Links& cuts) {
    const ServerView* const leader = latestServingLeader(servers);
    ElectionScene scene;
    std::set<Sid> electing;
    for (const ServerView& server : servers) {
        scene.setSeat(server.sid, server);
        SceneServer& seated = scene.servers.at(server.sid);
        seated.state = server.state;
        seated.epoch = server.epoch;
        seated.zxid = server.zxid;
        if (leader != nullptr && server.inferred && !isAwake(server.state))
            seated.state = ServerState::Following;
        else if (server.state == ServerState::Leading && &server != leader)
            seated.state = ServerState::Looking;
        if (leader != nullptr && seated.state == ServerState::Following &&
            (server.inferred || followsInEpoch(server, leader->epoch)))
            seated.vote = trace::Vote{leader->sid, {}};
        if (isAwake(server.state) && !server.serving) electing.insert(server.sid);
    }
    for (const Link& link : cuts)
        scene.cuts.emplace(link.from, link.to);

    using enum Availability::Kind;
    const Prediction prediction = scene.predict();
    if (prediction.kind == Prediction::Kind::TooFew) return {TooFew};
    if (prediction.kind == Prediction::Kind::Partitioned) return {Partitioned};
    if (prediction.kind == Prediction::Kind::HasLeader && leader != nullptr) return {Serving, leader->sid};
    return {scene.isMajority(electing) ? Electing : Waiting};
}

} // namespace zk::ensemble
