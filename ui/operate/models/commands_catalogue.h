// The commands that the Commands page offers, and the filter for their responses. May be used on any thread.
#pragma once

#include <QString>
#include <QStringList>

#include "base/result.h"
#include "health/monitor.h"

namespace viv {

// Returns the sorted names of the known commands of one kind. `dialect` selects the four-letter words.
QStringList serverCommandNames(zk::health::Command::Kind kind, const zk::jute::Dialect& dialect);
// Returns a sentence that describes the command, or an empty string if the command is unknown.
QString serverCommandDescription(const zk::health::Command& command);
// Fails if the command cannot be sent as it is written.
zk::Result<void> checkCommandSyntax(const zk::health::Command& command);

// Holds the lines of a response that match a filter.
struct ResponseLines {
    static constexpr std::size_t kShownLines = 3'000, kShownBytes = 256 * 1024, kShownLineBytes = 2'000;

    std::string matching; // Contains all matching lines, with their control characters escaped.
    QString shown;        // Contains the matching lines that fit within the limits above.
    std::size_t matches = 0, shownLines = 0;
};
// Returns the lines that contain `filter`, ignoring ASCII case. An empty filter matches every line.
ResponseLines filterResponse(std::string_view response, std::string_view filter);

} // namespace viv
