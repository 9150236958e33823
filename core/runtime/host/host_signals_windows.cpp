// Windows has only the signals of the C runtime. It calls their handlers on the thread that has failed.
#include "host/host_signals.h"

#include <atomic>
#include <csignal>
#include <map>
#include <utility>

namespace zk::host {

void surviveFailedWrites() {}

struct HostSignals::Impl {
    static void logAndRaise(int number) {
        if (const Impl* const impl = current) impl->ending(impl->names.at(number));
        std::signal(number, SIG_DFL);
        std::raise(number);
    }

    static inline std::atomic<const Impl*> current = nullptr;
    const std::map<int, std::string> names{
        {SIGABRT, "SIGABRT"}, {SIGFPE, "SIGFPE"}, {SIGILL, "SIGILL"}, {SIGSEGV, "SIGSEGV"}};
    std::function<void(const std::string&)> ending;
};

HostSignals::HostSignals(std::function<void()>, std::function<void(const std::string&)> ending)
    : impl_(std::make_unique<Impl>()) {
    impl_->ending = std::move(ending);
    Impl::current = impl_.get();
    for (const auto& [number, name] : impl_->names)
        if (const auto previous = std::signal(number, Impl::logAndRaise); previous != SIG_DFL)
            std::signal(number, previous);
}

HostSignals::~HostSignals() {
    Impl::current = nullptr;
}

} // namespace zk::host
