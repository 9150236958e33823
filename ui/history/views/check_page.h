// CheckPage shows whether a server would start on a data directory and what is wrong with its files. It also
// offers a repair into a copy, and a comparison with other members. It needs only the directory's logs, so it
// works even if no tree can be built. The check starts when the page is first shown.
#pragma once

#include <QWidget>

#include "inspect/files.h"

namespace viv {

class OpenDirectory;

class CheckPage : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the page.
    explicit CheckPage(OpenDirectory& directory, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the user wants to open the repaired copy as another data directory.
    void openRequested(const zk::inspect::Location& location);
    // Emitted when the user wants to see this zxid on the History page. The receiver calls goTo().
    void zxidRequested(zk::Zxid zxid);
};

} // namespace viv
