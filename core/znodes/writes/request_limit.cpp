#include "writes/request_limit.h"
#include "writes/lost_write.h"

namespace zk::writes {

bool exceedsDefaultLimit(std::string_view path, std::size_t valueBytes) {
    constexpr std::size_t kDefaultLimit = 0xfffff;
    constexpr std::size_t kOtherFields = 47; // The rest of a create request with the open ACL.
    return kOtherFields + path.size() + valueBytes > kDefaultLimit;
}

Sentence oversizedValueText(std::size_t valueBytes) {
    return Core::tr(
        "the value has %1 {byte|bytes}, which is too large for ZooKeeper's default request limit "
        "of 1 MB. Use a smaller value, or raise jute.maxbuffer on every server: in zoo.cfg or the "
        "lab's settings for Vivarium, or with the JVM option -Djute.maxbuffer for Apache ZooKeeper.",
        valueBytes);
}

Error explainOversizedWrite(Error error, std::string_view path, std::size_t valueBytes) {
    const bool wasLost = client::is(error, jute::ErrorCode::ConnectionLoss) || isNotApplied(error);
    if (wasLost && exceedsDefaultLimit(path, valueBytes)) error.detail = oversizedValueText(valueBytes);
    return error;
}

} // namespace zk::writes
