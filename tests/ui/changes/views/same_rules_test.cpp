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

#include <numeric>
#include <random>

namespace viv::test {
namespace {

class EveryRoute : public KeyboardWindow {
  protected:
    struct Output {
        std::string out, err;
    };
    Output runViv(const std::vector<std::string>& words, bool mayRefuse = false) {
        QStringList arguments{QStringLiteral("shell"), QStringLiteral("-server"), fromUtf8(connectString())};
        for (const std::string& word : words)
            arguments += fromUtf8(word);

        QProcess shell;
        shell.start(QStringLiteral(VIV_COMMAND), arguments);
        EXPECT_TRUE(shell.waitForFinished(kPatienceMs));
        Output output{shell.readAllStandardOutput().toStdString(),
                      shell.readAllStandardError().toStdString()};
        const bool isRefused = mayRefuse && output.err.find("add --no-check") != std::string::npos;
        EXPECT_EQ(shell.exitCode(), isRefused ? 1 : 0) << output.err;
        return output;
    }

    void reviewReplacement(const std::string& root, const TextPattern& pattern, const std::string& newText) {
        openReview(tree(), std::make_unique<ReplaceReview>(*console->session(), std::vector{root}));
        reviewPart<QCheckBox>("regex").setChecked(pattern.isRegex);
        reviewPart<QCheckBox>("matchCase").setChecked(!pattern.ignoresCase);
        reviewPart<QCheckBox>("revealSecrets").setChecked(true);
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
        const Atom &first = atoms[seed % atoms.size()], &other = pick(atoms);
        const TextPattern pattern{first.typed + "|" + other.typed, true, random() % 2 == 0};
        QRegularExpression reference(first.reference + u'|' + other.reference,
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

class OneValue : public EveryRoute {
  protected:
    // Replacing the password "old" with `invalid` breaks the text, and "new" does not.
    struct Format {
        std::string extension, start, end, invalid;
    };
    const std::vector<Format> formats{
        {".json", R"({"user":"app","password":")", "\"}", R"(x9\Kq7)"},
        {".xml", R"(<db user="app" password=")", "\"/>", "new&pass"},
        {".yml", "user: app\npassword: ", "\n", "@N3w"},
        {".yml", "user: app\npassword: ", "\n", "x\nuser: other"},
        {".json", R"({"user":"app","password":")", "\"}", R"(x","user":"other)"}};

    // Returns true if the review lists the path with a warning. A changed znode must then be deselected.
    static bool reviewWarns(const std::string& path, bool isCreation) {
        const bool isDeselected = reviewRows().find(path + ")") != std::string::npos;
        goToReviewRow(path);
        const bool warns = reviewText().find("is not valid") != std::string::npos;
        EXPECT_EQ(isDeselected, warns && !isCreation) << reviewRows() << '\n' << reviewText();

        settledReview().reject();
        EXPECT_TRUE(wait([] { return visibleReview() == nullptr; }));
        return warns;
    }

    // The value is written in any case, after a confirmation if there is a warning.
    bool saveWarns(const std::string& path, const std::string& text) {
        EXPECT_TRUE(go(path));
        const std::string before = bytesOf(path);
        editor().takeText(text);
        page().save();

        const bool warns = editor().note().startsWith(u"Not saved");
        if (warns) page().save();
        EXPECT_TRUE(wait([&] { return bytesOf(path) != before && !editor().modified(); }));
        return warns;
    }

    bool createWarns(const std::string& parent, const std::string& name, const std::string& text) {
        const QPointer dialog = new CreateDialog(*console->session(), parent, &console->window());
        dialog->open();
        child<QLineEdit>("name", dialog)->setText(fromUtf8(name));
        child<QPlainTextEdit>("newValue", dialog)->setPlainText(fromUtf8(text));
        child<QPushButton>("create", dialog)->click();

        auto* const confirm = child<QPushButton>("confirmAction", dialog);
        if (confirm != nullptr) confirm->click();
        EXPECT_TRUE(serverHas(parent + "/" + name, text));
        EXPECT_TRUE(wait([&] { return dialog.isNull(); }));
        return confirm != nullptr;
    }

    // The value is written in any case, with --no-check if the command is refused.
    bool shellWarns(std::vector<std::string> words, const std::string& path) {
        if (runViv(words, true).err.find(path + ": The new value is not valid") == std::string::npos)
            return false;

        words.emplace_back("--no-check");
        runViv(words);
        return true;
    }
};

TEST_F(OneValue, IsInvalidEverywhereOrNowhere) {
    const QTemporaryDir files;
    for (const unsigned seed : zk::test::SeedRange(7, 0)) {
        random.seed(seed);
        const Format& format = formats[seed % formats.size()];
        const bool isInvalid = seed % 7 < formats.size(), hasExtension = random() % 2 == 0;
        const auto packing = random() % 2 == 0 ? zk::formats::Packing::None : zk::formats::Packing::Gzip;
        const std::string password = isInvalid ? format.invalid : "new",
                          text = format.start + password + format.end;
        const std::string root = "/s" + std::to_string(seed),
                          name = hasExtension ? "/db" + format.extension : "/db";
        const std::string file = files.filePath(QString::number(seed)).toStdString();
        SCOPED_TRACE(name + ": " + text);

        make(root);
        const auto makeTarget = [&](const std::string& parent, const std::string& value) {
            make(root + parent);
            make(root + parent + name, packed(value, packing));
            return root + parent;
        };
        const auto newTarget = [&](const char* parent) {
            return makeTarget(parent, format.start + "old" + format.end);
        };
        const std::string source = makeTarget("/source", text), reviewed = newTarget("/reviewed");
        runViv({"export", source, file});
        runViv({"export", "-format", "folder", source, file + "-folder"});

        std::map<std::string, bool> changes, creations;
        std::string newText = password;
        if (const std::size_t at = newText.find('\n'); at != std::string::npos) newText.replace(at, 1, "\\n");
        reviewReplacement(reviewed, {"old", newText != password}, newText);
        changes["Replace"] = reviewWarns(reviewed + name, false);
        reviewTransfer(tree(), tree(), {{source, reviewed}}, false);
        changes["paste"] = reviewWarns(reviewed + name, false);
        for (const auto& [route, from] : {std::pair{"import", file}, {"upload", file + "-folder"}}) {
            tree().importFrom(fromUtf8(from));
            reviewPart<QLineEdit>("place").setText(fromUtf8(reviewed));
            changes[route] = reviewWarns(reviewed + name, false);
        }
        changes["Save"] = saveWarns(reviewed + name, text);

        changes["viv set"] = shellWarns({"set", newTarget("/set") + name, text}, root + "/set" + name);
        changes["viv replace"] = shellWarns({"replace", "--secrets", newTarget("/replace"), "old", password},
                                            root + "/replace" + name);
        changes["viv cp"] = shellWarns({"cp", "-r", "-f", source, newTarget("/cp")}, root + "/cp" + name);
        changes["viv import"] =
            shellWarns({"import", "-f", file, newTarget("/import")}, root + "/import" + name);
        for (const char* parent : {"/replace", "/cp", "/import"})
            EXPECT_EQ(unpacked(bytesOf(root + parent + name), packing).value(), text) << parent;

        reviewTransfer(tree(), tree(), {{source, root + "/new"}}, false);
        creations["paste"] = reviewWarns(root + "/new" + name, true);
        creations["Create"] = createWarns(root, name.substr(1), text);
        creations["viv create"] =
            shellWarns({"create", "-p", root + "/new" + name, text}, root + "/new" + name);

        for (const auto& [route, warns] : changes)
            EXPECT_EQ(warns, isInvalid) << route;
        for (const auto& [route, warns] : creations)
            EXPECT_EQ(warns, isInvalid && hasExtension) << route << " of a new znode";
    }
}

} // namespace
} // namespace viv::test
