// Reads and writes the files of a FolderStore. The first line of each is a JSON header.
#include "base/digest.h"
#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder_records.h"
#include "storage/disk.h"
#include "storage/file_status.h"
#include "tree/path.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

namespace zk::formats {
namespace {

constexpr std::string_view kFolderRecordKey = "vivariumFolder", kFolderRecordEnd = "end";
constexpr int kFolderRecordVersion = 2;
// In version 2, this precedes the path of a znode whose file a download has written. Paths start with a
// slash.
constexpr std::string_view kDownloadedMark = "downloaded ";

std::string hashedFileName(const std::string& key) {
    return toHex(messageDigest("SHA-256", key).substr(0, 16));
}

std::string recordFileName(const FolderLink& link) {
    return hashedFileName(link.znode + '\n' + link.folder) + ".folder";
}

std::vector<std::string> recordsByAge(const std::string& directory) {
    std::multimap<std::optional<std::int64_t>, std::string, std::greater<>> sorted;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(pathOf(directory), error), end; !error && entry != end;
         entry.increment(error))
        if (const std::string file = pathText(entry->path()); file.ends_with(".folder"))
            sorted.emplace(storage::lastWriteTicks(file), file);

    std::vector<std::string> files;
    for (const auto& [time, file] : sorted)
        files.push_back(file);
    return files;
}

// Removes the header from the text. Returns nothing if it is invalid or has an unknown version.
std::optional<FolderLink> takeRecordHeader(std::string_view& text, const std::string& connection) {
    boost::system::error_code error;
    boost::json::value header = boost::json::parse(takeLine(text), error);
    if (!header.is_object()) return {};

    boost::json::object& keys = header.get_object();
    if (keys[kFolderRecordKey] != 1 && keys[kFolderRecordKey] != kFolderRecordVersion) return {};
    if (!keys["znode"].is_string() || !keys["folder"].is_string()) return {};
    return FolderLink{connection, std::string(keys["znode"].get_string()),
                      std::string(keys["folder"].get_string())};
}

std::optional<FolderRecord> parseRecordLines(std::string_view text) {
    constexpr std::size_t kHashDigits = 64;
    FolderRecord record;
    for (std::string_view line = takeLine(text); trimmed(line) != kFolderRecordEnd; line = takeLine(text)) {
        const std::string_view hash = takeUntil(line, ' ');
        const auto czxid = parseInteger(takeUntil(line, ' '));
        const auto version = parseInteger<std::int32_t>(takeUntil(line, ' '));
        const bool isDownloaded = line.starts_with(kDownloadedMark);
        if (isDownloaded) line.remove_prefix(kDownloadedMark.size());

        if (hash.size() != kHashDigits || !czxid || !version || !tree::isValidPath(line)) return {};
        record[std::string(line)] = {std::string(hash), Zxid(*czxid), *version, isDownloaded};
    }
    return record;
}

} // namespace

std::string FolderStore::directoryOf(const std::string& connection) const {
    return directory_ + "/" + hashedFileName(connection);
}

std::string FolderStore::fileOf(const FolderLink& link) const {
    return directoryOf(link.connection) + "/" + recordFileName(link);
}

std::vector<FolderLink> FolderStore::links(const std::string& connection) const {
    std::vector<FolderLink> found;
    for (const std::string& file : recordsByAge(directoryOf(connection))) {
        const auto start = readTextFile(file, kSubtreeFileLimit, [](std::string_view) { return false; });
        if (!start) continue;

        std::string_view text = *start;
        if (auto link = takeRecordHeader(text, connection)) found.push_back(std::move(*link));
    }
    return found;
}

Result<FolderRecord> FolderStore::load(const FolderLink& link) const {
    const std::string file = fileOf(link);
    if (std::error_code error; !std::filesystem::exists(pathOf(file), error) && !error) return FolderRecord();
    const auto contents = readTextFile(file, kSubtreeFileLimit);
    if (!contents) return contents.error();

    std::string_view text = *contents;
    if (takeRecordHeader(text, link.connection) == link)
        if (auto record = parseRecordLines(text)) return std::move(*record);
    return Error{Errc::Malformed,
                 Core::tr("Changes on the server cannot be detected, because %1 is damaged or is from a "
                          "newer version of Vivarium. Check each change before you upload it.",
                          file)};
}

Result<void> FolderStore::save(const FolderLink& link, const FolderRecord& record) const {
    std::string text = boost::json::serialize(boost::json::object{
        {kFolderRecordKey, kFolderRecordVersion}, {"znode", link.znode}, {"folder", link.folder}});
    for (const auto& [path, state] : record)
        text += '\n' + state.hash + ' ' + std::to_string(state.czxid.value) + ' ' +
                std::to_string(state.version) + ' ' + std::string(state.isDownloaded ? kDownloadedMark : "") +
                path;
    text += '\n' + std::string(kFolderRecordEnd) + '\n';

    const auto disk = storage::privateDisk();
    if (auto made = disk->makeDirectories(directoryOf(link.connection)); !made) return made;
    if (auto saved = storage::replaceFile(*disk, fileOf(link), text, storage::kPrivateFile); !saved)
        return saved;

    const std::vector<std::string> files = recordsByAge(directoryOf(link.connection));
    for (std::size_t index = kMaxRecords; index < files.size(); ++index)
        (void)disk->remove(files[index]); // The next call tries again.
    return {};
}

void FolderStore::removeEverywhere(const FolderLink& link) const {
    std::error_code error, ignored;
    for (std::filesystem::directory_iterator entry(pathOf(directory_), error), end; !error && entry != end;
         entry.increment(error))
        std::filesystem::remove(entry->path() / recordFileName(link), ignored);
}

} // namespace zk::formats
