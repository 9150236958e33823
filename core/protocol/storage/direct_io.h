// Direct I/O writes to a file without passing through the system's page cache. For a log, whose every write
// is synced and which is rarely read, this saves about half of the time and processor use of each sync.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>

namespace zk::storage {

// Appends to one open file with direct I/O. Use an object on one thread at a time.
class DirectAppender {
  public:
    // Direct I/O transfers whole blocks of this many bytes.
    static constexpr std::size_t kBlock = 4096;

    // The descriptor must be open for writing, and must outlive this object.
    explicit DirectAppender(int descriptor) : descriptor_(descriptor) {}

    // Works like File::append(), and returns true if the bytes were written. Returns false if the system
    // does not support direct I/O, the write fails, or `offset` is not the end of the previous append (0 for
    // the first). The object has then stopped, and the caller must repeat the write in the ordinary way.
    bool append(std::uint64_t offset, std::string_view bytes, std::size_t zeros);
    // Turns direct I/O off permanently. Call it before any other read or write.
    void stop();

  private:
    struct alignas(kBlock) Block {
        char bytes[kBlock];
    };
    enum class State : std::uint8_t { Unused, Direct, Stopped };
    bool writeBlocks(std::string_view bytes, std::size_t zeros);

    int descriptor_;
    State state_ = State::Unused;
    std::uint64_t end_ = 0;
    std::unique_ptr<Block[]> buffer_; // The buffer begins with the incomplete block that ends at end_.
};

} // namespace zk::storage
