// ValueHistory lists the versions of a value that the console has read or written through one session; see
// undo/known_versions.h. It sends no request. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "undo/known_versions.h"

namespace viv {

using zk::undo::KnownVersion;

class ValueHistory : public QObject {
    Q_OBJECT

  public:
    ValueHistory(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static ValueHistory& of(Session& session);

    // These call the functions of undo::KnownVersions, with the session's undo history.
    void record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat);
    std::vector<KnownVersion> versionsOf(const std::string& path) const;

  Q_SIGNALS:
    // Emitted when versionsOf() may have another result.
    void changed();

  private:
    Session& session_;
    zk::undo::KnownVersions versions_;
};

} // namespace viv
