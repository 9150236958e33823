// Parses the head of an HTTP response with Boost.Beast. The function may be called on any thread. It is
// defined in http_server.cpp, so that Beast is compiled only once.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace zk::net {

inline constexpr std::size_t kHttpResponseHeadBytes = std::size_t{64} * 1024;

// The status line and the header fields of a response.
struct HttpHead {
    unsigned status = 0;
    std::map<std::string, std::string> fields; // Maps each lower-case name to its first value.
    std::size_t bytes = 0;                     // The offset of the body in the response.
};

// Returns nothing unless the response starts with a complete and valid head of at most
// kHttpResponseHeadBytes. The body is not decoded. Send an HTTP/1.0 request, so that the server uses no
// chunks and closes the connection after the body.
std::optional<HttpHead> parseHttpHead(std::string_view response);

} // namespace zk::net
