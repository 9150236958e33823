#include "lab/temporary.h"

#include "lab/credentials.h"
#include "lab/files.h"
#include "lab/pass.h"

#include <filesystem>

namespace zk::lab {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kTemporaryPrefix = "vivarium-lab-";

// Deletes the labs of killed processes: directories with the marker file, a free lock, and an ensemble.json
// or credentials. Those two are written only after the lock has been taken.
void removeAbandoned(storage::Disk& disk, const fs::path& where) {
    std::error_code error;
    for (auto each = fs::directory_iterator(where, error); !error && each != fs::directory_iterator();
         each.increment(error)) {
        const std::string directory = each->path().generic_string();
        if (!each->path().filename().generic_string().starts_with(kTemporaryPrefix)) continue;
        const auto isThere = [&](const std::string& file) {
            const auto there = disk.exists(file);
            return there && *there;
        };
        if (!isThere(directory + "/" + std::string(kTemporaryMark))) continue;
        if (!isThere(passFile(directory)) && !isThere(credentialsDirectory(directory))) continue;
        auto lock = disk.lock(directory);
        if (lock) (void)removeLab(directory, std::move(*lock));
    }
}

} // namespace

Result<std::string> makeTemporary(storage::Disk& disk) {
    std::error_code error;
    const fs::path where = fs::temp_directory_path(error);
    if (error)
        return Error{
            storage::Errc::Io,
            Core::tr("Cannot find a directory for temporary files: %1. Set TMPDIR to a writable directory.",
                     error)};
    removeAbandoned(disk, where);
    std::string made = (where / (std::string(kTemporaryPrefix) + newToken())).generic_string();
    if (const auto done = disk.makeDirectories(made); !done) return done.error();
    if (const auto marked = disk.create(made + "/" + std::string(kTemporaryMark)); !marked)
        return marked.error();
    return made;
}

} // namespace zk::lab
