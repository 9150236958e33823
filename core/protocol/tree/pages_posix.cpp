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

std::size_t beyondMultiple(const char* place) {
    return reinterpret_cast<std::uintptr_t>(place) % kPages;
}

} // namespace

// The kernel usually places a mapping directly below the previous one, so the first attempt is often aligned.
void* takePages() {
    char* const first = map(kPages);
    if (beyondMultiple(first) == 0) return first;
    ::munmap(first, kPages);
    char* const wide = map(2 * kPages);
    const std::size_t above = beyondMultiple(wide);
    char* const pages = wide + kPages - above;
    if (pages > wide) ::munmap(wide, kPages - above);
    if (above > 0) ::munmap(pages + kPages, above);
    return pages;
}

void giveBackPages(void* pages) noexcept {
    ::munmap(pages, kPages);
}

} // namespace zk::tree
