// ActivityDetails shows the selected entry of the Activity feed: its old and new value side by side with the
// differences marked, or the reason why a value is unknown.
#pragma once

#include <QWidget>

#include "queries/activity.h"
#include "ui/operate/models/activity_difference.h"

class QLabel;
class QPushButton;

namespace viv {

class CodeEditor;

class ActivityDetails : public QWidget {
    Q_OBJECT

  public:
    // `choices` selects the codecs, and may be null.
    explicit ActivityDetails(const ViewChoices* choices, QWidget* parent = nullptr);

    // Shows a copy of the entry, or a hint if it is null.
    void setEntry(const zk::queries::ActivityEntry* entry);

  Q_SIGNALS:
    void znodeRequested(const std::string& path);
    void sessionRequested(zk::SessionId id);

  private:
    QString oldCaption() const;
    QString newCaption() const;
    QString explanation() const;
    QString whyUnread() const;
    void display(const PerSide<AlignedText>& texts);

    std::optional<zk::queries::ActivityEntry> entry_;
    const ViewChoices* choices_;
    int shown_ = 0; // Numbers the selections, so that a late result for an earlier entry is ignored.
    QLabel *title_, *oldCaption_, *newCaption_, *explanation_;
    QPushButton *session_, *open_;
    CodeEditor *old_, *new_;
};

} // namespace viv
