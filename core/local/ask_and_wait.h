// askAndWait: asks for something whose outcome is told later, on another thread, and waits for it on this
// one. Never call it on a thread that tells outcomes.
#pragma once

#include "base/sentence.h"

#include <future>
#include <memory>

namespace zk::local {

// Calls `request` with a function that is told the outcome, and waits for that. Empty: it was done.
template <class Request>
Sentence askAndWait(const Request& request) {
    const auto told = std::make_shared<std::promise<Sentence>>();
    request([told](Sentence problem) { told->set_value(std::move(problem)); });
    return told->get_future().get();
}

} // namespace zk::local
