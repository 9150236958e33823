// Memory blocks that are returned to the operating system as soon as they are freed. The heap keeps freed
// memory that is surrounded by live allocations, so a large tree would not shrink after deletions. The
// functions may be called on any thread.
#pragma once

#include <cstddef>

namespace zk::tree {

inline constexpr std::size_t kPages = 256 * 1024;

// Allocates kPages bytes, aligned to kPages. Throws std::bad_alloc on failure.
void* takePages();
void giveBackPages(void* pages) noexcept;

} // namespace zk::tree
