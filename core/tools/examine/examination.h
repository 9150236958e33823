// The Examiner of real sockets, with a thread of its own.
#pragma once

#include "ensemble/examiner.h"
#include "net/route.h"

namespace zk::examine {

inline constexpr std::chrono::seconds kStepPatience{5};

// No step takes longer than `patience`, but that of a tunnel, which may ask a person.
std::unique_ptr<ensemble::Examiner> makeExaminer(net::Tunnels tunnels = nullptr,
                                                 Duration patience = kStepPatience);

} // namespace zk::examine
