// EnsemblePages is the part of Operate that shows one ensemble: a header, a row of tabs and their pages. Each
// page is created when it is first shown. The widget must be destroyed before its EnsembleHealth.
#pragma once

#include <QFrame>

#include "ui/monitoring/models/ensemble_health.h"
#include "ui/operate/views/operate_page.h"

class QComboBox;
class QLabel;
class QStackedWidget;
class QTabBar;

namespace viv {

class ConnectionTabs;
class HistoryCharts;

class EnsemblePages : public QFrame {
    Q_OBJECT

  public:
    // `connections` provides the banner that shows connection problems.
    EnsemblePages(EnsembleHealth& health, ConnectionTabs& connections, QWidget* parent = nullptr);

    QWidget& showPage(OperatePage page);
    OperatePage page() const;
    QWidget& currentPage() { return showPage(page()); }
    // Shows the Sessions page with this session selected.
    void showSession(zk::SessionId id);
    // Shows the Health page, and asks where to save the report.
    void saveReport();
    void showSettings();
    // Moves the focus to the first control of the visible page.
    void focusPage();
    // Updates the header from the session and the latest report.
    void refresh();

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(viv::Session* session, const std::string& path);
    // Emitted when the user wants to explain the servers' logs.
    void logsRequested();
    // These report the result of saving a file or of changing the members.
    void saved(const QString& message);
    void failed(const QString& message);

  private:
    QLayout* makeHeader();
    QWidget* makeMenuButton();
    QWidget* makePage(OperatePage page, QWidget* parent);
    QWidget* makeHealthPage(QWidget* parent);
    HistoryCharts& showCharts();
    void investigate(const zk::health::Finding& finding);

    EnsembleHealth& health_;
    ConnectionTabs& connections_;
    QLabel *name_ = nullptr, *production_ = nullptr, *summary_ = nullptr;
    QComboBox* range_ = nullptr;
    QTabBar* tabs_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    struct Made {
        QWidget* page = nullptr;
        int index = 0; // This is the page's index in stack_.
    };
    std::array<Made, kOperatePages> pages_{};
};

} // namespace viv
