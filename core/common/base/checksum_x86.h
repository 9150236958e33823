// The checksums by the instructions of x86-64 processors: carry-less multiplication for CRC-32, sums of
// sixteen bytes at once for Adler-32. They give what zlib's give, several times as fast; checksum.cpp
// chooses.
#pragma once

#include <cstdint>
#include <string_view>

namespace zk::x86 {

// Has this processor what the functions below need? False on other kinds of processors.
bool sumsFast();

// Preconditions of both: sumsFast().
std::uint32_t adler32(std::string_view bytes, std::uint32_t before);
// Precondition: at least kCrcLeast bytes.
std::uint32_t crc32(std::string_view bytes, std::uint32_t before);
inline constexpr std::size_t kCrcLeast = 4;

} // namespace zk::x86
