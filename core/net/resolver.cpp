#include "net/resolver.h"

#include <boost/asio/io_context.hpp>

#include <mutex>
#include <thread>
#include <utility>

namespace zk::net {

struct Resolver::Question : std::enable_shared_from_this<Question> {
    void ask(const std::string& host, std::uint16_t port) {
        boost::asio::io_context unused;
        boost::system::error_code error;
        const auto all = boost::asio::ip::tcp::resolver(unused).resolve(host, std::to_string(port), error);
        answer(error, {all.begin(), all.end()});
    }
    void answer(const boost::system::error_code& error, const Endpoints& endpoints) {
        const std::lock_guard lock(mutex);
        if (loop == nullptr) return;
        loop->post([self = shared_from_this(), error, endpoints] {
            if (const Found told = std::exchange(self->found, nullptr)) told(error, endpoints);
        });
    }

    std::mutex mutex;
    Loop* loop = nullptr; // Guarded by the mutex. Null after the lookup has been cancelled.
    Found found;          // Used only on the loop's thread.
};

void Resolver::resolve(const std::string& host, std::uint16_t port, Found found) {
    cancel();
    question_ = std::make_shared<Question>();
    question_->loop = &loop_;
    question_->found = std::move(found);
    try {
        std::thread(&Question::ask, question_, host, port).detach();
    } catch (const std::system_error& refused) {
        question_->answer(refused.code(), {});
    }
}

void Resolver::cancel() {
    const auto question = std::exchange(question_, nullptr);
    if (!question) return;
    question->found = nullptr;
    const std::lock_guard lock(question->mutex);
    question->loop = nullptr;
}

} // namespace zk::net
