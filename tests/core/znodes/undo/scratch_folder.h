// A temporary folder for one test, which is deleted with the object.
#pragma once

#include "undo/record_file.h"

#include <filesystem>

namespace zk::undo {

struct ScratchFolder {
    ScratchFolder() = default;
    ScratchFolder(const ScratchFolder&) = delete;
    ~ScratchFolder() {
        std::error_code ignored;
        std::filesystem::remove_all(path, ignored);
    }

    const std::string path =
        (std::filesystem::temp_directory_path() / ("viv-undo-" + uniqueName(0))).generic_string();
};

} // namespace zk::undo
