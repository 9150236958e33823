// The protobuf messages that HBase, Hadoop and BookKeeper store in ZooKeeper, and the znodes that hold them.
// The field names and numbers are those of the .proto files in HBase's hbase-protocol-shaded, of Hadoop's
// HAZKInfo.proto and yarn_server_resourcemanager_service_protos.proto, and of BookKeeper's DataFormats.proto.
// A map is declared as a repeated message, so that saving keeps the order of its entries.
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
message RegionServerInfo { optional int32 infoPort = 1; optional VersionInfo version_info = 2; }
message NameStringPair { required string name = 1; required string value = 2; }
message NamespaceDescriptor { required bytes name = 1; repeated NameStringPair configuration = 2; }
message DeprecatedTableState {
  enum State { ENABLED = 0; DISABLED = 1; DISABLING = 2; ENABLING = 3; }
  required State state = 1;
}
message SplitLogTask {
  enum State { UNASSIGNED = 0; OWNED = 1; RESIGNED = 2; DONE = 3; ERR = 4; }
  required State state = 1; required ServerName server_name = 2;
}
message LoadBalancerState { optional bool balancer_on = 1; }
message RegionNormalizerState { optional bool normalizer_on = 1; }
message SnapshotCleanupState { required bool snapshot_cleanup_enabled = 1; }
message SwitchState { optional bool enabled = 1; }
message TableName { required bytes namespace = 1; required bytes qualifier = 2; }
message TableCF { optional TableName table_name = 1; repeated bytes families = 2; }
// HBase calls these fields "first" and "second". With the names below, a secret value is masked.
message BytesBytesPair { required bytes key = 1; required bytes value = 2; }
message ReplicationPeer {
  optional string clusterkey = 1; optional string replicationEndpointImpl = 2; repeated BytesBytesPair data = 3;
  repeated NameStringPair configuration = 4; repeated TableCF table_cfs = 5; repeated bytes namespaces = 6;
  optional int64 bandwidth = 7; optional bool replicate_all = 8; repeated TableCF exclude_table_cfs = 9;
  repeated bytes exclude_namespaces = 10; optional bool serial = 11;
}
message ReplicationState { enum State { ENABLED = 0; DISABLED = 1; } required State state = 1; }
message ReplicationHLogPosition { required int64 position = 1; })";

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
}
message BookieServiceInfoFormat {
  message Endpoint {
    required string id = 1; required int32 port = 2; required string host = 3; required string protocol = 4;
    repeated string auth = 5; repeated string extensions = 6;
  }
  message Entry { optional string key = 1; optional string value = 2; }
  repeated Endpoint endpoints = 6; repeated Entry properties = 7;
}
message CheckAllLedgersFormat { optional int64 checkAllLedgersCTime = 1; }
message PlacementPolicyCheckFormat { optional int64 placementPolicyCheckCTime = 1; }
message ReplicasCheckFormat { optional int64 replicasCheckCTime = 1; })";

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
    {"/**/namespace/*", "hbase", "hbase.pb.NamespaceDescriptor"},
    {"/**/table/*", "hbase", "hbase.pb.DeprecatedTableState"},
    {"/**/splitWAL/*", "hbase", "hbase.pb.SplitLogTask"},
    {"/**/balancer", "hbase", "hbase.pb.LoadBalancerState"},
    {"/**/normalizer", "hbase", "hbase.pb.RegionNormalizerState"},
    {"/**/snapshot-cleanup", "hbase", "hbase.pb.SnapshotCleanupState"},
    {"/**/switch/*", "hbase", "hbase.pb.SwitchState"},
    {"/**/peers/*", "hbase", "hbase.pb.ReplicationPeer"},
    {"/**/peers/*/peer-state", "hbase", "hbase.pb.ReplicationState"},
    {"/**/rs/*/*/*", "hbase", "hbase.pb.ReplicationHLogPosition"},
    {"/**/ActiveStandbyElectorLock", "", "hadoop.hdfs.ActiveNodeInfo"},
    {"/**/ActiveBreadCrumb", "", "hadoop.hdfs.ActiveNodeInfo"},
    {"/**/ActiveStandbyElectorLock", "", "hadoop.yarn.ActiveRMInfoProto"},
    {"/**/ActiveBreadCrumb", "", "hadoop.yarn.ActiveRMInfoProto"},
    {"/**", "bookkeeper", "bookkeeper.LedgerMetadataFormat"},
    {"/**/available/*", "", "bookkeeper.BookieServiceInfoFormat"},
    {"/**/available/readonly/*", "", "bookkeeper.BookieServiceInfoFormat"},
    {"/**/underreplication/checkallledgersctime", "", "bookkeeper.CheckAllLedgersFormat"},
    {"/**/underreplication/placementpolicycheckctime", "", "bookkeeper.PlacementPolicyCheckFormat"},
    {"/**/underreplication/replicascheckctime", "", "bookkeeper.ReplicasCheckFormat"},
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
