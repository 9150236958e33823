// CRC-32 after "Fast CRC Computation for Generic Polynomials Using PCLMULQDQ Instruction" (Intel, 2009):
// sixteen bytes of remainder are carried over the input, then brought down to four. The constants are the
// paper's, for the reflected polynomial 0xEDB88320.
#include "base/checksum_x86.h"

#include "base/assert.h"

#if defined(__x86_64__) && defined(__GNUC__)

#include <algorithm>
#include <cstring>

#include <immintrin.h>

#define ZK_TARGET __attribute__((target("sse4.1,pclmul")))

namespace zk::x86 {

namespace {

constexpr std::size_t kBlock = 16;

ZK_TARGET __m128i load(const char* from) {
    return _mm_loadu_si128(reinterpret_cast<const __m128i*>(from));
}

// The remainder `before` moved on by sixteen bytes, which are `next`.
ZK_TARGET __m128i fold(__m128i before, __m128i next) {
    const __m128i by = _mm_set_epi64x(0x00ccaa009e, 0x01751997d0);
    const __m128i low = _mm_clmulepi64_si128(before, by, 0x00), high = _mm_clmulepi64_si128(before, by, 0x11);
    return _mm_xor_si128(_mm_xor_si128(low, high), next);
}

// The remainder moved on by the last `count` bytes, fewer than sixteen, of the input that ends at `end`:
// sixteen bytes of the two together are the next, what is left of the remainder stands before them.
ZK_TARGET __m128i foldRest(__m128i before, const char* end, std::size_t count) {
    alignas(kBlock) static constexpr signed char kShift[3 * kBlock] = {
        -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, 0,  1,  2,  3,  4,  5,  6,  7,
        8,  9,  10, 11, 12, 13, 14, 15, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1};
    const char* const shift = reinterpret_cast<const char*>(kShift);
    const __m128i first = _mm_shuffle_epi8(before, load(shift + count));
    const __m128i toFront = load(shift + kBlock + count); // negative where `before` has nothing left
    return fold(first, _mm_blendv_epi8(_mm_shuffle_epi8(before, toFront), load(end - kBlock), toFront));
}

ZK_TARGET std::uint32_t reduce(__m128i rest) {
    const __m128i half = _mm_setr_epi32(-1, 0, -1, 0),
                  polynomial = _mm_set_epi64x(0x01f7011641, 0x01db710641);
    rest = _mm_xor_si128(_mm_srli_si128(rest, 8),
                         _mm_clmulepi64_si128(rest, _mm_cvtsi64_si128(0x00ccaa009e), 0x00));
    const __m128i four = _mm_srli_si128(rest, 4);
    rest = _mm_xor_si128(
        _mm_clmulepi64_si128(_mm_and_si128(rest, half), _mm_cvtsi64_si128(0x0163cd6124), 0x00), four);
    __m128i quotient = _mm_clmulepi64_si128(_mm_and_si128(rest, half), polynomial, 0x10);
    quotient = _mm_clmulepi64_si128(_mm_and_si128(quotient, half), polynomial, 0x00);
    return static_cast<std::uint32_t>(_mm_extract_epi32(_mm_xor_si128(rest, quotient), 1));
}

ZK_TARGET std::uint32_t sum(__m128i lanes) {
    lanes = _mm_add_epi32(lanes, _mm_shuffle_epi32(lanes, 0x4e));
    lanes = _mm_add_epi32(lanes, _mm_shuffle_epi32(lanes, 0xb1));
    return static_cast<std::uint32_t>(_mm_cvtsi128_si32(lanes));
}

} // namespace

bool sumsFast() {
    static const bool does = __builtin_cpu_supports("pclmul") && __builtin_cpu_supports("sse4.1");
    return does;
}

ZK_TARGET std::uint32_t crc32(std::string_view bytes, std::uint32_t before) {
    ZK_ASSERT(bytes.size() >= kCrcLeast);
    const char* at = bytes.data();
    const char* const end = at + bytes.size();
    if (bytes.size() < kBlock) { // as if zeros stood before them: these leave no remainder
        alignas(kBlock) char block[kBlock] = {};
        char* const begin = block + kBlock - bytes.size();
        std::memcpy(begin, at, bytes.size());
        std::uint32_t first = 0;
        std::memcpy(&first, begin, sizeof first);
        first ^= ~before;
        std::memcpy(begin, &first, sizeof first);
        return ~reduce(load(block));
    }
    __m128i rest = _mm_xor_si128(load(at), _mm_cvtsi32_si128(static_cast<int>(~before)));
    for (at += kBlock; at + kBlock <= end; at += kBlock)
        rest = fold(rest, load(at));
    if (at < end) rest = foldRest(rest, end, static_cast<std::size_t>(end - at));
    return ~reduce(rest);
}

// Of each block: the first sum grows by its bytes, the second by what the first was, sixteen times, and by
// each byte as often as the first sum holds it afterwards.
ZK_TARGET std::uint32_t adler32(std::string_view bytes, std::uint32_t before) {
    constexpr std::uint32_t kBase = 65521;
    constexpr std::size_t kMost = 5552 / kBlock; // blocks before the second sum could outgrow 32 bits
    const __m128i zero = _mm_setzero_si128(), ones = _mm_set1_epi16(1);
    const __m128i weights = _mm_setr_epi8(16, 15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1);
    std::uint32_t first = before & 0xffff, second = before >> 16;
    const char* at = bytes.data();
    for (std::size_t left = bytes.size() / kBlock; left > 0;) {
        const std::size_t blocks = std::min(left, kMost);
        left -= blocks;
        __m128i sums = zero, earlier = zero, weighted = zero;
        for (std::size_t block = 0; block < blocks; ++block, at += kBlock) {
            const __m128i next = load(at);
            earlier = _mm_add_epi32(earlier, sums);
            sums = _mm_add_epi32(sums, _mm_sad_epu8(next, zero));
            weighted = _mm_add_epi32(weighted, _mm_madd_epi16(_mm_maddubs_epi16(next, weights), ones));
        }
        second += static_cast<std::uint32_t>(blocks * kBlock) * first + kBlock * sum(earlier) + sum(weighted);
        first += sum(sums);
        first %= kBase;
        second %= kBase;
    }
    for (const char* const end = bytes.data() + bytes.size(); at != end; ++at) {
        first += static_cast<unsigned char>(*at);
        second += first;
    }
    return second % kBase << 16 | first % kBase;
}

} // namespace zk::x86

#else

namespace zk::x86 {

bool sumsFast() {
    return false;
}
std::uint32_t adler32(std::string_view, std::uint32_t) {
    return ZK_ASSERT(false), 0u;
}
std::uint32_t crc32(std::string_view, std::uint32_t) {
    return ZK_ASSERT(false), 0u;
}

} // namespace zk::x86

#endif
