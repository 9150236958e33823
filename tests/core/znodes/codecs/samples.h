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

// The value of /hbase/master from HBase 2.6.4: a Master message, and the header that precedes it.
inline const std::string kMaster =
    bytesOfHex("0a160a096c6f63616c686f737410e3ce0118859b85b3af34100018ffffffff0f");
inline const std::string kHbaseHeader =
    bytesOfHex("ff000000146d61737465723a32363436379e7de4a01bd4efc850425546");
inline const std::string kActiveNameNode = bytesOfHex("0a036e733112036e6e311a0368643120d43e28d33e");
inline const std::string kActiveResourceManager = bytesOfHex("0a047961726e1203726d31");
// The metadata of a ledger from BookKeeper 4.17.3, whose empty password has been replaced with "s3cret".
inline const std::string kLedger = "BookieMetadataFormatVersion\t3\n" +
                                   bytesOfHex("3f0802100218be012009280332240a0f3132372e302e302e313a3238313438"
                                              "0a0f3132372e302e302e313a3238313530100038034206") +
                                   "s3cret" + bytesOfHex("48026000");
// A message with fields of every wire type.
inline const std::string kAllWireTypes =
    bytesOfHex("08ffffffffffffffffff01152a0000001907000000000000002206e88a82e782b92a02ff0033080134");

} // namespace zk::codecs::samples
