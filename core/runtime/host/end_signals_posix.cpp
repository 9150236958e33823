#include "host/quit.h"
#include "net/loop_thread.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include <csignal>

namespace zk::host {

struct EndSignals::Impl {
    net::LoopThread thread;
    boost::asio::signal_set signals{thread.loop().context(), SIGINT, SIGTERM};
};

EndSignals::EndSignals(std::function<void(int)> arrived) : impl_(std::make_unique<Impl>()) {
    impl_->thread.post([impl = impl_.get(), arrived = std::move(arrived)] {
        impl->signals.async_wait([arrived](const boost::system::error_code& error, int number) {
            if (!error) arrived(number);
        });
    });
}

EndSignals::~EndSignals() {
    impl_->thread.finish();
}

bool askToEnd(long process) {
    return ::kill(static_cast<pid_t>(process), SIGTERM) == 0;
}

} // namespace zk::host
