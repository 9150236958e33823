#include "examine/local_server.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "examine/queries.h"
#include "health/responses.h"
#include "host/config_file.h"

#include <chrono>
#include <cstdint>
#include <utility>

namespace zk::examine {

namespace {

health::State stateOnLocalPort(std::uint16_t port) {
    constexpr std::chrono::seconds kTimeout{2};
    const auto outcome = queryServer({"127.0.0.1", port}, nullptr, kTimeout);
    if (outcome.refused) return health::State::Down;
    if (outcome.answer.empty()) return health::State::NotResponding;

    health::Sample sample;
    health::parseWordResponse(health::Topic::Status, outcome.answer, sample);
    return sample.state;
}

} // namespace

Result<health::LocalServer> pollLocalServer(const std::string& portOrFile) {
    if (const auto number = parseInteger(portOrFile); number && *number >= 1 && *number <= UINT16_MAX) {
        const auto port = static_cast<std::uint16_t>(*number);
        return health::LocalServer{port, stateOnLocalPort(port)};
    }

    auto parsed = host::loadConfig(portOrFile, {.starts = false});
    if (!parsed) return parsed.error();
    const std::uint16_t port = parsed->config.client.port;
    if (!parsed->config.plainClients || port == 0)
        return makeError(
            Core::tr("%1 has no fixed client port. Add a line such as clientPort=2181.", portOrFile));
    return health::LocalServer{port, stateOnLocalPort(port), std::move(parsed->config)};
}

} // namespace zk::examine
