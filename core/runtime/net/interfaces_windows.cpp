#include "net/interfaces.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace zk::net {

// Windows resolves its own host name to the addresses of all its adapters, without asking DNS.
std::vector<std::string> interfaceAddresses() {
    boost::asio::io_context context;
    boost::asio::ip::tcp::resolver resolver(context);
    boost::system::error_code error;
    const std::string name = boost::asio::ip::host_name(error);
    std::vector<std::string> addresses;
    for (const auto& entry : resolver.resolve(name, "0", error))
        addresses.push_back(entry.endpoint().address().to_string());
    return addresses;
}

} // namespace zk::net
