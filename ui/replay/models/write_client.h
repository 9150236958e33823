// WriteClient sends one real write through one server, on a session of its own, and records the outcome.
// It connects first and writes on request, so that the network can be partitioned in between. Use it on the
// GUI thread only.
#pragma once

#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/replay/models/recording.h"
#include "ui/replay/models/value_source.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace viv {

class WriteClient : public QObject {
    Q_OBJECT

  public:
    // Starts to connect to the server, which must be the only one in `options`. The write stores the next
    // number in ValueSource::kPath. All arguments that are not copied must outlive this object.
    WriteClient(LiveEnsemble& ensemble, zk::ensemble::Dialer& dialer, const zk::client::Options& options,
                Sid server, Recording& recording, ValueSource& values);

    // Makes the write create a sequential znode with this prefix instead. Call it before send().
    void setPath(const std::string& path) { path_ = path; }
    // Sends the write, or records that there is no session. Call it once, after prepared().
    void send();
    // Returns true until the write has been sent. Playback must not advance a simulation during that time.
    bool isPreparing() const { return state_ != State::Sent; }

  Q_SIGNALS:
    void prepared(); // The session is open, or could not be opened.
    void sent();
    void rejected(const QString& message);
    void finished(); // The outcome and the servers' events have been recorded.

  private:
    enum class State { Connecting, Prepared, Sent };

    void readValue();
    void endPreparation();
    void sendRequest();
    std::optional<std::int64_t> currentNumber() const;
    void whenIdle(std::function<void()> next);
    void takeResult(const zk::Result<void>& result, Instant at);

    LiveEnsemble& ensemble_;
    Recording& recording_;
    ValueSource& values_;
    LiveEnsemble::WriteTrace trace_; // A simulation needs none, because it reports all transactions.
    Session session_;
    Recording::Write write_;
    std::string path_ = ValueSource::kPath;
    std::optional<zk::client::Data> current_; // The znode before the write, if it exists.
    State state_ = State::Connecting;
};

} // namespace viv
