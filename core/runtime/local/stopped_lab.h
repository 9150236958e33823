// Describes a lab that no process runs, from its files, without locking or changing them.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::local {

// Returns an ensemble whose view has the lab's servers, settings and credentials, and
// EnsembleView::hostExited set. The view never changes, and all commands fail at once. Fails with
// storage::Errc::Missing if the directory contains no lab, or with the error of a file that cannot be read.
// The function may block.
Result<std::shared_ptr<ensemble::Ensemble>> readStoppedLab(const std::string& directory);

} // namespace zk::local
