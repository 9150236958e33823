#include "viv/shell/line_reader.h"

#include "base/text_file.h"
#include "viv/common/terminal.h"

#include <array>
#include <istream>

namespace zk::viv {

namespace {

// std::cin has no buffer of its own, so it locks the C library's stream for each byte.
class StandardInput : public std::streambuf {
    int_type underflow() override {
        const std::size_t count = readAvailableInput(buffer_);
        setg(buffer_.data(), buffer_.data(), buffer_.data() + count);
        return count > 0 ? traits_type::to_int_type(buffer_[0]) : traits_type::eof();
    }

    std::array<char, 4096> buffer_{};
};

class PlainReader : public LineReader {
  public:
    explicit PlainReader(std::streambuf& in) : in_(in) {}

    std::optional<std::string> read(const std::string&) override {
        std::size_t end = text_.find('\n');
        while (end == std::string::npos && !ended_ && !problem_) {
            const std::size_t searched = text_.size();
            readMore();
            end = text_.find('\n', searched);
        }
        if (problem_ || (end == std::string::npos && text_.empty())) return std::nullopt;
        std::string line = text_.substr(0, end);
        firstLine_ = false;
        text_.erase(0, end == std::string::npos ? end : end + 1);
        return line;
    }
    bool isTerminal() const override { return false; }
    Sentence problem() const override { return problem_; }

  private:
    // Stops at a line end, because a program that drives the shell may wait for the response.
    void readMore() {
        constexpr std::size_t kPieceBytes = 64 * 1024;
        std::string piece;
        for (int byte = 0; byte != '\n' && byte != '\r' && piece.size() < kPieceBytes;) {
            byte = in_.sbumpc();
            if ((ended_ = byte == EOF)) break;
            piece += static_cast<char>(byte);
            if (decoder_.needsMore()) break;
        }
        const std::size_t searched = text_.size();
        decoder_.add(piece, text_);
        if (ended_) decoder_.finish(text_);
        if (text_.find('\0', searched) < (firstLine_ ? text_.size() : 1))
            problem_ = Core::tr("The input is not text in UTF-8. Check that it is the right file, and save it as UTF-8.");
        else if (text_.size() > kLineLimit)
            problem_ = Core::tr("A line of the input is longer than the limit of %1 MiB.", kLineLimit / kMiB);
    }

    std::streambuf& in_;
    TextDecoder decoder_;
    std::string text_; // Decoded, but not returned yet.
    Sentence problem_;
    bool ended_ = false, firstLine_ = true;
};

} // namespace

std::unique_ptr<LineReader> makePlainReader(std::istream& in) {
    return std::make_unique<PlainReader>(*in.rdbuf());
}

std::unique_ptr<LineReader> makePlainReader() {
    static StandardInput input;
    return std::make_unique<PlainReader>(input);
}

} // namespace zk::viv
