// viv lesson watch: the exercise on a student's own servers. It reads their zoo.cfg and myid files, and sends
// only the four-letter word srvr, to the named ports on 127.0.0.1.
#pragma once

#include "viv/commands.h"

namespace zk::viv {

// Adds the subcommand to `viv lesson`.
void addLessonWatchCommand(CLI::App& lessonCommand, Action& chosen);

} // namespace zk::viv
