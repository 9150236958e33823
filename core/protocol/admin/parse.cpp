#include "base/parse.h"
#include "admin/status.h"

namespace zk::admin {

namespace {

// These are in the order of NotServing.
constexpr std::string_view kNotServingNames[] = {"looking",          "synchronising",   "waiting_for_disk",
                                                 "higher_epoch",     "follower_behind", "observer_behind",
                                                 "leader_serves_no", "lost_data"};

std::map<std::string, std::string> parseLines(std::string_view text, std::string_view separator) {
    std::map<std::string, std::string> values;
    while (!text.empty()) {
        const std::string_view line = takeLine(text);
        const std::size_t at = line.find(separator);
        if (at == std::string_view::npos || at == 0) continue;
        values.insert_or_assign(std::string(line.substr(0, at)),
                                std::string(line.substr(at + separator.size())));
    }
    return values;
}

} // namespace

std::string_view name(NotServing reason) {
    return kNotServingNames[static_cast<int>(reason)];
}

std::optional<NotServing> parseNotServing(std::string_view text) {
    for (std::size_t index = 0; index < std::size(kNotServingNames); ++index)
        if (kNotServingNames[index] == text) return static_cast<NotServing>(index);
    return std::nullopt;
}

std::map<std::string, std::string> parseMntr(std::string_view text) {
    return parseLines(text, "\t");
}

std::map<std::string, std::string> parseSrvr(std::string_view text) {
    return parseLines(text, ": ");
}

} // namespace zk::admin
