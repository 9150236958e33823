// An ensemble as viv ensemble prints it.
#pragma once

#include "ensemble/lab_clients.h"
#include "viv/common/colours.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <string>
#include <vector>

namespace zk::viv {

// "server 1  LEADING     127.0.0.1:2181  epoch 1  zxid 0x100000000", a line each, with its problem where it
// has one.
std::string viewText(const ensemble::EnsembleView& view, Colours colours = Colours::ofStandardOutput());
boost::json::object viewJson(const ensemble::EnsembleView& view);

// Returns one line for each address at which other machines reach the lab.
std::string remoteLines(const ensemble::EnsembleView& view);
// Returns those lines, followed by "Connect to" and the connect string for this machine.
std::string connectLines(const ensemble::EnsembleView& view);
// These return the lab's address and the settings that differ from the defaults. Secrets are masked. The text
// has the syntax of zoo.cfg.
std::string setupText(const ensemble::EnsembleView& view);
boost::json::object setupJson(const ensemble::EnsembleView& view);

// Returns a line that says what a secured lab requires of clients, or an empty text for a plain lab.
std::string securityLine(const ensemble::EnsembleView& view);
// Returns a user's settings for each kind of client, under headings.
std::string clientSettingsText(const ensemble::EnsembleView& view,
                               std::string_view user = ensemble::kLabUser);
// Returns the lines of a Compose file, under a heading.
std::string composeText(const ensemble::EnsembleView& view, std::string_view user);
// Returns the same settings, with the paths of the user's files.
boost::json::object clientJson(const ensemble::EnsembleView& view,
                               std::string_view user = ensemble::kLabUser);

// Returns a text such as "TLS and SASL", which is empty for a plain lab.
std::string_view securityFeatures(bool tls, bool sasl);
// Returns the lab's name, or its directory if it is not saved by name.
const std::string& titleOfLab(const ensemble::SavedLab& lab);
// Returns one line per lab, followed by the lab's problem if it has one:
// "lab  voting servers: 1; observers: 0; client ports: 2181; in use by process 4711".
std::string labsText(const std::vector<ensemble::SavedLab>& labs);
boost::json::array labsJson(const std::vector<ensemble::SavedLab>& labs);

// The line for an event that changes what a server is: its state, serving, and what its log warns of. Empty
// for the others.
std::string eventLine(const trace::Event& event);

} // namespace zk::viv
