#include "ui/monitoring/models/health_summary.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPolygonF>
#include <QStringList>

#include <algorithm>

namespace viv {
namespace {

struct HealthSummaryText {
    Q_DECLARE_TR_FUNCTIONS(HealthSummary)
};

bool memberResponds(const zk::health::Member& member) {
    return member.polled.ms != 0 && member.reachable && member.state != zk::health::State::Down &&
           member.state != zk::health::State::NotResponding;
}

QString productWithVersions(zk::health::Product product, const QString& versions) {
    switch (product) {
    case zk::health::Product::Apache: return HealthSummaryText::tr("Apache ZooKeeper %1").arg(versions);
    case zk::health::Product::Vivarium: return HealthSummaryText::tr("Vivarium %1").arg(versions);
    case zk::health::Product::Keeper: return HealthSummaryText::tr("ClickHouse Keeper %1").arg(versions);
    case zk::health::Product::Unknown: break;
    }
    return versions;
}

} // namespace

HealthSummary summarizeHealth(const zk::health::Report& report) {
    HealthSummary summary;
    summary.responding = int(std::ranges::count_if(report.members, memberResponds));
    for (const zk::health::Finding& finding : report.findings) {
        if (finding.severity == zk::health::Severity::Info) continue;
        ++summary.problems;
        summary.level = std::max(summary.level, healthLevelOf(finding.severity));
    }

    const auto countMembers = [&report](auto condition) {
        return std::size_t(std::ranges::count_if(report.members, condition, &zk::health::Member::state));
    };
    const std::size_t serving = countMembers(zk::health::isServing);
    const std::size_t unknown = countMembers([](auto state) { return state == zk::health::State::Unknown; });
    const bool hasJustFailed = serving + unknown < report.members.size();

    if (summary.problems > 0) {
        summary.text = HealthSummaryText::tr("%Ln problems", nullptr, summary.problems);
    } else if (hasJustFailed || report.verdict().outcome() == zk::Verdict::Outcome::NoneFound) {
        summary.level = hasJustFailed ? HealthLevel::Warning : HealthLevel::Healthy;
        summary.text = HealthSummaryText::tr("%1 of %2").arg(serving).arg(report.members.size());
    } else {
        summary.text =
            report.rounds == 0 ? HealthSummaryText::tr("checking…") : HealthSummaryText::tr("unknown");
    }
    return summary;
}

QString respondingText(const zk::health::Report& report) {
    const int responding = summarizeHealth(report).responding;
    if (report.members.empty() || std::ranges::any_of(report.members, [](const zk::health::Member& member) {
            return member.polled.ms == 0;
        }))
        return HealthSummaryText::tr("Checking the servers…");
    if (report.members.size() > 1)
        return HealthSummaryText::tr("%1 of %2 servers respond").arg(responding).arg(report.members.size());
    return responding == 1 ? HealthSummaryText::tr("The server responds")
                           : HealthSummaryText::tr("The server does not respond");
}

QString productsText(const zk::health::Report& report) {
    std::map<zk::health::Product, QStringList> versions;
    for (const zk::health::Member& member : report.members)
        if (!member.version.empty() && !versions[member.product].contains(fromUtf8(member.version)))
            versions[member.product] += fromUtf8(member.version);
    QStringList products;
    for (const auto& [product, all] : versions)
        products += productWithVersions(product, listed(all));
    return listed(products);
}

HealthLevel healthLevelOf(zk::health::Severity severity) {
    if (severity == zk::health::Severity::Critical) return HealthLevel::Critical;
    if (severity == zk::health::Severity::Warning) return HealthLevel::Warning;
    return HealthLevel::Info;
}

HealthLevel healthLevelOf(const zk::Verdict& verdict, HealthLevel ifFound) {
    switch (verdict.outcome()) {
    case zk::Verdict::Outcome::Found: return ifFound;
    case zk::Verdict::Outcome::NoneFound: return HealthLevel::Healthy;
    case zk::Verdict::Outcome::CannotTell: break;
    }
    return HealthLevel::Unknown;
}

QString severityText(zk::health::Severity severity) {
    if (severity == zk::health::Severity::Critical) return HealthSummaryText::tr("Critical");
    if (severity == zk::health::Severity::Warning) return HealthSummaryText::tr("Warning");
    return HealthSummaryText::tr("Information");
}

QColor healthColour(HealthLevel level, const Theme& theme) {
    switch (level) {
    case HealthLevel::Healthy: return theme.leading;
    case HealthLevel::Info: return theme.accent;
    case HealthLevel::Warning: return theme.looking;
    case HealthLevel::Critical: return theme.crashed;
    case HealthLevel::Unknown: break;
    }
    return theme.stopped;
}

// The icons are drawn on a grid of 20 by 20 units, like all others.
void paintHealthLevel(QPainter& painter, const QRectF& rect, HealthLevel level, const Theme& theme) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(rect.topLeft());
    painter.scale(rect.width() / 20, rect.height() / 20);

    const QColor colour = healthColour(level, theme);
    painter.setPen(QPen(colour, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(level == HealthLevel::Unknown ? QBrush() : QBrush(colour));
    if (level == HealthLevel::Critical)
        painter.drawPolygon(QPolygonF(QList<QPointF>{
            {6.7, 2}, {13.3, 2}, {18, 6.7}, {18, 13.3}, {13.3, 18}, {6.7, 18}, {2, 13.3}, {2, 6.7}}));
    else if (level == HealthLevel::Warning)
        painter.drawPolygon(QPolygonF(QList<QPointF>{{10, 2}, {18.8, 17.5}, {1.2, 17.5}}));
    else
        painter.drawEllipse(QPointF(10, 10), 8, 8);

    painter.setPen(QPen(theme.ground, 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (level == HealthLevel::Healthy) {
        painter.drawPolyline(QPolygonF(QList<QPointF>{{6, 10.3}, {8.8, 13}, {14, 7.3}}));
    } else if (level == HealthLevel::Info) {
        painter.drawPoint(QPointF(10, 6));
        painter.drawLine(QPointF(10, 9.5), QPointF(10, 14));
    } else if (level != HealthLevel::Unknown) {
        const double shift = level == HealthLevel::Warning ? 1 : 0;
        painter.drawLine(QPointF(10, 6 + 1.5 * shift), QPointF(10, 10.5 + shift));
        painter.drawPoint(QPointF(10, 14 + shift));
    }
    painter.restore();
}

// ZooKeeper's own states are never translated.
QString memberStateText(const zk::health::Member& member) {
    if (member.noAccess) return HealthSummaryText::tr("NO ACCESS");
    switch (member.state) {
    case zk::health::State::Unknown: return HealthSummaryText::tr("UNKNOWN");
    case zk::health::State::Down: return HealthSummaryText::tr("DOWN");
    case zk::health::State::NotResponding: return HealthSummaryText::tr("NOT RESPONDING");
    case zk::health::State::NotServing:
        return member.isLooking ? fromUtf8(member.stateName()) : HealthSummaryText::tr("NOT SERVING");
    default: return fromUtf8(member.stateName());
    }
}

QString memberAddressText(const zk::health::Member& member) {
    if (member.pod) return fromUtf8(member.pod->name);
    return fromUtf8(member.address.port == zk::client::Address().port ? member.address.host
                                                                      : zk::client::toString(member.address));
}

QString memberToolTip(const zk::health::Member& member) {
    QStringList lines{fromUtf8(zk::client::toString(member.address))};
    if (member.since.ms != 0)
        lines +=
            HealthSummaryText::tr("%1, seen since %2").arg(memberStateText(member), momentText(member.since));
    if (member.problem) lines += fromCore(member.problem);
    if (member.addedByUser) lines += HealthSummaryText::tr("Added in the monitoring settings");
    return lines.join(QLatin1Char('\n'));
}

zk::Sid memberLineNumber(const zk::health::Report& report, std::size_t row) {
    const zk::health::Member& member = report.members[row];
    if (member.id) return *member.id;

    zk::health::MetricHistory history;
    history.members.emplace_back().address = member.address;
    return zk::health::chartKeys(history, report.members).front().style;
}

} // namespace viv
