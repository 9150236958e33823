// OpenSessions owns the sessions of the console's tabs, and connects to remote ensembles. GUI thread only.
#pragma once

#include "ui/classroom/models/classroom_model.h"
#include "vivarium/console_window.h"

namespace viv {

class OpenSessions : public QObject {
    Q_OBJECT

  public:
    OpenSessions(Console& console, zk::ensemble::Dialer& dialer) : console_(console), dialer_(dialer) {}
    // Shows new sessions in this window from now on.
    void attachTo(ConsoleWindow& window);

    // Returns an unsaved connection with the default settings.
    Connection newConnection(const QString& hosts) const;
    // These two open a connection in a new tab. The window reports an invalid connect string.
    void connectTo(const zk::client::Options& options, const Connection& connection, Login* login = nullptr);
    void connectToHosts(const QString& hosts, const std::optional<zk::SaslOptions>& sasl);
    // Takes ownership of a session. The caller adds its tab.
    Session* add(std::unique_ptr<Session> session) { return all_.emplace_back(std::move(session)).get(); }
    // These two close tabs and destroy their sessions without confirmation.
    void close(Session* session);
    void closeAll();

    const std::vector<std::unique_ptr<Session>>& all() const { return all_; }
    // Returns the session IDs of the tabs, of their Activity pages and of their monitors.
    std::set<zk::SessionId> ids() const;
    // Returns the connections that belong to no lab, and whose servers can be polled without a tunnel.
    std::vector<ClassroomModel::Remote> remotes() const;

  Q_SIGNALS:
    // Emitted when a connection has been opened, and its new tab is in front.
    void opened(viv::Session* session, const viv::Connection& connection);

  private:
    void onEntered(const zk::client::Options& options, const Connection& connection, Login* login);
    void connectWithCare(const zk::client::Options& options, const Connection& connection, Care shown,
                         Login* login = nullptr);
    void openTab(const zk::client::Options& options, const Connection& connection, Login* login);

    Console& console_;
    zk::ensemble::Dialer& dialer_;
    ConsoleWindow* window_ = nullptr;
    std::vector<std::unique_ptr<Session>> all_;
};

} // namespace viv
