// A FakeWindow for tests of the undo history and of bulk operations. It has a connection named "Shop" and a
// small subtree at /app.
#pragma once

#include "tests/ui/support/fake_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/notice_bar.h"
#include "ui/tree/views/destination_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QTreeView>

namespace viv::test {

class ShopWindow : public FakeWindow {
  protected:
    explicit ShopWindow(Connector::Ports given = {}) : FakeWindow(given) {
        shop.name = QStringLiteral("Shop");
        shop.hosts = QStringLiteral("127.0.0.1:2181");
        for (const std::string path : {"/app", "/app/a", "/app/a/x", "/app/b"})
            make(path, "value of " + path);
    }

    void connectTo(const Connection& connection) {
        zk::client::Options options;
        options.connect = *zk::client::parseConnectString(connection.hosts.toStdString());
        console->connectTo(options, connection);
        ASSERT_TRUE(connected());
    }
    // Waits for a visible widget with this object name.
    template <class T>
    T* visible(const char* name) {
        T* found = nullptr;
        EXPECT_TRUE(QTest::qWaitFor(
            [&] { return (found = shownChild<T>(console->window(), name)) != nullptr; }, kPatienceMs))
            << name << ": " << notice().toStdString();
        return found;
    }
    void click(const char* name) {
        ASSERT_NE(visible<QPushButton>(name), nullptr);
        press(name);
    }
    // Waits until the visible label with this object name contains the text.
    testing::AssertionResult shows(const char* name, const char* text) {
        QString shown;
        const bool found = wait([&] {
            const auto* label = shownChild<QLabel>(console->window(), name);
            shown = label == nullptr ? QString() : label->text();
            return shown.contains(QString::fromUtf8(text));
        });
        return testing::AssertionResult(found) << shown.toStdString();
    }
    bool dialogsClose() {
        return wait([this] {
            return std::ranges::none_of(console->window().findChildren<QDialog*>(), &QDialog::isVisible);
        });
    }
    void deleteApp() {
        tree().confirmDelete({"/app"});
        click("delete");
        ASSERT_TRUE(dialogsClose());
    }
    void choosePlace(const char* path) {
        visible<QLineEdit>("place")->setText(QString::fromLatin1(path));
        click("putThere");
    }
    void planMove() {
        ASSERT_TRUE(go("/app"));
        tree().rename();
        choosePlace("/new");
        ASSERT_TRUE(reviewShows("Selected znodes: 4 of 4."));
    }
    void setByOther(const std::string& path, const std::string& value) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { keeper.set(path, value, -1, nullptr); });
    }
    // Makes every deletion of this path fail. An empty path lets all of them succeed.
    void failDeletionOf(const std::string& path,
                        zk::jute::ErrorCode code = zk::jute::ErrorCode::ConnectionLoss) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            keeper.removing = [path, code](const std::string& each) {
                return each == path ? code : zk::jute::ErrorCode::Ok;
            };
        });
    }
    Journal& journal() { return Journal::of(*console->session()); }
    QString notice() { return console->window().notices().sentence(); }
    bool notifies(const char* text) {
        return wait([&] { return notice().contains(QString::fromUtf8(text)); });
    }

    Connection shop;
};

} // namespace viv::test
