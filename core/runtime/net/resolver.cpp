#include "net/resolver.h"

#include <boost/asio/io_context.hpp>

#include <mutex>
#include <thread>
#include <utility>

namespace zk::net {

struct Resolver::Answer {
    boost::system::error_code error;
    Endpoints endpoints;
    std::string name;
};

struct Resolver::Question : std::enable_shared_from_this<Question> {
    void answer(const Answer& result) {
        const std::lock_guard lock(mutex);
        if (loop == nullptr) return;
        loop->post([self = shared_from_this(), result] {
            if (const auto callback = std::exchange(self->found, nullptr)) callback(result);
        });
    }

    std::mutex mutex;
    Loop* loop = nullptr;              // Guarded by the mutex. Null after the lookup has been cancelled.
    std::function<void(Answer)> found; // Used only on the loop's thread.
};

void Resolver::start(std::function<Answer()> lookUp, std::function<void(Answer)> found) {
    cancel();
    question_ = std::make_shared<Question>();
    question_->loop = &loop_;
    question_->found = std::move(found);
    try {
        std::thread([question = question_, work = std::move(lookUp)] { question->answer(work()); }).detach();
    } catch (const std::system_error& refused) {
        question_->answer({refused.code(), {}, {}});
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
    const auto question = std::exchange(question_, nullptr);
    if (!question) return;
    question->found = nullptr;
    const std::lock_guard lock(question->mutex);
    question->loop = nullptr;
}

} // namespace zk::net
