// Pool: memory for the znodes of one tree, in sizes of eight bytes up to 1.2 KB. Blocks of a size lie side by
// side in chunks of their own, without a head each; a block that is given back serves the next of its size,
// and a chunk of which nothing is in use goes back to the system. Larger blocks come from the heap one by
// one. One thread.
#pragma once

#include "tree/pages.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <utility>
#include <vector>

namespace zk::tree {

class Pool {
  public:
    Pool() = default;
    Pool(const Pool&) = delete;
    Pool& operator=(const Pool&) = delete;
    ~Pool() {
        for (Chunk* const chunk : chunks_)
            freePages(chunk);
        releaseSpare();
    }

    // Aligned as pointers are.
    void* allocate(std::size_t size) {
        if (size > kLargest) return ::operator new(size);
        Chunk*& first = withRoom_[classOf(size)];
        if (first == nullptr) first = add(roundUp(size));
        Chunk& chunk = *first;
        void* const block = chunk.take();
        if (chunk.isFull()) {
            first = chunk.next;
            if (first != nullptr) first->previous = nullptr;
        }
        return block;
    }
    // `size` as it was asked for.
    void release(void* block, std::size_t size) {
        if (size > kLargest) return ::operator delete(block);
        Chunk& chunk = chunkOf(block);
        Chunk*& first = withRoom_[classOf(size)];
        if (chunk.isFull()) {
            chunk.previous = nullptr;
            chunk.next = first;
            if (first != nullptr) first->previous = &chunk;
            first = &chunk;
        }
        chunk.giveBack(block);
        // The last one with room stays: the next block would only ask for it again.
        if (chunk.used > 0 || (chunk.next == nullptr && chunk.previous == nullptr)) return;
        (chunk.previous != nullptr ? chunk.previous->next : first) = chunk.next;
        if (chunk.next != nullptr) chunk.next->previous = chunk.previous;
        remove(chunk);
    }
    // Bytes that the system has given for it.
    std::size_t size() const { return chunks_.size() * kPageBlockBytes; }

    // Blocks from pages.h that the pool owns, and uses for its next chunks before it allocates any.
    std::vector<void*>& spare() { return spare_; }
    void releaseSpare() {
        for (void* const pages : std::exchange(spare_, {}))
            freePages(pages);
    }

  private:
    struct Free {
        Free* next;
    };
    // The head of a chunk; its blocks follow. Those with room are linked by size.
    struct Chunk {
        Chunk *next = nullptr, *previous = nullptr;
        Free* free = nullptr;  // those that were given back
        std::size_t place = 0; // in chunks_
        std::uint32_t blockSize, cut = sizeof(Chunk), used = 0;

        explicit Chunk(std::size_t size) : blockSize(static_cast<std::uint32_t>(size)) {}
        bool isFull() const { return free == nullptr && cut + blockSize > kPageBlockBytes; }
        void* take() {
            ++used;
            if (free != nullptr) return std::exchange(free, free->next);
            return reinterpret_cast<std::byte*>(this) + std::exchange(cut, cut + blockSize);
        }
        void giveBack(void* block) {
            --used;
            free = new (block) Free{free};
        }
    };
    static constexpr std::size_t kStep = 8, kLargest = 1200;
    static constexpr std::size_t classOf(std::size_t size) { return (size + kStep - 1) / kStep; }
    static constexpr std::size_t roundUp(std::size_t size) { return classOf(size) * kStep; }
    static Chunk& chunkOf(void* block) {
        const auto place = reinterpret_cast<std::uintptr_t>(block);
        return *reinterpret_cast<Chunk*>(place - place % kPageBlockBytes);
    }

    Chunk* add(std::size_t blockSize) {
        if (spare_.empty()) spare_.push_back(allocatePages());
        Chunk* const chunk = new (spare_.back()) Chunk(blockSize);
        spare_.pop_back();
        chunk->place = chunks_.size();
        chunks_.push_back(chunk);
        return chunk;
    }
    void remove(Chunk& chunk) {
        chunks_.back()->place = chunk.place;
        chunks_[chunk.place] = chunks_.back();
        chunks_.pop_back();
        freePages(&chunk);
    }

    std::vector<Chunk*> chunks_;
    std::vector<void*> spare_;
    std::array<Chunk*, kLargest / kStep + 1> withRoom_{}; // the first of each size
};

} // namespace zk::tree
