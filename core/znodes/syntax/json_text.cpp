#include "syntax/json_text.h"

#include "syntax/check.h"

#include <set>

namespace zk::syntax {
namespace {

class Walker {
  public:
    Walker(std::string_view text, Layout layout, DuplicateKeys duplicates)
        : text_(text), layout_(layout), listsDuplicates_(duplicates == DuplicateKeys::List) {}

    JsonWalk run() {
        out_.reserve(text_.size() + text_.size() / 2);
        skipSpace();
        if (value()) {
            skipSpace();
            if (at_ < text_.size()) fail(Core::tr("Unexpected text after the end of the value."));
        }
        return {std::move(out_), faultAt_, what_, std::move(duplicates_)};
    }

  private:
    bool fail(const Sentence& what) {
        if (!faultAt_) faultAt_ = at_, what_ = what;
        return false;
    }
    bool atEnd() const { return at_ >= text_.size(); }
    char here() const { return atEnd() ? '\0' : text_[at_]; }
    void skipSpace() {
        while (!atEnd() && (here() == ' ' || here() == '\t' || here() == '\n' || here() == '\r'))
            ++at_;
    }
    void comma() {
        out_ += ',';
        if (layout_ == Layout::Spaced) out_ += ' ';
        lineEnd();
    }
    void lineEnd() {
        if (layout_ != Layout::Indented) return;
        out_ += '\n';
        out_.append(closers_.size() * 2, ' ');
    }

    // One value with all that is in it; brackets are kept on a stack, not on the program's own.
    bool value() {
        do {
            if (!begin()) return false;
            // After a value: what closes, and whether another one follows.
            while (!opened_ && !closers_.empty()) {
                skipSpace();
                if (here() == ',') {
                    ++at_;
                    comma();
                    skipSpace();
                    if (closers_.back() == '}' && !key()) return false;
                    break;
                }
                if (here() != closers_.back())
                    return fail(atEnd() ? Core::tr("“%1” is missing at the end.", closers_.back())
                                        : Core::tr("“,” or “%1” is missing here.", closers_.back()));
                close();
            }
        } while (opened_ || !closers_.empty());
        return true;
    }
    void close() {
        const char closer = closers_.back();
        closers_.pop_back();
        if (listsDuplicates_) keys_.pop_back();
        lineEnd();
        out_ += closer;
        ++at_;
    }

    // A scalar, or an opening bracket with, in an object, the first key.
    bool begin() {
        opened_ = false;
        skipSpace();
        const char c = here();
        if (atEnd()) return fail(Core::tr("A value is missing here."));
        if (c == '"') return string();
        if (c == '-' || (c >= '0' && c <= '9')) return number();
        if (c != '{' && c != '[') return word();
        if (closers_.size() >= std::size_t(kDeepest))
            return fail(Core::tr("The value is nested too deeply."));
        ++at_;
        out_ += c;
        skipSpace();
        const char closer = c == '{' ? '}' : ']';
        if (here() == closer) {
            out_ += closer;
            ++at_;
            return true;
        }
        closers_ += closer;
        if (listsDuplicates_) keys_.emplace_back();
        lineEnd();
        opened_ = true;
        return c == '[' || key();
    }

    bool key() {
        skipSpace();
        if (here() != '"') return fail(Core::tr("A key in double quotes is missing here."));
        const std::size_t start = at_;
        if (!string()) return false;
        if (listsDuplicates_) noteKey(text_.substr(start, at_ - start));
        skipSpace();
        if (here() != ':') return fail(Core::tr("“:” is missing here."));
        ++at_;
        out_ += layout_ == Layout::Compact ? ":" : ": ";
        return true;
    }

    void noteKey(std::string_view key) {
        if (!keys_.back().insert(key).second && duplicates_.size() < kMaxFaults) duplicates_.push_back(key);
    }

    bool string() {
        const std::size_t start = at_++;
        while (!atEnd() && here() != '"') {
            if (static_cast<unsigned char>(here()) < 0x20)
                return fail(Core::tr("A string contains an unescaped control character or line break."));
            if (here() == '\\') {
                ++at_;
                if (std::string_view("\"\\/bfnrtu").find(here()) == std::string_view::npos || atEnd())
                    return fail(Core::tr("Unknown escape sequence."));
                if (here() == 'u')
                    for (int i = 0; i < 4; ++i) {
                        ++at_;
                        if (std::string_view("0123456789abcdefABCDEF").find(here()) ==
                                std::string_view::npos ||
                            atEnd())
                            return fail(Core::tr("“\\u” needs four hexadecimal digits."));
                    }
            }
            ++at_;
        }
        if (atEnd()) return fail(Core::tr("Unterminated string."));
        ++at_;
        out_ += text_.substr(start, at_ - start);
        return true;
    }

    bool digits() {
        const std::size_t start = at_;
        while (here() >= '0' && here() <= '9')
            ++at_;
        return at_ > start || fail(Core::tr("A digit is missing here."));
    }
    bool number() {
        const std::size_t start = at_;
        if (here() == '-') ++at_;
        if (here() == '0') {
            ++at_;
            if (here() >= '0' && here() <= '9') return fail(Core::tr("A number cannot have leading zeros."));
        } else if (!digits())
            return false;
        if (here() == '.' && (++at_, !digits())) return false;
        if (here() == 'e' || here() == 'E') {
            ++at_;
            if (here() == '+' || here() == '-') ++at_;
            if (!digits()) return false;
        }
        out_ += text_.substr(start, at_ - start);
        return true;
    }
    bool word() {
        for (const std::string_view each : {"true", "false", "null"})
            if (text_.substr(at_).starts_with(each)) {
                at_ += each.size();
                out_ += each;
                return true;
            }
        return fail(Core::tr("A value is missing here."));
    }

    const std::string_view text_;
    const Layout layout_;
    const bool listsDuplicates_;
    std::vector<std::set<std::string_view>> keys_; // One set for each open bracket.
    std::vector<std::string_view> duplicates_;
    std::size_t at_ = 0;
    std::string out_, closers_; // the brackets that are open
    bool opened_ = false;       // just now
    std::optional<std::size_t> faultAt_;
    Sentence what_;
};

} // namespace

JsonWalk walkJson(std::string_view text, Layout layout, DuplicateKeys duplicates) {
    return Walker(text, layout, duplicates).run();
}

std::string JsonLine::store(std::string_view text) const {
    const JsonWalk walk = walkJson(text, spacing);
    return walk.faultAt ? std::string(text) : walk.out + ending;
}

static std::string_view withoutFinalSpace(std::string_view text) {
    return text.substr(0, text.find_last_not_of(" \t\r\n") + 1); // npos + 1 is 0.
}

bool resemblesLongLine(std::string_view text) {
    constexpr std::size_t kReadableBytes = 80;
    const std::string_view line = withoutFinalSpace(text);
    const bool hasBrackets = line.starts_with('{') || line.starts_with('[');
    return hasBrackets && line.size() > kReadableBytes && line.find('\n') == std::string_view::npos;
}

std::optional<IndentedJson> indentLongLine(std::string_view text) {
    if (!resemblesLongLine(text)) return {};

    const std::string_view line = withoutFinalSpace(text);
    for (const Layout spacing : {Layout::Compact, Layout::Spaced}) {
        const JsonWalk walk = walkJson(line, spacing);
        if (walk.faultAt) return {};
        if (walk.out == line)
            return IndentedJson{walkJson(line, Layout::Indented).out,
                                {spacing, std::string(text.substr(line.size()))}};
    }
    return {};
}

} // namespace zk::syntax
