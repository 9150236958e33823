#include "viv/ensemble/ensemble_record.h"

#include "viv/commands.h"

#include "base/exit_status.h"
#include "base/path.h"
#include "ensemble/mailbox.h"
#include "ensemble/seats.h"
#include "host/quit.h"
#include "local/lab.h"
#include "recording/file.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <iterator>

namespace zk::viv {

using recording::Recorded;

namespace {

constexpr std::chrono::milliseconds kRecordPollInterval{50};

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

// Records the links that were cut or restored since the last call. Servers emit no events for these changes.
void noteLinks(Recorded& recorded, ensemble::Links& known, const ensemble::Links& cuts) {
    const Instant at = now();
    for (const auto& [from, to] : cuts)
        if (!known.contains({from, to})) recorded.links.push_back({at, from, to, true});
    for (const auto& [from, to] : known)
        if (!cuts.contains({from, to})) recorded.links.push_back({at, from, to, false});
    known = cuts;
}

// Records a change of the members. It is dated just after the previous check, because it must precede the
// events that it made possible.
void noteMembers(Recorded& recorded, recording::Members& known,
                 const std::vector<ensemble::ServerView>& servers) {
    recording::Members present{known.at + Duration(1), ensemble::seatsOf(servers)};
    if (!known.seats.empty() && present.seats != known.seats) recorded.members.push_back(present);
    known = {now(), std::move(present.seats)};
}

bool holdsOtherData(const std::string& file) {
    std::error_code missing;
    const auto bytes = std::filesystem::file_size(pathOf(file), missing);
    return !missing && bytes > 0 && !recording::open(file);
}

} // namespace

int recordLab(const std::string& directory, const std::string& file, int seconds) {
    if (holdsOtherData(file))
        return fail("\"" + file +
                    "\" exists and is not a recording, so it is not replaced. Specify another file.");

    const auto attached = local::attachLab(directory);
    if (!attached) return fail(attached.error().message());
    ensemble::Ensemble& lab = **attached;
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });
    Recorder listener;
    auto listening = lab.subscribe(listener); // Subscribe before taking the view, so that no event is missed.
    Recorded recorded;
    recorded.start = recorded.end = now();
    const ensemble::EnsembleView view = lab.view();
    recorded.servers = view.servers;
    ensemble::Links known;
    noteLinks(recorded, known, view.cuts);
    recording::Members members;
    noteMembers(recorded, members, view.servers);
    // Save once now, so that an unwritable path fails before the recording starts.
    if (const auto saved = recording::save(recorded, file); !saved) return fail(saved.error().message());
    std::cout << Core::tr("Recording the lab's events on %1 {server|servers}. Press Ctrl+C to stop.\n",
                          recorded.servers.size())
              << std::flush;

    const Instant until = seconds > 0 ? recorded.start + std::chrono::seconds(seconds) : kNever;
    bool isLast = false;
    while (!isLast && recorded.events.size() < Recorded::kMostEvents) {
        isLast = quit.wait(kRecordPollInterval) || now() >= until;
        const ensemble::EnsembleView present = lab.view();
        noteLinks(recorded, known, present.cuts);
        noteMembers(recorded, members, present.servers);
        std::ranges::move(listener.take(), std::back_inserter(recorded.events));
    }
    listening.reset();
    const bool isTruncated = recorded.events.size() >= Recorded::kMostEvents;
    if (isTruncated) {
        recorded.events.resize(Recorded::kMostEvents);
        std::cerr << "Recording stopped because it reached the maximum number of events.\n";
    }
    // Servers report independently, so their events can arrive out of order.
    std::ranges::stable_sort(recorded.events, {}, &trace::Event::at);
    std::erase_if(recorded.events, [&](const trace::Event& event) { return event.at < recorded.start; });
    recorded.end = recorded.events.empty() ? now() : std::max(now(), recorded.events.back().at);
    if (const auto saved = recording::save(recorded, file); !saved) return fail(saved.error().message());
    std::cout << Core::tr("Saved the recording to %1 (%2 {event|events})\n", file, recorded.events.size());
    return isTruncated ? kStatusFailed : kStatusOk;
}

} // namespace zk::viv
