// Values that other programs have encoded: zstd 1.5.4, lz4 1.9.4, lz4-java 1.8.0 and protoc 3.21.
#pragma once

#include "base/bytes.h"

namespace zk::codecs::samples {

inline std::string bytesOfHex(std::string_view hex) {
    return fromHex(hex).value();
}

// The content of the three compressed samples.
inline const std::string kJson = R"({"host":"db1","pad":")" + std::string(43, 'a') + "\"}";
inline const std::string kZstd =
    bytesOfHex("28b52ffd0458f50000c07b22686f7374223a22646231222c22706164223a2261227d010042a0096eb04722");
inline const std::string kLz4 =
    bytesOfHex("04224d186c404200000000000000ee21000000ff077b22686f7374223a22646231222c22706164223a2261010014"
               "50616161227d00000000371f1627");
inline const std::string kLz4Java =
    bytesOfHex("4c5a34426c6f636b26210000004200000010ff070eff077b22686f7374223a22646231222c22706164223a226101"
               "001450616161227d4c5a34426c6f636b16000000000000000000000000");

// HBase's Master message, and the header that ZKMetadata and ProtobufUtil put before it.
inline const std::string kMaster = bytesOfHex("0a0f0a0368623110807d18fbd095ffbc311000188a7d");
inline const std::string kHbaseHeader = bytesOfHex("ff00000014") + "master:1600012345678PBUF";
inline const std::string kActiveNameNode = bytesOfHex("0a036e733112036e6e311a0368643120d43e28d33e");
inline const std::string kActiveResourceManager = bytesOfHex("0a047961726e1203726d31");
// Version 3 of BookKeeper's ledger metadata, with the password "s3cret". It is assembled from the schema.
inline const std::string kLedger = "BookieMetadataFormatVersion\t3\n" +
                                   bytesOfHex("14080210031800280138024206") + "s3cret" + bytesOfHex("4802");
// A message with fields of every wire type.
inline const std::string kAllWireTypes =
    bytesOfHex("08ffffffffffffffffff01152a0000001907000000000000002206e88a82e782b92a02ff0033080134");

} // namespace zk::codecs::samples
