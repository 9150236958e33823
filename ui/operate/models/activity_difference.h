// Prepares the values of the Activity feed for display. The functions may run on any thread.
#pragma once

#include <QString>

#include "acts/activity.h"

#include <vector>

namespace viv {

// Returns a part of a value on one line, or its size if it is not text. The part starts shortly before the
// first difference from `other`, or at the beginning if `other` is null.
QString valuePreview(const zk::acts::ObservedValue& value, const zk::acts::SharedValue& other);

// The old and the new value of a change, divided into the parts that differ and those that do not. A binary
// value becomes a hex dump. A long value is cut to kShownBytes around its first difference.
struct ActivityDifference {
    static constexpr std::size_t kShownBytes = 32 * 1024;

    struct Part {
        QString text;
        bool differs = false;
    };
    std::vector<Part> before, after;
};
// Either value may be null. Nothing is then marked as different.
ActivityDifference activityDifference(const zk::acts::SharedValue& before,
                                      const zk::acts::SharedValue& after);

} // namespace viv
