#include "base/sentence.h"

namespace zk {

Sentence::Sentence(Said said) : said_(std::make_shared<const Said>(std::move(said))) {}
Sentence::Sentence(std::string_view text, std::initializer_list<Sentence> values)
    : Sentence(Said{std::string(text), values}) {}
Sentence::Sentence(const Sentence& other) noexcept = default;
Sentence& Sentence::operator=(const Sentence& other) noexcept = default;
Sentence& Sentence::operator=(Sentence&& other) noexcept = default;
Sentence::~Sentence() = default;

Sentence Sentence::data(std::string words) {
    if (words.empty()) return {};
    return Sentence(Said{std::move(words), {}, true});
}

Sentence Sentence::phrase(std::string text, std::vector<Sentence> values) {
    if (text.empty()) return {};
    return Sentence(Said{std::move(text), std::move(values)});
}

const std::vector<Sentence>& Sentence::values() const {
    static const std::vector<Sentence> kNone;
    return said_ ? said_->values : kNone;
}

std::string Sentence::english() const {
    return translated([](std::string_view text) { return std::string(text); });
}

std::string Sentence::translated(std::string (*translate)(std::string_view text)) const {
    if (isData() || empty()) return std::string(text());
    const std::string pattern = translate(text());
    std::string made;
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        const std::size_t place = pattern[at] == '%' && at + 1 < pattern.size()
                                      ? static_cast<std::size_t>(pattern[at + 1] - '1')
                                      : values().size();
        if (place < values().size())
            made += values()[place].translated(translate), ++at;
        else
            made += pattern[at];
    }
    return made;
}

bool Sentence::operator==(const Sentence& other) const {
    return said_ == other.said_ ||
           (isData() == other.isData() && text() == other.text() && values() == other.values());
}

Sentence toSentence(const std::string& value) {
    return Sentence::data(value);
}

Sentence toSentence(std::string_view value) {
    return Sentence::data(std::string(value));
}

Sentence toSentence(const char* value) {
    return Sentence::data(value);
}

Sentence toSentence(char value) {
    return Sentence::data(std::string(1, value));
}

Sentence toSentence(const boost::system::error_code& code) {
    return Sentence::phrase(code.message());
}

Sentence toSentence(const std::error_code& code) {
    return Sentence::phrase(code.message());
}

} // namespace zk
