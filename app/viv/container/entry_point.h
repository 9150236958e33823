// The container image's entry point, `viv container-entry-point COMMAND...`. It exists only on Linux. Call
// these functions before any thread starts, because they change the whole process.
#pragma once

namespace zk::viv::container {

// Writes zoo.cfg, myid and the JAAS files, and replaces this process with `command`, a non-empty list that
// ends with a null pointer. If root starts a server, the user zookeeper becomes the owner of the data and
// runs the process. The function returns only on failure: it prints the error and returns the exit status.
int runEntryPoint(char** command);

// If this is process 1, makes the kernel reap the orphans that it inherits, such as those of probes. The
// process can then no longer wait for children of its own.
void reapOrphans();

} // namespace zk::viv::container
