#include "ui/replay/models/value_source.h"

#include "ui/bridge/guarded.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <utility>

namespace viv {

using zk::ensemble::LoggedWrite;

std::optional<std::int64_t> ValueSource::numberIn(std::string_view value) {
    constexpr std::size_t kMaxDigits = 9;
    if (value.size() > kMaxDigits || value.find_first_not_of("0123456789") != std::string_view::npos)
        return {};

    std::int64_t number = 0;
    std::from_chars(value.data(), value.data() + value.size(), number);
    return number;
}

ValueSource::ValueSource(LiveEnsemble& ensemble, Recording& recording)
    : ensemble_(&ensemble), recording_(recording) {
    recording_.setValues({.areComplete = ensemble.isSimulated()});
    connect(&ensemble, &LiveEnsemble::told, this, &ValueSource::receiveEvents);
}

void ValueSource::readSimulation() {
    if (!ensemble_) return;
    ensemble_->readWrites([this, alive = QPointer(this)](std::vector<LoggedWrite> writes) {
        if (alive) recording_.setValues({std::move(writes), true});
    });
}

void ValueSource::readLab(Session& session) {
    if (!session.connected()) return;
    const auto done = guarded(this, [this](const zk::Result<zk::client::Data>& data) { receiveRead(data); });
    session.use([done](zk::client::Client& client) { client.getData(kPath, nullptr, done); });
}

std::string ValueSource::nextValue(zk::SessionId session, std::int64_t current) {
    for (const LoggedWrite& write : recording_.values().writes)
        if (write.path == kPath) current = std::max(current, numberIn(write.value.value_or("")).value_or(0));
    latest_ = std::max(latest_, current) + 1;
    return sent_[session] = std::to_string(latest_);
}

void ValueSource::receiveEvents(const std::vector<zk::trace::Event>& events) {
    bool hasWrites = false;
    for (const zk::trace::Event& event : events) {
        const auto* const logged = event.as<zk::trace::Logged>();
        if (logged == nullptr) continue;
        hasWrites = true;
        if (logged->path != kPath) continue;

        const auto sent = sent_.extract(logged->session);
        if (sent && !recording_.values().areComplete)
            add({logged->zxid, kPath, sent.mapped(), logged->session});
    }
    if (hasWrites) readSimulation();
}

void ValueSource::receiveRead(const zk::Result<zk::client::Data>& data) {
    const bool isMissing = !data && zk::client::toErrorCode(data.error()) == zk::jute::ErrorCode::NoNode;
    if ((!data && !isMissing) || !ensemble_) return;
    if (isMissing && recording_.values().writes.empty()) return;

    zk::Zxid newest;
    for (const zk::ensemble::ServerView& server : ensemble_->view().servers)
        newest = std::max(newest, server.zxid);
    for (const auto& [key, server] : recording_.sceneAt(recording_.end()).servers)
        newest = std::max(newest, server.zxid.value_or(zk::Zxid()));

    // After a lab is reset, its zxids start again. A deletion can have been dated too late.
    Recording::Values values = recording_.values();
    std::erase_if(values.writes, [&](const LoggedWrite& write) {
        return write.zxid > newest || (data && !write.value && write.zxid > data->stat.mzxid);
    });
    recording_.setValues(std::move(values));

    // The zxid of a deletion is unknown, but it is at most the newest one.
    if (std::exchange(exists_, !isMissing) && isMissing) add({newest, kPath, {}});
    if (!data) return;

    // Other data could be a secret, which must not appear on a slide.
    const std::string value = data->bytes.value_or("");
    add({data->stat.mzxid, kPath, numberIn(value) ? value : "?"});
}

// Adds a write of a lab, or replaces the one that has its zxid.
void ValueSource::add(const LoggedWrite& write) {
    constexpr std::size_t kMaxLabWrites = 1000;
    Recording::Values values = recording_.values();
    std::vector<LoggedWrite>& writes = values.writes;
    std::erase_if(writes, [&](const LoggedWrite& each) { return each.zxid == write.zxid; });
    writes.insert(std::ranges::upper_bound(writes, write.zxid, {}, &LoggedWrite::zxid), write);
    if (writes.size() > kMaxLabWrites) writes.erase(writes.begin());
    recording_.setValues(std::move(values));
}

} // namespace viv
