#include "writes/overwrite.h"

#include "acts/failure.h"

namespace zk::writes {

using client::Callback;
using client::Client;
using jute::ErrorCode;
using jute::Stat;

void checkSame(Client& client, const std::string& path, Zxid czxid, Callback<void> done) {
    client.sync(path, [](const auto&) {}); // The server that responds may lag behind the leader.
    client.exists(path, nullptr, [czxid, done = std::move(done)](const Result<std::optional<Stat>>& now) {
        if (!now) return done(now.error());
        if (*now && (*now)->czxid == czxid) return done({});
        done(Error{client::toErrorCode(*now ? ErrorCode::BadVersion : ErrorCode::NoNode), {}});
    });
}

Error changedSince() {
    return acts::refusal(ErrorCode::BadVersion,
                         Core::tr("it was modified or recreated in the meantime, so it was skipped."));
}

void setValueOf(Client& client, const std::string& path, Buffer bytes, const Stat& read,
                Callback<Stat> done) {
    checkSame(client, path, read.czxid,
              [&client, path, bytes = std::move(bytes), version = read.version,
               done = std::move(done)](const Result<void>& same) {
                  if (!same) return done(same.error());
                  client.setData(path, bytes, version, done);
              });
}

} // namespace zk::writes
