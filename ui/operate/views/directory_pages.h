// DirectoryPages is the part of Operate that shows one data directory: a header, a row of tabs and their
// pages. Each page is created when it is first shown. The widget must be destroyed before its directory.
#pragma once

#include <QFrame>

#include "ui/bridge/session.h"
#include "ui/history/models/open_directory.h"

#include <array>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTabBar;

namespace viv {

class ConnectionTabs;
class DirectoryProgress;
class HistoryPage;

class DirectoryPages : public QFrame {
    Q_OBJECT

  public:
    enum class Page { History, Check, Space };

    // `connections` provides the settings for displaying values.
    DirectoryPages(OpenDirectory& directory, ConnectionTabs& connections, QWidget* parent = nullptr);

    OpenDirectory& directory() const { return directory_; }
    Page page() const;
    void showPage(Page page);
    // Returns the visible page, or the progress page while the logs or the tree are being read.
    QWidget& currentPage() const;
    // Shows the History page and returns it.
    HistoryPage& showHistory();

  Q_SIGNALS:
    // The first three signals are emitted only while the directory has a tree.
    void restoreRequested(const std::string& path);
    void labRequested();
    void compareRequested(const std::string& path);
    void openRequested(const zk::inspect::Location& location);
    void closeRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;

  private:
    QLayout* makeHeader();
    QLayout* makeTabs();
    QWidget* makeWaitingPage();
    QWidget* makePage(Page page, QWidget* parent);
    void dropTreePages();
    void refresh();

    OpenDirectory& directory_;
    ConnectionTabs& connections_;
    QLabel *name_ = nullptr, *summary_ = nullptr, *moment_ = nullptr;
    QPushButton *startLab_ = nullptr, *compare_ = nullptr, *cancelOrRetry_ = nullptr;
    QTabBar* tabs_ = nullptr;
    QStackedWidget* stack_ = nullptr; // The waiting page is first.
    DirectoryProgress* progress_ = nullptr;
    struct Made {
        QWidget *page = nullptr, *area = nullptr; // `area` wraps `page`, and is the widget in stack_.
    };
    std::array<Made, 3> pages_{};
};

} // namespace viv
