#include "viv/ensemble/run_text.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/parse.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::viv {

namespace search = faultsearch;

std::string prefixedLines(std::string_view text, std::string_view prefix) {
    std::string lines;
    while (!text.empty())
        lines += fmt::format("{}{}\n", prefix, takeLine(text));
    return lines;
}

std::string stepAction(const search::Step& step) {
    switch (step.type) {
    case search::Step::Type::Connected: return "opened a new session";
    case search::Step::Type::Reconnected: return "reconnected";
    case search::Step::Type::Expired: return "session expired";
    case search::Step::Type::Omitted: return "...";
    case search::Step::Type::Disconnected: return "disconnected";
    case search::Step::Type::Notified:
        return fmt::format("notified of {} {}", jute::name(step.event),
                           search::reportable(withoutControls(step.path)));
    case search::Step::Type::Request: break;
    }
    return fmt::format("{}{}{}{}", search::operationName(step.op), step.path.empty() ? "" : " ",
                       search::reportable(withoutControls(step.path)),
                       step.setsWatch ? ", with a watch" : "");
}

std::string stepResult(const search::Step& step) {
    if (step.type == search::Step::Type::Notified && step.fault) return "not delivered";
    if (step.type != search::Step::Type::Request) return {};
    if (step.fault == search::Kind::LoseRequest) return "request lost";
    if (!step.result) return "no response";
    if (step.result == jute::ErrorCode::ConnectionLoss)
        return "connection closed; may or may not have been processed";

    std::string result(step.result == jute::ErrorCode::Ok ? "OK" : jute::name(*step.result));
    if (!step.created.empty()) result = "created " + search::reportable(withoutControls(step.created));
    return step.fault == search::Kind::LoseReply ? result + "; response lost" : result;
}

std::string historyText(const search::History& history) {
    std::size_t width = 0;
    for (const search::Step& step : history)
        width = std::max(width, std::min(displayWidth(stepAction(step)), kWidestActionColumn));

    std::vector<std::pair<std::string, int>> lines;
    for (const search::Step& step : history) {
        const std::string client = step.client == 0 ? "" : fmt::format("client {}", step.client);
        const std::string columns =
            fmt::format("{}  {:<{}}  {}", client, stepAction(step), width, stepResult(step));
        const std::string line = fmt::format("{} {}", step.fault ? '>' : ' ', trimmed(columns));
        if (lines.empty() || lines.back().first != line) lines.emplace_back(line, 0);
        ++lines.back().second;
    }

    std::string text;
    for (const auto& [line, count] : lines)
        text += count == 1 ? line + "\n" : fmt::format("{} ({} times)\n", line, count);
    return text;
}

std::string lastOutputLines(std::string_view output) {
    constexpr std::size_t kShownLines = 15, kShownLineBytes = 400;
    const std::string plain = search::reportable(output);
    std::vector<std::string_view> lines = splitAt(plain, '\n');
    std::erase_if(lines, [](std::string_view line) { return trimmed(line).empty(); });

    std::string text;
    for (std::size_t index = lines.size() - std::min(lines.size(), kShownLines); index < lines.size();
         ++index)
        text += "  | " + shortened(lines[index], kShownLineBytes) + "\n";
    return text;
}

} // namespace zk::viv
