// ConnectionsPanel is the part of the sidebar that lists the saved connections. GUI thread only.
#pragma once

#include <QFrame>

class QSettings;

namespace viv {

class ConnectionListView;
class Connections;

class ConnectionsPanel : public QFrame {
    Q_OBJECT

  public:
    // `saved` and `settings` must outlive the panel.
    ConnectionsPanel(Connections& saved, QSettings& settings, QWidget* parent = nullptr);

    ConnectionListView& list() { return *list_; }

  Q_SIGNALS:
    void addRequested();

  private:
    ConnectionListView* list_;
};

} // namespace viv
