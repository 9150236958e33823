// ActiveFault describes one active fault of a lab, as the console lists it. The texts are in the user's
// language.
#pragma once

#include <QString>

#include "ensemble/ensemble.h"

namespace viv {

struct ActiveFault {
    QString text;  // Names what is affected and how, such as "Server 2: disk slowed by 500 ms".
    QString label; // This short text appears next to the affected session or server, such as "Slow disk".
    std::set<zk::Sid> servers = {};   // The label appears next to these servers.
    zk::ensemble::Faults faults = {}; // The entry represents these faults, or the links in `cuts`.
    zk::ensemble::Links cuts = {};
};

// Returns the description of an active session or server fault, or the confirmation of a one-time fault.
QString faultText(const zk::ensemble::Fault& fault);

// Returns the active faults of sessions, then of servers, then of links. Equal faults in both directions of a
// link are merged into one entry, and so are the cut links of a partition or of an isolated server.
std::vector<ActiveFault> listFaults(const zk::ensemble::EnsembleView& view);

// These return the labels of the faults that affect a session or a server, or an empty string.
QString sessionFaultLabels(const zk::ensemble::Faults& faults);
QString serverFaultLabels(const zk::ensemble::EnsembleView& view, zk::Sid server);

// Returns the IDs as a list, such as "1, 2, 5".
QString serverListText(const std::set<zk::Sid>& servers);

// Returns the links between `server` and all other servers, in both directions.
zk::ensemble::Links linksOfServer(const zk::ensemble::EnsembleView& view, zk::Sid server);
// Returns true if the server has links, and all of them are cut.
bool isIsolated(const zk::ensemble::EnsembleView& view, zk::Sid server);

} // namespace viv
