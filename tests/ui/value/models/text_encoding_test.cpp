// Tests when a remembered encoding applies to a value.
#include "ui/value/models/value_document.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

TEST(RememberedEncoding, ValidUtf8OverridesASingleByteEncoding) {
    for (const char* encoding : {"ISO-8859-1", "ISO-8859-15", "windows-1251", "windows-1252", "KOI8-R"}) {
        const auto encodingFor = [encoding](const std::string& bytes) {
            return documentOf(bytes, "/app2/msg", {.encoding = encoding}).reading().encoding;
        };
        EXPECT_EQ(encodingFor("city=Zürich"), kUtf8) << encoding;
        EXPECT_EQ(encodingFor(zk::formats::packed("city=Zürich", Packing::Gzip)), kUtf8) << encoding;
        EXPECT_EQ(encodingFor("city=Z\xfcrich"), encoding);
        EXPECT_EQ(encodingFor("city=Bern"), encoding);
    }
}

} // namespace
} // namespace viv::test
