#include "ui/connections/models/diagnosis_model.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"

#include <QLocale>

#include <algorithm>

namespace viv {

using zk::ensemble::Finding;

namespace {

QString timeOf(const Finding& finding) {
    if (finding.outcome == Finding::Outcome::Skipped) return {};
    return fromCore(zk::latencyText(finding.took));
}

} // namespace

QString stepWord(zk::ensemble::Step step) {
    using zk::ensemble::Step;
    switch (step) {
    case Step::Tunnel: return DiagnosisModel::tr("Tunnel");
    case Step::Name: return DiagnosisModel::tr("Name lookup");
    case Step::Tcp: return DiagnosisModel::tr("TCP");
    case Step::Tls: return DiagnosisModel::tr("TLS");
    case Step::Word: return DiagnosisModel::tr("Four-letter word");
    case Step::Session: return DiagnosisModel::tr("Session");
    case Step::Authentication: return DiagnosisModel::tr("Authentication");
    case Step::Read: break;
    }
    return DiagnosisModel::tr("First read");
}

QString outcomeWord(Finding::Outcome outcome) {
    switch (outcome) {
    case Finding::Outcome::Fine: return DiagnosisModel::tr("\u2713 passed");
    case Finding::Outcome::Doubtful: return DiagnosisModel::tr("! warning");
    case Finding::Outcome::Failed: return DiagnosisModel::tr("\u2717 failed");
    case Finding::Outcome::Skipped: break;
    }
    return DiagnosisModel::tr("\u2013 skipped");
}

void DiagnosisModel::clear() {
    beginResetModel();
    all_.clear();
    endResetModel();
}

void DiagnosisModel::add(const Finding& finding) {
    const int row = rowCount();
    beginInsertRows({}, row, row);
    all_.push_back(finding);
    endInsertRows();
}

// Returns the finding of a step that has passed, or null.
const Finding* DiagnosisModel::passed(zk::ensemble::Step step) const {
    const auto found = std::ranges::find(all_, step, &Finding::step);
    return found != all_.end() && found->outcome == Finding::Outcome::Fine ? &*found : nullptr;
}

int DiagnosisModel::firstProblem() const {
    for (int row = 0; row < rowCount(); ++row)
        if (at(row).step > zk::ensemble::Step::Session && at(row).outcome == Finding::Outcome::Failed)
            return row;

    for (const auto outcome : {Finding::Outcome::Failed, Finding::Outcome::Doubtful})
        for (int row = 0; row < rowCount(); ++row)
            if (at(row).outcome == outcome) return row;
    return -1;
}

QString DiagnosisModel::verdict() const {
    const Finding* const login = passed(zk::ensemble::Step::Authentication);
    const bool hasSeveralServers = std::ranges::count(all_, zk::ensemble::Step::Name, &Finding::step) > 1;
    const QString limit = login != nullptr && hasSeveralServers
                              ? tr("The login was tested only on %1.").arg(fromUtf8(login->server))
                              : QString();

    const int row = firstProblem();
    if (row < 0) return oneAfterTheOther({tr("All steps passed."), limit});

    const QString step = stepWord(at(row).step), server = fromUtf8(at(row).server);
    if (at(row).outcome != Finding::Outcome::Failed)
        return oneAfterTheOther(
            {tr("The connection works, but the step “%1” has a warning.").arg(step), limit});
    if (passed(zk::ensemble::Step::Read) == nullptr)
        return tr("The connection fails at the step “%1”.").arg(step);
    return oneAfterTheOther(
        {tr("The connection works, but the server %1 fails at the step “%2”.").arg(server, step), limit});
}

QString DiagnosisModel::asText(const QString& connection) const {
    QString text = tr("Diagnosis of %1").arg(connection) + QLatin1Char('\n');
    for (const Finding& each : all_) {
        const QString where =
            each.server.empty() ? QString() : QStringLiteral(" (%1)").arg(fromUtf8(each.server));
        const QString time = timeOf(each);
        text += QStringLiteral("%1%2: %3%4: %5\n")
                    .arg(stepWord(each.step), where, outcomeWord(each.outcome),
                         time.isEmpty() ? QString() : QStringLiteral(", ") + time, fromCore(each.result));
        if (!each.advice.empty())
            text +=
                QStringLiteral("    ") + tr("What to do: %1").arg(fromCore(each.advice)) + QLatin1Char('\n');
    }
    return text;
}

QVariant DiagnosisModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Finding& one = at(index.row());
    if (role == Qt::ToolTipRole)
        return one.advice.empty() ? fromCore(one.result)
                                  : fromCore(one.result) + QLatin1Char('\n') + fromCore(one.advice);
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
    case Step: return stepWord(one.step);
    case Server: return fromUtf8(one.server);
    case Outcome: return outcomeWord(one.outcome);
    case Time: return timeOf(one);
    default: return fromCore(one.result);
    }
}

QStringList DiagnosisModel::titles() const {
    return {tr("Step"), tr("Server"), tr("Status"), tr("Time"), tr("Details")};
}

} // namespace viv
