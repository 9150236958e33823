// Ring is a queue that reuses the memory of its removed elements. An element keeps its position, which counts
// all elements that were ever added. Use each object on one thread at a time.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace zk::ensemble {

template <class Element>
class Ring {
  public:
    // The elements have the positions from first() up to, but not including, end().
    std::int64_t first() const { return first_; }
    std::int64_t end() const { return end_; }
    std::size_t size() const { return static_cast<std::size_t>(end_ - first_); }
    bool empty() const { return first_ == end_; }

    Element& operator[](std::int64_t position) { return slots_[static_cast<std::size_t>(position) & mask_]; }
    const Element& operator[](std::int64_t position) const {
        return slots_[static_cast<std::size_t>(position) & mask_];
    }

    // Appends an element, which may still have the value of a removed one. Earlier references become invalid.
    Element& push() {
        if (size() > mask_) grow();
        return (*this)[end_++];
    }
    // Removes the oldest element. The ring must not be empty.
    void pop() { ++first_; }

  private:
    void grow() {
        std::vector<Element> larger(2 * slots_.size());
        for (std::int64_t position = first_; position < end_; ++position)
            larger[static_cast<std::size_t>(position) & (larger.size() - 1)] = std::move((*this)[position]);
        slots_ = std::move(larger);
        mask_ = slots_.size() - 1;
    }

    std::vector<Element> slots_ = std::vector<Element>(1); // The size is a power of two.
    std::size_t mask_ = 0;
    std::int64_t first_ = 0, end_ = 0;
};

} // namespace zk::ensemble
