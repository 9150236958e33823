// JSON, XML, YAML and properties: where the fault is, and laying out without touching a token.
#include "syntax/check.h"

#include <gtest/gtest.h>

namespace zk::syntax {
namespace {

std::string laid(std::string_view text, Syntax syntax, Layout layout) {
    return laidOut(text, syntax, layout).value_or("not laid out");
}
std::pair<int, int> placeOf(std::string_view text, Syntax syntax) {
    const auto fault = faultOf(text, syntax);
    return fault ? std::pair(fault->line, fault->column) : std::pair(0, 0);
}
constexpr std::pair kNoFault(0, 0);

TEST(Json, IsLaidOutWithoutTouchingAToken) {
    const std::string text =
        R"( {"b":1.50,"a":[1,{"x":"é\u00e9\/"}],"e":{}, "n":[ ],"big":12345678901234567890e+2} )";
    const std::string indented =
        "{\n  \"b\": 1.50,\n  \"a\": [\n    1,\n    {\n      \"x\": \"é\\u00e9\\/\"\n    }\n  ],\n"
        "  \"e\": {},\n  \"n\": [],\n  \"big\": 12345678901234567890e+2\n}\n";
    EXPECT_EQ(laid(text, Syntax::Json, Layout::Indented), indented);
    const std::string compact =
        R"({"b":1.50,"a":[1,{"x":"é\u00e9\/"}],"e":{},"n":[],"big":12345678901234567890e+2})";
    EXPECT_EQ(laid(indented, Syntax::Json, Layout::Compact), compact);
    EXPECT_EQ(laid(compact, Syntax::Json, Layout::Indented), indented);
}

TEST(Json, TellsWhereTheFaultIs) {
    EXPECT_EQ(placeOf(R"({"a": [1, 2.5e-3, true, null, "x"]})", Syntax::Json), kNoFault);
    EXPECT_EQ(placeOf("{\n  \"a\": 1,\n  \"b\" 2\n}", Syntax::Json), std::pair(3, 7));
    EXPECT_EQ(placeOf("{\"é\": tru}", Syntax::Json), std::pair(1, 7)) << "columns are characters";
    for (const char* wrong : {"", "{", "[1,]", "{\"a\":1,}", "{a:1}", "01", "1.", "\"a", "\"\\x\"",
                              "\"\\u12g4\"", "[1] 2", "'a'", "\"a\nb\"", "-", "[}", "{\"a\":}"})
        EXPECT_NE(placeOf(wrong, Syntax::Json), kNoFault) << wrong;
    EXPECT_EQ(placeOf(std::string(kDeepest, '[') + std::string(kDeepest, ']'), Syntax::Json), kNoFault);
    EXPECT_NE(placeOf(std::string(kDeepest + 1, '[') + std::string(kDeepest + 1, ']'), Syntax::Json),
              kNoFault);
}

TEST(Xml, IsLaidOutAroundItsText) {
    const std::string text = "<?xml version=\"1.0\"?><!-- top --><a k=\"x > y\"><b/><c>text <i>in</i> it "
                             "</c><d>\n</d><e><f>1</f></e></a>";
    const std::string indented =
        "<?xml version=\"1.0\"?>\n<!-- top -->\n<a k=\"x > y\">\n  <b/>\n  <c>text <i>in</i> it </c>\n"
        "  <d>\n</d>\n  <e>\n    <f>1</f>\n  </e>\n</a>\n";
    EXPECT_EQ(laid(text, Syntax::Xml, Layout::Indented), indented);
    EXPECT_EQ(laid(indented, Syntax::Xml, Layout::Indented), indented);
    EXPECT_EQ(laid("<a>\n  <b> x </b>\n  <![CDATA[ <raw> ]]></a>", Syntax::Xml, Layout::Compact),
              "<a>\n  <b> x </b>\n  <![CDATA[ <raw> ]]></a>")
        << "an element with text of its own stays as it is";
    EXPECT_EQ(laid("<a xml:space=\"preserve\"> <b/> </a>", Syntax::Xml, Layout::Compact),
              "<a xml:space=\"preserve\"> <b/> </a>");
}

TEST(Xml, WhiteSpaceInAnElementWithoutChildrenIsItsValue) {
    for (const std::string element :
         {"<s> </s>", "<s>\t</s>", "<s></s>", "<s><!--c--></s>", "<s> <!--c--> </s>"}) {
        EXPECT_EQ(laid("<a>" + element + "</a>", Syntax::Xml, Layout::Indented),
                  "<a>\n  " + element + "\n</a>\n");
        EXPECT_EQ(laid("<a> " + element + " </a>", Syntax::Xml, Layout::Compact), "<a>" + element + "</a>");
    }
}

TEST(Xml, TellsWhereTheFaultIs) {
    EXPECT_EQ(placeOf("<a><b/></a>", Syntax::Xml), kNoFault);
    EXPECT_EQ(placeOf("<a>\n<b></a>", Syntax::Xml).first, 2);
    EXPECT_NE(placeOf("<a>", Syntax::Xml), kNoFault);
    EXPECT_FALSE(laidOut("<a>", Syntax::Xml, Layout::Indented));
}

TEST(Yaml, TellsWhereTheFaultIs) {
    EXPECT_EQ(placeOf("a: 1\nb:\n  - x\n  - {y: z}\n", Syntax::Yaml), kNoFault);
    EXPECT_EQ(placeOf("a: 1\nb: [1, 2\nc: 3\n", Syntax::Yaml).first, 3);
    for (const std::string end : {"", "\n", "\r\n\r\n"})
        EXPECT_EQ(placeOf("a: 1\nb: [1, 2" + end, Syntax::Yaml).first, 2) << "The text has no later line.";
    EXPECT_NE(placeOf("a: \"open", Syntax::Yaml), kNoFault);
    EXPECT_NE(placeOf(std::string(kDeepest + 1, '[') + std::string(kDeepest + 1, ']'), Syntax::Yaml),
              kNoFault);
    EXPECT_FALSE(laidOut("a: 1", Syntax::Yaml, Layout::Indented)) << "YAML is not laid out anew";
}

TEST(Properties, TellWhereTheFaultIs) {
    EXPECT_EQ(placeOf("# \\u not looked at\na = \\u00e9\nb: c\n", Syntax::Properties), kNoFault);
    EXPECT_EQ(placeOf("a = 1\nb = \\u00g0\n", Syntax::Properties), std::pair(2, 5));
}

TEST(Syntaxes, AreFoundByWhatTheTextLooksLike) {
    EXPECT_EQ(syntaxOf("{\"a\": 1}", "/x"), Syntax::Json);
    EXPECT_EQ(syntaxOf("{oops", "/x"), Syntax::Plain);
    EXPECT_EQ(syntaxOf("<a/>", "/x"), Syntax::Xml);
    EXPECT_EQ(syntaxOf("# c\na.b=1\nc = 2\n", "/x"), Syntax::Properties);
    EXPECT_EQ(syntaxOf("a: 1\nb:\n  - x\n", "/x"), Syntax::Yaml);
    EXPECT_EQ(syntaxOf("10.0.0.1:2181", "/x"), Syntax::Plain);
    EXPECT_EQ(syntaxOf("Note: a sentence", "/x"), Syntax::Plain);
    EXPECT_EQ(syntaxOf("{oops", "/x/config.json"), Syntax::Json) << "so that its fault is told";
    EXPECT_EQ(syntaxOf("", "/x"), Syntax::Plain);
}

TEST(Syntaxes, OneSettingIsYamlButASentenceIsNot) {
    for (const char* text : {"port: 8080", "# The pool\r\nsize: 5 # at most\r\n", "hosts: [a, b]", "name: \"a b\"",
                             "script: |\n  echo done\n"})
        EXPECT_EQ(syntaxOf(text, "/x"), Syntax::Yaml) << text;
    for (const char* text : {"Error: the disk is full", "http://host:80", "a:b", "first line\nport: 8080", "- item"})
        EXPECT_EQ(syntaxOf(text, "/x"), Syntax::Plain) << text;
}

} // namespace
} // namespace zk::syntax
