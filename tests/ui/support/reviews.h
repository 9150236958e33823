// Functions that operate and inspect the review dialog that is on screen. They wait for it to open.
#pragma once

#include "tests/ui/support/patience.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/views/review_dialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTest>
#include <QTreeView>

#include <gtest/gtest.h>

namespace viv::test {

// Returns the visible review, or null. A modal one has priority over a comparison. It does not wait.
inline ReviewDialog* visibleReview() {
    if (auto* modal = qobject_cast<ReviewDialog*>(QApplication::activeModalWidget())) return modal;
    for (QWidget* window : QApplication::topLevelWidgets())
        if (auto* dialog = qobject_cast<ReviewDialog*>(window); dialog != nullptr && dialog->isVisible())
            return dialog;
    return nullptr;
}

// Waits until the review has a plan or a result. Throws an exception if it does not.
inline ReviewDialog& settledReview() {
    const auto isSettled = [] {
        const ReviewDialog* dialog = visibleReview();
        if (dialog == nullptr || dialog->review().model().isFiltering()) return false;
        const Review::Stage stage = dialog->review().stage();
        return stage == Review::Stage::Idle || stage == Review::Stage::Ready || stage == Review::Stage::Ended;
    };
    if (!QTest::qWaitFor(isSettled, kPatienceMs)) throw std::runtime_error("No review is ready.");
    return *visibleReview();
}

// Returns the widget with this object name.
template <class Widget>
Widget& reviewPart(const char* name) {
    auto* part = settledReview().findChild<Widget*>(QLatin1String(name));
    if (part == nullptr) throw std::runtime_error(std::string("The review has no ") + name);
    return *part;
}

// Returns the text of all visible labels, and of the notes that are folded under Details.
inline std::string reviewText() {
    QString text;
    if (const ReviewDialog* dialog = visibleReview())
        for (const QLabel* label : dialog->findChildren<QLabel*>())
            if (label->isVisible() || label->objectName() == u"foldedNotes")
                text += label->text().remove(u'\u200b') + u'\n';
    return text.toStdString();
}

inline testing::AssertionResult reviewShows(const std::string& text) {
    const bool found =
        QTest::qWaitFor([&] { return reviewText().find(text) != std::string::npos; }, kPatienceMs);
    return testing::AssertionResult(found) << reviewText();
}

inline constexpr QStringView kUndoWithoutKeychain =
    u"You can undo this. Without a keychain, secrets and protected values can be restored only until the "
    u"connection is closed.";

// Waits until the review promises an undo in exactly these words, without any warning.
inline testing::AssertionResult reviewPromisesUndo(QStringView promise = u"You can undo this.") {
    const QLabel& label = reviewPart<QLabel>("assurance");
    const bool found = QTest::qWaitFor([&] { return label.text() == promise; }, kPatienceMs);
    return testing::AssertionResult(found) << label.text().toStdString();
}

// Returns the rows as "Create /a, (Change /b)". The parentheses mark a row that is not selected.
inline std::string reviewRows() {
    const ReviewModel& rows = settledReview().review().model();
    QStringList all;
    for (int row = 0; row < rows.rowCount(); ++row) {
        const QString text = rows.index(row, ReviewModel::ActionColumn).data().toString() + u' ' +
                             rows.index(row, ReviewModel::PathColumn).data(kCopyRole).toString();
        all += rows.index(row, 0).data(Qt::CheckStateRole) == int(Qt::Unchecked) ? u'(' + text + u')' : text;
    }
    return all.join(u", ").toStdString();
}

// Makes a path's row the current one, and returns its cell in the value column.
inline QModelIndex goToReviewRow(const std::string& path) {
    auto& table = reviewPart<QTreeView>("first");
    const QModelIndexList found = table.model()->match(table.model()->index(0, ReviewModel::PathColumn),
                                                       kCopyRole, fromUtf8(path), 1, Qt::MatchExactly);
    if (found.isEmpty()) throw std::runtime_error(path + " is not in " + reviewRows());
    table.setCurrentIndex(found.front());
    return found.front().siblingAtColumn(ReviewModel::ValueColumn);
}

inline testing::AssertionResult reviewRowShows(const std::string& path, const std::string& text) {
    goToReviewRow(path);
    return reviewShows(text);
}

// Clicks the check box of a row.
inline void toggleReviewRow(const std::string& path) {
    const QModelIndex box = goToReviewRow(path).siblingAtColumn(0);
    const auto& table = reviewPart<QTreeView>("first");
    QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, table.visualRect(box).center());
}

// Returns the entries of the Options menu of a comparison.
inline QList<QAction*> comparisonOptions() {
    QMenu* const menu = reviewPart<QPushButton>("compareOptions").menu();
    Q_EMIT menu->aboutToShow();
    return menu->actions();
}

inline void chooseAclRule(plan::AclRule rule) {
    if (settledReview().review().request().isComparison) {
        for (QAction* option : comparisonOptions())
            if (option->data() == int(rule)) option->trigger();
        return;
    }

    EXPECT_TRUE(reviewPart<QComboBox>("aclRule").isVisible());
    auto& rules = reviewPart<QComboBox>("aclRule");
    rules.setCurrentIndex(rules.findData(int(rule)));
}

// Clicks a button or a check box as soon as it is available.
inline void clickInReview(const char* name) {
    auto& button = reviewPart<QAbstractButton>(name);
    ASSERT_TRUE(QTest::qWaitFor([&] { return button.isVisible() && button.isEnabled(); }, kPatienceMs))
        << name << '\n'
        << reviewText();
    button.click();
}

// Enters the two paths of the open comparison, and starts it.
inline void comparePaths(const char* from, const char* to) {
    reviewPart<QLineEdit>("fromPath").setText(QLatin1String(from));
    reviewPart<QLineEdit>("toPath").setText(QLatin1String(to));
    QTest::keyClick(&reviewPart<QLineEdit>("toPath"), Qt::Key_Return);
}

// Clicks the button, and waits until the review has closed.
inline testing::AssertionResult applyReview(const char* button) {
    const QPointer<ReviewDialog> dialog = &settledReview();
    clickInReview(button);
    const bool closed = QTest::qWaitFor([&] { return !dialog || !dialog->isVisible(); }, kPatienceMs);
    return testing::AssertionResult(closed) << reviewText();
}

// Commits the pending changes without a dialog, so that only the commit itself can notice a conflict.
inline void commitPendingChanges(Session& session) {
    Review review(session, PendingChanges::of(session).commitRequest());
    review.start();
    ASSERT_TRUE(QTest::qWaitFor([&] { return review.canApply(); }, kPatienceMs));
    review.apply();
}

// Logs the intent to create these znodes, or to delete them as they are.
inline zk::Result<void> logIntents(zk::undo::OperationLog& log, const Images& znodes) {
    zk::undo::Intents intents{plan::writesOf(znodes)};
    for (plan::Wanted& intent : intents.znodes) {
        intent.goal = log.operation().deletes() ? plan::Goal::Delete : plan::Goal::Write;
        intent.expected = plan::unchangedSince(revisionOf(znodes[intent.sourceIndex].stat), intent.goal);
    }
    return log.add(intents, zk::undo::Secrecy::Public);
}

} // namespace viv::test
