#include "launch/value_decoder.h"

#include "base/base64.h"
#include "launch/boost_process.h"

#include <boost/dll/runtime_symbol_info.hpp>

#include <csignal>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>

namespace zk::launch {
namespace {

constexpr const char *kDecoderOption = "--decode-for-parent", *kDecoderVersion = "3";

// Each flush wakes the other process, so the fields of one message are sent together.
void writeDecoderFields(std::ostream& out, std::initializer_list<std::string_view> fields) {
    for (const std::string_view bytes : fields)
        out << ':' << base64(bytes) << '\n';
    out.flush();
}

std::optional<std::string> readDecoderField(std::istream& in) {
    std::string field;
    return in >> field ? fromBase64(std::string_view(field).substr(1)) : std::nullopt;
}

class DecoderProcess {
  public:
    explicit DecoderProcess(const std::string& program)
        : program_(program),
          child_(process::exe = program, process::args = std::vector<std::string>{kDecoderOption},
                 (process::std_in < request_), (process::std_out > response_), error_) {
        if (error_ || readDecoderField(response_) != kDecoderVersion)
            problem_ = Core::tr("%1 did not start, or is from another version of Vivarium.", program);
    }
    ~DecoderProcess() {
        if (!isUsable()) return;
        writeDecoderFields(request_, {""});
        child_.wait(error_);
    }

    Result<std::string> convert(const std::string& path, const std::string& bytes, const std::string& edit) {
        if (isUsable()) {
            writeDecoderFields(request_, {path, bytes, edit});
            const auto message = readDecoderField(response_), text = readDecoderField(response_);
            if (message && !message->empty()) return Error{Errc::Malformed, Sentence::data(*message)};
            if (text) return *text;
        }
        if (!problem_) problem_ = Core::tr("%1 exited unexpectedly.", program_);
        return Error{Errc::Malformed, problem_};
    }

  private:
    // Writing to a child that is not running would raise SIGPIPE.
    bool isUsable() { return !problem_ && child_.running(error_); }

    const std::string program_;
    Sentence problem_;
    std::error_code error_;
    process::opstream request_;
    process::ipstream response_;
    process::child child_;
};

// Returns the path of the console in this program's directory, or an empty string.
std::string findConsoleProgram() {
    std::error_code error;
    const auto directory =
        std::filesystem::canonical(boost::dll::program_location(error), error).parent_path();
    if (error) return {};
    for (const char* name : {"vivarium", "vivarium.exe", "Vivarium", "Vivarium.app/Contents/MacOS/Vivarium"})
        if (std::filesystem::is_regular_file(directory / name, error)) return (directory / name).string();
    return {};
}

// Starts its process at the first request.
struct ConsoleCodec {
    std::string program = findConsoleProgram();
    std::shared_ptr<DecoderProcess> child;

    Result<std::string> operator()(const std::string& path, const std::string& bytes,
                                   const std::optional<std::string>& text = {}) {
        if (!child) child = std::make_shared<DecoderProcess>(program);
        return child->convert(path, bytes, text ? "=" + *text : "");
    }
};

} // namespace

Decode consoleDecoder() {
    const ConsoleCodec codec;
    return codec.program.empty() ? Decode() : codec;
}

Encode consoleEncoder() {
    const ConsoleCodec codec;
    return codec.program.empty() ? Encode() : codec;
}

bool isDecoderProcess(int argc, char** argv) {
    return argc == 2 && std::string_view(argv[1]) == kDecoderOption;
}

void serveAsDecoder(const Decode& decode, const Encode& encode) {
    std::signal(SIGINT, SIG_IGN);     // Ctrl+C reaches both processes, and the parent ends this one.
    std::ios::sync_with_stdio(false); // Otherwise each character is read by a call of its own.
    writeDecoderFields(std::cout, {kDecoderVersion});
    while (const auto path = readDecoderField(std::cin)) {
        const auto bytes = path->empty() ? std::nullopt : readDecoderField(std::cin);
        const auto edit = bytes ? readDecoderField(std::cin) : std::nullopt;
        if (!edit) return;

        const Result<std::string> text =
            edit->empty() ? decode(*path, *bytes) : encode(*path, *bytes, edit->substr(1));
        writeDecoderFields(std::cout, {text ? "" : text.error().message(), text ? *text : ""});
    }
}

} // namespace zk::launch
