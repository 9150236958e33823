// resources/help/configuration.md says of every key what the code's table says. VIV_REWRITE=1 writes the
// tables anew.
#include "config/keys.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <gtest/gtest.h>
#include <iterator>

namespace zk::config {
namespace {

const std::string kFile = std::string(VIV_TESTS_DIR) + "/../resources/help/configuration.md";
const std::string kBegin = "<!-- the rows of core/config/keys.cpp -->\n", kEnd = "<!-- their end -->\n";

std::string contents() {
    std::ifstream file(kFile, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

// "a number of handshakes, -1 for no limit," says its range behind what is counted.
std::string valueOf(const Number& row) {
    const Bounds& bounds = row.bounds;
    const std::string unit = bounds.unit.english();
    const auto comma = std::min(unit.find(','), unit.size());
    std::string text = unit.substr(0, comma) + " from " + std::to_string(bounds.least);
    text += bounds.most > 65535 ? " up" : " to " + std::to_string(bounds.most);
    text += unit.substr(comma, unit.size() - comma - (unit.ends_with(',') ? 1 : 0));
    return text + (bounds.digits == Bounds::Digits::Decoded ? "; 0x1F too" : "");
}
std::string valueOf(const Switch& row) {
    switch (row.words) {
    case Switch::Words::TrueOrFalse: return "true or false";
    case Switch::Words::True: return "true; all else is false";
    case Switch::Words::False: return "false; all else is true";
    case Switch::Words::Yes: return "yes; all else is no";
    case Switch::Words::No: return "no; all else is yes";
    }
    return "";
}
std::string valueOf(const Only& row) {
    return std::string(row.value) + " alone";
}
template <class Row>
std::string valueOf(const Row&) {
    return "";
}

// Of those that have an effect, or of the others.
std::string table(bool unused) {
    std::string text = unused ? "| key | default | with another value | why |\n|---|---|---|---|\n"
                              : "| key | default | value | what it does |\n|---|---|---|---|\n";
    for (const Key& key : keys()) {
        const auto* const idle = std::get_if<Unused>(&key.value);
        if (unused != (idle != nullptr)) continue;
        const std::string value = std::visit([](const auto& row) { return valueOf(row); }, key.value);
        text += "| `" + std::string(key.name) + "` | " +
                (key.usual.empty() ? "unset" : std::string(key.usual)) + " | " +
                (idle == nullptr ? value
                 : idle->refused ? "refused if that part is in use"
                                 : "a warning") +
                " | " + key.help.english() + " |\n";
    }
    return text;
}

TEST(Help, TheTablesOfKeysAreTheCodes) {
    std::string text = contents();
    const auto begin = text.find(kBegin), end = text.find(kEnd);
    ASSERT_TRUE(begin != std::string::npos && end != std::string::npos) << kFile;
    const std::string expected = text.substr(0, begin + kBegin.size()) + table(false) +
                                 "\n### Keys without effect here\n\n" + table(true) + text.substr(end);
    if (std::getenv("VIV_REWRITE") != nullptr) std::ofstream(kFile, std::ios::binary) << expected;
    EXPECT_EQ(text, expected) << "run this test with VIV_REWRITE=1";
}

} // namespace
} // namespace zk::config
