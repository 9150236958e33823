// Converts between the zxids of a data directory, its times, and the text that the History page shows for
// them. The functions may be called on any thread.
#pragma once

#include <QString>

#include "inspect/moment.h"

namespace viv {

// Returns the time in milliseconds, limited to the years 1970 to 9999. A damaged log can contain any number.
std::int64_t plausibleMs(zk::WallTime time);

// Returns the local time with its date, as "2026-03-01 20:14:07".
QString fullTimeText(zk::WallTime time, bool milliseconds = false);
// Returns "Tue 20:14:07" if the weekday identifies the day in this directory, and otherwise fullTimeText().
QString shortTimeText(const zk::inspect::DataDirectory& directory, zk::WallTime time,
                      bool milliseconds = false);
// Returns text from a log for a table cell: limited in length, and with symbols for control characters.
QString singleLineText(std::string_view text);

// Returns the time of the last transaction whose zxid is at most `zxid`, or nothing if there is none.
std::optional<zk::WallTime> timeOfZxid(const zk::inspect::DataDirectory& directory, zk::Zxid zxid);
// Returns the next or the previous transaction. Returns `zxid` itself at either end of the logs.
zk::Zxid adjacentZxid(const zk::inspect::DataDirectory& directory, zk::Zxid zxid, bool forward);

} // namespace viv
