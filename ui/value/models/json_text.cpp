#include "ui/value/models/json_text.h"

#include <QCoreApplication>

#include <vector>

namespace viv {
namespace {

struct JsonText {
    Q_DECLARE_TR_FUNCTIONS(Json)
};

class Walker {
  public:
    Walker(std::string_view text, Layout layout) : text_(text), layout_(layout) {}

    JsonWalk run() {
        out_.reserve(text_.size() + text_.size() / 2);
        skipSpace();
        if (value()) {
            skipSpace();
            if (at_ < text_.size()) fail(JsonText::tr("Unexpected text after the end of the value."));
        }
        return {std::move(out_), faultAt_, what_};
    }

  private:
    bool fail(const QString& what) {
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
                    return fail(
                        atEnd()
                            ? JsonText::tr("“%1” is missing at the end.").arg(QLatin1Char(closers_.back()))
                            : JsonText::tr("“,” or “%1” is missing here.").arg(QLatin1Char(closers_.back())));
                close();
            }
        } while (opened_ || !closers_.empty());
        return true;
    }
    void close() {
        const char closer = closers_.back();
        closers_.pop_back();
        lineEnd();
        out_ += closer;
        ++at_;
    }

    // A scalar, or an opening bracket with, in an object, the first key.
    bool begin() {
        opened_ = false;
        skipSpace();
        const char c = here();
        if (atEnd()) return fail(JsonText::tr("A value is missing here."));
        if (c == '"') return string();
        if (c == '-' || (c >= '0' && c <= '9')) return number();
        if (c != '{' && c != '[') return word();
        if (closers_.size() >= std::size_t(kDeepest))
            return fail(JsonText::tr("The value is nested too deeply."));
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
        lineEnd();
        opened_ = true;
        return c == '[' || key();
    }

    bool key() {
        skipSpace();
        if (here() != '"') return fail(JsonText::tr("A key in double quotes is missing here."));
        if (!string()) return false;
        skipSpace();
        if (here() != ':') return fail(JsonText::tr("“:” is missing here."));
        ++at_;
        out_ += layout_ == Layout::Compact ? ":" : ": ";
        return true;
    }

    bool string() {
        const std::size_t start = at_++;
        while (!atEnd() && here() != '"') {
            if (static_cast<unsigned char>(here()) < 0x20)
                return fail(JsonText::tr("A string contains an unescaped control character or line break."));
            if (here() == '\\') {
                ++at_;
                if (std::string_view("\"\\/bfnrtu").find(here()) == std::string_view::npos || atEnd())
                    return fail(JsonText::tr("Unknown escape sequence."));
                if (here() == 'u')
                    for (int i = 0; i < 4; ++i) {
                        ++at_;
                        if (std::string_view("0123456789abcdefABCDEF").find(here()) ==
                                std::string_view::npos ||
                            atEnd())
                            return fail(JsonText::tr("“\\u” needs four hexadecimal digits."));
                    }
            }
            ++at_;
        }
        if (atEnd()) return fail(JsonText::tr("Unterminated string."));
        ++at_;
        out_ += text_.substr(start, at_ - start);
        return true;
    }

    bool digits() {
        const std::size_t start = at_;
        while (here() >= '0' && here() <= '9')
            ++at_;
        return at_ > start || fail(JsonText::tr("A digit is missing here."));
    }
    bool number() {
        const std::size_t start = at_;
        if (here() == '-') ++at_;
        if (here() == '0') {
            ++at_;
            if (here() >= '0' && here() <= '9')
                return fail(JsonText::tr("A number cannot have leading zeros."));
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
        return fail(JsonText::tr("A value is missing here."));
    }

    const std::string_view text_;
    const Layout layout_;
    std::size_t at_ = 0;
    std::string out_, closers_; // the brackets that are open
    bool opened_ = false;       // just now
    std::optional<std::size_t> faultAt_;
    QString what_;
};

} // namespace

JsonWalk walkJson(std::string_view text, Layout layout) {
    return Walker(text, layout).run();
}

} // namespace viv
