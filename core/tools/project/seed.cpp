#include "project/seed.h"

#include "base/bytes.h"
#include "base/digest.h"
#include "base/error_message.h"
#include "base/path.h"
#include "base/text_file.h"

#include <algorithm>
#include <limits>

namespace zk::project {

namespace {

namespace fs = std::filesystem;

// Returns the path and everything below it, sorted. Links below the path are listed, but not followed.
Result<std::vector<fs::path>> pathsFrom(const fs::path& top) {
    std::vector<fs::path> paths{top};
    std::error_code error;
    if (fs::is_directory(top, error))
        for (fs::recursive_directory_iterator entry(top, error), end; !error && entry != end;
             entry.increment(error))
            paths.push_back(entry->path());

    if (error)
        return makeError(Core::tr("Cannot read %1: %2. Check the path and the file's permissions.",
                                  withoutControls(pathText(top)), error));
    std::ranges::sort(paths);
    return paths;
}

Error outsideError(const fs::path& path, const fs::path& project) {
    return makeError(Core::tr("%1 leads out of the project. Copy the data into the project instead.",
                              withoutControls(pathText(path.lexically_relative(project)))));
}

bool isHiddenPath(const fs::path& relative) {
    return std::any_of(relative.begin(), relative.end(),
                       [](const fs::path& part) { return part != "." && pathText(part).starts_with('.'); });
}

} // namespace

Import splitImport(const std::string& text, const fs::path& base) {
    const std::size_t equals = text.find("=/");
    std::error_code ignored;
    if (equals == std::string::npos || fs::exists(base / pathOf(text), ignored)) return {text, text, {}};
    return {text, text.substr(0, equals), text.substr(equals + 1)};
}

bool isInside(const fs::path& path, const fs::path& directory) {
    std::error_code error;
    const fs::path resolved = fs::weakly_canonical(path, error);
    const auto difference =
        std::mismatch(directory.begin(), directory.end(), resolved.begin(), resolved.end());
    return !error && difference.first == directory.end();
}

Result<void> checkSeedPath(const fs::path& path, const fs::path& project) {
    if (!isInside(path, project)) return outsideError(path, project);
    std::error_code ignored;
    if (!fs::is_directory(path, ignored) && !fs::is_regular_file(path, ignored))
        return makeError(Core::tr("There is no file or folder %1 in the project.",
                                  withoutControls(pathText(path.lexically_relative(project)))));

    const auto paths = pathsFrom(path);
    if (!paths) return paths.error();
    for (const fs::path& each : *paths)
        if (fs::is_symlink(each, ignored) && !isInside(each, project)) return outsideError(each, project);
    return {};
}

Result<std::string> seedDigest(const std::vector<Import>& imports) {
    std::string digest;
    const auto add = [&digest](std::string_view bytes) {
        digest = messageDigest("SHA-256", digest + std::string(bytes));
        return true;
    };

    add({});
    for (const Import& source : imports) {
        add(source.label);
        const auto paths = pathsFrom(pathOf(source.path));
        if (!paths) return paths.error();

        for (const fs::path& path : *paths) {
            const fs::path relative = path.lexically_relative(pathOf(source.path));
            if (isHiddenPath(relative)) continue;

            add(pathText(relative));
            std::error_code ignored;
            if (!fs::is_regular_file(path, ignored)) continue;
            if (const auto read = readPieces(pathText(path), std::numeric_limits<std::int64_t>::max(), add);
                !read)
                return read.error();
        }
    }
    return toHex(digest);
}

} // namespace zk::project
