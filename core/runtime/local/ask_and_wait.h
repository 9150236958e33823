// askAndWait turns an asynchronous request into a blocking call. Never call it on the thread that delivers
// the result.
#pragma once

#include "base/sentence.h"

#include <future>
#include <memory>

namespace zk::local {

// Calls `request` with a callback and waits for it. Returns an error message, or an empty one on success.
template <class Request>
Sentence askAndWait(const Request& request) {
    const auto result = std::make_shared<std::promise<Sentence>>();
    request([result](Sentence problem) { result->set_value(std::move(problem)); });
    return result->get_future().get();
}

} // namespace zk::local
