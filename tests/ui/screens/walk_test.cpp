// A walk through every window, dialog, panel and menu, as somebody goes it who has no mouse, no eyes, or
// another language. See inspection.h for what counts as wrong, and screens() for the way.
#include "tests/ui/screens/inspection.h"
#include "tests/ui/screens/tour.h"
#include "ui/common/views/style.h"

#include <QApplication>
#include <QDialog>
#include <QDirIterator>
#include <QHBoxLayout>
#include <QLocale>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <QLabel>
#include <set>

namespace viv::test {
namespace {

class Walk : public testing::Test {
  protected:
    void SetUp() override {
        QLocale::setDefault(QLocale(QLocale::Russian)); // its words are Cyrillic, as the tour's data
        QCoreApplication::installTranslator(&marked);
    }
    void TearDown() override {
        QCoreApplication::removeTranslator(&marked);
        QLocale::setDefault(QLocale::c());
    }

    AllMarked marked;
};

TEST_F(Walk, FindsNamesKeysAndTranslationsEverywhere) {
    std::set<QString> told;
    std::set<std::string> seen;
    QSet<QString> focused;
    Tour tour(QStringLiteral("light"), Tour::Letters::Cyrillic, [&](const QString& name, QWidget& widget) {
        for (const QMetaObject* each = widget.metaObject(); each != nullptr; each = each->superClass())
            seen.insert(each->className());
        EXPECT_EQ(enterFindingIn(widget).toStdString(), "") << name.toStdString();
        QStringList findings = findingsIn(widget);
        findings += focusFindingsIn(widget, focused);
        for (const QString& finding : findings)
            if (told.insert(finding).second)
                ADD_FAILURE() << name.toStdString() << ": " << finding.toStdString();
    });
    goRound(tour);
    if (HasFatalFailure()) return;
    EXPECT_GT(focused.size(), 200);
    EXPECT_TRUE(seen.contains("QMessageBox"));

    // What is a dialog is called one: the file tells that there is something to open.
    QStringList headers;
    QDirIterator files(QStringLiteral(VIV_TESTS_DIR "/../ui"), {QStringLiteral("*_dialog.h")}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext())
        headers += files.nextFileInfo().fileName();
    EXPECT_FALSE(headers.isEmpty());
    for (const QString& header : headers) {
        QString name = QStringLiteral("viv::");
        for (const QString& part : header.chopped(2).split(QLatin1Char('_')))
            name += part.left(1).toUpper() + part.mid(1);
        EXPECT_TRUE(seen.contains(name.toStdString()))
            << name.toStdString()
            << " is opened by none of the screens: add it to tests/ui/screens/screens_of_dialogs.cpp";
    }
}

// The words that the catalogue's translations write in Latin letters, the units of sizes, and key names.
QSet<QString> latinWords() {
    QFile catalogue(QStringLiteral(VIV_TESTS_DIR "/../resources/translations/vivarium_zh_CN.ts"));
    EXPECT_TRUE(catalogue.open(QIODevice::ReadOnly)) << catalogue.errorString().toStdString();
    static const QRegularExpression kWord(QStringLiteral("[A-Za-z]{2,}"));
    QSet<QString> words = {QStringLiteral("kB"), QStringLiteral("MB"), QStringLiteral("PgUp"),
                           QStringLiteral("PgDown")};
    QXmlStreamReader xml(&catalogue);
    while (!xml.atEnd())
        if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == QLatin1String("translation"))
            for (auto each = kWord.globalMatch(xml.readElementText(QXmlStreamReader::IncludeChildElements));
                 each.hasNext();) {
                const QString word = each.next().captured();
                words << word << word.mid(1); // the letter of its key is painted apart
            }
    return words;
}

TEST(Chinese, NoAccessKeyFollowsOtherBrackets) {
    QFile catalogue(QStringLiteral(VIV_TESTS_DIR "/../resources/translations/vivarium_zh_CN.ts"));
    ASSERT_TRUE(catalogue.open(QIODevice::ReadOnly));
    EXPECT_FALSE(catalogue.readAll().contains("）(&amp;"));
}

// A text that has a translation can still miss it, where it is asked for by another context.
TEST(Chinese, IsSpokenEverywhere) {
    const QSet<QString> latin = latinWords();
    std::set<QString> told;
    Tour tour(
        QStringLiteral("light"), Tour::Letters::Cyrillic,
        [&](const QString& name, QWidget& widget) {
            for (const QString& finding : findingsIn(widget, latin))
                if (told.insert(finding).second)
                    ADD_FAILURE() << name.toStdString() << ": " << finding.toStdString();
        },
        QStringLiteral("zh_CN"));
    goRound(tour);
}

// The inspection itself: each kind of fault is found where it is planted.
TEST_F(Walk, FaultsThatArePlantedAreFound) {
    QWidget window;
    const auto wrong = [&] { return findingsIn(window).join(QLatin1Char('\n')).toStdString(); };
    auto* button = new QPushButton(&window);
    window.show();
    EXPECT_NE(wrong().find("has no accessible name"), std::string::npos);
    button->setText(QObject::tr("Save"));
    EXPECT_EQ(wrong(), "");
    button->setText(QStringLiteral("Save"));
    EXPECT_NE(wrong().find("“Save” (Save) is not translated"), std::string::npos);
    button->setText(QObject::tr("Save %1").arg(QStringLiteral("now")));
    EXPECT_NE(wrong().find("(now) is not translated"), std::string::npos);
    button->setText(QObject::tr("Save"));
    button->setToolTip(QStringLiteral("a tip"));
    EXPECT_NE(wrong().find("(tip) is not translated"), std::string::npos);
    button->setToolTip({});
    button->setFocusPolicy(Qt::NoFocus);
    EXPECT_NE(wrong().find("cannot be reached with the keyboard"), std::string::npos);
    button->setFocusPolicy(Qt::StrongFocus);
    auto* action = new QAction(QObject::tr("Lost"), &window);
    window.addAction(action);
    EXPECT_NE(wrong().find("has neither a key nor a menu"), std::string::npos);
    action->setShortcut(QKeySequence(QStringLiteral("Ctrl+L")));
    EXPECT_EQ(wrong(), "");
}

TEST_F(Walk, ButtonsInTheWrongTabOrderAreFound) {
    QDialog dialog;
    auto* row = new QHBoxLayout(&dialog);
    QList<QWidget*> buttons;
    for (const char* const text : {"Copy", "Save", "Close"}) {
        buttons += new QPushButton(QObject::tr(text), &dialog);
        row->addWidget(buttons.back());
    }
    dialog.show();
    EXPECT_TRUE(findingsIn(dialog).isEmpty());
    QWidget::setTabOrder(buttons[0], buttons[2]);
    EXPECT_TRUE(findingsIn(dialog).join(u' ').contains(QStringLiteral("Tab goes back")));
}

TEST_F(Walk, ADuplicateAccessKeyIsFound) {
    QDialog dialog;
    auto* label = new QLabel(QObject::tr("&Language"), &dialog);
    auto* button = new QPushButton(QObject::tr("&Load"), &dialog);
    label->setBuddy(button);
    dialog.show();
    const auto findings = [&] { return findingsIn(dialog).filter(QStringLiteral("same access key")); };
    EXPECT_EQ(findings().size(), 1);
    label->setText(QObject::tr("Lan&guage"));
    EXPECT_EQ(findings().size(), 0);
}

TEST_F(Walk, AControlThatTabNeverReachesIsFound) {
    struct Trap : QDialog {
        bool focusNextPrevChild(bool next) override {
            return holdsFocus || QDialog::focusNextPrevChild(next);
        }
        bool holdsFocus = false;
    } dialog;
    for (const char* const text : {"Copy", "Save"})
        new QPushButton(QObject::tr(text), &dialog);
    dialog.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&dialog));
    QSet<QString> checked;
    const auto findings = [&] { return focusFindingsIn(dialog, checked).filter(QStringLiteral("never")); };
    EXPECT_EQ(findings().size(), 0);
    dialog.holdsFocus = true;
    EXPECT_EQ(findings().size(), 1);
}

TEST_F(Walk, ADefaultCancelButtonIsFound) {
    QDialog dialog;
    auto* button = new QPushButton(QObject::tr("Cancel"), &dialog);
    dialog.show();
    EXPECT_FALSE(enterFindingIn(dialog).isEmpty());
    button->setText(QObject::tr("Save"));
    EXPECT_TRUE(enterFindingIn(dialog).isEmpty());
}

TEST(ClippedText, IsFoundAndPreventedWhenAnOpenDialogGainsText) {
    for (const bool usesDialogColumn : {false, true}) {
        QDialog dialog;
        auto* column = usesDialogColumn ? makeDialogColumn(dialog) : new QVBoxLayout(&dialog);
        auto* text = new QLabel(QStringLiteral("Short."), &dialog);
        text->setWordWrap(true);
        column->addWidget(text);
        dialog.show();
        text->setText(QStringLiteral("A warning that needs several lines. ").repeated(4));
        EXPECT_EQ(cutOffIn(dialog).isEmpty(), usesDialogColumn);
    }
}

} // namespace
} // namespace viv::test
