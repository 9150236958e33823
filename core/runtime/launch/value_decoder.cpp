#include "launch/value_decoder.h"

#include "base/base64.h"
#include "launch/boost_process.h"

#include <boost/dll/runtime_symbol_info.hpp>

#include <filesystem>
#include <iostream>

namespace zk::launch {
namespace {

constexpr const char *kDecoderOption = "--decode-for-parent", *kDecoderVersion = "1";

void writeDecoderField(std::ostream& out, std::string_view bytes) {
    out << ':' << base64(bytes) << '\n' << std::flush;
}

std::optional<std::string> readDecoderField(std::istream& in) {
    std::string field;
    return in >> field ? fromBase64(std::string_view(field).substr(1)) : std::nullopt;
}

Result<std::string> decodeInChild(const std::string& program, const std::string& path,
                                  const std::string& bytes) {
    process::opstream request;
    process::ipstream response;
    std::error_code error;
    process::child child(process::exe = program, process::args = std::vector<std::string>{kDecoderOption},
                         (process::std_in < request), (process::std_out > response), error);
    // Writing to a child that has failed to start would raise SIGPIPE.
    if (error || readDecoderField(response) != kDecoderVersion)
        return Error{Errc::Malformed,
                     Core::tr("%1 did not start, or is from another version of Vivarium.", program)};
    writeDecoderField(request, path);
    writeDecoderField(request, bytes);
    std::optional<std::string> text = readDecoderField(response);
    child.wait(error);
    if (!text || error || child.exit_code() > 1)
        return Error{Errc::Malformed, Core::tr("%1 exited unexpectedly.", program)};
    if (child.exit_code() != 0) return Error{Errc::Malformed, Sentence::data(*text)};
    return std::move(*text);
}

} // namespace

Decode consoleDecoder() {
    std::error_code error;
    const auto directory =
        std::filesystem::canonical(boost::dll::program_location(error), error).parent_path();
    if (error) return nullptr;
    for (const char* name : {"vivarium", "vivarium.exe", "Vivarium", "Vivarium.app/Contents/MacOS/Vivarium"})
        if (std::filesystem::is_regular_file(directory / name, error))
            return std::bind_front(decodeInChild, (directory / name).string());
    return nullptr;
}

std::optional<int> serveAsDecoder(int argc, char** argv, const Decode& decode) {
    if (argc != 2 || std::string_view(argv[1]) != kDecoderOption) return {};
    writeDecoderField(std::cout, kDecoderVersion);
    const auto path = readDecoderField(std::cin), bytes = readDecoderField(std::cin);
    if (!path || !bytes) return 2;
    const Result<std::string> text = decode(*path, *bytes);
    writeDecoderField(std::cout, text ? *text : text.error().message());
    return text ? 0 : 1;
}

} // namespace zk::launch
