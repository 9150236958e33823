// ConnectionList provides the rows of the sidebar and of the start page: the saved connections under the
// headings of their groups, optionally followed by labs and recent hosts. Connections without a group come
// first and have no heading. All lists share the folded groups through the settings. GUI thread only.
#pragma once

#include "ui/connections/models/connections.h"

#include <QAbstractListModel>
#include <QMap>

#include <optional>
#include <vector>

namespace viv {

class ConnectionList : public QAbstractListModel {
    Q_OBJECT

  public:
    struct Row {
        // A Hosts row offers to connect to the text of the filter.
        enum class Kind { Heading, Saved, Lab, Recent, Hosts };
        // The state of a lab, or of a connection's tab.
        enum class Activity { None, Stopped, Waiting, Running };

        Kind kind = Kind::Saved;
        QString key = {}; // Identifies the row among its kind: an ID, a lab's place or a connect string.
        QString name = {}, address = {}, detail = {}, toolTip = {};
        qint64 usedMs = 0; // The time of the last use since 1970, or 0 if it is unknown.
        Activity activity = Activity::None;
        int count = 0; // This member and the next apply to headings.
        bool isFolded = false;

        bool operator==(const Row&) const = default;
    };
    // A position among the saved connections, as Connections::move() takes it.
    struct Place {
        QString group, beforeId;
    };

    // The arguments must outlive the list.
    ConnectionList(Connections& saved, QSettings& settings, QObject* parent = nullptr);

    // Stores the current time as the last use of a saved connection.
    static void recordUse(QSettings& settings, const QString& id);

    Connections& saved() const { return saved_; }
    const Row& at(int row) const { return rows_[std::size_t(row)]; }
    // Returns the number of the row, or -1 if it is not listed.
    int rowOf(Row::Kind kind, const QString& key) const;
    // Returns the row of the entry that matches the filter best, or -1 if no entry is listed. Of equally good
    // entries, it returns the first.
    int bestMatch() const;
    // Returns the saved connection in a row, or null.
    const Connection* connectionAt(int row) const;
    // Returns the IDs of the connection in a row, or of those in a heading's group.
    QStringList idsAt(int row) const;
    // Returns true if there is nothing to list, regardless of the filter.
    bool isEmpty() const { return saved_.rowCount() == 0 && labs_.empty() && recent_.isEmpty(); }

    // Lists only the entries that contain every word, including those in folded groups.
    void setFilter(const QString& text);
    void setLabs(std::vector<Row> labs);
    // Sets the connect strings that were used last. Those of saved connections are not listed again.
    void setRecent(const QStringList& connectStrings);
    // Sets the IDs of the connections that have a tab, each with the state of its session.
    void setOpen(const QMap<QString, Row::Activity>& open);
    // Folds or unfolds a heading's group. It does nothing while a filter is set.
    void setFolded(int row, bool isFolded);
    // Reads the folded groups and the times of use again.
    void refresh();

    // Returns the position before or after a row, or nothing if no connection can move there. For a heading,
    // it is the end of the group.
    std::optional<Place> placeAt(int row, bool isAfter) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

  private:
    Row savedRow(const Connection& connection) const;
    bool matches(const QStringList& texts) const;
    void appendSaved(std::vector<Row>& rows) const;
    void appendOthers(std::vector<Row>& rows) const;
    void appendSection(std::vector<Row>& rows, const QString& key, const QString& title,
                       const std::vector<Row>& entries) const;

    Connections& saved_;
    QSettings& settings_;
    QString filter_;
    QStringList recent_, folded_;
    QMap<QString, Row::Activity> open_;
    std::vector<Row> labs_, rows_;
};

// Returns a rough age such as "2 hours ago", or an empty string if `usedMs` is 0.
QString lastUseText(qint64 usedMs);

} // namespace viv
