// Writes a Selection as text, JSON Lines or CSV.
#include "inspect/operations.h"

#include "base/characters.h"
#include "base/escaping.h"
#include "health/csv.h"
#include "inspect/moment.h"
#include "inspect/txn_index.h"

#include <algorithm>
#include <charconv>
#include <ostream>

namespace zk::inspect {

namespace {

// Returns true if the path needs no escaping in any of the formats.
bool isOrdinaryPath(std::string_view path) {
    static constexpr auto ordinary = [] {
        std::array<bool, 256> table{};
        for (std::size_t code = '!'; code <= '~'; ++code)
            table[code] = code != '"' && code != '\\' && code != ',' && code != ';';
        return table;
    }();
    return path.starts_with('/') && std::all_of(path.begin(), path.end(), [](char letter) {
               return ordinary[static_cast<unsigned char>(letter)];
           });
}

// Appends the path as a JSON string. Bytes that are not valid UTF-8 become U+FFFD.
void appendPathAsJson(std::string& out, std::string_view path) {
    out += '"';
    while (!path.empty()) {
        const Character one = firstCharacter(path);
        const std::string_view character = path.substr(0, one.bytes);
        if (!one.valid) {
            out += "\\ufffd";
        } else if (one.code < 0x20) {
            out += "\\u00" + toHex(character);
        } else {
            if (one.code == '"' || one.code == '\\') out += '\\';
            out += escapedJson(character);
        }
        path.remove_prefix(character.size());
    }
    out += '"';
}

constexpr std::size_t kMaxHexBytes = 18;

// Writes "0x" and the digits of the value, and returns their end. `out` must have room for kMaxHexBytes.
char* writeHex(char* out, std::int64_t value) {
    out[0] = '0';
    out[1] = 'x';
    return std::to_chars(out + 2, out + kMaxHexBytes, static_cast<std::uint64_t>(value), 16).ptr;
}

// Formats rows into a buffer, without allocating for each.
class OperationFormatter {
  public:
    explicit OperationFormatter(Selection::Format format) : format_(format) {
        if (format == Selection::Format::Csv) text_ = "\xEF\xBB\xBFtime,zxid,session,op,path,txn,details\r\n";
    }

    std::string& text() { return text_; }

    void add(const jute::TxnHeader& header, const TxnPart& part) {
        switch (format_) {
        case Selection::Format::Text: return addText(header, part);
        case Selection::Format::JsonLines: return addJson(header, part);
        case Selection::Format::Csv: return addCsv(header, part);
        }
    }

  private:
    void addText(const jute::TxnHeader& header, const TxnPart& part) {
        constexpr std::size_t kSessionWidth = 20, kOpWidth = 13;
        const std::string_view time = timeOf(header), op = opKindName(part.kind);

        // The first four columns are written over spaces, and appended at once.
        std::array<char, 96> columns{};
        columns.fill(' ');
        char* next = columns.data() + time.copy(columns.data(), time.size()) + 2;
        next = writeHex(next, header.zxid.value) + 2;
        writeHex(next, header.clientId);
        next += kSessionWidth;
        op.copy(next, op.size());
        text_.append(columns.data(), static_cast<std::size_t>(next - columns.data()) + kOpWidth + 2);

        if (isOrdinaryPath(part.path))
            text_.append(part.path).append("  ");
        else if (!part.path.empty())
            text_.append(withoutControls(part.path)).append("  ");

        const std::size_t details = text_.size();
        appendPartDetails(text_, part);
        if (static_cast<jute::OpCode>(header.type) == jute::OpCode::Multi && part.kind != OpKind::Multi)
            text_.append(text_.size() > details ? ", in multi" : "in multi");
        if (text_.size() == details)
            text_.resize(details - (part.path.empty() ? kOpWidth - op.size() + 2 : 2));
        text_ += '\n';
    }

    void addJson(const jute::TxnHeader& header, const TxnPart& part) {
        text_.append(R"({"zxid":")");
        addHex(header.zxid.value);
        text_.append(R"(","time":")").append(timeOf(header)).append(R"(","session":")");
        addHex(header.clientId);

        text_.append(R"(","op":")").append(opKindName(part.kind)).append(R"(","path":)");
        if (isOrdinaryPath(part.path))
            text_.append("\"").append(part.path).append("\"");
        else if (part.path.empty())
            text_.append("null");
        else
            appendPathAsJson(text_, part.path);

        text_.append(R"(,"txn":")")
            .append(name(static_cast<jute::OpCode>(header.type)))
            .append(R"(","details":")");
        appendPartDetails(text_, part);
        text_.append(R"(","rolledBack":)").append(part.rolledBack ? "true}\n" : "false}\n");
    }

    void addCsv(const jute::TxnHeader& header, const TxnPart& part) {
        text_.append(timeOf(header)).append(",");
        addHex(header.zxid.value);
        text_ += ',';
        addHex(header.clientId);
        text_.append(",").append(opKindName(part.kind)).append(",");
        if (isOrdinaryPath(part.path) || part.path.empty())
            text_.append(part.path);
        else
            text_.append(health::csvTextField(part.path));
        text_.append(",").append(name(static_cast<jute::OpCode>(header.type))).append(",\"");
        appendPartDetails(text_, part);
        text_.append("\"\r\n");
    }

    void addHex(std::int64_t value) {
        std::array<char, kMaxHexBytes> digits{};
        const char* const end = writeHex(digits.data(), value);
        text_.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
    }

    // The conversion to local time is slow, so it is done only when the minute changes.
    const std::string& timeOf(const jute::TxnHeader& header) {
        constexpr std::int64_t kMinuteMs = 60'000;
        constexpr std::size_t kSeconds = std::string_view("2026-03-01T20:14:").size();
        const std::int64_t ms = TxnIndex::plausibleTime(header.timeMs), rest = ms % kMinuteMs;
        if (ms / kMinuteMs != minute_) time_ = isoTime({ms});
        minute_ = ms / kMinuteMs;
        const auto digit = [rest](std::int64_t unit) { return static_cast<char>('0' + rest / unit % 10); };
        const std::array<char, 6> seconds{digit(10'000), digit(1000), '.', digit(100), digit(10), digit(1)};
        std::copy(seconds.begin(), seconds.end(), time_.begin() + kSeconds);
        return time_;
    }

    const Selection::Format format_;
    std::string text_, time_;
    std::int64_t minute_ = -1;
};

} // namespace

Result<void> Selection::write(std::ostream& out, Format format, const OnProgress& progress) const {
    constexpr std::size_t kFlushBytes = 64 << 10;
    const Sentence stage = Core::tr("Writing transactions");
    OperationFormatter formatter(format);
    std::uint64_t rows = 0;
    bool going = true;
    const auto flush = [&] {
        out.write(formatter.text().data(), static_cast<std::streamsize>(formatter.text().size()));
        formatter.text().clear();
        going = going && (!progress || progress({stage, rows, size()}));
        return going && out.good();
    };

    auto visited = visit(0, [&](const jute::TxnHeader& header, const TxnPart& part) {
        formatter.add(header, part);
        ++rows;
        return formatter.text().size() < kFlushBytes || flush();
    });
    flush();

    if (!visited) return visited;
    if (!going) return cancelled();
    if (!out.flush())
        return Error{storage::Errc::Io,
                     Core::tr("Cannot write the transactions. Check that there is enough disk space.")};
    return {};
}

} // namespace zk::inspect
