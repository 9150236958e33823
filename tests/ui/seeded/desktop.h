// Desktop runs the whole console in virtual time, with one tab for a staging server and one for a locked
// production server. It sends input as the window system does, and keeps a readable list of what happened.
#pragma once

#include "tests/ui/seeded/remote_server.h"
#include "tests/ui/seeded/virtual_clock.h"
#include "tests/ui/support/fake_keychain.h"
#include "vivarium/console.h"

#include <QTemporaryDir>

class QAbstractItemView;

namespace viv::test {

class Desktop : private zk::ensemble::Dialer {
  public:
    static constexpr int kStaging = 0, kProduction = 1;

    Desktop(std::uint64_t seed, int roundTripMs);
    ~Desktop() override;

    // Destroys the console without any confirmation, and starts it again with the same files and servers.
    void restart();
    // Advances the virtual time.
    void runFor(int ms);
    // Advances the virtual time until the condition holds. Returns false after 30 virtual seconds.
    bool runUntil(const std::function<bool()>& condition);

    void press(const QKeySequence& keys);
    void press(const char* keys) { press(QKeySequence(QString::fromLatin1(keys))); }
    void type(const std::string& text);
    // Enters a whole text at once, as an input method does.
    void enter(const std::string& text);
    // These return false if the widget or cell cannot be clicked. The widget may be null.
    bool click(QWidget* widget);
    bool click(QAbstractItemView& view, const QModelIndex& cell);
    // Uses the command's shortcut, or else its menu entry. Returns false if the command is unavailable.
    bool runCommand(const std::string& id);
    void goTo(const std::string& path);

    ConsoleWindow& window() { return console_->window(); }
    // Returns the folder with the settings and the histories.
    QString folder() const { return folder_.path(); }
    // Returns the modal dialog that has the input, or null.
    QWidget* dialog() const;
    // Returns the visible widget with this object name in the dialog or else in the window, or null.
    QWidget* find(const char* name);
    // Returns the text of such a widget, or an empty string.
    std::string textOf(const char* name);
    int tab() { return window().session() == &session(kStaging) ? kStaging : kProduction; }
    Session& session(int tab) { return *console_->sessions().all()[std::size_t(tab)]; }
    RemoteServer& server(int tab) { return *servers_[tab]; }
    RemoteServer& server() { return server(tab()); }

    void note(const std::string& line);
    const std::string& steps() const { return steps_; }
    // Called after each input event and each tick of the clock.
    std::function<void()> observer;

  private:
    std::shared_ptr<Connection> dial(zk::client::Options options,
                                     std::function<void(const zk::client::Status&)> onStatus) override;
    QWidget& activate();
    void processEvents();
    bool clickAt(QWidget& widget, const QPoint& position);

    struct UnusedLabs;
    VirtualClock clock_;
    QTemporaryDir folder_;
    std::unique_ptr<RemoteServer> servers_[2];
    std::unique_ptr<UnusedLabs> labs_;
    FakeKeychain keychain_;
    std::unique_ptr<Console> console_;
    std::string steps_;
};

} // namespace viv::test
