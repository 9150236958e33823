// Causes: which message made a server send another one, as far as a recording tells. What a server does on a
// message it does in the same turn, so at the same time; a packet that had to wait for a disk carries the
// zxid of the one that it answers. What comes of a timer or of a client has no cause here.
//
// A message is its place in Recording::messages().
#pragma once

#include "ui/classroom/models/recording.h"

#include <optional>
#include <vector>

namespace viv {

std::optional<std::size_t> causeOf(const Recording& recording, std::size_t message);
// At most kMostEffects.
std::vector<std::size_t> effectsOf(const Recording& recording, std::size_t message);
inline constexpr std::size_t kMostEffects = 64;
// What the same server told the same one the last time, of the same kind: a vote or a packet.
std::optional<std::size_t> formerOf(const Recording& recording, std::size_t message);

} // namespace viv
