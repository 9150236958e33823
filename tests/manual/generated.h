// Keeps the generated blocks of the manual equal to the tables in the code. A block is the text between the
// lines "<!-- generated: NAME -->" and "<!-- end generated -->". Tests that use this header belong in the
// suite GeneratedReference, so that one CTest command can regenerate all blocks.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>

namespace zk::test {

inline const std::string kManualFolder = VIV_TESTS_DIR "/../resources/help/";

// Returns the text of a page such as "shell.md" or "zh_CN/shell.md", or an empty string if it does not exist.
inline std::string manualText(const std::string& page) {
    std::ifstream file(kManualFolder + page, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

// Expects the page to have this text. If VIV_REWRITE is set, writes the text to the page first.
inline void expectManualText(const std::string& page, const std::string& text) {
    if (std::getenv("VIV_REWRITE") != nullptr) std::ofstream(kManualFolder + page, std::ios::binary) << text;
    EXPECT_EQ(manualText(page), text) << "Run: VIV_REWRITE=1 ctest --preset release -R GeneratedReference";
}

// Does the same for one block. Only one test may generate a page's blocks, because tests run in parallel.
inline void expectGeneratedBlock(const std::string& page, const std::string& name, const std::string& block) {
    std::string text = manualText(page);
    const std::string marker = "<!-- generated: " + name + " -->\n";
    const std::size_t begin = text.find(marker), end = text.find("<!-- end generated -->\n", begin);
    ASSERT_NE(end, std::string::npos) << page << " has no generated block named " << name;
    expectManualText(page, text.replace(begin, end - begin, marker + block));
}

} // namespace zk::test
