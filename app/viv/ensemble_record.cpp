#include "ensemble_record.h"

#include "commands.h"

#include "ensemble/mailbox.h"
#include "host/quit.h"
#include "local/lab.h"
#include "recording/file.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <iterator>

namespace zk::viv {

using recording::Recorded;

namespace {

constexpr std::chrono::milliseconds kLookEvery{50};

Instant now() {
    return Instant(std::chrono::steady_clock::now().time_since_epoch());
}

class Recorder : public ensemble::Observer {
  public:
    void event(const trace::Event& event) override { events_.put(event); }
    void changed() override {}
    std::vector<trace::Event> take() { return events_.take().values; }

  private:
    ensemble::Mailbox<trace::Event> events_{Recorded::kMostEvents};
};

// Links that have been cut or joined since somebody looked last: no server tells of them.
void noteLinks(Recorded& recorded, ensemble::Links& known, const ensemble::Links& cuts) {
    const Instant at = now();
    for (const auto& [from, to] : cuts)
        if (!known.contains({from, to})) recorded.links.push_back({at, from, to, true});
    for (const auto& [from, to] : known)
        if (!cuts.contains({from, to})) recorded.links.push_back({at, from, to, false});
    known = cuts;
}

} // namespace

int recordLab(const std::string& directory, const std::string& file, int seconds) {
    const auto attached = local::attachLab(directory);
    if (!attached) return fail(attached.error().message());
    ensemble::Ensemble& lab = **attached;
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });
    Recorder listener;
    auto listening = lab.subscribe(listener); // first, so that nothing is missed after the view
    Recorded recorded;
    recorded.start = recorded.end = now();
    const ensemble::EnsembleView view = lab.view();
    recorded.servers = view.servers;
    ensemble::Links known;
    noteLinks(recorded, known, view.cuts);
    // Whoever cannot write there learns of it before and not after.
    if (const auto saved = recording::save(recorded, file); !saved) return fail(saved.error().message());
    std::cout << "Recording " << recorded.servers.size() << " servers. Ctrl-C ends it.\n" << std::flush;

    const Instant until = seconds > 0 ? recorded.start + std::chrono::seconds(seconds) : kNever;
    bool isLast = false;
    while (!isLast && recorded.events.size() < Recorded::kMostEvents) {
        isLast = quit.wait(kLookEvery) || now() >= until;
        noteLinks(recorded, known, lab.view().cuts);
        std::ranges::move(listener.take(), std::back_inserter(recorded.events));
    }
    listening.reset();
    if (recorded.events.size() >= Recorded::kMostEvents) {
        recorded.events.resize(Recorded::kMostEvents);
        std::cerr << "A recording holds no more events than these: it ends here.\n";
    }
    // Each server tells by itself.
    std::ranges::stable_sort(recorded.events, {}, &trace::Event::at);
    std::erase_if(recorded.events, [&](const trace::Event& event) { return event.at < recorded.start; });
    recorded.end = recorded.events.empty() ? now() : std::max(now(), recorded.events.back().at);
    if (const auto saved = recording::save(recorded, file); !saved) return fail(saved.error().message());
    std::cout << recorded.events.size() << " events written to " << file << "\n";
    return 0;
}

} // namespace zk::viv
