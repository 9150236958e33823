// The protobuf messages that HBase, Hadoop and BookKeeper store in ZooKeeper, and the znodes that hold them.
// The field names and numbers are those of HBase's ZooKeeper.proto, HBase.proto and ClusterId.proto, of
// Hadoop's HAZKInfo.proto and yarn_server_resourcemanager_service_protos.proto, and of BookKeeper's
// DataFormats.proto.
#include "codecs/path_pattern.h"
#include "codecs/proto_schema.h"

namespace zk::codecs {
namespace {

constexpr const char* kHbaseMessages = R"(syntax = "proto2"; package hbase.pb;
message ServerName { required string host_name = 1; optional uint32 port = 2; optional uint64 start_code = 3; }
message Master { required ServerName master = 1; optional uint32 rpc_version = 2; optional uint32 info_port = 3; }
message MetaRegionServer {
  enum State {
    OFFLINE = 0; PENDING_OPEN = 1; OPENING = 2; OPEN = 3; PENDING_CLOSE = 4; CLOSING = 5; CLOSED = 6;
    SPLITTING = 7; SPLIT = 8; FAILED_OPEN = 9; FAILED_CLOSE = 10; MERGING = 11; MERGED = 12;
    SPLITTING_NEW = 13; MERGING_NEW = 14; ABNORMALLY_CLOSED = 15;
  }
  required ServerName server = 1; optional uint32 rpc_version = 2; optional State state = 3;
}
message ClusterUp { required string start_date = 1; }
message ClusterId { required string cluster_id = 1; }
message VersionInfo {
  required string version = 1; required string url = 2; required string revision = 3; required string user = 4;
  required string date = 5; required string src_checksum = 6;
  optional uint32 version_major = 7; optional uint32 version_minor = 8;
}
message RegionServerInfo { optional int32 infoPort = 1; optional VersionInfo version_info = 2; })";

constexpr const char* kHdfsMessages = R"(syntax = "proto2"; package hadoop.hdfs;
message ActiveNodeInfo {
  required string nameserviceId = 1; required string namenodeId = 2; required string hostname = 3;
  required int32 port = 4; required int32 zkfcPort = 5;
})";

constexpr const char* kYarnMessages = R"(syntax = "proto2"; package hadoop.yarn;
message ActiveRMInfoProto { optional string clusterId = 1; optional string rmId = 2; })";

constexpr const char* kBookKeeperMessages = R"(syntax = "proto2"; package bookkeeper;
message LedgerMetadataFormat {
  enum State { OPEN = 1; IN_RECOVERY = 2; CLOSED = 3; }
  enum DigestType { CRC32 = 1; HMAC = 2; CRC32C = 3; DUMMY = 4; }
  message Segment { repeated string ensembleMember = 1; required int64 firstEntryId = 2; }
  message Entry { optional string key = 1; optional bytes value = 2; }
  required int32 quorumSize = 1; required int32 ensembleSize = 2; required int64 length = 3;
  optional int64 lastEntryId = 4; required State state = 5; repeated Segment segment = 6;
  optional DigestType digestType = 7; optional bytes password = 8; optional int32 ackQuorumSize = 9;
  optional int64 ctime = 10; repeated Entry customMetadata = 11; optional int64 cToken = 12;
})";

struct KnownZnode {
    std::string_view pattern, framing;
    const char* type;
};
// The parent znodes are configurable. HDFS and YARN use the same names, so the message decides between them.
constexpr KnownZnode kKnownZnodes[] = {
    {"/**/master", "hbase", "hbase.pb.Master"},
    {"/**/backup-masters/*", "hbase", "hbase.pb.Master"},
    {"/**/meta-region-server*", "hbase", "hbase.pb.MetaRegionServer"},
    {"/**/running", "hbase", "hbase.pb.ClusterUp"},
    {"/**/hbaseid", "hbase", "hbase.pb.ClusterId"},
    {"/**/rs/*", "hbase", "hbase.pb.RegionServerInfo"},
    {"/**/ActiveStandbyElectorLock", "", "hadoop.hdfs.ActiveNodeInfo"},
    {"/**/ActiveBreadCrumb", "", "hadoop.hdfs.ActiveNodeInfo"},
    {"/**/ActiveStandbyElectorLock", "", "hadoop.yarn.ActiveRMInfoProto"},
    {"/**/ActiveBreadCrumb", "", "hadoop.yarn.ActiveRMInfoProto"},
    {"/**", "bookkeeper", "bookkeeper.LedgerMetadataFormat"},
};

} // namespace

const Schema& builtInSchema() {
    // It is never destroyed, because a background thread may still be decoding when the program exits.
    static const Schema* const kSchema = new Schema(parseSchema({{"hbase.proto", kHbaseMessages},
                                                                 {"hdfs.proto", kHdfsMessages},
                                                                 {"yarn.proto", kYarnMessages},
                                                                 {"bookkeeper.proto", kBookKeeperMessages}}));
    return *kSchema;
}

std::shared_ptr<const MessageType> builtInMessageType(std::string_view path, const Codec* framing,
                                                      std::string_view message) {
    if (message.empty()) return nullptr;
    for (const KnownZnode& known : kKnownZnodes) {
        if (known.framing != (framing != nullptr ? framing->id : "") || !matchesPattern(known.pattern, path))
            continue;
        const auto found = builtInSchema().types.find(known.type);
        if (found != builtInSchema().types.end() && found->second->fits(message)) return found->second;
    }
    return nullptr;
}

} // namespace zk::codecs
