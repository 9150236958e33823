// Seen: which version of each value and ACL somebody has had before their eyes on one session. What has not
// been seen is not written over without a word. Bounded: of the oldest it is forgotten that they were seen.
// GUI thread only.
#pragma once

#include "ui/bridge/session.h"

#include <deque>
#include <string>
#include <unordered_map>

namespace viv {

class Seen : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kAtMost = 10'000;
    enum class Part { Value, Acl };

    explicit Seen(Session& session);
    // The session's own; it is made when it is first asked for.
    static Seen& of(Session& session);

    void saw(Part part, const std::string& path, const zk::jute::Stat& stat);
    struct Sight {
        Part part;
        std::string path;
        zk::jute::Stat stat;
    };
    // Whether this is what was seen last, of the same znode.
    bool has(Part part, const std::string& path, const zk::jute::Stat& now) const;

  private:
    struct Mark {
        zk::Zxid czxid;
        std::int32_t version = 0;
        bool operator==(const Mark&) const = default;
    };
    static Mark markOf(Part part, const zk::jute::Stat& stat);
    static std::string keyOf(Part part, const std::string& path);

    std::unordered_map<std::string, Mark> all_;
    std::deque<std::string> order_; // the oldest first
};

} // namespace viv
