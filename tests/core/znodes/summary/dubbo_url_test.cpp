#include "summary/dubbo_url.h"

#include "summary_tree.h"

namespace zk::summary {

TEST(DubboUrl, HasItsPartsAsFactsAndItsParametersAsATable) {
    const std::string path = "/dubbo/shop.Greeter/providers/dubbo%3A%2F%2F127.0.0.1%3A27541%2Fshop.Greeter"
                             "%3Fapplication%3Dgreeter%26prefer.serialization%3Dhessian2%2Cfastjson2";
    SummaryTree tree;
    tree.add(path, "127.0.0.1", 0x17);

    const Summary summary = tree.at(path);
    EXPECT_EQ(fact(summary, "protocol"), "dubbo");
    EXPECT_EQ(fact(summary, "address"), "127.0.0.1:27541");
    EXPECT_EQ(fact(summary, "service"), "shop.Greeter");
    EXPECT_EQ(fact(summary, "session"), hex(0x17));
    EXPECT_EQ(column(summary, "name"), "application|prefer.serialization");
    EXPECT_EQ(column(summary, "value"), "greeter|hessian2,fastjson2");
    EXPECT_FALSE(tree.attempt(path + "0"));
}

TEST(DubboUrl, MasksSecretsAndDecodesNestedValues) {
    const std::string path = "/a/routers/route%3A%2F%2Fann%3Apw%40host%3Ftoken%3Ds3cret%26flag%26"
                             "db%3Dmysql%253A%252F%252Fann%253Apw%2540db%26rule%3Da%253Db";
    SummaryTree tree;
    tree.add(path);

    const Summary summary = tree.at(path);
    EXPECT_EQ(fact(summary, "address"), "host");
    EXPECT_EQ(column(summary, "value"), "***|-|mysql://ann:***@db|a=b");
    EXPECT_EQ(summary.tables.at(0).rows.at(0).cells.at(1).revealed, "s3cret");
}

TEST(DubboUrl, IsRecognisedOnlyInDubbosFolders) {
    EXPECT_FALSE(isDubboUrlZnode("/"));
    EXPECT_FALSE(isDubboUrlZnode("/pages/http%3A%2F%2Fhost"));
    EXPECT_FALSE(isDubboUrlZnode("/a/providers/host"));

    SummaryTree tree;
    tree.add("/providers/%3A%2F%2F");
    EXPECT_EQ(column(tree.at("/providers/%3A%2F%2F"), "name"), "");
}

} // namespace zk::summary
