// The MIME data of copied or dragged znodes. It has the paths as plain text for other programs, and
// identifies the source tree for this program.
#pragma once

#include <QString>

#include <optional>
#include <string>
#include <vector>

class QMimeData;

namespace viv {

struct ZnodeMimeData {
    QString tree; // The key of the source tree.
    std::vector<std::string> paths;
    bool moves = false; // True if the znodes were cut.
};
QMimeData* toMime(const ZnodeMimeData& znodes, const QString& text);
// Returns nothing if the MIME data contains no znodes.
std::optional<ZnodeMimeData> znodesOf(const QMimeData* mime);

} // namespace viv
