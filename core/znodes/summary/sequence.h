// The names of sequential znodes. The functions keep no state and may be called on any thread.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace zk::summary {

// A name that ends in a sequence number. It points into the listing that it was parsed from.
struct Sequenced {
    std::string_view name, prefix;
    std::int32_t number = 0;
};

// Returns the names that end in a sequence number, in the order of their creation. After 2^31 - 1 the counter
// becomes negative, so the numbers are compared as a cycle. Equal numbers keep the order of their names.
std::vector<Sequenced> inSequence(const std::vector<std::string>& names);
// Returns true if the znode's name contains one of these lower-case words: "job-locks" contains "locks", but
// "blocks" does not.
bool isNamedWith(std::string_view path, std::initializer_list<std::string_view> words);

} // namespace zk::summary
