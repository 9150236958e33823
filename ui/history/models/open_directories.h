// OpenDirectories owns the data directories that are open in the console. It is not owned by the window, so
// they stay open when the window is recreated. GUI thread only.
#pragma once

#include <QObject>

#include "ui/history/models/open_directory.h"

namespace viv {

class OpenDirectories : public QObject {
    Q_OBJECT

  public:
    // `findClients` is given to each directory. It may be empty.
    explicit OpenDirectories(OpenDirectory::FindClients findClients, QObject* parent = nullptr);

    // Opens the location, or reloads it if it is already open.
    OpenDirectory& open(zk::inspect::Location location);
    void close(const OpenDirectory& directory);
    // Returns the name of the directory or, if another has the same name, the end of its path.
    QString labelOf(const OpenDirectory& directory) const;
    // Returns the directories in the order in which they were opened.
    const std::vector<std::unique_ptr<OpenDirectory>>& all() const { return all_; }

  Q_SIGNALS:
    // Emitted when a directory has been opened or closed, or its name or status may have changed.
    void changed();
    // Emitted before a directory is destroyed. Receivers must stop using it at once.
    void aboutToClose(const viv::OpenDirectory* directory);

  private:
    const OpenDirectory::FindClients findClients_;
    std::vector<std::unique_ptr<OpenDirectory>> all_;
};

} // namespace viv
