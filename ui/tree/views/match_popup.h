// MatchPopup is the list of matching znodes below the address bar. It covers a part of its window, and never
// takes the focus: the address bar handles the keyboard. GUI thread only.
#pragma once

#include "ui/tree/models/znode_finder.h"

#include <QFrame>

#include <string>
#include <vector>

class QLabel;
class QListWidget;
class QPushButton;

namespace viv {

class MatchPopup : public QFrame {
    Q_OBJECT

  public:
    // The popup appears below `field`, and becomes a child of its window.
    explicit MatchPopup(QWidget& field);

    // Shows the matches of `text`. The row that the user has chosen stays current until the text changes.
    // Until then, the first row is current if `proposesBest` is true, and otherwise none is.
    void showMatches(const QString& text, const ZnodeFinder::Matches& matches, const ZnodeFinder& finder,
                     bool proposesBest);
    // Shows why the text could not be opened, above the matches, until the text changes.
    void showProblem(const QString& problem);
    // Moves the current row by this many rows. If no row is current, the first one becomes current.
    void step(int rows);
    bool hasMatches() const { return !matches_.empty(); }
    // Returns the path in the current row, or an empty string if no row is current.
    std::string currentPath() const;
    // Returns true if the user has moved to the current row.
    bool isChosen() const { return isChosen_; }

  Q_SIGNALS:
    void clicked(const std::string& path);
    void valuesRequested();
    void listingToggled();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    void fillList(bool proposesBest);
    void place();

    QWidget& field_;
    QLabel* problem_;
    QListWidget* list_;
    QFrame* separator_;
    QLabel* status_;
    QPushButton* listing_ = nullptr;
    QString text_;
    std::vector<zk::queries::NameIndex::Match> matches_;
    bool isChosen_ = false;
};

} // namespace viv
