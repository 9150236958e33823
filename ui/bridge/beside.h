// workOn(): work on a value, at once where it is small and beside the GUI thread where it is large, so that
// no value holds up the window.
//
// `work` runs on any thread: it captures values, and what is shared is const. `then` gets the outcome on the
// GUI thread, while the receiver lives; whether that still counts is for it to say. GUI thread only.
#pragma once

#include "ui/bridge/guarded.h"

#include <QThreadPool>

namespace viv {

inline constexpr std::size_t kWorkedAtOnce = 256 * 1024; // bytes; takes some milliseconds

template <class Work, class Then>
void workOn(std::size_t bytes, QObject* receiver, Work work, Then then) {
    if (bytes <= kWorkedAtOnce) return then(work());
    const auto back =
        guarded(receiver, [then = std::move(then)](auto outcome) { then(std::move(*outcome)); });
    QThreadPool::globalInstance()->start(
        [work = std::move(work), back] { back(std::make_shared<decltype(work())>(work())); });
}

} // namespace viv
