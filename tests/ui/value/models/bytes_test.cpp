#include "ui/bridge/text.h"
#include "ui/value/models/hex_buffer.h"
#include "ui/value/models/hex_text.h"

#include <gtest/gtest.h>

namespace viv {
namespace {

TEST(Bytes, AreDumpedSixteenALine) {
    EXPECT_EQ(hexDump("").toStdString(), "");
    EXPECT_EQ(hexDump("{\"host\":\x01").toStdString(),
              "00000000  7b 22 68 6f 73 74 22 3a  01                       |{\"host\":.|");
    const QString two = hexDump(std::string(17, 'a'));
    EXPECT_EQ(two.split(QLatin1Char('\n')).size(), 2);
    EXPECT_TRUE(two.contains(QStringLiteral("00000010  61")));
}

TEST(HexBuffer, OverwritesDigitByDigitAndGrowsAtTheEnd) {
    HexBuffer buffer;
    buffer.setBytes("ab");
    buffer.typeDigit(7);
    EXPECT_EQ(buffer.bytes(), "qb") << "the second digit stays until it is typed";
    EXPECT_TRUE(buffer.halfTyped());
    buffer.typeDigit(10);
    EXPECT_EQ(buffer.bytes(), "zb");
    EXPECT_EQ(buffer.cursor(), 1u);
    buffer.moveTo(2);
    buffer.typeDigit(2);
    buffer.typeDigit(1);
    EXPECT_EQ(buffer.bytes(), "zb!");
}

TEST(HexBuffer, InsertsAndErases) {
    HexBuffer buffer;
    buffer.setBytes("ad");
    buffer.setInserts(true);
    buffer.moveTo(1);
    buffer.paste("bc");
    EXPECT_EQ(buffer.bytes(), "abcd");
    EXPECT_EQ(buffer.cursor(), 3u);
    buffer.eraseBefore();
    EXPECT_EQ(buffer.bytes(), "abd");
    buffer.eraseAt();
    EXPECT_EQ(buffer.bytes(), "ab");
    buffer.eraseAt(); // nothing behind the end
    buffer.moveTo(0);
    buffer.eraseBefore(); // nor before the beginning
    EXPECT_EQ(buffer.bytes(), "ab");
}

TEST(HexBuffer, UndoesAndRedoesEveryStep) {
    HexBuffer buffer;
    buffer.setBytes("start");
    buffer.typeDigit(4);
    buffer.typeDigit(1);
    buffer.setInserts(true);
    buffer.paste("xyz");
    buffer.eraseAt();
    const std::string end = buffer.bytes();
    while (buffer.canUndo())
        buffer.undo();
    EXPECT_EQ(buffer.bytes(), "start");
    for (int i = 0; i < 10; ++i)
        buffer.redo();
    EXPECT_EQ(buffer.bytes(), end);
}

TEST(HexBuffer, KeepsABoundedUndo) {
    HexBuffer buffer;
    buffer.setInserts(true);
    for (std::size_t i = 0; i < HexBuffer::kUndoSteps + 1; ++i)
        buffer.typeByte('x');
    for (std::size_t i = 0; i < HexBuffer::kUndoSteps; ++i) {
        ASSERT_TRUE(buffer.canUndo());
        buffer.undo();
    }
    EXPECT_FALSE(buffer.canUndo());
    EXPECT_EQ(buffer.bytes(), "x");
}

TEST(Sizes, AreReadable) {
    EXPECT_EQ(sizeText(0).toStdString(), "0 B");
    EXPECT_EQ(sizeText(1023).toStdString(), "1023 B");
    EXPECT_TRUE(sizeText(1024).startsWith(QStringLiteral("1")));
    EXPECT_EQ(ageText(0).toStdString(), "just now");
    EXPECT_EQ(ageText(180000).toStdString(), "3 min ago");
}

} // namespace
} // namespace viv
