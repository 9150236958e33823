#include "viv/health/health_text.h"

#include "base/bytes.h"
#include "base/escaping.h"
#include "base/verdict_json.h"
#include "shell/local_time.h"
#include "viv/common/colours.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/chrono.h>

#include <algorithm>
#include <cmath>
#include <sstream>

namespace zk::viv {

namespace {

constexpr std::size_t kHealthTextWidth = 100;

struct HealthColumn {
    const char* title;
    health::Metric metric;
    bool isTime = false;
};
constexpr HealthColumn kHealthColumns[] = {
    {"LAG", health::Metric::Lag},
    {"LATENCY", health::Metric::Latency, true},
    {"FSYNC", health::Metric::Fsync, true},
    {"OUTSTANDING", health::Metric::Outstanding},
    {"CONNECTIONS", health::Metric::Connections},
    {"ZNODES", health::Metric::Znodes},
    {"WATCHES", health::Metric::Watches},
};

std::string_view productName(health::Product product) {
    constexpr std::string_view kNames[] = {"", "Apache ZooKeeper", "Vivarium", "ClickHouse Keeper"};
    return kNames[static_cast<int>(product)];
}

std::vector<std::string> memberCells(const health::Member& member) {
    std::vector<std::string> cells{
        member.id ? std::to_string(*member.id) : "-",
        withoutControls(member.pod ? member.pod->name : client::toString(member.address)),
        std::string(member.noAccess ? "NO_ACCESS" : member.stateName()),
        member.zxid ? hex(*member.zxid) : "-"};

    for (const HealthColumn& column : kHealthColumns) {
        const auto value = member.value(column.metric);
        if (!value)
            cells.emplace_back("-");
        else if (column.isTime)
            cells.push_back(fmt::format("{:.1f} ms", *value));
        else
            cells.push_back(fmt::format("{:.0f}", *value));
    }

    std::string product;
    if (member.product == health::Product::Vivarium) product = "Vivarium ";
    if (member.product == health::Product::Keeper) product = "Keeper ";
    cells.push_back(member.version.empty() ? "-" : product + withoutControls(member.version));
    return cells;
}

std::string memberTable(const std::vector<health::Member>& members) {
    std::vector<std::vector<std::string>> rows(1);
    rows[0] = {"ID", "ADDRESS", "STATE", "ZXID"};
    const std::size_t firstFigure = rows[0].size();
    for (const HealthColumn& column : kHealthColumns)
        rows[0].emplace_back(column.title);
    rows[0].emplace_back("VERSION");

    const bool hasPods = std::ranges::any_of(members, [](const auto& each) { return each.pod.has_value(); });
    if (hasPods) {
        rows[0][1] = "NAME";
        rows[0].insert(rows[0].end() - 1, {"READY", "RESTARTS"});
    }

    for (const health::Member& member : members) {
        auto& row = rows.emplace_back(memberCells(member));
        if (!hasPods) continue;

        const health::Pod pod = member.pod.value_or(health::Pod());
        std::string ready = "-";
        if (pod.ready) ready = *pod.ready ? "yes" : "no";
        row.insert(row.end() - 1, {ready, pod.restarts ? std::to_string(*pod.restarts) : "-"});
    }

    std::vector<std::size_t> widths(rows[0].size());
    for (const auto& row : rows)
        for (std::size_t column = 0; column < row.size(); ++column)
            widths[column] = std::max(widths[column], row[column].size());

    constexpr std::size_t kStateColumn = 2;
    const Colours colours = Colours::ofStandardOutput();
    std::string text;
    for (const auto& row : rows) {
        for (std::size_t column = 0; column + 1 < row.size(); ++column) {
            const std::string padding(widths[column] - row[column].size(), ' ');
            const std::string cell = column == kStateColumn ? colours.painted(row[column]) : row[column];
            text += (column < firstFigure ? cell + padding : padding + cell) + "  ";
        }
        text += row.back() + "\n";
    }
    return text;
}

boost::json::value textOrNull(std::string_view text) {
    return text.empty() ? boost::json::value() : boost::json::value(text);
}

boost::json::value metricJson(std::optional<double> value) {
    if (!value || !std::isfinite(*value)) return nullptr;
    if (*value == std::floor(*value) && std::abs(*value) < 1e18) return static_cast<std::int64_t>(*value);
    return std::round(*value * 1000) / 1000;
}

boost::json::value timingJson(const std::optional<health::Timing>& timing) {
    if (!timing) return nullptr;
    return boost::json::object{
        {"request", timing->request == health::Timing::Request::Sync ? "sync" : "open-session"},
        {"server", client::toString(timing->server)},
        {"ms", metricJson(std::chrono::duration<double, std::milli>(timing->took).count())},
        {"complete", timing->isComplete}};
}

boost::json::object memberJson(const health::Member& member) {
    boost::json::object object;
    object["address"] = client::toString(member.address);
    object["id"] = member.id ? boost::json::value(*member.id) : boost::json::value();
    object["state"] = member.stateName();
    object["zxid"] = textOrNull(member.zxid ? hex(*member.zxid) : "");
    object["observer"] = member.observer || member.state == health::State::Observing;
    object["product"] = textOrNull(productName(member.product));
    object["version"] = textOrNull(member.version);
    object["problem"] = textOrNull(member.problem.english());
    object["timing"] = timingJson(member.timing);

    if (const auto& pod = member.pod)
        object["pod"] = boost::json::object{{"name", pod->name},
                                            {"ready", pod->ready ? boost::json::value(*pod->ready) : nullptr},
                                            {"restarts", metricJson(pod->restarts)}};

    for (std::size_t index = 0; index < health::kMetrics; ++index)
        object[health::name(static_cast<health::Metric>(index))] = metricJson(member.values[index]);
    return object;
}

std::string findingTitle(const health::Finding& finding) {
    constexpr const char* kLabels[] = {"INFO", "WARNING", "CRITICAL"};
    return fmt::format("{}: {} [{}]\n",
                       Colours::ofStandardOutput().painted(kLabels[static_cast<int>(finding.severity)]),
                       withoutControls(finding.title.english()), finding.id);
}

// Returns one line for the first information, and one for the omissions.
std::string briefNotes(const health::Report& report, const std::vector<Verdict::Omission>& omissions) {
    const auto information = std::ranges::find_if_not(report.findings, &health::Finding::isProblem);
    std::string text = information == report.findings.end() ? "" : findingTitle(*information);
    for (const Verdict::Omission& omission : omissions) {
        const std::string reason = withoutControls(omission.reason.english());
        text += reason + (reason.ends_with('.') ? " " : ". ");
    }
    return text.empty() ? text : text + "Add --verbose for more.\n";
}

} // namespace

std::string healthParagraph(const std::string& label, const Sentence& message) {
    if (message.empty()) return {};
    std::istringstream words(label + withoutControls(message.english()));
    std::string text, line = " ";
    for (std::string word; words >> word; line += " " + word)
        if (line.size() > 1 && line.size() + word.size() >= kHealthTextWidth)
            text += std::exchange(line, " ") + "\n";
    return text + line + "\n";
}

boost::json::object findingJson(const health::Finding& finding) {
    boost::json::object object;
    object["id"] = finding.id;
    object["severity"] = health::name(finding.severity);
    object["message"] =
        finding.title.english() + (finding.evidence ? ". " + finding.evidence.english() : ".");
    object["title"] = finding.title.english();
    object["evidence"] = finding.evidence.english();
    object["remedy"] = finding.remedy.english();
    object["clearing"] = finding.clearing;
    object["since"] = finding.since.ms;
    object["member"] = textOrNull(finding.member ? client::toString(*finding.member) : "");
    object["path"] = textOrNull(finding.path);
    object["client"] = textOrNull(finding.client);
    return object;
}

std::string healthText(const health::Report& report, bool isVerbose) {
    const auto seconds = static_cast<std::time_t>(report.time.ms / 1000);
    std::string text =
        fmt::format("{:%Y-%m-%d %H:%M:%S}  {}\n\n", shell::localTime(seconds), report.headline().english());
    text += memberTable(report.members);

    for (const health::Member& member : report.members)
        if (member.state == health::State::Unknown && member.reachable && member.problem)
            text += "\nUnknown state:\n" + healthParagraph("", member.problem);

    for (const health::Finding& finding : report.findings)
        if (isVerbose || finding.isProblem())
            text += "\n" + findingTitle(finding) + healthParagraph("", finding.evidence) +
                    healthParagraph("Remedy: ", finding.remedy);

    std::optional<double> writes; // Every member applies every write, so the rates are not added up.
    for (const health::Member& member : report.members)
        writes = std::max(writes, member.value(health::Metric::Writes));
    std::string notes = writes ? fmt::format("Writes per second: {:.0f}\n", *writes) : "";

    const Verdict verdict = report.verdict();
    if (!isVerbose) notes += briefNotes(report, verdict.omissions());
    if (!notes.empty()) text += "\n" + notes;
    if (!isVerbose || verdict.omissions().empty()) return text;

    text += "\nLimits of this check:\n";
    for (const Verdict::Omission& omission : verdict.omissions())
        text += healthParagraph("", omission.reason);
    return text + healthParagraph("Remedy: ", verdict.remedy());
}

std::string healthJson(const health::Report& report) {
    boost::json::array members, findings, missing;
    for (const health::Member& member : report.members)
        members.push_back(memberJson(member));
    for (const health::Finding& finding : report.findings)
        findings.push_back(findingJson(finding));
    for (const health::Gap& gap : report.gaps)
        missing.push_back(boost::json::object{{"message", gap.missing.english()},
                                              {"remedy", gap.remedy.english()},
                                              {"setting", textOrNull(gap.setting)}});

    boost::json::object object;
    object["time"] = report.time.ms;
    object["quorum"] = boost::json::object{{"exists", report.quorum.exists},
                                           {"voters", report.quorum.voters},
                                           {"serving", report.quorum.serving},
                                           {"tolerated", report.quorum.tolerated},
                                           {"message", report.quorum.summary.english()}};
    object["timing"] = timingJson(report.timing);
    object["members"] = std::move(members);
    object["findings"] = std::move(findings);
    object["missing"] = std::move(missing);
    addAssessment(object, report.verdict());
    return escapedJson(boost::json::serialize(object)) + "\n";
}

} // namespace zk::viv
