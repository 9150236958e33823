// The parts of a server in isolation, on an in-memory disk that the test drives.
#pragma once

#include "driver.h"
#include "server/history.h"
#include "server/proposer_state.h"

namespace zk::server::testing {

class Parts : public ::testing::Test {
  protected:
    explicit Parts(const std::function<void(config::ServerConfig&)>& adjust = {}) {
        config.dataDir = "/data";
        if (adjust) adjust(config);
        store = *storage::Store::open(disk, {config.dataDir, "", 64 * 1024, true, true});
        common = std::make_unique<Common>(config, 1, trace);
        common->setTime(Instant(std::chrono::seconds(1000)), {1'700'000'000'000});
        history = std::make_unique<TxnHistory>(*common, *recover(*store, config));
        proposer.emplace(history->tree(), common->config, common->now);
        proposer->sessions.open(kSession, 10000, common->now);
    }

    // Proposes the creation of a znode, as a standalone server does.
    Zxid propose(const std::string& path, Origin origin = {}) {
        const Zxid zxid = history->lastProposed().next();
        const std::string body = jute::encode(jute::CreateRequest{path, "", jute::openAcl(), 0});
        const std::vector<jute::Id> nobody;
        history->propose(zxid,
                         proposer->preparer.prepare({kSession, 1, OpCode::Create, body, &nobody, kOwnerSelf},
                                                    zxid, common->wall, common->now),
                         origin);
        return zxid;
    }
    // Performs all queued disk operations.
    void runDiskQueue() {
        while (common->store.ready()) {
            std::vector<StoreDuty> duties = common->store.take();
            ASSERT_TRUE(perform(*store, config, duties).result);
            common->store.stored(common->store.batch());
        }
    }

    static constexpr SessionId kSession = 7;
    config::ServerConfig config;
    storage::MemoryDisk disk;
    std::unique_ptr<storage::Store> store;
    Recorder trace;
    std::unique_ptr<Common> common;
    std::unique_ptr<TxnHistory> history;
    std::optional<ProposerState> proposer;
};

} // namespace zk::server::testing
