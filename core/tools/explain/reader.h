// LogReader turns the text of logs into entries. It reads the text in pieces, and its memory use is limited,
// apart from eight bytes for each expired session. It performs no I/O. Use each reader on one thread.
#pragma once

#include "explain/explain.h"
#include "explain/messages.h"

#include <deque>
#include <map>

namespace zk::explain {

// A problem that lasts is logged again within this time.
inline constexpr LogTime kQuietTime = std::chrono::minutes(5);

// These define a burst of expiring sessions; see expiries.h.
inline constexpr std::size_t kSmallestBurst = 5;
inline constexpr LogTime kLongestPauseInBurst = std::chrono::seconds(15);

// A message at its place in a log. If a message repeats while the server's state does not change, one entry
// represents its first occurrence, and another one all later occurrences, at the place of the last.
struct Entry : Message {
    std::optional<LogTime> time = {};
    std::uint64_t order = 0; // This number increases through all logs.
    std::uint64_t count = 1;
    std::uint64_t section = 0; // A new section starts when the time jumps back, as in concatenated logs.
    bool followsGap = false;   // True if entries before this one were discarded or are missing.
    std::vector<SourceLine> lines = {};
    std::vector<LogTime> pauses = {}; // The times between its occurrences. Only expiries record them.
};

// The lines of one source that have the same label, and that either a server or a client has logged.
struct Stream {
    std::string source, label;
    std::vector<Entry> entries = {};
    bool isClient = false;
};

class LogReader {
  public:
    // Longer lines and messages are split.
    static constexpr std::size_t kLongestRecord = 32 * 1024;
    // Beyond this number of entries, the middle of the longest stream is discarded.
    static constexpr std::size_t kMostEntries = 60'000;
    // The lines of further labels in one source are ignored.
    static constexpr std::size_t kMostLabels = 1000;

    // A log whose newest line is first is ignored, because its states and stack traces would be misread.
    enum class Content { ServerLog, ClientLog, NewestFirst, Other };

    // Call these three functions for each source. The text is UTF-8 with LF, and may be split anywhere.
    void begin(std::string source);
    void add(std::string_view text);
    Content end();

    // Returns the streams, with their entries in order. Records in `result` the harmless messages, and what
    // was ignored because of the limits.
    std::vector<Stream> takeStreams(Explanation& result);

  private:
    // A message with its continuation lines and its stack trace. Without headers, it has many messages.
    struct Record {
        struct Row {
            std::size_t offset;
            std::uint64_t number;
            Line::Type type;
        };

        std::size_t rowAt(std::size_t offset) const;
        // Returns the offset of the error that the record reports, if any.
        std::optional<std::size_t> findError(bool isFromClient) const;

        std::string text;
        std::vector<Row> rows;
        Line::Level level = Line::Level::None;
        std::size_t afterLevel = 0;
    };

    struct OpenStream : Stream {
        Record record = {};
        bool isServer = false;
        Line::Clock clock = {};
        std::optional<LogTime> time = {};
        std::optional<Sid> self = {};
        std::uint64_t section = 0;
        std::uint64_t stepsForward = 0, stepsBack = 0; // These count how the time changes between messages.
        std::size_t anonymousFrom = 0;                 // The entries from this index on receive the next ID.
        std::vector<std::size_t> recent = {}; // The indices of the entries that a message may repeat.
    };

    void addLine(std::string_view text);
    void addPlainLine(std::string_view text);
    OpenStream* streamOf(const Line& line);
    static void setTime(OpenStream& stream, LogTime time, Line::Clock clock);
    static void forgetWriter(OpenStream& stream);
    bool identifyWriter(OpenStream& stream);
    void attachDetails(const Record& record);
    void flush(OpenStream& stream);
    void store(OpenStream& stream, const Match& match);
    std::vector<SourceLine> quote(const Record& record, const Match& match) const;
    void discardMiddle();

    std::deque<OpenStream> streams_;
    std::map<std::string, OpenStream*, std::less<>> labels_; // The streams of the current source.
    OpenStream* latest_ = nullptr;
    std::shared_ptr<const std::string> source_;
    std::string partialLine_;
    std::vector<Match> matches_;
    std::uint64_t line_ = 0, order_ = 0;
    std::size_t entries_ = 0;
    std::map<std::string, Omission> omissions_; // The key is the source.
    std::set<const Pattern*> harmless_;
};

} // namespace zk::explain
