// Memory blocks that are returned to the operating system as soon as they are freed. The heap keeps freed
// memory that is surrounded by live allocations, so a large tree would not shrink after deletions. The
// functions may be called on any thread.
#pragma once

#include <cstddef>
#include <vector>

namespace zk::tree {

inline constexpr std::size_t kPageBlockBytes = 256 * 1024;

// Allocates a block of kPageBlockBytes, aligned to its size. Throws std::bad_alloc on failure.
void* allocatePages();
// Adds several such blocks to `blocks`, and touches them so that their first use causes no page faults. If
// the system has huge pages, the blocks share one. Each block is still given back separately.
void allocateResidentPages(std::vector<void*>& blocks);
void freePages(void* pages) noexcept;

} // namespace zk::tree
