// Helps users to write a vivarium.yaml: with a commented example, and with a schema for their editors.
#pragma once

#include "base/result.h"

#include <string>

namespace zk::project {

// Writes a commented vivarium.yaml into the directory, and returns its path. Fails if the file exists, or if
// findProject() would ignore it. The function may block.
Result<std::string> createProjectFile(const std::string& directory);

// Returns the JSON Schema (draft 7) of the file.
std::string projectSchema();

} // namespace zk::project
