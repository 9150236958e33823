// Sentence is a translatable message. It stores the English text, with placeholders (%1, %2 ...), separately
// from its arguments. An argument is either data that is never translated (a path, an address, a number, text
// from another program) or another Sentence.
//
//     return Error{Errc::Missing, Core::tr("The directory %1 does not exist.", directory)};
//
// In "%1 {znode|znodes}", the first form is used if the argument of the preceding placeholder is 1.
//
// The command line prints english(). The console translates text() first (see `fromCore` in
// ui/bridge/text.h). Qt's lupdate recognises tr() by name and collects its strings in the context "Core".
#pragma once

#include <boost/system/error_code.hpp>

#include <concepts>
#include <initializer_list>
#include <memory>
#include <ostream>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>
#include <vector>

namespace zk {

// May be used on any thread. Copies share their immutable contents.
class Sentence {
  public:
    Sentence() = default; // Creates an empty message.
    // These are not inline, because the code for them would be repeated at thousands of places.
    Sentence(const Sentence& other) noexcept;
    Sentence(Sentence&& other) noexcept = default;
    Sentence& operator=(const Sentence& other) noexcept;
    Sentence& operator=(Sentence&& other) noexcept;
    ~Sentence();

    // Returns a message that is never translated.
    static Sentence data(std::string words);
    // Returns a message whose text is only known at run time, such as the message of an error code or one
    // received from another process. It is translated if the catalogue contains the text.
    static Sentence phrase(std::string text, std::vector<Sentence> values = {});

    bool empty() const { return said_ == nullptr; }
    explicit operator bool() const { return !empty(); }
    std::string english() const;
    // Returns the message in another language. `translate` must keep the placeholders. Data is not
    // translated.
    std::string translated(std::string (*translate)(std::string_view text)) const;

    // Returns the text with its placeholders, or the data itself if isData() is true.
    std::string_view text() const { return said_ ? std::string_view(said_->text) : std::string_view(); }
    bool isData() const { return said_ && said_->isData; }
    const std::vector<Sentence>& values() const;

    bool operator==(const Sentence& other) const;
    // Returns true if the English message equals `text`.
    bool operator==(std::string_view text) const { return english() == text; }

  private:
    friend struct Core;
    struct Contents {
        std::string text;
        std::vector<Sentence> values;
        bool isData = false;
    };
    explicit Sentence(Contents said);
    Sentence(std::string_view text, std::initializer_list<Sentence> values);

    std::shared_ptr<const Contents> said_;
};

// Writes the English message.
inline std::ostream& operator<<(std::ostream& out, const Sentence& sentence) {
    return out << sentence.english();
}

inline Sentence toSentence(const Sentence& value) {
    return value;
}
Sentence toSentence(const std::string& value);
Sentence toSentence(std::string_view value);
Sentence toSentence(const char* value);
Sentence toSentence(char value);
Sentence toSentence(const boost::system::error_code& code);
Sentence toSentence(const std::error_code& code);
Sentence toSentence(std::integral auto value) {
    return toSentence(std::to_string(value));
}

// The translation context of all messages in core.
struct Core {
#ifdef ZK_READ_BY_LUPDATE
    // lupdate ignores #ifdef. Without this macro it names the context sometimes Core and sometimes zk::Core.
    Q_DECLARE_TR_FUNCTIONS(Core)
#endif
    // A string literal whose placeholders are checked at compile time. They must be exactly %1 to %count.
    template <std::size_t count>
    class Text {
      public:
        template <std::size_t size>
        consteval Text(const char (&text)[size]) : text_(text, size - 1) {
            std::size_t found = 0;
            for (std::size_t at = 0; at + 1 < text_.size(); ++at)
                if (text_[at] == '%' && text_[at + 1] >= '1' && text_[at + 1] <= '9')
                    found |= std::size_t(1) << (text_[at + 1] - '1');
            if (found != (std::size_t(1) << count) - 1) throw "the placeholders do not match the arguments";
        }
        std::string_view text() const { return text_; }

      private:
        std::string_view text_;
    };

    // Takes at most nine arguments. String literals are rejected as arguments; put them in the text.
    template <class... Values>
    static Sentence tr(std::type_identity_t<Text<sizeof...(Values)>> text, const Values&... values) {
        static_assert((!std::is_array_v<Values> && ...), "put string literals in the message text");
        return Sentence(text.text(), {toSentence(values)...});
    }
};

} // namespace zk
