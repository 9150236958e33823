// Systems other than Linux append in the ordinary way.
#include "storage/direct_io.h"

namespace zk::storage {

bool DirectAppender::append(std::uint64_t /*offset*/, std::string_view /*bytes*/, std::size_t /*zeros*/) {
    stop();
    return false;
}

void DirectAppender::stop() {
    state_ = State::Stopped;
}

} // namespace zk::storage
