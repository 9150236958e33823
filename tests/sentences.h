// Converts core's messages to English for comparison in tests.
#pragma once

#include "base/sentence.h"

namespace zk::test {

inline std::vector<std::string> english(const std::vector<Sentence>& sentences) {
    std::vector<std::string> said;
    for (const Sentence& sentence : sentences)
        said.push_back(sentence.english());
    return said;
}

} // namespace zk::test
