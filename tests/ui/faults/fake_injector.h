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
        if (fault.kind == zk::ensemble::FaultKind::Expire) {
            std::erase_if(open, [&](const auto& each) { return each.id == fault.subject; });
            if (const auto tracing = sink.lock())
                (*tracing)(zk::ensemble::TracedRequest::end(fault.subject, {}), 0);
        }
        faults.set(fault);
        done(refusal);
    }
    void clear(Done done) override {
        faults = {};
        done({});
    }
    zk::ensemble::Subscription trace(zk::SessionId, TraceSink request, Done started) override {
        auto held = std::make_shared<TraceSink>(std::move(request));
        sink = held;
        started(refusal);
        return held;
    }

    bool hostExited = false;
    zk::ensemble::Faults faults;
    std::vector<zk::ensemble::LabSession> open;
    zk::Sentence refusal;          // If set, listing, injecting and tracing fail with it.
    std::weak_ptr<TraceSink> sink; // This pointer expires when the trace ends.
};

} // namespace viv::test
