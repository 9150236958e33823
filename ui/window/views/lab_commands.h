// The entries of the command palette that act on a lab and on its servers.
#pragma once

#include "ui/window/models/commands.h"

namespace viv {

class EnsemblePanel;

// Appends the actions that are currently possible for the lab that `panel` shows, and for each of its
// servers. Actions that `all` already contains are skipped. Precondition: the panel shows a lab.
void addLabCommands(EnsemblePanel& panel, std::vector<Command>& all);

} // namespace viv
