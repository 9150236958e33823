// Describes an operation that failed on one znode.
#pragma once

#include "client/client.h"

namespace zk::acts {

// The operation that was attempted.
enum class Deed { Read, List, Create, Write, Delete, ReadAcl };

struct Failure {
    Deed deed = Deed::Read;
    std::string path;
    Error error;
};

// Returns an error with a ZooKeeper code and a custom message.
inline Error refusal(jute::ErrorCode code, Sentence why) {
    return {client::toErrorCode(code), std::move(why)};
}

} // namespace zk::acts
