#include "base/checksum.h"

#include "base/checksum_x86.h"

#include <zlib.h>

namespace zk {

std::uint32_t adler32(std::string_view bytes, std::uint32_t before) {
    if (x86::sumsFast()) return x86::adler32(bytes, before);
    return static_cast<std::uint32_t>(
        ::adler32_z(before, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

std::uint32_t crc32(std::string_view bytes, std::uint32_t before) {
    if (bytes.empty()) return before;
    if (bytes.size() >= x86::kCrcLeast && x86::sumsFast()) return x86::crc32(bytes, before);
    return static_cast<std::uint32_t>(
        ::crc32_z(before, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

} // namespace zk
