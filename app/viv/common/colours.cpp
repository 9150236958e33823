#include "viv/common/colours.h"

#include "base/characters.h"
#include "base/parse.h"
#include "config/environment.h"
#include "viv/common/terminal.h"

#include <map>

namespace zk::viv {

Colours Colours::ofStandardOutput() {
    Colours colours;
    colours.areEnabled_ = config::processVariable("NO_COLOR").empty() && terminalHasColours();
    return colours;
}

// The terminal's own palette suits its background, which this program does not know.
std::string Colours::painted(const std::string& word) const {
    constexpr int kRed = 31, kGreen = 32, kYellow = 33, kBlue = 94, kPurple = 35, kGrey = 90;
    static const std::map<std::string, int> kCodes{
        {"LEADING", kGreen},  {"STANDALONE", kGreen},   {"FOLLOWING", kBlue},     {"OBSERVING", kPurple},
        {"LOOKING", kYellow}, {"NOT_SERVING", kYellow}, {"STOPPED", kGrey},       {"PAUSED", kGrey},
        {"CRASHED", kRed},    {"DOWN", kRed},           {"NOT_RESPONDING", kRed}, {"NO_ACCESS", kRed},
        {"WARNING", kYellow}, {"CRITICAL", kRed}};

    const auto code = kCodes.find(uppered(trimmed(word)));
    if (!areEnabled_ || code == kCodes.end()) return word;
    return "\x1b[" + std::to_string(code->second) + "m" + word + "\x1b[0m";
}

} // namespace zk::viv
