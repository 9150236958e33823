#include "net/resolver.h"

#include <boost/asio/io_context.hpp>

#include <thread>
#include <utility>

namespace zk::net {

struct Resolver::Answer {
    boost::system::error_code error;
    Endpoints endpoints;
    std::string name;
};

void Resolver::start(std::function<Answer()> lookUp, std::function<void(Answer)> found) {
    cancel();
    pending_ = std::make_shared<PendingResult<Answer>>(loop_, std::move(found));
    try {
        std::thread([pending = pending_, work = std::move(lookUp)] { pending->deliver(work()); }).detach();
    } catch (const std::system_error& refused) {
        pending_->deliver({refused.code(), {}, {}});
    }
}

void Resolver::resolve(const std::string& host, std::uint16_t port, Found found) {
    const auto lookUp = [host, port] {
        boost::asio::io_context unused;
        Answer answer;
        const auto all =
            boost::asio::ip::tcp::resolver(unused).resolve(host, std::to_string(port), answer.error);
        answer.endpoints.assign(all.begin(), all.end());
        return answer;
    };
    start(lookUp, [callback = std::move(found)](Answer answer) {
        callback(answer.error, std::move(answer.endpoints));
    });
}

void Resolver::resolveAddress(const std::string& address, std::function<void(const std::string&)> found) {
    const auto lookUp = [address] {
        boost::asio::io_context unused;
        Answer answer;
        const boost::asio::ip::tcp::endpoint endpoint(boost::asio::ip::make_address(address, answer.error),
                                                      0);
        if (answer.error) return answer;
        const auto all = boost::asio::ip::tcp::resolver(unused).resolve(endpoint, answer.error);
        // If the address has no name, getnameinfo returns the address itself.
        if (!all.empty() && all.begin()->host_name() != address) answer.name = all.begin()->host_name();
        return answer;
    };
    start(lookUp, [callback = std::move(found)](const Answer& answer) { callback(answer.name); });
}

void Resolver::cancel() {
    if (const auto pending = std::exchange(pending_, nullptr)) pending->cancel();
}

} // namespace zk::net
