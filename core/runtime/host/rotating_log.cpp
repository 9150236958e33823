#include "host/rotating_log.h"

#include "base/path.h"

#include <cerrno>
#include <system_error>
#include <utility>

namespace zk::host {

namespace {

Error lastFileError() {
    const std::error_code code(errno != 0 ? errno : EIO, std::generic_category());
    return {make_error_code(boost::system::errc::io_error), toSentence(code)};
}

// Returns 0 for anything but a regular file.
std::uint64_t regularFileSize(const std::filesystem::path& path) {
    std::error_code failure;
    const std::uintmax_t size = std::filesystem::file_size(path, failure);
    return failure ? 0 : size;
}

bool lacksFinalLineBreak(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    char last = '\n';
    file.seekg(-1, std::ios::end).get(last);
    return last != '\n';
}

} // namespace

RotatingLog::RotatingLog(const std::string& path, std::uint64_t limitBytes, std::size_t oldFiles,
                         FormatWarning format)
    : path_(pathOf(path)), limitBytes_(limitBytes), oldFiles_(oldFiles), format_(std::move(format)),
      rotateAt_(limitBytes) {}

Result<void> RotatingLog::open() {
    std::error_code ignored;
    std::filesystem::create_directories(path_.parent_path(), ignored);

    file_.pubsetbuf(nullptr, 0); // A buffer would write a failed line again later.
    if (file_.open(path_, std::ios::app | std::ios::binary) == nullptr) return lastFileError();

    bytes_ = regularFileSize(path_);
    endsMidLine_ = bytes_ > 0 && lacksFinalLineBreak(path_);
    return {};
}

void RotatingLog::write(std::string_view line) {
    rotateIfFull(line.size());

    Result<void> done;
    if (droppedLines_ > 0)
        done =
            append(format_(Core::tr("dropped %1 log {line|lines}, because the log could not be written: %2",
                                    droppedLines_, dropCause_)));
    if (done) {
        droppedLines_ = 0;
        done = append(line);
    }
    if (done) return;

    ++droppedLines_;
    dropCause_ = done.error().sentence();
}

// After a failure the file is opened again, which also finds out whether a part of the line was written.
Result<void> RotatingLog::append(std::string_view line) {
    if (!file_.is_open())
        if (auto opened = open(); !opened) return opened;

    const std::string text = (endsMidLine_ ? "\n" : "") + std::string(line);
    errno = 0;
    if (file_.sputn(text.data(), std::ssize(text)) != std::ssize(text) || file_.pubsync() != 0) {
        Error failure = lastFileError();
        file_.close();
        return failure;
    }

    bytes_ += text.size();
    endsMidLine_ = false;
    return {};
}

void RotatingLog::rotateIfFull(std::size_t nextBytes) {
    if (bytes_ + nextBytes <= rotateAt_) return;
    bytes_ = regularFileSize(path_); // Another program may have emptied or moved the file.
    if (bytes_ == 0 || bytes_ + nextBytes <= rotateAt_) return;

    // The current file is renamed first, so that the old files stay as they are if that is impossible.
    file_.close();
    std::error_code failure;
    std::filesystem::rename(path_, numbered(0), failure);
    if (failure) {
        rotateAt_ = bytes_ + limitBytes_;
        (void)append(format_(Core::tr("cannot rotate the log %1, so it keeps growing: %2; make its directory "
                                      "writable",
                                      pathText(path_), toSentence(failure))));
        return;
    }

    for (std::size_t number = oldFiles_; number > 0; --number)
        std::filesystem::rename(numbered(number - 1), numbered(number), failure);
    bytes_ = 0;
    rotateAt_ = limitBytes_;
}

std::filesystem::path RotatingLog::numbered(std::size_t number) const {
    std::filesystem::path path = path_.parent_path() / path_.stem();
    path += "." + std::to_string(number);
    path += path_.extension();
    return path;
}

} // namespace zk::host
