#include "tree/pages.h"

#include <cstdint>
#include <cstring>
#include <new>

#if !defined(NOMINMAX)
#define NOMINMAX
#endif
#define WIN32_LEAN_AND_MEAN
#include <windows.h>

namespace zk::tree {

void* allocatePages() {
    for (;;) {
        void* const wide = VirtualAlloc(nullptr, 2 * kPageBlockBytes, MEM_RESERVE, PAGE_NOACCESS);
        if (wide == nullptr) throw std::bad_alloc();
        const auto place = (reinterpret_cast<std::uintptr_t>(wide) + kPageBlockBytes - 1) / kPageBlockBytes *
                           kPageBlockBytes;
        VirtualFree(wide, 0, MEM_RELEASE);
        void* const pages = VirtualAlloc(reinterpret_cast<void*>(place), kPageBlockBytes,
                                         MEM_RESERVE | MEM_COMMIT, PAGE_READWRITE);
        if (pages != nullptr) return pages;
        // ERROR_INVALID_ADDRESS means that another thread took the address first, so try again.
        if (GetLastError() != ERROR_INVALID_ADDRESS) throw std::bad_alloc();
    }
}

void allocateResidentPages(std::vector<void*>& blocks) {
    blocks.push_back(std::memset(allocatePages(), 0, kPageBlockBytes));
}

void freePages(void* pages) noexcept {
    VirtualFree(pages, 0, MEM_RELEASE);
}

} // namespace zk::tree
