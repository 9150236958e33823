// Runs the two sides of a SASL exchange against each other.
#pragma once

#include "sasl/exchange.h"

#include <gtest/gtest.h>

namespace zk::sasl {

// Returns the first error of either side, or nothing if both are complete.
inline Result<void> runExchange(Exchange& client, Exchange& server) {
    std::string token;
    for (int round = 0; round < 5; ++round) {
        const auto sent = client.step(token);
        if (!sent) return sent.error();
        if (server.isComplete()) break;
        const auto reply = server.step(sent->value_or(""));
        if (!reply) return reply.error();
        if (client.isComplete()) {
            EXPECT_FALSE(reply->has_value()) << "the server's last token must be null";
            break;
        }
        token = reply->value_or("");
    }
    EXPECT_TRUE(client.isComplete() && server.isComplete());
    return {};
}

template <class T>
testing::AssertionResult succeeds(const Result<T>& result) {
    return result ? testing::AssertionSuccess() : testing::AssertionFailure() << result.error().message();
}

// Checks the kind of an error, and that its message contains `words`.
template <class T>
testing::AssertionResult failsWith(const Result<T>& result, Errc kind, std::string_view words = {}) {
    if (result) return testing::AssertionFailure() << "it succeeded";
    const Error error = result.error();
    if (error.code == make_error_code(kind) && error.message().find(words) != std::string::npos)
        return testing::AssertionSuccess();
    return testing::AssertionFailure() << "error " << error.code.value() << ": " << error.message();
}

} // namespace zk::sasl
