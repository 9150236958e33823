// The responses that the monitor reads from four-letter words and from the AdminServer, and the servers' text
// logs.
#include "input.h"
#include "targets.h"

#include "explain/explain.h"
#include "health/ownership.h"
#include "health/responses.h"

#include <cmath>

namespace zk::fuzz {

// Whatever a server responds, the sample has finite metrics, and its lists keep to their limits.
void healthResponse(std::string_view bytes) {
    for (const auto parse : {health::parseWordResponse, health::parseAdminResponse})
        for (std::size_t topic = 0; topic < health::kTopics; ++topic) {
            health::Sample sample;
            parse(static_cast<health::Topic>(topic), bytes, sample);
            require(sample.settings.size() <= health::kMaxSettings);
            for (const auto& [name, value] : sample.metrics)
                require(std::isfinite(value));
        }
    for (const auto& owners : {health::parseEphemerals(bytes), health::parseWatches(bytes)}) {
        if (!owners) continue;
        for (const auto& [session, owned] : *owners)
            require(owned.paths.size() <= owned.count && std::ranges::is_sorted(owned.paths));
    }
}

// Whatever a log contains, its explanation is printable text, and its replays are in order.
void serverLog(std::string_view bytes) {
    const auto explained = explain::explainLogs({explain::textInput("log", std::string(bytes))});
    if (!explained) return;

    const auto requirePrintable = [](const std::string& text) {
        require(health::singleLineUtf8(text) == text);
    };
    for (const explain::ServerSummary& server : explained->servers)
        requirePrintable(server.text.english());
    for (const explain::Event& event : explained->events)
        requirePrintable(event.text.english());
    for (const explain::Finding& finding : explained->findings) {
        requirePrintable(finding.title.english() + finding.evidence.english() + finding.remedy.english());
        for (const explain::SourceLine& line : finding.lines)
            requirePrintable(line.text);
    }
    for (const explain::Election& election : explained->elections)
        require(std::ranges::is_sorted(election.events, {}, &trace::Event::at));
}

} // namespace zk::fuzz
