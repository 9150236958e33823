// The tabs in which the values of one connection are open. At most one of them is a *preview*, which the next
// znode that is opened replaces. One tab is in the main pane, and another one may be beside it. Use each
// object on one thread at a time.
#pragma once

#include <string>
#include <vector>

namespace zk::values {

class TabList {
  public:
    struct Tab {
        std::string path;
        bool isKept = false; // False for the preview.
        bool operator==(const Tab&) const = default;
    };

    const std::vector<Tab>& all() const { return tabs_; }
    // Returns the znode's tab, or null. The pointer is valid until the list changes.
    const Tab* find(const std::string& path) const;
    // These return the znodes in the two panes. The path of an unused pane is empty.
    const std::string& mainPath() const { return main_; }
    const std::string& besidePath() const { return beside_; }

    // Puts the znode in the main pane, unless it is in the other one. If it has no tab, it becomes the
    // preview.
    void open(const std::string& path);
    // Gives the znode a tab that is not a preview, without displaying it.
    void keep(const std::string& path);
    void close(const std::string& path);
    // Keeps the znode's tab, and displays it beside the main pane. An empty path closes that pane.
    void setBeside(const std::string& path);

    // Returns the path of the next tab, or else of the previous one. It is empty if there is no other tab.
    // The tab beside the main pane is chosen last.
    std::string neighbourOf(const std::string& path) const;
    // Returns the shortest end of the parent's path that distinguishes the tab from others of the same name,
    // such as "orders" or "staging/orders". It is empty if the name is unique.
    std::string qualifierOf(const std::string& path) const;

    bool operator==(const TabList&) const = default;

  private:
    std::vector<Tab> tabs_;
    std::string main_, beside_;
};

} // namespace zk::values
