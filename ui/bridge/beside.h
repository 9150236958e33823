// workOn() calls `then(work())`. If `bytes`, the size of the input, is small, it does so immediately.
// Otherwise `work` runs in the background, so that the window never blocks. Call it on the GUI thread only.
//
// `work` may run on any thread, so it must capture by value or share only const data. `then` receives the
// result on the GUI thread, unless the receiver has been destroyed. `then` must check that the input has not
// changed in the meantime.
#pragma once

#include "ui/bridge/guarded.h"

#include <QThreadPool>

namespace viv {

inline constexpr std::size_t kWorkedAtOnce = 256 * 1024; // Processing this many bytes takes a few ms.

template <class Work, class Then>
void workOn(std::size_t bytes, QObject* receiver, Work work, Then then) {
    if (bytes <= kWorkedAtOnce) return then(work());
    const auto back =
        guarded(receiver, [then = std::move(then)](auto outcome) { then(std::move(*outcome)); });
    QThreadPool::globalInstance()->start(
        [work = std::move(work), back] { back(std::make_shared<decltype(work())>(work())); });
}

} // namespace viv
