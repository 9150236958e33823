// Colours gives the states of servers and the severities of findings the colours that they have in the
// console. It is a value, and may be used on any thread.
#pragma once

#include <string>

namespace zk::viv {

class Colours {
  public:
    // The default object leaves all text plain.
    Colours() = default;
    // Returns an object that uses colours if standard output is a terminal, unless NO_COLOR is set.
    static Colours ofStandardOutput();

    bool areEnabled() const { return areEnabled_; }
    // Returns a state or a severity, such as LEADING or Warning, in its colour. The word may be padded with
    // spaces. Any other text is returned unchanged.
    std::string painted(const std::string& word) const;

  private:
    bool areEnabled_ = false;
};

} // namespace zk::viv
