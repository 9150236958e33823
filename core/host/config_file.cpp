#include "host/config_file.h"

namespace zk::host {

Result<config::Parsed> loadConfig(storage::Disk& disk, const std::string& file,
                                  const std::vector<std::string>& definitions) {
    const auto text = storage::readFile(disk, file);
    if (!text) return Error{config::Errc::Unreadable, text.error().sentence()};
    std::optional<Error> unreadable; // a file that is there
    const auto read = [&](const std::string& path) -> std::optional<std::string> {
        auto named = storage::readFile(disk, path);
        if (named) return std::move(*named);
        if (named.error().code != storage::Errc::Missing)
            unreadable = Error{config::Errc::Unreadable, named.error().sentence()};
        return std::nullopt;
    };
    const auto exists = [&](const std::string& path) {
        const auto there = disk.exists(path);
        return there && *there;
    };
    auto parsed = config::parse(*text, file, read, definitions, exists);
    return unreadable ? *unreadable : std::move(parsed);
}

Result<config::Parsed> loadConfig(const std::string& file, const std::vector<std::string>& definitions) {
    const auto disk = storage::systemDisk();
    return loadConfig(*disk, file, definitions);
}

} // namespace zk::host
