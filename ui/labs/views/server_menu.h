// ServerMenu registers and lists the commands for one server of a lab. GUI thread only.
#pragma once

#include <QMenu>
#include <QPointer>

#include "ui/common/views/command.h"
#include "ui/labs/models/open_lab.h"

namespace viv {

class ServerMenu : public QMenu {
    Q_OBJECT

  public:
    // `owner` owns the menu and its commands. They do nothing once the lab or the server no longer exists.
    ServerMenu(OpenLab& lab, zk::Sid sid, QWidget& owner);

    // Returns the command that suits a server in this state best: Start, Resume or Stop.
    CommandAction& mainCommand(zk::trace::ServerState state) const;

  Q_SIGNALS:
    void detailsRequested();
    void removalRequested();

  private:
    const zk::ensemble::ServerView* server() const;
    QString verbText(const zk::ensemble::LabCommand& command) const;
    CommandAction* add(const char* name, const QString& text, const char* iconName, std::function<void()> run,
                       std::function<bool()> possible = {});
    CommandAction* makeCommand(MenuSection section, const char* name, const QString& text,
                               const char* iconName, std::function<void()> run,
                               std::function<bool()> possible);
    void addFaults();

    QPointer<OpenLab> lab_;
    zk::Sid sid_;
    std::map<zk::ensemble::Verb, CommandAction*> verbs_;
};

} // namespace viv
