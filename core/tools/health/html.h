// Writes a health report as one self-contained HTML page, with inline styles and SVG charts. The page has no
// scripts, loads no other resources and contains no znode values. May be used on any thread.
#pragma once

#include "health/history.h"

namespace zk::health {

struct HtmlReportInput {
    std::string title; // The name of the ensemble. Do not include passwords.
    Report report;
    std::optional<MetricHistory> history{}; // If it is empty, the page has no charts.
    std::vector<Event> events{}; // The newest is first. Without events, the page omits the section.
    std::string language = "en"; // The language tag of the page, such as "zh-CN".
    // Translates the text of a Sentence, as in Sentence::translated(). If it is null, the page is in English.
    std::string (*translate)(std::string_view text) = nullptr;
    std::chrono::seconds utcOffset{}; // The time zone in which times are shown. The page names it.
};

// Returns the page in UTF-8. All text in the input is escaped.
std::string htmlReport(const HtmlReportInput& input);

} // namespace zk::health
