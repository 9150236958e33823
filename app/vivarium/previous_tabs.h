// PreviousTabs stores the open tabs and their paths when the console quits, and offers to reopen them at the
// next start. It stores no passwords and no unlocks. GUI thread only.
#pragma once

#include "vivarium/console_window.h"

#include <QPointer>
#include <QSettings>

namespace viv {

class PreviousTabs : public QObject {
    Q_OBJECT

  public:
    explicit PreviousTabs(Console& console);
    // Adds the offer to the window's welcome page and File menu.
    void attachTo(ConsoleWindow& window);
    // Replaces the stored tabs with the open ones, except those of temporary labs.
    void remember();

  private:
    struct Tab {
        QString lab; // The value of OpenLab::place(), or empty for a connection.
        QString id;  // The ID of the saved connection. It is empty for an unsaved one.
        QString name, hosts, path;
        QStringList values; // The paths of the value tabs that were kept.
        bool isProduction = false, isLocked = false, isFront = false;
        bool isSecured = false; // True if it used TLS, a tunnel or a login.
        bool isAwaited = false; // True from the request to reopen it until its tab exists.
        QPointer<Session> session;
    };

    void writeTabs(QSettings& file);
    void showOffer();
    void reopen();
    void reopenConnection(Tab& tab);
    void onOpened(Session* session, QString Tab::* key, const QString& value);

    Console& console_;
    std::vector<Tab> tabs_;
    bool isOffered_ = false;
};

} // namespace viv
