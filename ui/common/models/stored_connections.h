// The format of saved connections in the settings. Use the functions on the thread of the QSettings.
#pragma once

#include "ui/common/models/connection.h"

#include <QSettings>

#include <vector>

namespace viv {

// Returns the connections in the order of their numbers. Omitted keys get the defaults that files.md lists.
std::vector<Connection> readConnections(QSettings& settings);
// Replaces all connections.
void writeConnections(QSettings& settings, const std::vector<Connection>& connections);

// Returns the name of the setting with the fingerprints of the ensemble that a route leads to.
QString fingerprintsSettingOf(const Route& route);
// Returns the name of the setting with the fingerprints of other ensembles that the route has led to.
QString unconfirmedFingerprintsSettingOf(const Route& route);

} // namespace viv
