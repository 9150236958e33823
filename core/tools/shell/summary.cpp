// summary: explains a lock, a queue or an application's cluster.
#include "base/time_format.h"
#include "shell/columns.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "summary/secrets.h"
#include "summary/summarise.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace zk::shell {

namespace {

using CellType = summary::Cell::Type;

// The server's clock may be ahead of ours, so a time in the future has the age zero.
std::string summaryAge(std::int64_t thenMs, WallTime now) {
    const std::int64_t seconds = (now.ms - std::clamp<std::int64_t>(thenMs, 0, now.ms)) / 1000;
    return durationText(std::chrono::seconds(seconds)).english() + " ago";
}

std::string summaryCellText(const summary::Cell& cell, const Environment& environment) {
    switch (cell.type) {
    case CellType::Empty: return "-";
    case CellType::Unknown: return "unknown";
    case CellType::Text: return cell.text.english();
    case CellType::AtLeast: return fmt::format("at least {}", cell.number);
    case CellType::Bytes: return fmt::format("{} B", cell.number);
    case CellType::Age:
        return environment.now ? summaryAge(cell.number, environment.now()) : timeText(cell.number);
    case CellType::Date: return timeText(cell.number);
    case CellType::Session: return hex(cell.number);
    case CellType::Count:
    case CellType::Id: break;
    }
    return std::to_string(cell.number);
}

std::string summaryTableText(const summary::Table& table, const Environment& environment) {
    std::vector<std::vector<std::string>> rows(table.rows.size() + 1);
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        rows.front().push_back(table.columns[column].title.english());
        for (std::size_t row = 0; row < table.rows.size(); ++row)
            rows[row + 1].push_back(summaryCellText(table.rows[row].cells[column], environment));
    }
    return alignedColumns(rows);
}

std::string summaryText(const summary::Summary& found, const Environment& environment) {
    std::string text = found.kind.title.english() + "\n";
    for (const summary::Fact& fact : found.facts)
        text += fact.label.title.english() + ": " + summaryCellText(fact.value, environment) + "\n";
    for (const Sentence& warning : found.warnings)
        text += "Warning: " + warning.english() + "\n";
    for (const summary::Table& table : found.tables)
        if (!table.rows.empty())
            text += "\n" + (found.tables.size() > 1 ? table.label.title.english() + "\n" : "") +
                    summaryTableText(table, environment);
    return text;
}

void addSummaryCell(boost::json::object& object, const std::string& key, const summary::Cell& cell) {
    if (cell.type == CellType::Empty) return;
    boost::json::value& value = object[key];
    if (cell.type == CellType::Text || cell.type == CellType::Session)
        value = summaryCellText(cell, {});
    else if (cell.type != CellType::Unknown)
        value = cell.number;
}

boost::json::object summaryJson(const summary::Summary& found, const std::string& path) {
    boost::json::object facts, tables;
    for (const summary::Fact& fact : found.facts)
        addSummaryCell(facts, fact.label.id, fact.value);

    for (const summary::Table& table : found.tables) {
        boost::json::array& rows = tables[table.label.id].emplace_array();
        for (const summary::Row& row : table.rows) {
            boost::json::object& fields = rows.emplace_back(boost::json::object()).get_object();
            // The name of a Dubbo provider can contain its password.
            if (summary::withoutSecrets(row.path) == row.path) fields["path"] = row.path;
            for (std::size_t column = 0; column < table.columns.size(); ++column)
                addSummaryCell(fields, table.columns[column].id, row.cells[column]);
        }
    }

    const auto inEnglish = [](const std::vector<Sentence>& sentences) {
        boost::json::array texts;
        for (const Sentence& sentence : sentences)
            texts.emplace_back(sentence.english());
        return texts;
    };
    return {{"path", path},
            {"kind", found.kind.id},
            {"complete", found.gaps.empty()},
            {"facts", facts},
            {"tables", tables},
            {"warnings", inEnglish(found.warnings)},
            {"gaps", inEnglish(found.gaps)}};
}

Outcome summaryOutcome(const Task& task, const summary::Summary& found, const std::string& path) {
    Verdict verdict;
    verdict.setExamined(Core::tr("The summary is complete."), Core::tr("The summary is incomplete."));
    const Sentence remedy =
        found.isDenied ? Core::tr("If an ACL denies access, authenticate and try again.") : Sentence();
    for (const Sentence& gap : found.gaps)
        verdict.omit({"gap", gap, remedy});

    Outcome outcome;
    outcome.status = exitStatus(verdict, kStatusOk);
    outcome.out = task.json ? jsonLine(summaryJson(found, path)) : summaryText(found, task.environment);
    if (!verdict.isClean()) outcome.err = verdict.summary().english() + "\n";
    if (verdict.remedy()) outcome.err += verdict.remedy().english() + "\n";
    return outcome;
}

} // namespace

void runSummary(const Task& task) {
    const auto path = znodeArgument(task, task.command.arguments[0]);
    if (!path) return;

    summary::summarise(task.client, *path, task.stopped,
                       [task, path = *path](const Result<summary::Summarised>& result) {
                           if (!result) return failAt(task, path, result.error());

                           task.finish(summaryOutcome(task, result->summary, path));
                       });
}

} // namespace zk::shell
