// InputBuffer holds the bytes that have been read from a client but not yet processed. It uses no memory
// while it is empty. It is not thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace zk::host {

class InputBuffer {
  public:
    // The buffer keeps the part of its size that exceeds `uncounted` added to `total`, which must outlive it.
    InputBuffer(std::size_t& total, std::size_t uncounted) : total_(total), uncounted_(uncounted) {}
    InputBuffer(const InputBuffer&) = delete;
    InputBuffer& operator=(const InputBuffer&) = delete;
    ~InputBuffer() { total_ -= counted(); }

    // Returns the unprocessed bytes. They stay valid until the buffer is changed.
    std::string_view bytes() const { return std::string_view(storage_).substr(consumed_); }
    std::size_t size() const { return storage_.size() - consumed_; }
    bool empty() const { return size() == 0; }

    void append(std::string_view more) {
        total_ -= counted();
        storage_ += more;
        total_ += counted();
    }

    // Removes the first `count` bytes. The rest is moved only occasionally, because it can be large.
    void consume(std::size_t count) {
        constexpr std::size_t kMovedPerConsumedByte = 8;
        total_ -= counted();
        consumed_ += count;
        total_ += counted();
        if (consumed_ * kMovedPerConsumedByte < size()) return;

        storage_.erase(0, consumed_);
        consumed_ = 0;
        if (storage_.empty() || storage_.capacity() > kKeptCapacity + 4 * storage_.size())
            storage_.shrink_to_fit();
    }

  private:
    static constexpr std::size_t kKeptCapacity = std::size_t{2} << 20;

    std::size_t counted() const { return size() > uncounted_ ? size() - uncounted_ : 0; }

    std::size_t& total_;
    const std::size_t uncounted_;
    std::string storage_;
    std::size_t consumed_ = 0;
};

} // namespace zk::host
