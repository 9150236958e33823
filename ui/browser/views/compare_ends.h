// CompareEnds is the row in which the user chooses the two ends of a comparison. The source is a connection,
// a past tree, an export file or a folder. The destination is a connection. Choosing a saved connection that
// is not open opens it in a tab. GUI thread only.
#pragma once

#include "ui/changes/models/compare_review.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QToolButton;

namespace viv {

class ConnectionTabs;
class FileField;

class CompareEnds : public QWidget {
    Q_OBJECT

  public:
    CompareEnds(ConnectionTabs& tabs, QWidget* parent);

    // Chooses a source, which must have a session, and the same path on the last used other connection.
    // A session without a tab is a past tree. If its path is outside the chroot of the destination, the
    // comparison starts from that chroot instead.
    void startFrom(const ComparisonSource& source);
    // Moves the focus to the path of the destination.
    void focusDestination();

    // Returns the source, or nothing if its connection has been closed.
    std::optional<ComparisonSource> source() const;
    // Returns the destination's session, or null if it has been closed.
    Session* destination() const;
    std::string destinationPath() const;

  Q_SIGNALS:
    // Emitted when the user has chosen other ends, or wants to compare the same ones again.
    void compareRequested();
    // Emitted for each change that the user types. Enter then emits compareRequested().
    void edited();
    // Emitted when the connection or the past tree of the source no longer exists.
    void sourceClosed();

  private:
    void makeLayout();
    void connectFields();
    void listSessions(const Session* from, const Session* to);
    void listSavedConnections();
    bool openIfSaved(QComboBox& box);
    void chooseAwaited();
    void updateSessions();
    void showSourceKind();
    void swapEnds();
    void updateDestinationPath();
    QString counterpartOf(const QString& path, const Session* from, const Session* to) const;
    Session* sessionAt(int index) const;
    Session* sessionIn(const QComboBox& box) const;

    ConnectionTabs& tabs_;
    QPointer<Session> past_;
    QString pastWarning_;
    QString previousFromPath_; // The text of `fromPath_` before the edit that is being reported.
    std::vector<QPointer<Session>> sessions_; // Both lists start with these, but `to_` lacks the past tree.
    QString awaitedId_;                       // The saved connection that is being opened for `awaitingBox_`.
    QComboBox* awaitingBox_ = nullptr;
    QMetaObject::Connection firstConnection_; // Compares again when the opened session has connected.
    int fromIndex_ = -1, toIndex_ = -1;       // The current entries before the change that is being reported.
    QComboBox *from_, *to_;
    FileField *file_, *folder_;
    QLineEdit *fromPath_, *toPath_;
    QToolButton *swap_, *compare_;
};

} // namespace viv
