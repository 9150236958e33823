// The rows of the codec table, and the functions that several codecs share. Only this module includes it.
#pragma once

#include "codecs/codec.h"

#include <cstdint>
#include <initializer_list>
#include <optional>

namespace zk::codecs {

Codec gzipCodec();
Codec zlibCodec();
Codec snappyCodec();
Codec snappyStreamCodec();
Codec zstdCodec();
Codec lz4FrameCodec();
Codec lz4JavaCodec();
Codec pulsarCodec();
Codec hbaseCodec();
Codec bookKeeperCodec();
Codec curatorQueueCodec();
Codec delimitedCodec();
Codec base64Codec();
Codec int32Codec();
Codec int64Codec();
Codec clickHouseChecksumsCodec();
Codec clickHousePartHeaderCodec();
Codec protobufCodec();
Codec rawProtobufCodec();

// Returns the error for compressed data that is damaged or incomplete.
Error damagedError();
// Returns the error for output that would exceed the limit.
Error limitError(const Context& context);
// Returns an encoder's error at a byte offset of its text.
Encoded errorAtOffset(std::string_view text, std::size_t offset, Sentence error);

// formats::compressionLevelOf() tries LZ4's levels in this order. Levels 3 and up use the HC compressor.
inline constexpr std::initializer_list<int> kLz4Levels{1, 3, 6, 9, 10, 12, 2, 4, 5, 7, 8, 11};

// Removes a protobuf varint from the start of `bytes`. Returns nothing if it is incomplete or too long.
std::optional<std::uint64_t> takeVarint(std::string_view& bytes);
// Decompresses a raw LZ4 block that must have exactly `size` bytes. The caller must have limited `size`.
Result<std::string> decompressLz4Block(std::string_view block, std::size_t size);

} // namespace zk::codecs
