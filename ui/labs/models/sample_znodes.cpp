#include "ui/labs/models/sample_znodes.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"

namespace viv {

using zk::client::CreateOp;
using zk::client::Op;
using zk::jute::CreateMode;

std::vector<Op> sampleZnodes() {
    std::vector<Op> all;
    const auto add = [&all](const char* path, const char* value = "",
                            CreateMode mode = CreateMode::Persistent) {
        all.push_back(CreateOp{path, std::string(value), zk::jute::openAcl(), mode});
    };

    add("/shop");
    add("/shop/config");
    add("/shop/config/database", "{\n  \"host\": \"db.shop.example\",\n  \"port\": 5432,\n  \"pool\": { "
                                 "\"min\": 2, \"max\": 16 }\n}\n");
    add("/shop/config/features", "new-checkout=on\nrecommendations=off\n");
    add("/shop/config/shipping", "free_above: 50\ncountries:\n  - DE\n  - FR\n  - PL\n");

    add("/shop/services");
    for (const char* service : {"/shop/services/cart", "/shop/services/payment"}) {
        add(service);
        for (const char* instance : {"/10.0.0.11:8080", "/10.0.0.12:8080"})
            add((std::string(service) + instance).c_str(), "{ \"version\": \"1.4.2\" }",
                CreateMode::Ephemeral);
    }

    add("/shop/locks");
    add("/shop/locks/nightly-report");
    for (const char* holder : {"10.0.0.11", "10.0.0.12"}) // The first client holds the lock; the other waits.
        add("/shop/locks/nightly-report/lock-", holder, CreateMode::EphemeralSequential);

    add("/shop/orders");
    for (const char* order : {"{ \"item\": \"teapot\", \"count\": 1 }", "{ \"item\": \"cup\", \"count\": 6 }",
                              "{ \"item\": \"saucer\", \"count\": 6 }"})
        add("/shop/orders/order-", order, CreateMode::PersistentSequential);
    return all;
}

void addSampleZnodes(Session& session, QObject* receiver, std::function<void(const zk::Result<void>&)> done) {
    using Outcomes = std::vector<zk::client::OpOutcome>;
    const auto answered = guarded(receiver, [done = std::move(done)](const zk::Result<Outcomes>& outcomes) {
        if (!outcomes) return done(outcomes.error());
        for (const auto& each : *outcomes)
            if (each.err == zk::jute::ErrorCode::NodeExists)
                return done(translatedError(
                    Session::tr("No sample znodes were added, because /shop already exists.")));
        done({});
    });
    session.write([answered](zk::client::Client& client) { client.multi(sampleZnodes(), answered); });
}

} // namespace viv
