// Java serialisation, as an outline: what classes and fields a stream of ObjectOutputStream holds, and the
// values that are plain. Nothing of it is ever run or made, and it cannot be edited.
//
// After the grammar in Java's Object Serialization Specification, section 6.4. Total: any bytes give an
// outline, which ends with a sentence where the stream is damaged, or a class has written bytes that only it
// can read.
#pragma once

#include <QString>

#include <string_view>
#include <vector>

namespace viv {

struct OutlineLine {
    int depth = 0;
    QString text;
};
struct JavaOutline {
    std::vector<OutlineLine> lines; // at most kOutlineLines
    QString problem;                // why it stops early; empty: it does not
};

inline constexpr std::size_t kOutlineLines = 5000;
inline constexpr int kOutlineDepth = 64;

bool isJavaStream(std::string_view bytes);
JavaOutline outlineOf(std::string_view bytes);
// Returns the outline as indented lines, followed by its problem if it has one.
QString outlineText(std::string_view bytes);

} // namespace viv
