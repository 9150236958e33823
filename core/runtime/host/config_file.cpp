#include "host/config_file.h"

#include "base/path.h"
#include "base/text_file.h"

#include <filesystem>

namespace zk::host {

namespace {

Result<config::Parsed> parseWithNamedFiles(storage::Disk& disk, const Result<std::string>& text,
                                           const std::string& file, const config::Outside& outside) {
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
    auto parsed = config::parse(*text, file, read, outside, exists);
    return unreadable ? *unreadable : std::move(parsed);
}

} // namespace

Result<config::Parsed> loadConfig(storage::Disk& disk, const std::string& file) {
    return parseWithNamedFiles(disk, storage::readFile(disk, file), file, {});
}

Result<config::Parsed> loadConfig(const std::string& file, const config::Outside& outside) {
    auto parsed =
        parseWithNamedFiles(*storage::systemDisk(), readTextFile(file, kSmallFileLimit), file, outside);
    if (!parsed || !parsed->config.reconfigEnabled) return parsed;
    // The server will write this path into zoo.cfg, and replace the file. /dev/stdin may look like a file.
    std::error_code failed;
    const std::filesystem::path whole = std::filesystem::absolute(pathOf(file), failed);
    if (!failed) parsed->config.file = whole.generic_string();
    const std::string directory = storage::parentOf(parsed->config.file);
    parsed->config.writesConfigFiles =
        std::filesystem::is_regular_file(whole, failed) && directory != "/dev" && !directory.ends_with("/fd");
    return parsed;
}

} // namespace zk::host
