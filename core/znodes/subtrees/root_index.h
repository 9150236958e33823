// RootIndex finds the roots that contain a path, without searching their list. A user can mark many thousands
// of roots for one operation. An object may be used on any thread.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace zk::subtrees {

class RootIndex {
  public:
    explicit RootIndex(const std::vector<std::string>& roots);

    // Returns the positions in the list of the path itself and of its ancestors, in ascending order.
    std::vector<std::size_t> containing(std::string_view path) const;

  private:
    std::multimap<std::string, std::size_t, std::less<>> positions_;
};

} // namespace zk::subtrees
