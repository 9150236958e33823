// HistoryPage shows a data directory over time: a timeline, the tree at the chosen moment, and the table of
// transactions. GUI thread only.
#pragma once

#include <QWidget>

#include <string>

namespace viv {

class OpenDirectory;
class Settings;
class ViewChoices;

class HistoryPage : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the page.
    explicit HistoryPage(OpenDirectory& directory, QWidget* parent = nullptr);

    // Applies the settings and the remembered formats to the value that is shown. Both are optional.
    void follow(Settings& settings);
    void setViewChoices(ViewChoices* choices);
    // Selects a znode in the tree, as soon as the tree is ready.
    void showZnode(const std::string& path);
    // Opens the list of deleted znodes whose path contains `text`.
    void findDeleted(const QString& text = {});
    // Opens the search over the names and values in the tree.
    void search();

  Q_SIGNALS:
    // Emitted when the user wants to restore this subtree of OpenDirectory::tree(), which is not null.
    void restoreRequested(const std::string& path);
    // Emitted when the user wants the details of damaged files or gaps.
    void checkRequested();
};

} // namespace viv
