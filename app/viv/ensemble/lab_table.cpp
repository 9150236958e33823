#include "viv/ensemble/lab_table.h"

#include "viv/ensemble/ensemble_text.h"

#include "base/bytes.h"
#include "ensemble/project_record.h"
#include "local/lab.h"
#include "shell/columns.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace zk::viv {

namespace {

// Returns "2181-2183" for consecutive ports, and otherwise lists them.
std::string portsCell(const std::vector<std::uint16_t>& ports) {
    const auto isGap = [](int port, int next) { return next != port + 1; };
    if (ports.size() > 1 && std::ranges::adjacent_find(ports, isGap) == ports.end())
        return fmt::format("{}-{}", ports.front(), ports.back());
    return fmt::format("{}", fmt::join(ports, ","));
}

std::string stateCell(const ensemble::EnsembleView& view) {
    const auto serving = std::ranges::count(view.servers, true, &ensemble::ServerView::serving);
    if (serving == std::ssize(view.servers)) return "running";
    return fmt::format("{} of {} serving", serving, view.servers.size());
}

std::vector<std::string> labRow(ensemble::SavedLab lab) {
    std::string state = lab.process == 0 ? "stopped" : "not responding";
    if (lab.process != 0) {
        if (const auto running = local::attachLab(lab.directory)) {
            const ensemble::EnsembleView view = (*running)->view();
            state = stateCell(view);

            // A lab in memory has no files that describe it.
            lab.clientPorts.clear();
            for (const ensemble::ServerView& server : view.servers)
                lab.clientPorts.push_back(server.clientPort);
            lab.tls = view.clientTls.has_value();
            lab.sasl = view.clientSasl.has_value();
        } else if (local::isOtherVersion(running.error())) {
            state = "different version";
        }
    }

    std::vector<std::string> row{withoutControls(titleOfLab(lab)),
                                 state,
                                 lab.clientPorts.empty() ? "" : std::to_string(lab.clientPorts.size()),
                                 portsCell(lab.clientPorts),
                                 std::string(securityFeatures(lab.tls, lab.sasl)),
                                 lab.process == 0 ? "" : std::to_string(lab.process)};
    std::ranges::replace(row, std::string(), std::string("-"));
    return row;
}

} // namespace

std::string labTable(const std::vector<ensemble::SavedLab>& labs) {
    std::vector<std::vector<std::string>> rows{
        {"LAB", "STATE", "SERVERS", "CLIENT PORTS", "REQUIRES", "PROCESS"}};
    std::string problems;
    for (const ensemble::SavedLab& lab : labs) {
        rows.push_back(labRow(lab));
        if (const std::string project = ensemble::readProjectRecord(lab.directory).project;
            !project.empty()) {
            rows.back().push_back(withoutControls(project));
            rows.front().resize(rows.back().size(), "PROJECT");
        }
        if (lab.problem) problems += withoutControls(titleOfLab(lab) + ": " + lab.problem.english()) + "\n";
    }
    for (std::vector<std::string>& row : rows)
        row.resize(rows.front().size(), "-");
    return shell::alignedColumns(rows) + (problems.empty() ? "" : "\n" + problems);
}

} // namespace zk::viv
