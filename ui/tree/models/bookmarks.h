// Bookmarks: the paths that the user keeps of each connection, by the connection's name (or its hosts, where
// it has none), in the settings from one start to the next.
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
    // The connection has another name now.
    void rename(const QString& connection, const QString& to);
    // Takes over what another window has changed meanwhile.
    void readAgain();

  Q_SIGNALS:
    void changed();
    void notKept(); // the disk did not take it

  private:
    using All = std::map<QString, std::vector<std::string>>;
    static All readAll(QSettings& settings);
    static void writeAll(QSettings& settings, const All& all);

    QSettings& settings_;
    All all_;
};

} // namespace viv
