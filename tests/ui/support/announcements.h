// Reads what a widget has announced to screen readers.
#pragma once

#include "ui/common/views/announcement.h"

#include <QWidget>

#include <string>
#include <vector>

namespace viv::test {

// Returns the widget's announcements since the previous call, the oldest first.
inline std::vector<std::string> takeAnnouncements(const QWidget& source) {
    std::vector<std::string> texts;
    for (const Announcement* each : source.findChildren<Announcement*>(Qt::FindDirectChildrenOnly)) {
        texts.push_back(each->text().toStdString());
        delete each;
    }
    return texts;
}

} // namespace viv::test
