#include "formats/folder_lists.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"

namespace zk::formats {

Error damagedListError(const std::filesystem::path& file) {
    return makeError(Core::tr("%1 is damaged or is from a newer version of Vivarium. Repair this file, or "
                              "delete it and download the folder again.",
                              pathText(file)));
}

Result<std::vector<std::string>> readFolderList(const std::filesystem::path& file, std::string_view header) {
    std::vector<std::string> entries;
    std::error_code error;
    if (!std::filesystem::exists(std::filesystem::symlink_status(file, error))) return entries;

    // In a Kubernetes mount, each file is a symbolic link to a file with the same name.
    const std::filesystem::path target = std::filesystem::canonical(file, error);
    if (target.filename() != file.filename() || !std::filesystem::is_regular_file(target, error))
        return damagedListError(file);
    const auto contents = readTextFile(pathText(file), kValueFileLimit);
    if (!contents) return contents.error();

    std::string_view text = *contents;
    if (trimmed(takeLine(text)) != header) return damagedListError(file);
    while (!text.empty())
        if (const std::string_view line = takeLine(text); !line.empty()) entries.emplace_back(line);
    return entries;
}

Result<ListedNames> readListedNames(const std::filesystem::path& folder) {
    const auto lines = readFolderList(folder / kNamesFile, kNamesHeader);
    if (!lines) return lines.error();

    ListedNames names;
    for (const std::string& line : *lines) {
        const std::size_t slash = line.find('/');
        const bool isRenamed = slash != std::string::npos;
        const std::string file = line.substr(0, slash), name = isRenamed ? line.substr(slash + 1) : line;

        // No list can make an upload publish .git, or write outside its subtree.
        const bool isValidFile = isRenamed ? file == substituteFileName(name) : isUsableFileName(name, false);
        if (!isValidFile || !isZnodeName(name)) return damagedListError(folder / kNamesFile);
        names[file] = name;
    }
    return names;
}

std::string listedNamesText(const ListedNames& names) {
    std::string text;
    for (const auto& [file, name] : names)
        text += (file == name ? file : file + '/' + name) + '\n';
    return text;
}

} // namespace zk::formats
