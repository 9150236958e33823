// SummaryTab is the Summary page of the open znode. If the user opens a parent with an empty value, it
// selects the Children tab, or the Summary tab if it recognises the structure. For a Dubbo URL, it selects
// the Summary tab. After that, it reads only while it is visible. GUI thread only.
#pragma once

#include <QWidget>

#include "ui/summary/models/summary_loader.h"
#include "ui/summary/views/summary_view.h"

class QPushButton;

namespace viv {

class NodePage;

class SummaryTab : public SummaryView {
    Q_OBJECT

  public:
    // Adds itself to the page's tabs.
    explicit SummaryTab(NodePage& page);

    SummaryLoader& loader() { return loader_; }
    // Call this when the user selects a znode. It cancels the summary of the previous one.
    void select(const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    // Records whether this class, rather than the user, has selected the Children tab for the open znode.
    enum class AutoSelection {
        None,            // It has not.
        AwaitingSummary, // It has, and it switches to this tab if the read in progress finds a summary.
        Children,        // It has, and the read has ended.
    };

    QWidget* tabFor(const zk::jute::Stat& stat);
    void follow(const std::string& path, const zk::jute::Stat& stat);
    void showSubtreeTabs();
    void finishAutoSelection();
    void showLoaded();
    void editValue();

    NodePage& page_;
    SummaryLoader loader_;
    QPushButton* reveal_;
    AutoSelection autoSelection_ = AutoSelection::None;
    bool revealed_ = false; // True if the user has revealed the secrets of this znode's summary.
    bool modified_ = false; // True if the value had unsaved edits when it was last checked.
    bool isLeaf_ = false;   // True if the open znode has a value and no children.
    bool hasUrl_ = false;   // True if the open znode's name is a Dubbo URL.
};

} // namespace viv
