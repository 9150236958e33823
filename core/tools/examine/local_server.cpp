#include "examine/local_server.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/properties.h"
#include "examine/queries.h"
#include "health/responses.h"
#include "host/config_file.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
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

std::optional<health::LocalServer> pollPort(std::string_view text) {
    const auto number = parseInteger(trimmed(text));
    if (!number || *number < 1 || *number > UINT16_MAX) return std::nullopt;

    const auto port = static_cast<std::uint16_t>(*number);
    return health::LocalServer{port, stateOnLocalPort(port)};
}

Error noClientPortError(const std::string& file) {
    return makeError(Core::tr("%1 has no fixed client port. Add a line such as clientPort=2181.", file));
}

} // namespace

Result<health::LocalServer> pollLocalServer(const std::string& portOrFile) {
    if (auto server = pollPort(portOrFile)) return std::move(*server);

    const auto text = readTextFile(portOrFile, kSmallFileLimit);
    const auto properties = text ? config::readProperties(*text, portOrFile) : text.error();
    if (!properties) return properties.error();
    std::map<std::string, std::string> values;
    for (const config::Property& property : *properties)
        values[property.key] = property.value;

    // A relative path starts from the server's working directory, which is unknown here.
    if (values.contains("dataDir") && pathOf(values["dataDir"]).is_relative()) {
        if (auto server = pollPort(values["clientPort"])) return std::move(*server);
        return noClientPortError(portOrFile);
    }

    auto parsed = host::loadConfig(portOrFile, {.starts = false});
    if (!parsed) return parsed.error();
    const std::uint16_t port = parsed->config.client.port;
    if (!parsed->config.plainClients || port == 0) return noClientPortError(portOrFile);
    return health::LocalServer{port, stateOnLocalPort(port), std::move(parsed->config)};
}

} // namespace zk::examine
