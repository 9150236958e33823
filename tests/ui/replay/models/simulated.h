// Records servers that run in virtual time and are driven by the commands of sim/script.h.
#pragma once

#include "ui/replay/models/recording.h"

#include "sim/script.h"

#include <gtest/gtest.h>

namespace viv::test {

class Simulated {
  public:
    static constexpr Duration kTick = std::chrono::milliseconds(400); // This equals WorldOptions::tick.

    // Starts the recording with all servers stopped, as the console does.
    explicit Simulated(int servers, int observers = 0) {
        play("servers " + std::to_string(servers) + " " + std::to_string(observers));
        std::vector<zk::ensemble::ServerView> views;
        for (int sid = 1; sid <= servers + observers; ++sid) {
            zk::ensemble::ServerView view;
            view.sid = sid;
            view.observer = sid > servers;
            view.silence = 5 * kTick;
            views.push_back(view);
        }
        recording.begin(views, {});
    }

    void play(const std::string& command) {
        const auto played = script_.play(command);
        ASSERT_TRUE(played) << played.error().message();
        recording.recordEvents(std::exchange(told_, {}));
    }
    void run(int ms) {
        play("run " + std::to_string(ms));
        now += std::chrono::milliseconds(ms);
        recording.extendTo(now);
    }
    // Adds the Crashed event that an ensemble would report. The simulated World does not report it.
    void crash(Sid sid) {
        play("crash " + std::to_string(sid));
        recording.recordEvents(
            {{now, {}, sid, zk::trace::StateChanged{zk::trace::ServerState::Crashed, {}, 0, {}}}});
    }

    static Instant at(double ms) { return Instant(Duration(std::int64_t(ms * 1e6))); }
    const ElectionScene& scene(double ms) const { return recording.sceneAt(at(ms)); }
    const SceneServer& server(Sid sid, double ms) const { return scene(ms).servers.at(sid); }

    Recording recording;
    Instant now{};

  private:
    std::vector<zk::trace::Event> told_;
    zk::sim::Script script_{[this](const zk::trace::Event& event) { told_.push_back(event); }};
};

} // namespace viv::test
