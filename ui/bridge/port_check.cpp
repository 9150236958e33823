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
    // As for a server, connections in TIME_WAIT are no obstacle.
    if (probe.bind(address, port, QAbstractSocket::ShareAddress)) return false;
    // Windows denies access to a port that belongs to another account.
    return probe.error() == QAbstractSocket::AddressInUseError ||
           (probe.error() == QAbstractSocket::SocketAccessError && port >= kFirstUnprivileged);
}

} // namespace viv
