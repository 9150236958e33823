// Detects changes to the source of a copy or move since the source was read. Callers check before they write
// the target, and after a move that could not delete all of its source.
#pragma once

#include "acts/image.h"

#include <span>

namespace zk::acts {

// Returns the paths that were added, removed, or given another value or ACL, in tree order. Both lists are in
// tree order. May be called on any thread.
std::vector<std::string> changedPaths(const Images& before, const Images& now);
// Like the overload above, but takes the value of before[i] from values[i]. The spans have the same size.
std::vector<std::string> changedPaths(std::span<const Image> before, std::span<const Image> values,
                                      const Images& now);

// A Remainder describes the znodes that are left at the source of a move. The paths are in tree order.
struct Remainder {
    std::size_t znodes = 0;
    std::vector<std::string> onlyAtSource; // These were not copied: they are new, ephemeral or unreadable.
    std::vector<std::string> modified;     // These were changed after the copy was made.
};
// Lists the roots again and compares them with the znodes that were copied. Runs on the client's thread. It
// fails if a znode cannot be listed for another reason than its ACL.
void findRemainder(client::Client& client, const std::vector<std::string>& roots,
                   std::shared_ptr<const Images> copied, client::Callback<Remainder> done);

} // namespace zk::acts
