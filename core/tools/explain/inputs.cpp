#include "explain/inputs.h"

#include "base/path.h"
#include "base/text_file.h"
#include "health/rules_wording.h"
#include "storage/compression.h"

#include <algorithm>

namespace zk::explain {

namespace {

// Compressed data can expand a thousandfold, so it is decompressed in small pieces.
constexpr std::size_t kInputPieceBytes = 16 * 1024;

// Returns an error if the bytes start a file that must be unpacked first. The headers of an archive would be
// mistaken for parts of the logs in it.
Result<void> checkFormat(std::string_view bytes, const std::string& name) {
    constexpr std::size_t kTarMagicOffset = 257;
    const bool isTar = bytes.find('\0') < kTarMagicOffset && bytes.size() > kTarMagicOffset &&
                       bytes.substr(kTarMagicOffset).starts_with("ustar");
    if (isTar || bytes.starts_with("PK\3\4"))
        return Error{Errc::Malformed,
                     Core::tr("%1 is an archive. Unpack it, and use the folder that has the logs.", name)};

    constexpr std::pair<std::string_view, std::string_view> kCompressions[] = {
        {"\3757zXZ", "xz"}, {"\x28\xB5\x2F\xFD", "zstd"}, {"BZh", "bzip2"}};
    for (const auto& [magic, program] : kCompressions)
        if (bytes.starts_with(magic))
            return Error{
                Errc::Malformed,
                Core::tr("%1 is compressed with %2, which is not supported. Decompress it with \"%2 -d\".",
                         name, program)};
    return {};
}

// Passes one input's bytes to a reader.
class InputDecoder {
  public:
    InputDecoder(std::string name, LogReader& reader) : name_(std::move(name)), reader_(reader) {}

    // Returns false if the compressed data is damaged, or the format is not supported.
    bool add(std::string_view bytes) {
        if (!std::exchange(hasStarted_, true) &&
            storage::compressionOfContents(bytes) == storage::Compression::Gz)
            gzip_ = *storage::decompressorFor(storage::Compression::Gz, name_);
        if (gzip_) {
            expanded_.clear();
            status_ = gzip_->add(bytes, expanded_);
            bytes = expanded_;
        }

        if (!bytes.empty() && !std::exchange(hasCheckedFormat_, true)) format_ = checkFormat(bytes, name_);
        if (!format_) return false;

        text_.clear();
        decoder_.add(bytes, text_);
        reader_.add(text_);
        return status_.has_value();
    }

    const Result<void>& format() const { return format_; }

    Result<void> finish() {
        text_.clear();
        decoder_.finish(text_);
        reader_.add(text_);
        return gzip_ && status_ ? gzip_->finish() : status_;
    }

  private:
    std::string name_, expanded_, text_;
    LogReader& reader_;
    TextDecoder decoder_;
    std::unique_ptr<storage::Decompressor> gzip_;
    Result<void> status_, format_;
    bool hasStarted_ = false, hasCheckedFormat_ = false;
};

Input fileInput(const std::string& file, bool isOptional) {
    std::error_code unknown;
    const std::uintmax_t bytes = std::filesystem::file_size(pathOf(file), unknown);
    const auto read = [file](const Input::Consumer& take) { return readPieces(file, UINT64_MAX, take); };
    return {file, read, unknown ? 0 : bytes, isOptional};
}

// Returns true for a folder that may have logs, but cannot be listed.
bool isClosedFolder(const std::filesystem::directory_entry& entry) {
    std::error_code failure;
    if (!entry.is_directory(failure) || entry.path().filename() == "lost+found") return false;

    const std::filesystem::directory_iterator listing(entry.path(), failure);
    return static_cast<bool>(failure);
}

Error noServerLog(const std::vector<std::string>& names) {
    return {Errc::Malformed, Core::tr("No messages of a ZooKeeper server were found in %1. Use the server's "
                                      "text log, such as zookeeper.log, zookeeper.out or the output of its "
                                      "container. For transaction logs, use \"viv inspect\".",
                                      health::rules::listText(names))};
}

} // namespace

Input textInput(std::string name, std::string text) {
    const auto shared = std::make_shared<const std::string>(std::move(text));
    const auto read = [shared](const Input::Consumer& take) {
        take(*shared);
        return Result<void>();
    };
    return {std::move(name), read, shared->size()};
}

Result<std::vector<Input>> inputsAt(const std::string& path) {
    namespace fs = std::filesystem;
    std::error_code failure, ignored;
    if (!fs::is_directory(pathOf(path), ignored)) return std::vector{fileInput(path, false)};

    std::vector<Input> inputs;
    for (fs::recursive_directory_iterator
             each(pathOf(path), fs::directory_options::skip_permission_denied, failure),
         end;
         !failure && each != end; each.increment(failure)) {
        if (each->path().filename() == "version-2") each.disable_recursion_pending();

        // A folder that cannot be listed becomes an input that cannot be read.
        const bool isLog = each->is_regular_file(ignored) && each->path().extension() != ".jar";
        if (isLog || (each.recursion_pending() && isClosedFolder(*each)))
            inputs.push_back(fileInput(pathText(each->path()), true));
        if (inputs.size() > kMostFiles)
            return Error{Errc::Malformed,
                         Core::tr("%1 contains more than %2 files. Choose the folder that has the logs.",
                                  path, kMostFiles)};
    }
    if (failure)
        return Error{failure, Core::tr("Cannot read %1: %2. Check the path and the file's permissions.", path,
                                       failure)};
    if (inputs.empty()) return noServerLog({path});

    std::ranges::sort(inputs, {}, &Input::name);
    return inputs;
}

Result<std::vector<Stream>> readInputs(const std::vector<Input>& inputs, const inspect::OnProgress& progress,
                                       Explanation& result) {
    inspect::Progress state;
    for (const Input& input : inputs)
        state.total += input.bytes;

    LogReader reader;
    std::vector<std::string> skipped;
    std::optional<Error> unreadable;
    bool isCancelled = false;
    for (const Input& input : inputs) {
        const std::string name = health::singleLineUtf8(input.name);
        state.stage = Core::tr("Reading %1", name);
        reader.begin(name);
        InputDecoder decoder(name, reader);
        Result<void> read = input.read([&](std::string_view bytes) {
            for (std::size_t at = 0; at < bytes.size(); at += kInputPieceBytes) {
                const std::string_view piece = bytes.substr(at, kInputPieceBytes);
                state.done += piece.size();
                if (state.done > state.total) state.total = 0;
                isCancelled = progress && !progress(state);
                if (isCancelled || !decoder.add(piece)) return false;
            }
            return true;
        });
        if (isCancelled) return inspect::cancelled();
        if (!decoder.format()) read = decoder.format();
        if (!read && !input.isOptional) return read.error();

        if (read) read = decoder.finish();
        const LogReader::Content content = reader.end();
        if (read && content == LogReader::Content::NewestFirst)
            read = Error{Errc::Malformed, Core::tr("%1 has the newest line first. Export it with the oldest "
                                                   "line first, or reverse it with \"tac\".",
                                                   name)};

        if (!read) {
            unreadable = read.error();
            std::string reason = health::singleLineUtf8(read.error().message());
            if (reason.ends_with('.')) reason.pop_back();
            result.omissions.push_back(
                {std::string(kUnreadLog), Core::tr("The log %1 was not read completely: %2.", name, reason)});
        } else if (content == LogReader::Content::Other) {
            skipped.push_back(name);
        }
    }

    std::vector<Stream> streams = reader.takeStreams(result);
    if (streams.empty()) return unreadable.value_or(noServerLog(skipped));
    if (!skipped.empty())
        result.notes.push_back(Core::tr("No messages of a ZooKeeper server were found in %1.",
                                        health::rules::listText(skipped)));
    return streams;
}

} // namespace zk::explain
