// RotatingLog is the file of a text log. It never discards lines that it has written, except for the oldest
// rotated file, and it reports in the log itself what it could not do. Use it on one thread at a time.
#pragma once

#include "base/result.h"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <string_view>

namespace zk::host {

class RotatingLog {
  public:
    // Returns the whole line, with its line break, for one of the log's own warnings.
    using FormatWarning = std::function<std::string(const Sentence&)>;

    // When NAME.log would exceed `limitBytes`, it becomes NAME.1.log, and `oldFiles` such files are kept.
    RotatingLog(const std::string& path, std::uint64_t limitBytes, std::size_t oldFiles,
                FormatWarning format);

    // Opens the file for appending, and creates it and its directory if necessary. Fails with the system's
    // error.
    Result<void> open();
    // Appends a line, which must end with a line break. If that fails, the next successful call first reports
    // how many lines are missing.
    void write(std::string_view line);

  private:
    Result<void> append(std::string_view line);
    void rotateIfFull(std::size_t nextBytes);
    std::filesystem::path numbered(std::size_t number) const;

    const std::filesystem::path path_;
    const std::uint64_t limitBytes_;
    const std::size_t oldFiles_;
    const FormatWarning format_;
    std::filebuf file_;
    std::uint64_t bytes_ = 0, rotateAt_;
    bool endsMidLine_ = false;
    std::size_t droppedLines_ = 0;
    Sentence dropCause_;
};

} // namespace zk::host
