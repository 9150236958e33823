// Gives the same pattern, and the same invalid value, to every route of the console and of viv.
#include "formats/packing.h"
#include "tests/seeds.h"
#include "tests/ui/support/keyboard_window.h"
#include "tests/ui/support/reviews.h"
#include "ui/bridge/search.h"
#include "ui/changes/models/replace_review.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/tree/views/transfer.h"

#include <QPlainTextEdit>
#include <QProcess>
#include <QRegularExpression>

#include <random>

namespace viv::test {
namespace {

class EveryRoute : public KeyboardWindow {
  protected:
    struct Output {
        std::string out, err;
    };
    Output runViv(const std::vector<std::string>& words) {
        QStringList arguments{QStringLiteral("shell"), QStringLiteral("-server"), fromUtf8(connectString())};
        for (const std::string& word : words)
            arguments += fromUtf8(word);

        QProcess shell;
        shell.start(QStringLiteral(VIV_COMMAND), arguments);
        EXPECT_TRUE(shell.waitForFinished(kPatienceMs));
        Output output{shell.readAllStandardOutput().toStdString(),
                      shell.readAllStandardError().toStdString()};
        EXPECT_EQ(shell.exitCode(), 0) << output.err;
        return output;
    }

    void reviewReplacement(const std::string& root, const TextPattern& pattern, const std::string& newText) {
        openReview(tree(), std::make_unique<ReplaceReview>(*console->session(), std::vector{root}));
        reviewPart<QCheckBox>("regex").setChecked(pattern.isRegex);
        reviewPart<QCheckBox>("ignoreCase").setChecked(pattern.ignoresCase);
        reviewPart<QLineEdit>("newText").setText(fromUtf8(newText));
        reviewPart<QLineEdit>("oldText").setText(fromUtf8(pattern.text));
    }

    template <class Item>
    const Item& pick(const std::vector<Item>& items) {
        return items[random() % items.size()];
    }

    std::mt19937 random;
};

class OnePattern : public EveryRoute {
  protected:
    // The reference is the same expression in a spelling that Qt's own engine reads.
    struct Atom {
        std::string typed, sample;
        QString reference = fromUtf8(typed);
    };
    const std::vector<Atom> atoms{{R"([\u4e00-\u9fa5]+)", "订单", QStringLiteral("[一-龥]+")},
                                  {R"([\x{4e00}-\x{9fa5}])", "服务"},
                                  {R"(\p{L}+=)", "Port="},
                                  {R"(\'old\')", "'old'", QStringLiteral("'old'")},
                                  {"^host=", "\nhost="},
                                  {R"(\d+$)", "2181\n"},
                                  {"münchen", "MÜNCHEN münchen"},
                                  {R"(\bdb\b)", " DB db "}};

    // Returns the paths that Search lists, one on each line.
    std::string searchResults(const std::string& root, const TextPattern& pattern) {
        Search::Query query;
        query.root = root;
        query.names = false;
        query.values = query.isExpression = true;
        query.text = fromUtf8(pattern.text);
        query.capitalsCount = !pattern.ignoresCase;

        std::set<std::string> lines;
        const Search search(*console->session(), query);
        QObject::connect(&search, &Search::found, [&lines](const std::vector<Search::Hit>& hits) {
            for (const Search::Hit& hit : hits)
                lines.insert(hit.path + "\n");
        });
        EXPECT_TRUE(wait([&] { return search.stage() == Search::Stage::Finished; }));
        return std::accumulate(lines.begin(), lines.end(), std::string());
    }
};

TEST_F(OnePattern, MatchesAndReplacesTheSameText) {
    for (const unsigned seed : zk::test::SeedRange(8, 0)) {
        random.seed(seed);
        const Atom &first = atoms[seed % atoms.size()], &second = pick(atoms);
        const TextPattern pattern{first.typed + "|" + second.typed, true, random() % 2 == 0};
        QRegularExpression reference(first.reference + u'|' + second.reference,
                                     QRegularExpression::MultilineOption);
        if (pattern.ignoresCase)
            reference.setPatternOptions(reference.patternOptions() |
                                        QRegularExpression::CaseInsensitiveOption);
        SCOPED_TRACE(pattern.text);

        const std::string shell = "/shell" + std::to_string(seed), window = "/window" + std::to_string(seed);
        make(shell);
        make(window);
        std::map<std::string, std::string> expected;
        std::string matching;
        for (const std::string name : {"/a", "/b", "/c", "/d", "/e"}) {
            const std::string text = "x " + (name == "/a" ? first : pick(atoms)).sample + pick(atoms).sample;
            make(shell + name, text);
            make(window + name, text);
            expected[name] = fromUtf8(text).replace(reference, QStringLiteral("_")).toStdString();
            if (expected[name] != text) matching += shell + name + "\n";
            EXPECT_EQ(replaceMatches(text, pattern, QStringLiteral("_")).value().text, expected[name])
                << "editor";
        }

        const auto withCase = [&pattern](std::vector<std::string> words) {
            if (pattern.ignoresCase) words.emplace_back("-i");
            return words;
        };
        EXPECT_EQ(searchResults(shell, pattern), matching);
        EXPECT_EQ(runViv(withCase({"find", shell, "-grep", pattern.text})).out, matching);

        runViv(withCase({"replace", "-regex", shell, pattern.text, "_"}));
        reviewReplacement(window, pattern, "_");
        ASSERT_TRUE(applyReview("write"));
        for (const auto& [name, text] : expected)
            for (const std::string& root : {shell, window})
                EXPECT_EQ(bytesOf(root + name), text) << root << name;
    }
}

} // namespace
} // namespace viv::test
