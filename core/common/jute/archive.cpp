#include "jute/archive.h"

namespace zk::jute {

std::string_view Reader::raw(std::size_t size) {
    if (!ok_ || left() < size) {
        ok_ = false;
        return {};
    }
    const std::string_view view = bytes_.substr(offset_, size);
    offset_ += size;
    return view;
}

std::optional<std::string_view> Reader::buffer() {
    const std::int32_t length = i32();
    if (length == -1) return std::nullopt;
    if (length < 0) ok_ = false;
    return raw(ok_ ? static_cast<std::size_t>(length) : 0);
}

std::string_view Reader::ustring() {
    return buffer().value_or(std::string_view());
}

std::int32_t Reader::count() {
    const std::int32_t count = i32();
    if (count < -1 || (count > 0 && static_cast<std::size_t>(count) > left())) ok_ = false;
    return ok_ ? count : -1;
}

Error malformed(const Sentence& what, std::size_t offset) {
    return {Errc::Malformed,
            Core::tr("cannot decode %1: the data is truncated or invalid at byte %2", what, offset)};
}

void write(Writer& out, const Sentence& value) {
    out.boolean(value.isData());
    out.bytes(value.text());
    write(out, value.values());
}

namespace {

constexpr int kDeepest = 16; // sentences within sentences

Sentence readSentence(Reader& in, int depth) {
    const bool isData = in.boolean();
    std::string text(in.ustring());
    std::vector<Sentence> values;
    const std::int32_t count = depth < kDeepest ? in.count() : -1;
    for (std::int32_t index = 0; index < count && in.ok(); ++index)
        values.push_back(readSentence(in, depth + 1));
    return isData ? Sentence::data(std::move(text)) : Sentence::phrase(std::move(text), std::move(values));
}

} // namespace

void read(Reader& in, Sentence& value) {
    value = readSentence(in, 0);
}

void print(std::string& out, bool value) {
    out += value ? "true" : "false";
}
void print(std::string& out, std::int8_t value) {
    out += std::to_string(value);
}
void print(std::string& out, std::int32_t value) {
    out += std::to_string(value);
}
void print(std::string& out, std::int64_t value) {
    out += std::to_string(value);
}
void print(std::string& out, Zxid value) {
    out += hex(value);
}

void print(std::string& out, const Sentence& value) {
    print(out, value.english());
}

void print(std::string& out, const std::string& value) {
    out += '"';
    for (const char letter : value) {
        if (letter == '"' || letter == '\\') out += '\\';
        if (static_cast<unsigned char>(letter) < 0x20)
            out += "\\x" + toHex(std::string_view(&letter, 1));
        else
            out += letter;
    }
    out += '"';
}

void print(std::string& out, const Buffer& value) {
    if (value)
        out += Core::tr("%1 {byte|bytes}", value->size()).english();
    else
        out += "null";
}

} // namespace zk::jute
