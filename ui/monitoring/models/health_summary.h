// The words, shapes and colours that present a health report. They are the same in Operate, in the sidebar of
// Browse and in the status line.
#pragma once

#include <QString>

#include "health/chart.h"
#include "ui/common/models/theme.h"

class QPainter;
class QRectF;

namespace viv {

enum class HealthLevel { Unknown, Healthy, Info, Warning, Critical };

struct HealthSummary {
    // An ensemble is Healthy only if the report's verdict is NoneFound. The level is never Info.
    HealthLevel level = HealthLevel::Unknown;
    int problems = 0;   // Counts the findings that are warnings or worse.
    int responding = 0; // Counts the members that responded to their latest poll.
    QString text;       // A few words, such as "2 problems", or "3 of 3" for the members that are serving.
};
HealthSummary summarizeHealth(const zk::health::Report& report);
// Returns a line such as "2 of 3 servers respond".
QString respondingText(const zk::health::Report& report);
// Returns the members' products and versions, such as "Apache ZooKeeper 3.9.3", or an empty string.
QString productsText(const zk::health::Report& report);

HealthLevel healthLevelOf(zk::health::Severity severity);
// Returns `ifFound` for a verdict that has found something, and otherwise Healthy or Unknown.
HealthLevel healthLevelOf(const zk::Verdict& verdict, HealthLevel ifFound);
QString severityText(zk::health::Severity severity);
QColor healthColour(HealthLevel level, const Theme& theme);
// Paints the level's icon. Each level has its own shape.
void paintHealthLevel(QPainter& painter, const QRectF& rect, HealthLevel level, const Theme& theme);

QString memberStateText(const zk::health::Member& member);
// Returns the name of the member's pod, or else its host and port. The default port is omitted.
QString memberAddressText(const zk::health::Member& member);
// Returns the member's full address and state, and the cause of a failure, on several lines.
QString memberToolTip(const zk::health::Member& member);
// Returns the number that selects a member's line colour: its id, or else its row, counted from 1.
zk::Sid memberLineNumber(const zk::health::Report& report, std::size_t row);

} // namespace viv
