// Hides the differences between protobuf 3.21 and current versions, which use Abseil's strings and logging.
// Only the two files that use libprotobuf include it.
#pragma once

#include "codecs/proto_schema.h"
#include "codecs/rows.h"

#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/stubs/common.h>

#if GOOGLE_PROTOBUF_VERSION >= 4022000
#include <absl/log/globals.h>
#define ZK_RECORD_ERROR RecordError
#else
#include <google/protobuf/stubs/logging.h>
#define ZK_RECORD_ERROR AddError
#endif

namespace zk::codecs {

namespace pb = google::protobuf;

// The type of the string parameters of libprotobuf's virtual functions.
#if GOOGLE_PROTOBUF_VERSION >= 4022000
using ProtobufString = absl::string_view;
#else
using ProtobufString = const std::string&;
#endif

// Stops libprotobuf from reporting invalid input on standard error. This applies to the whole process.
inline void silenceProtobuf() {
    [[maybe_unused]] static const bool kSilenced = [] {
#if GOOGLE_PROTOBUF_VERSION >= 4022000
        absl::SetMinLogLevel(absl::LogSeverityAtLeast::kFatal);
#else
        pb::SetLogHandler(nullptr);
#endif
        return true;
    }();
}

// Returns the error for a message that is larger than kMaxProtobufBytes.
inline Error protobufSizeError() {
    return {Errc::Malformed,
            Core::tr("The message is larger than the limit of %1 bytes.", kMaxProtobufBytes)};
}

// Keeps the first error in a text, which must outlive the object.
class FirstTextError : public pb::io::ErrorCollector {
  public:
    explicit FirstTextError(std::string_view text) : text_(text) {}

    void ZK_RECORD_ERROR(int line, int column, ProtobufString message) override {
        record(line, column, Sentence::data(std::string(message)));
    }
    // Takes libprotobuf's position: it counts bytes from 0, with tab stops of 8. Line -1 is the text's end.
    void record(int line, int column, Sentence error) {
        if (first_.error) return;
        std::size_t at = line < 0 ? text_.size() : 0;
        for (; line > 0 && at < text_.size(); ++at)
            line -= text_[at] == '\n' ? 1 : 0;
        for (int reached = 0; reached < column && at < text_.size() && text_[at] != '\n'; ++at)
            reached += text_[at] == '\t' ? 8 - reached % 8 : 1;
        first_ = errorAtOffset(text_, at, std::move(error));
    }
    const Encoded& first() const { return first_; }

  private:
    std::string_view text_;
    Encoded first_;
};

} // namespace zk::codecs
