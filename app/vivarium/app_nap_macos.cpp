#include "vivarium/app_nap_macos.h"

#include <objc/message.h>
#include <objc/runtime.h>

#include <cstdint>

namespace viv {
namespace {

// The value of NSActivityUserInitiatedAllowingIdleSystemSleep, which only Objective-C headers declare.
constexpr std::uint64_t kUserInitiatedAllowingSleep = 0x00EFFFFF;

// Calls an Objective-C method that returns an object. objc_msgSend must be cast to the method's exact type.
template <class Receiver, class... Arguments>
id callMethod(Receiver receiver, const char* selector, Arguments... arguments) {
    const auto method = reinterpret_cast<id (*)(Receiver, SEL, Arguments...)>(objc_msgSend);
    return method(receiver, sel_registerName(selector), arguments...);
}

} // namespace

void preventAppNap() {
    id process = callMethod(objc_getClass("NSProcessInfo"), "processInfo");
    id reason = callMethod(objc_getClass("NSString"), "stringWithUTF8String:", "ZooKeeper sessions and labs");
    id activity =
        callMethod(process, "beginActivityWithOptions:reason:", kUserInitiatedAllowingSleep, reason);
    callMethod(activity, "retain"); // The activity would end when its object is released.
}

} // namespace viv
