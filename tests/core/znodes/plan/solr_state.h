// The state of a Solr collection, for the tests of plan/replica_loss.h and its callers.
#pragma once

#include <string>

namespace zk::test {

inline constexpr const char* kBooksState = "/solr/collections/books/state.json";

// Returns the state of the collection "books", whose only shard has the replicas core_node1 to core_nodeN.
inline std::string booksState(int replicas, const std::string& status = "active") {
    std::string list;
    for (int number = 1; number <= replicas; ++number)
        list += (number > 1 ? ",\"core_node" : "\"core_node") + std::to_string(number) + R"(":{"state":")" +
                status + "\"}";
    return R"({"books":{"shards":{"shard1":{"replicas":{)" + list + "}}}}}";
}

} // namespace zk::test
