#include "ui/bridge/guarded.h"

namespace viv::detail {

Guard::Guard(QObject* receiver, Erased* owned) : alive(receiver), function(owned) {}

void Guard::post(Erased* call) const {
    const std::shared_ptr<Erased> held(call);
    QCoreApplication* application = QCoreApplication::instance();
    if (application == nullptr) return; // The program has ended.
    QMetaObject::invokeMethod(
        application,
        [guard = *this, held] {
            if (guard.alive) held->run();
        },
        Qt::QueuedConnection);
}

} // namespace viv::detail
