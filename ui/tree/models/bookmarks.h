// Bookmarks stores the paths that the user has marked, in the settings. The key of a connection is its ID. A
// lab uses its name instead, and an unsaved connection its hosts.
#pragma once

#include <QObject>
#include <QSettings>

#include <map>
#include <string>
#include <vector>

namespace viv {

class Bookmarks : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kAtMost = 500; // of one connection; the oldest goes

    explicit Bookmarks(QSettings& settings, QObject* parent = nullptr);

    // In the order in which they were set.
    const std::vector<std::string>& of(const QString& connection) const;
    bool has(const QString& connection, const std::string& path) const;
    // Sets it, or takes it away where it is.
    void toggle(const QString& connection, const std::string& path);
    // These add the bookmarks of one key to those of another. rename() removes them from the first.
    void rename(const QString& connection, const QString& to) { transfer(connection, to, false); }
    void copy(const QString& connection, const QString& to) { transfer(connection, to, true); }
    // Takes over what another window has changed meanwhile.
    void readAgain();

  Q_SIGNALS:
    void changed();
    void notKept(); // the disk did not take it

  private:
    using All = std::map<QString, std::vector<std::string>>;
    void transfer(const QString& connection, const QString& to, bool keeps);
    static All readAll(QSettings& settings);
    static void writeAll(QSettings& settings, const All& all);

    QSettings& settings_;
    All all_;
};

} // namespace viv
