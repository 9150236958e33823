#include "server/response_size.h"

#include <algorithm>

namespace zk::server {

using jute::OpCode;

namespace {

// The assumed size of a child's name. Measuring the names would take as long as the read itself.
constexpr std::size_t kAssumedNameBytes = 64;

std::size_t expectedOfZnode(const tree::DataTree& tree, OpCode op, std::string_view body,
                            std::size_t leastValue) {
    const auto path = jute::Reader(body).buffer();
    const tree::Znode* const znode = path ? tree.find(*path) : nullptr;
    if (op == OpCode::GetData)
        return std::max(leastValue, znode != nullptr ? znode->data().value_or("").size() : 0);
    if (znode == nullptr) return 0;
    if (op != OpCode::GetAcl) return znode->childCount() * kAssumedNameBytes;
    std::size_t size = 0;
    for (const jute::Acl& entry : tree.acl(*znode))
        size += entry.id.scheme.size() + entry.id.id.size();
    return size;
}

} // namespace

std::size_t expectedResponseSize(const tree::DataTree& tree, SessionId session, OpCode op,
                                 std::string_view body, std::size_t leastValue) {
    std::size_t size = 0;
    switch (op) {
    case OpCode::GetData:
    case OpCode::GetAcl:
    case OpCode::GetChildren:
    case OpCode::GetChildren2: return expectedOfZnode(tree, op, body, leastValue);
    case OpCode::MultiRead:
        if (const auto parts = jute::decodeMulti(body))
            for (const jute::MultiOp& part : *parts)
                size += expectedOfZnode(tree, part.type, part.body, leastValue);
        return size;
    case OpCode::GetEphemerals:
        for (const std::string& path : tree.ephemerals(session))
            size += path.size();
        return size;
    default: return 0;
    }
}

} // namespace zk::server
