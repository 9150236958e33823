#include "health/html.h"

#include "health/chart.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::health {
namespace {

// The colours are those of the console's light and dark themes. Printing always uses the light ones.
constexpr std::string_view kReportStyle = R"css(
:root { color-scheme: light dark; --ground: #fff; --line: #dde1e6; --text: #1b1f24; --quiet: #5b6570;
  --good: #00785a; --info: #0067a5; --warning: #995900; --critical: #b93a0e;
  --m0: #7a1d55; --m1: #2a2f9c; --m2: #d97a00; --m3: #dd3bc9; --m4: #1da570;
  --m5: #7501f8; --m6: #f00057; --m7: #007fff; --m8: #99001e; }
@media screen and (prefers-color-scheme: dark) {
  :root { --ground: #16191d; --line: #2e343b; --text: #e8eaed; --quiet: #9aa3af;
    --good: #34c79b; --info: #5ab4f0; --warning: #f2b134; --critical: #ff8a5c;
    --m0: #f8b3e0; --m1: #5b6cff; --m2: #ffee5c; --m3: #d42f9e; --m4: #39a01c;
    --m5: #07fac1; --m6: #fe3a0f; --m7: #007a99; --m8: #cc2859; } }
body { max-width: 1180px; margin: 0 auto; padding: 24px; background: var(--ground); color: var(--text);
  font: 14px/1.5 system-ui, sans-serif; }
h1 { margin: 0; font-size: 22px; }
h2 { margin: 28px 0 8px; color: var(--quiet); font-size: 13px; text-transform: uppercase; break-after: avoid; }
h3, figcaption { margin: 0; font-size: 14px; font-weight: 600; }
h1, h3, p, .wide { overflow-wrap: anywhere; }
p { margin: 4px 0; }
article { margin: 8px 0; padding: 10px 14px; border: 1px solid var(--line); border-radius: 6px;
  border-left: 4px solid var(--tone, var(--line)); }
article, figure, tr { break-inside: avoid; }
.good { --tone: var(--good); } .info { --tone: var(--info); }
.warning { --tone: var(--warning); } .critical { --tone: var(--critical); }
b { color: var(--tone); font-weight: 600; }
.quiet, th, footer { color: var(--quiet); font-weight: normal; }
.table { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { padding: 5px 12px 5px 0; border-bottom: 1px solid var(--line); text-align: left; }
th { font-size: 12px; vertical-align: bottom; }
td { vertical-align: top; white-space: nowrap; }
td.wide { width: 100%; white-space: normal; }
.number { text-align: right; }
.charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(300px, 1fr)); gap: 16px 24px; }
figure { margin: 12px 0 0; }
figure svg { width: 100%; overflow: visible; }
.key { display: inline-block; margin-right: 20px; }
svg text { fill: var(--quiet); font-size: 11px; }
svg path { fill: none; stroke-width: 1.5; stroke-linejoin: round; stroke-linecap: round; }
svg .grid { stroke: var(--line); stroke-width: 1; }
svg .election { stroke: var(--warning); stroke-width: 4; stroke-linecap: butt; opacity: .3; }
footer { margin-top: 28px; font-size: 12px; }
@page { size: landscape; margin: 12mm; }
@media print { body { padding: 0; font-size: 11px; } .table { overflow: visible; } }
)css";

// The plot area inside a chart's view box of 360 by 160.
constexpr double kSvgLeft = 52, kSvgRight = 352, kSvgTop = 10, kSvgBottom = 138;

std::string htmlEscaped(std::string_view text) {
    std::string html;
    for (const char character : singleLineUtf8(text))
        switch (character) {
        case '&': html += "&amp;"; break;
        case '<': html += "&lt;"; break;
        case '>': html += "&gt;"; break;
        case '"': html += "&quot;"; break;
        case '\'': html += "&#39;"; break;
        default: html += character;
        }
    return html;
}

// Returns a path in a member's colour. As in the console, dashes distinguish members that share a colour.
std::string svgMemberPath(Sid style, std::string_view path) {
    constexpr std::string_view kDashes[] = {"none", "6 4", "1 4", "6 4 1 4", "6 4 1 4 1 4"};
    style = std::max<Sid>(style, 0);
    std::string svg = "<path style='stroke:var(--m" + std::to_string(style % 9) + ")' stroke-dasharray='";
    return svg.append(kDashes[style < 1 ? 4 : (style - 1) / 9 % 5])
        .append("' d='")
        .append(path)
        .append("'/>");
}

Sentence htmlSeverityWord(Severity severity) {
    if (severity == Severity::Critical) return Core::tr("Critical");
    return severity == Severity::Warning ? Core::tr("Warning") : Core::tr("Information");
}

std::string_view htmlStateTone(State state) {
    if (state == State::Leading || state == State::Standalone) return "good";
    if (isServing(state)) return "info";
    return state == State::NotServing || state == State::Unknown ? "warning" : "critical";
}

class HtmlReportWriter {
  public:
    explicit HtmlReportWriter(const HtmlReportInput& input) : input_(input), report_(input.report) {}

    std::string write() {
        writeHead();
        if (!report_.findings.empty()) writeFindings();
        writeMembers();
        if (input_.history && !input_.history->members.empty()) writeCharts(*input_.history);
        if (!input_.events.empty()) writeEvents();
        writeGaps(report_.gapsAndOmissions());
        add("<footer>",
            text(Core::tr("Created by Vivarium %1. This report contains no znode values.",
                          std::string(VIV_VERSION))),
            "</footer>\n</body>\n</html>\n");
        return std::move(html_);
    }

  private:
    // Appends markup. Text from the input must pass through text() or htmlEscaped() first.
    template <class... Parts>
    void add(const Parts&... parts) {
        (html_.append(parts), ...);
    }

    std::string text(const Sentence& sentence) const {
        return htmlEscaped(input_.translate ? sentence.translated(input_.translate) : sentence.english());
    }

    // Returns a time such as "2025-03-01 14:05:00" in the report's time zone.
    std::string localTime(WallTime time) const {
        const std::string iso = isoUtcTime({time.ms + input_.utcOffset.count() * 1000});
        return iso.substr(0, 10) + " " + iso.substr(11, 8);
    }

    std::string timeZone() const {
        const std::int64_t offset = input_.utcOffset.count();
        if (offset == 0) return "UTC";
        return (offset < 0 ? "UTC-" : "UTC+") + isoUtcTime({std::abs(offset) * 1000}).substr(11, 5);
    }

    void writeHead() {
        const std::string title = text(Core::tr("Health report: %1", input_.title));
        add("<!DOCTYPE html>\n<html lang=\"", htmlEscaped(input_.language), "\">\n<head>\n");
        add("<meta charset=\"utf-8\">\n<meta name='viewport' content='width=device-width, initial-scale=1'>\n"
            "<meta http-equiv='Content-Security-Policy' content=\"default-src 'none'; style-src "
            "'unsafe-inline'\">\n");
        add("<title>", title, "</title>\n<style>", kReportStyle, "</style>\n</head>\n<body>\n");
        add("<h1>", title, "</h1>\n<p class='quiet'>", localTime(report_.time), " ", timeZone(), "</p>\n");
        if (report_.quorum.summary) add("<p><b>", text(report_.headline()), "</b></p>\n");
    }

    void writeFindings() {
        add("<h2>", text(Core::tr("Findings")), "</h2>\n");
        for (const Finding& finding : report_.findings) {
            add("<article class='", name(finding.severity), "'>\n<h3>", text(finding.title), "</h3>\n");
            add("<p class='quiet'><b>", text(htmlSeverityWord(finding.severity)), "</b> &middot; ",
                text(Core::tr("Since %1", localTime(finding.since))), " &middot; <code>",
                htmlEscaped(finding.id), "</code></p>\n");
            add("<p>", text(finding.evidence), "</p>\n<p>", text(Core::tr("What to do: %1", finding.remedy)),
                "</p>\n</article>\n");
        }
    }

    void writeMembers() {
        add("<h2>", text(Core::tr("Members")), "</h2>\n<div class='table'><table>\n<thead><tr>");
        add("<th>myid</th><th>", text(Core::tr("Address")), "</th><th>", text(Core::tr("State")),
            "</th><th class='number'>zxid</th>");
        for (std::size_t i = 1; i < kMetrics; ++i) // The zxid replaces the first metric, its counter.
            add("<th class='number'>", text(metricTitle(static_cast<Metric>(i))), "</th>");
        add("<th>", text(Core::tr("Version")), "</th></tr></thead>\n");

        const std::string unknown = "&ndash;";
        for (const Member& member : report_.members) {
            add("<tr><td>", member.id ? std::to_string(*member.id) : unknown, "</td><td>",
                htmlEscaped(client::toString(member.address)), "</td><td><b class='",
                htmlStateTone(member.state), "'>", text(rules::stateText(member.state)),
                "</b></td><td class='number'>", member.zxid ? zxidLabel(*member.zxid) : unknown, "</td>");
            for (std::size_t i = 1; i < kMetrics; ++i)
                add("<td class='number'>", member.values[i] ? valueLabel(member.values[i].value()) : unknown,
                    "</td>");
            add("<td>", member.version.empty() ? unknown : htmlEscaped(member.version), "</td></tr>\n");
        }
        add("</table></div>\n");

        for (const Member& member : report_.members)
            if (member.problem)
                add("<p class='quiet'>",
                    text(Core::tr("%1: %2", client::toString(member.address), member.problem)), "</p>\n");
    }

    void writeCharts(const MetricHistory& history) {
        add("<h2>", text(Core::tr("History")), "</h2>\n<p class='quiet'>",
            text(Core::tr("From %1 to %2", localTime(history.from), localTime(history.to))), "</p>\n<p>");

        const std::vector<ChartKey> keys = chartKeys(history, report_.members);
        const std::string_view swatch = "<span class='key'><svg width='22' height='10' aria-hidden='true'>";
        for (const ChartKey& key : keys)
            add(swatch, svgMemberPath(key.style, "M1 5H21"), "</svg> ", htmlEscaped(key.name), "</span>\n");
        if (!history.elections.empty())
            add(swatch, "<path class='election' d='M18 0V10'/></svg> ", text(Core::tr("Election")),
                "</span>");

        add("</p>\n<div class='charts'>\n");
        for (std::size_t i = 0; i < kMetrics; ++i) {
            const Chart chart = chartOf(history, static_cast<Metric>(i));
            if (chart.runs.empty()) continue;
            const std::string title = text(metricTitle(static_cast<Metric>(i)));
            add("<figure><figcaption>", title, "</figcaption>\n<svg viewBox='0 0 360 160' role='img' ",
                "aria-label=\"", title, "\">\n");
            writeChart(chart, history.elections, keys);
            add("</svg></figure>\n");
        }
        add("</div>\n");
    }

    void writeChart(const Chart& chart, const std::vector<WallTime>& elections,
                    const std::vector<ChartKey>& keys) {
        constexpr double kDigitWidth = 6.5;
        double left = kSvgLeft;
        for (const ChartLabel& label : chart.labels)
            left = std::max(left, kDigitWidth * double(label.text.size()));

        const auto x = [&](WallTime time) {
            const double share = double(time.ms - chart.from.ms) / double(chart.to.ms - chart.from.ms);
            return plainNumber(left + share * (kSvgRight - left), 1);
        };
        const auto y = [](double share) {
            return plainNumber(kSvgBottom - share * (kSvgBottom - kSvgTop), 1);
        };

        for (const ChartLabel& label : chart.labels) {
            const std::string level = y((label.value - chart.low) / (chart.high - chart.low));
            add("<path class='grid' d='M", x(chart.from), " ", level, "H", x(chart.to), "'/><text x='",
                x(chart.from), "' y='", level, "' dx='-6' dy='4' text-anchor='end'>", label.text,
                "</text>\n");
        }

        for (const ChartTick& tick :
             chartTicks(chart.from, chart.to, 4, [this](WallTime) { return input_.utcOffset; })) {
            const std::string time = localTime(tick.time);
            const std::size_t timeLength = tick.shows == ChartTick::Unit::Seconds ? 8 : 5;
            add("<text x='", x(tick.time), "' y='", y(0), "' dy='16' text-anchor='middle'>",
                tick.shows == ChartTick::Unit::Date ? time.substr(5, 5) : time.substr(11, timeLength),
                "</text>\n");
        }

        for (const WallTime election : elections)
            add("<path class='election' d='M", x(election), " ", y(0), "V", y(1), "'/>\n");

        std::vector<std::string> paths(keys.size());
        for (const ChartRun& run : chart.runs) {
            std::string& path = paths[run.member];
            path += 'M';
            for (const ChartPoint& point : run.points)
                path += x(point.time) + " " + y((point.value - chart.low) / (chart.high - chart.low)) + " ";
            if (run.points.size() == 1) path += "h.5"; // A single point becomes a dot.
        }
        for (std::size_t member = 0; member < keys.size(); ++member)
            if (!paths[member].empty()) add(svgMemberPath(keys[member].style, paths[member]), "\n");
    }

    void writeEvents() {
        add("<h2>", text(Core::tr("Events")), "</h2>\n<table>\n");
        std::vector<Event> events = input_.events;
        sortLatestFirst(events);
        for (const Event& event : events)
            add("<tr><td class='quiet'>", localTime(event.time), "</td><td><b class='", name(event.severity),
                "'>", text(htmlSeverityWord(event.severity)), "</b></td><td class='wide'>", text(event.text),
                "</td></tr>\n");
        add("</table>\n");
    }

    void writeGaps(const std::vector<Gap>& gaps) {
        if (!gaps.empty()) add("<h2>", text(Core::tr("Missing information")), "</h2>\n");
        for (const Gap& gap : gaps) {
            add("<article>\n<p>", text(gap.missing), "</p>\n<p class='quiet'>", text(gap.remedy), "</p>\n");
            if (!gap.setting.empty()) add("<p><code>", htmlEscaped(gap.setting), "</code></p>\n");
            add("</article>\n");
        }
    }

    const HtmlReportInput& input_;
    const Report& report_;
    std::string html_;
};

} // namespace

std::string htmlReport(const HtmlReportInput& input) {
    return HtmlReportWriter(input).write();
}

} // namespace zk::health
