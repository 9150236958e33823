// Bytes as the protocol carries them, and the base of their big-endian reading and writing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace zk {

// A jute buffer: bytes, or null, which is not the same as no bytes.
using Buffer = std::optional<std::string>;

// Written out byte by byte, not as a loop: so compilers make one instruction of it.
template <class Integer>
void storeBigEndian(char* to, Integer value) {
    const auto bits = static_cast<std::uint64_t>(value);
    [&]<std::size_t... Index>(std::index_sequence<Index...>) {
        ((to[Index] = static_cast<char>(bits >> 8 * (sizeof(Integer) - 1 - Index) & 0xFF)), ...);
    }(std::make_index_sequence<sizeof(Integer)>());
}

template <class Integer>
Integer loadBigEndian(const char* from) {
    const auto byte = [from](std::size_t index) {
        return std::uint64_t{static_cast<unsigned char>(from[index])};
    };
    return [&]<std::size_t... Index>(std::index_sequence<Index...>) {
        return static_cast<Integer>(((byte(Index) << 8 * (sizeof(Integer) - 1 - Index)) | ...));
    }(std::make_index_sequence<sizeof(Integer)>());
}

// "0a1b2c": two digits a byte, no separators.
std::string toHex(std::string_view bytes);
// The bytes of such a text; null where it is not one.
std::optional<std::string> fromHex(std::string_view text);

// Text of others, for a log or a terminal: what would command it, or forge a line, stands there as numbers,
// \x1b, but for the controls in `kept`.
std::string withoutControls(std::string_view text, std::string_view kept = {});
// At most about so many bytes of a UTF-8 text; where it is cut, how many are missing.
std::string shortened(std::string_view text, std::size_t most);

} // namespace zk
