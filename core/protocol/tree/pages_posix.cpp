#include "tree/pages.h"

#include <cstdint>
#include <new>

#include <sys/mman.h>

namespace zk::tree {

namespace {

char* map(std::size_t size) {
    void* const place = ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (place == MAP_FAILED) throw std::bad_alloc();
    return static_cast<char*>(place);
}

// Maps `size` bytes, aligned to `size`. The kernel usually places a mapping directly below the previous one,
// so the first attempt is often aligned.
char* mapAligned(std::size_t size) {
    char* const first = map(size);
    if (reinterpret_cast<std::uintptr_t>(first) % size == 0) return first;
    ::munmap(first, size);
    char* const wide = map(2 * size);
    const std::size_t above = reinterpret_cast<std::uintptr_t>(wide) % size;
    char* const pages = wide + size - above;
    ::munmap(wide, size - above);
    if (above > 0) ::munmap(pages + size, above);
    return pages;
}

} // namespace

void* allocatePages() {
    return mapAligned(kPageBlockBytes);
}

void allocateResidentPages(std::vector<void*>& blocks) {
    constexpr std::size_t kHugePage = 2 * 1024 * 1024, kSmallPage = 4096;
    char* const pages = mapAligned(kHugePage);
#if defined(MADV_HUGEPAGE)
    ::madvise(pages, kHugePage, MADV_HUGEPAGE);
#endif
    for (std::size_t at = 0; at < kHugePage; at += kSmallPage)
        pages[at] = 0;
    for (std::size_t at = 0; at < kHugePage; at += kPageBlockBytes)
        blocks.push_back(pages + at);
}

void freePages(void* pages) noexcept {
    ::munmap(pages, kPageBlockBytes);
}

} // namespace zk::tree
