// ValueSource keeps Recording::values() up to date. A simulation reports all of its writes. A lab reports no
// values, so only the znode that the classroom writes is known there. Use this class on the GUI thread only.
#pragma once

#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/replay/models/recording.h"

#include <QObject>
#include <QPointer>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace viv {

class ValueSource : public QObject {
  public:
    // The classroom writes increasing numbers to this znode.
    static constexpr const char* kPath = "/x";
    // Returns the number in a value of that znode, or nothing if it has other data. An empty value is 0.
    static std::optional<std::int64_t> numberIn(std::string_view value);

    // The recording must outlive this object, and must receive the ensemble's events before it does.
    ValueSource(LiveEnsemble& ensemble, Recording& recording);

    // Reads the writes of a simulation. They are recorded before any later call to it completes.
    void readSimulation();
    // Reads the znode of a lab, because other clients may have changed it.
    void readLab(Session& session);
    // Returns the value that a session should write, which is larger than `current` and all earlier ones.
    std::string nextValue(zk::SessionId session, std::int64_t current);

  private:
    void receiveEvents(const std::vector<zk::trace::Event>& events);
    void receiveRead(const zk::Result<zk::client::Data>& data);
    void add(const zk::ensemble::LoggedWrite& write);

    QPointer<LiveEnsemble> ensemble_;
    Recording& recording_;
    std::map<zk::SessionId, std::string> sent_; // The values of the writes that no server has logged yet.
    std::int64_t latest_ = 0;
    bool exists_ = false; // True if the latest read has found the znode.
};

} // namespace viv
