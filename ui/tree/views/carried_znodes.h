// What the clipboard and a drag carry: the paths as text, for whoever takes text, and for the trees of this
// program which of them the znodes are of.
#pragma once

#include <QString>

#include <optional>
#include <string>
#include <vector>

class QMimeData;

namespace viv {

struct CarriedZnodes {
    QString tree; // its key
    std::vector<std::string> paths;
    bool moves = false; // they were cut
};
QMimeData* toMime(const CarriedZnodes& znodes, const QString& text);
// Nothing, where it carries something else.
std::optional<CarriedZnodes> znodesOf(const QMimeData* mime);

} // namespace viv
