// Tests the headings and the default buttons of the dialogs that stop, wipe or delete labs.
#include "ui/labs/views/lab_removal_dialog.h"
#include "ui/labs/views/quit_dialog.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

namespace viv::test {
namespace {

std::string dialogHeading(const QDialog& dialog) {
    return dialog.findChild<QLabel*>(QStringLiteral("heading"))->text().toStdString();
}

std::string highlightedButtons(const QDialog& dialog) {
    QString texts;
    for (const QPushButton* button : dialog.findChildren<QPushButton*>()) {
        EXPECT_EQ(button->isDefault(), button->property("primary").toBool());
        if (button->isDefault()) texts += button->text();
    }
    return texts.toStdString();
}

TEST(LabQuestions, TheHeadingsAreQuestions) {
    const QString one = QStringLiteral("a"), other = QStringLiteral("b");
    EXPECT_EQ(dialogHeading(QuitDialog({one}, {}, true)), "Stop lab “a” and quit?");
    EXPECT_EQ(dialogHeading(QuitDialog({one}, {other}, true)), "Stop labs a, b and quit?");
    zk::ensemble::SavedLab lab;
    lab.name = "a";
    EXPECT_EQ(dialogHeading(LabRemovalDialog(LabRemovalDialog::Act::Wipe, lab, false)),
              "Wipe the data of lab “a”?");
    EXPECT_EQ(dialogHeading(LabRemovalDialog(LabRemovalDialog::Act::Delete, lab, false)), "Delete lab “a”?");
}

TEST(LabQuestions, TheDefaultButtonAgreesWithTheCheckboxes) {
    QWidget window;
    auto* dialog = new QuitDialog({QStringLiteral("a"), QStringLiteral("b")}, {}, true, &window);
    const QSignalSpy chosen(dialog, &QuitDialog::chosen);
    const auto boxes = dialog->findChildren<QCheckBox*>();
    EXPECT_TRUE(std::ranges::none_of(boxes, &QCheckBox::isChecked));
    EXPECT_EQ(highlightedButtons(*dialog), "&Stop all labs");
    boxes[1]->click();
    EXPECT_EQ(highlightedButtons(*dialog), "&Leave selected labs running");
    boxes[1]->click();
    EXPECT_EQ(highlightedButtons(*dialog), "&Stop all labs");
    auto* leave = dialog->findChild<QPushButton*>(QStringLiteral("runOn"));
    EXPECT_EQ(leave->text().toStdString(), "&Leave all labs running");
    leave->click();
    EXPECT_EQ(chosen.at(0).at(0).value<QList<int>>(), (QList<int>{0, 1}));
}

TEST(LabQuestions, EnterStopsALabOnlyIfItsDataIsKept) {
    const QuitDialog kept({QStringLiteral("a")}, {}, true), lost({}, {QStringLiteral("a")}, true);
    EXPECT_EQ(kept.focusWidget(), kept.findChild<QPushButton*>(QStringLiteral("stopLabs")));
    EXPECT_NE(lost.focusWidget(), lost.findChild<QPushButton*>(QStringLiteral("stopLabs")));
}

} // namespace
} // namespace viv::test
