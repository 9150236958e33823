#include "ui/bridge/port_check.h"

#include <QHostAddress>
#include <QNetworkProxy>
#include <QTcpSocket>

namespace viv {

bool isPortInUse(const std::string& host, std::uint16_t port) {
    constexpr std::uint16_t kFirstUnprivileged = 1024;
    QHostAddress address(QString::fromStdString(host));
    if (address.isNull()) address = QHostAddress::LocalHost;
    QTcpSocket probe;
    probe.setProxy(QNetworkProxy::NoProxy);
    // Binds as a server does, so that connections in TIME_WAIT do not make the port appear to be in use.
    if (probe.bind(address, port, QAbstractSocket::ShareAddress))
        return host == "127.0.0.1" && isPortInUse("::1", port); // A lab listens on both.
    // Windows denies access to a port that belongs to another account.
    return probe.error() == QAbstractSocket::AddressInUseError ||
           (probe.error() == QAbstractSocket::SocketAccessError && port >= kFirstUnprivileged);
}

} // namespace viv
