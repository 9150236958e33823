// Every write computes several checksums of a few bytes each. libdeflate is much faster at that than zlib.
#include "base/checksum.h"

#if defined(VIV_DEFLATE)
#include <libdeflate.h>
#else
#include <zlib.h>
#endif

namespace zk {

std::uint32_t adler32(std::string_view bytes, std::uint32_t before) {
    if (bytes.empty()) return before; // Both libraries restart the checksum if the pointer is null.
#if defined(VIV_DEFLATE)
    return ::libdeflate_adler32(before, bytes.data(), bytes.size());
#else
    return static_cast<std::uint32_t>(
        ::adler32_z(before, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
#endif
}

std::uint32_t crc32(std::string_view bytes, std::uint32_t before) {
    if (bytes.empty()) return before;
#if defined(VIV_DEFLATE)
    return ::libdeflate_crc32(before, bytes.data(), bytes.size());
#else
    return static_cast<std::uint32_t>(
        ::crc32_z(before, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
#endif
}

} // namespace zk
