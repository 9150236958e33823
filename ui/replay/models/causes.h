// Infers from a recording which message caused a server to send another. A server reacts to a message
// immediately, so the arrival and the reaction have the same timestamp. The exception is a reply that waited
// for a disk write, which is matched to its cause by zxid. Messages triggered by a timer or a client have no
// cause.
//
// A message is identified by its index in Recording::messages().
#pragma once

#include "ui/replay/models/recording.h"

#include <optional>
#include <vector>

namespace viv {

std::optional<std::size_t> causeOf(const Recording& recording, std::size_t message);
// Returns the messages that this one caused, at most kMaxEffects of them.
std::vector<std::size_t> effectsOf(const Recording& recording, std::size_t message);
inline constexpr std::size_t kMaxEffects = 64;
// Returns the previous message of the same kind (vote or packet) with the same sender and receiver.
std::optional<std::size_t> previousMessageOf(const Recording& recording, std::size_t message);

} // namespace viv
