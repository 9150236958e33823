// Writes small logs in Apache's layout, and explains them.
#pragma once

#include "base/join.h"
#include "base/time_format.h"
#include "explain/explain.h"

namespace zk::explain {

inline const std::string kRefused = "Cannot open channel to 2 at election address "
                                    "zk2/10.0.0.2:3888\njava.net.ConnectException: Connection refused";
inline const std::string kSilence =
    "Exception when following the leader\njava.net.SocketTimeoutException: Read timed out";
inline const std::string kJoined = "Peer state changed: following - broadcast";
inline const std::string kStarted = "Reading configuration from: zoo.cfg";

inline constexpr std::int64_t kLogStartMs = 1'772'359'200'000;

// Returns a line that a server logged this many seconds into its log.
inline std::string logged(std::int64_t second, const std::string& message, Sid server = 1,
                          const std::string& level = "WARN") {
    return utcText({kLogStartMs + second * 1000}, "%Y-%m-%d %H:%M:%S,%L") +
           " [myid:" + std::to_string(server) + "] - " + level + "  [main:Class@1] - " + message + "\n";
}

inline Explanation explained(const std::string& text) {
    return explainLogs({textInput("log", text)}).value();
}

// Returns a text such as "critical disk-full, past leader-lost".
inline std::string findingsIn(const std::string& text) {
    return joinWith(explained(text).findings, ", ", [](const Finding& each) {
        return std::string(each.clearing ? "past" : name(each.severity)) + " " + each.id;
    });
}

} // namespace zk::explain
