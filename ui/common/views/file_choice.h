// Opens file dialogs without a nested event loop. The static functions of QFileDialog run one, and crash if
// the dialog's parent is deleted meanwhile, for example because its lab has ended. GUI thread only.
#pragma once

#include <QString>

#include <cstdint>
#include <functional>

class QWidget;

namespace viv {

struct FileRequest {
    enum class Kind : std::uint8_t { File, Files, Directory, NewFile };

    Kind kind;
    QString title;
    QString filter = {}; // Such as "Lessons (*.yaml);;All files (*)".
    QString start = {};  // The directory or the file that is proposed.
    QString suffix = {}; // The extension, without a dot, for a name that is typed without one.
};

// Opens a window-modal dialog, and returns at once. If the user accepts it, calls `chosen` for each path.
void chooseFiles(QWidget& parent, const FileRequest& request, std::function<void(const QString&)> chosen);

} // namespace viv
