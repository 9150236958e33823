// Direct I/O with Linux's O_DIRECT. Each append rewrites the last incomplete block, as the page cache would.
#include "storage/direct_io.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <vector>

#include <fcntl.h>
#include <sys/uio.h>

namespace zk::storage {

namespace {

constexpr std::size_t kBufferBytes = std::size_t{1} << 20; // Larger appends take several writes.
constexpr std::size_t kZeroBytes = std::size_t{1} << 18;

bool setDirect(int descriptor, bool direct) {
    const int flags = ::fcntl(descriptor, F_GETFL);
    return flags >= 0 && ::fcntl(descriptor, F_SETFL, direct ? flags | O_DIRECT : flags & ~O_DIRECT) == 0;
}

} // namespace

bool DirectAppender::append(std::uint64_t offset, std::string_view bytes, std::size_t zeros) {
    if (state_ == State::Unused && setDirect(descriptor_, true)) {
        buffer_ = std::make_unique_for_overwrite<Block[]>(kBufferBytes / kBlock);
        state_ = State::Direct;
    }
    bool written = state_ == State::Direct && offset == end_;
    while (written && !bytes.empty()) {
        const std::string_view part = bytes.substr(0, kBufferBytes - kBlock);
        bytes.remove_prefix(part.size());
        written = writeBlocks(part, bytes.empty() ? zeros : 0);
    }
    if (!written) stop();
    return written;
}

bool DirectAppender::writeBlocks(std::string_view bytes, std::size_t zeros) {
    alignas(kBlock) static char zeroBlocks[kZeroBytes]; // Not const, so that it takes no room in the program.
    char* const buffer = reinterpret_cast<char*>(buffer_.get());
    const std::size_t kept = end_ % kBlock, used = kept + bytes.size();
    const std::size_t padded = (used + kBlock - 1) / kBlock * kBlock;
    std::memcpy(buffer + kept, bytes.data(), bytes.size());
    std::memset(buffer + used, 0, padded - used);

    const std::size_t total = std::max(padded, (used + zeros) / kBlock * kBlock);
    std::vector<iovec> parts{{buffer, padded}};
    for (std::size_t at = padded; at < total; at += kZeroBytes)
        parts.push_back({zeroBlocks, std::min(kZeroBytes, total - at)});
    ssize_t written = 0;
    do {
        written = ::pwritev(descriptor_, parts.data(), static_cast<int>(parts.size()),
                            static_cast<off_t>(end_ - kept));
    } while (written < 0 && errno == EINTR);
    if (written < static_cast<ssize_t>(padded)) return false;

    end_ += bytes.size();
    std::memmove(buffer, buffer + used - used % kBlock, used % kBlock);
    return true;
}

void DirectAppender::stop() {
    if (state_ == State::Direct) setDirect(descriptor_, false);
    state_ = State::Stopped;
    buffer_.reset();
}

} // namespace zk::storage
