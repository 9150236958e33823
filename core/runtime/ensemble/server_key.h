// ServerKey identifies a server within one ElectionScene, even if the server's ID is unknown. It can be
// compared, but it cannot be converted to a number or a text, so a view cannot show it as an ID by mistake.
// ElectionScene::nameOf() returns the text to show. It is a value type.
#pragma once

#include "base/ids.h"

#include <compare>

namespace zk::ensemble {

class ServerKey {
  public:
    constexpr ServerKey() = default;
    // Creates the key of the server that has this ID, or whose recorded events have this placeholder.
    constexpr ServerKey(Sid sid) : sid_(sid) {} // NOLINT(google-explicit-constructor)

    // Keys are in the order of their IDs.
    constexpr auto operator<=>(const ServerKey&) const = default;

  private:
    friend class ElectionScene;
    Sid sid_ = 0;
};

} // namespace zk::ensemble
