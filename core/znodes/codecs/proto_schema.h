// Protobuf message types from .proto files. The files are parsed by libprotobuf, so protoc is not needed.
// A loaded schema is immutable, and any number of threads may use it at once.
#pragma once

#include "codecs/codec.h"

#include <map>
#include <memory>
#include <vector>

namespace zk::codecs {

// The largest message that is decoded. Its text and its objects take many times as much memory.
inline constexpr std::size_t kMaxProtobufBytes = std::size_t(8) * 1024 * 1024;
// The deepest nesting in a .proto file or an edited text. Without a schema, deeper messages appear as bytes.
inline constexpr int kMaxProtobufDepth = 32;
// The largest number of files in a schema, including imported ones.
inline constexpr std::size_t kMaxProtoFiles = 200;

// Converts messages of one type between the binary format and the text format.
class MessageType {
  public:
    virtual ~MessageType() = default;
    // Returns the name with its package, such as "hbase.pb.Master".
    virtual std::string name() const = 0;
    // Returns true if the bytes are a message that has all required fields and no unknown ones.
    virtual bool fits(std::string_view bytes) const = 0;
    // Unknown fields are printed with their numbers. Fails with Errc::Malformed.
    virtual Result<Decoded> toText(std::string_view bytes) const = 0;
    virtual Encoded toBytes(std::string_view text) const = 0;
};

struct Schema {
    // The message types of the listed files, by name. A type may outlive its Schema.
    std::map<std::string, std::shared_ptr<const MessageType>> types{};
    std::vector<std::string> files{}; // The paths of the files that were read, even if loading failed.
    Sentence error{}; // The first error, with its file and line. If it is set, `types` is empty.
};

// Loads .proto files in any encoding that readTextFile() accepts. Imports are looked up in
// `importDirectories`, then in the directories of `files`, and then among the well-known types. It blocks.
Schema loadSchema(const std::vector<std::string>& files, const std::vector<std::string>& importDirectories);
// Like loadSchema(), for files that are given by name and contents.
Schema parseSchema(const std::map<std::string, std::string>& sources);

// Returns the messages that HBase and Hadoop store in ZooKeeper.
const Schema& builtInSchema();
// Returns the built-in type that this path and message have, or null. `framing` is the codec of the framing
// around the message, or null.
std::shared_ptr<const MessageType> builtInMessageType(std::string_view path, const Codec* framing,
                                                      std::string_view message);

} // namespace zk::codecs
