// Packing: how a znode's bytes are compressed, found out, taken off and put back on.
//
// Taking off is total: any bytes give what they hold or a sentence that says why not, and never more than a
// bound, so that a small value cannot fill the memory. Putting back on makes a stream that unpacks to the
// same, not always the same stream: who has edited nothing keeps the bytes that were read.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::formats {

// SnappyStream is the framing of Java's SnappyOutputStream; Snappy is one raw block.
enum class Packing { None, Gzip, Zlib, Snappy, SnappyStream };

inline constexpr std::size_t kUnpackedAtMost = 64 * 1024 * 1024;

// "gzip"; "not compressed" for None.
Sentence nameOf(Packing packing);
// Those that this build can do, None first.
std::vector<Packing> packings();
// Returns true if the bytes have this compression, judging by their first bytes and by decompressing them.
bool isPackedAs(std::string_view bytes, Packing packing);

// Returns the decompressed bytes. Fails with Errc::Malformed if they are damaged or larger than `atMost`
// bytes. Anything after a gzip or zlib stream is ignored; see unknownTrailerBytes().
Result<std::string> unpacked(std::string_view bytes, Packing packing, std::size_t atMost = kUnpackedAtMost);
// Compresses the bytes. If `like` is an earlier value with the same compression, the result has its header
// and compression level, and Solr's trailer if it had one. Applications recognise their values by these.
std::string packed(std::string_view bytes, Packing packing, std::string_view like = {});

// Returns the number of bytes after the compressed stream that packed() could not reproduce. Such a value can
// be shown, but saving it would lose them. Solr's trailer does not count.
std::size_t unknownTrailerBytes(std::string_view bytes, Packing packing);

} // namespace zk::formats
