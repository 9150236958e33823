#include "ui/history/models/history_moments.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <algorithm>

namespace viv {
namespace {

struct HistoryMoments {
    Q_DECLARE_TR_FUNCTIONS(HistoryMoments)
};

constexpr std::int64_t kLatestPlausibleMs = 253'402'128'000'000; // 9999-12-30
constexpr std::int64_t kDistinctWeekdaysMs = 6 * 24 * 3'600'000;

QString historyTimeText(zk::WallTime time, const QString& day, bool milliseconds) {
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(plausibleMs(time)),
                              day + QLatin1String(milliseconds ? " HH:mm:ss.zzz" : " HH:mm:ss"));
}

} // namespace

std::int64_t plausibleMs(zk::WallTime time) {
    return std::clamp<std::int64_t>(time.ms, 0, kLatestPlausibleMs);
}

QString fullTimeText(zk::WallTime time, bool milliseconds) {
    return historyTimeText(time, QStringLiteral("yyyy-MM-dd"), milliseconds);
}

QString shortTimeText(const zk::inspect::DataDirectory& directory, zk::WallTime time, bool milliseconds) {
    if (directory.size() == 0) return fullTimeText(time, milliseconds);
    const auto [earliest, latest] = std::minmax({plausibleMs(time), plausibleMs(directory.timeAt(0)),
                                                 plausibleMs(directory.timeAt(directory.size() - 1))});
    if (latest - earliest >= kDistinctWeekdaysMs) return fullTimeText(time, milliseconds);
    return historyTimeText(time, QStringLiteral("ddd"), milliseconds);
}

QString singleLineText(std::string_view text) {
    constexpr std::size_t kLongestSummary = 4096;
    QString line = fromUtf8(text.substr(0, kLongestSummary));
    for (QChar& character : line)
        if (character.unicode() < 0x20) character = QChar(0x2400 + character.unicode());
    return text.size() > kLongestSummary ? line + QStringLiteral("\u2026") : line;
}

std::optional<zk::WallTime> timeOfZxid(const zk::inspect::DataDirectory& directory, zk::Zxid zxid) {
    const zk::inspect::Position count = directory.countUpTo(zxid);
    return count == 0 ? std::nullopt : std::optional(directory.timeAt(count - 1));
}

zk::Zxid adjacentZxid(const zk::inspect::DataDirectory& directory, zk::Zxid zxid, bool forward) {
    const zk::inspect::Position count = directory.countUpTo(zxid);
    if (forward) return count < directory.size() ? directory.zxidAt(count) : zxid;
    if (count == 0) return zxid;
    const zk::Zxid last = directory.zxidAt(count - 1);
    return last < zxid ? last : zxidBefore(directory, zxid);
}

} // namespace viv
