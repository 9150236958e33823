// FakeLab is a FakeEnsemble with a fault injector that only records the faults. Unlike a real injector, it
// responds on the calling thread.
#pragma once

#include "ensemble/fault_injector.h"
#include "tests/ui/support/fakes.h"

namespace viv::test {

class FakeLab : public FakeEnsemble, public zk::ensemble::FaultInjector {
  public:
    using FakeEnsemble::FakeEnsemble;

    zk::ensemble::EnsembleView view() const override {
        zk::ensemble::EnsembleView all = FakeEnsemble::view();
        all.faults = faults;
        all.hostExited = all.hostExited || hostExited;
        for (zk::ensemble::ServerView& server : all.servers)
            server.inferred = server.inferred || hostExited;
        return all;
    }
    FaultInjector* faultInjector() override { return this; }

    void sessions(std::function<void(zk::Result<std::vector<zk::ensemble::LabSession>>)> done) override {
        if (refusal.empty()) return done(open);
        done(zk::Error{zk::make_error_code(zk::Errc::Malformed), refusal});
    }
    void inject(zk::ensemble::Fault fault, Done done) override {
        if (fault.kind == zk::ensemble::FaultKind::Expire)
            std::erase_if(open, [&](const auto& each) { return each.id == fault.subject; });
        faults.set(fault);
        done(refusal);
    }
    void clear(Done done) override {
        faults = {};
        done({});
    }
    void requests(zk::ensemble::RequestCursor after,
                  std::function<void(zk::Result<zk::ensemble::LabRequests>)> done) override {
        if (refusal.empty()) return done(zk::ensemble::LabRequests{history.read(after), clients});
        done(zk::Error{zk::make_error_code(zk::Errc::Malformed), refusal});
    }
    void markConsoleSession(zk::SessionId) override {}

    bool hostExited = false;
    zk::ensemble::Faults faults;
    std::vector<zk::ensemble::LabSession> open;
    zk::ensemble::RequestLog history;
    std::vector<zk::ensemble::LabClient> clients;
    zk::Sentence refusal; // If set, listing and injecting fail with it.
};

} // namespace viv::test
