// A Boost.Regex expression that matches Unicode code points. boost::wregex is not suitable, because wchar_t
// has 16 bits on Windows, so that "." or a set would match half of an emoji.
#pragma once

#include <boost/regex.hpp>

#include <string>

namespace zk::shell {

// Implements the standard requirements for regex traits. Character classes and case follow the global C++
// locale. The const functions are thread-safe.
// NOLINTBEGIN(readability-identifier-naming): the standard specifies these names.
class UnicodeRegexTraits {
    using WideTraits = boost::cpp_regex_traits<wchar_t>;

  public:
    using char_type = char32_t;
    using size_type = std::size_t;
    using string_type = std::u32string;
    using locale_type = WideTraits::locale_type;
    using char_class_type = WideTraits::char_class_type;

    static size_type length(const char32_t* text) { return std::char_traits<char32_t>::length(text); }
    static char32_t translate(char32_t code) { return code; }
    static string_type transform(const char32_t* first, const char32_t* last) { return {first, last}; }

    char32_t translate_nocase(char32_t code) const {
        return code > kLastWide ? code : static_cast<char32_t>(wide_.translate_nocase(toWide(code)));
    }

    string_type transform_primary(const char32_t* first, const char32_t* last) const {
        string_type key(first, last);
        for (char32_t& code : key)
            code = translate_nocase(code);
        return key;
    }

    char_class_type lookup_classname(const char32_t* first, const char32_t* last) const {
        const std::wstring name(first, last);
        return wide_.lookup_classname(name.data(), name.data() + name.size());
    }

    string_type lookup_collatename(const char32_t* first, const char32_t* last) const {
        if (last - first == 1) return {first, last};

        const std::wstring name(first, last);
        const std::wstring element = wide_.lookup_collatename(name.data(), name.data() + name.size());
        return {element.begin(), element.end()};
    }

    bool isctype(char32_t code, char_class_type mask) const { return wide_.isctype(toWide(code), mask); }
    int value(char32_t digit, int radix) const { return wide_.value(toWide(digit), radix); }
    locale_type imbue(const locale_type& locale) { return wide_.imbue(locale); }
    locale_type getloc() const { return wide_.getloc(); }

  private:
    static constexpr char32_t kLastWide = 0xFFFF;

    // A larger code point is classified like the replacement character: as neither a letter nor a space.
    static wchar_t toWide(char32_t code) { return code > kLastWide ? L'\uFFFD' : static_cast<wchar_t>(code); }

    WideTraits wide_;
};
// NOLINTEND(readability-identifier-naming)

using UnicodeRegex = boost::basic_regex<char32_t, UnicodeRegexTraits>;
using UnicodeMatches = boost::regex_iterator<std::u32string::const_iterator, char32_t, UnicodeRegexTraits>;

} // namespace zk::shell
