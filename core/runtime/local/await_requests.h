// A blocking read of a lab's request history.
#pragma once

#include "ensemble/fault_injector.h"

#include <future>

namespace zk::local {

// Calls FaultInjector::requests(), and waits for its result. Do not call it on one of the lab's threads.
inline Result<ensemble::LabRequests> awaitRequests(ensemble::FaultInjector& lab,
                                                   ensemble::RequestCursor after = {}) {
    const auto result = std::make_shared<std::promise<Result<ensemble::LabRequests>>>();
    auto future = result->get_future();
    lab.requests(after, [result](Result<ensemble::LabRequests> read) { result->set_value(std::move(read)); });
    return future.get();
}

} // namespace zk::local
