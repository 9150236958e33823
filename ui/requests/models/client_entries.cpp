#include "ui/requests/models/client_entries.h"

#include "ui/bridge/text.h"
#include "ui/requests/models/request_text.h"

#include <algorithm>

namespace viv {

using zk::ensemble::LabClient;

std::vector<ClientEntry> clientEntries(const std::vector<LabClient>& clients) {
    std::vector<ClientEntry> entries{{.title = ClientEntries::tr("All clients")}};
    for (const LabClient& client : clients) {
        ClientEntry::Dot dot = client.hasEnded() ? ClientEntry::Dot::Ended : ClientEntry::Dot::Disconnected;
        if (client.state == LabClient::State::Connected) dot = ClientEntry::Dot::Connected;
        entries.push_back(
            {client.session, RequestText::clientName(client.number), RequestText::clientStatus(client), dot});
    }
    return entries;
}

std::vector<ClientEntry> watchEntries(const std::vector<LabClient>& clients, zk::SessionId session) {
    std::vector<ClientEntry> entries;
    std::int64_t unlisted = 0;
    for (const LabClient& client : clients) {
        if (session != 0 && client.session != session) continue;
        unlisted += client.watchCount - std::ssize(client.watches);
        for (const zk::ensemble::ClientWatch& watch : client.watches)
            entries.push_back({.session = client.session,
                               .title = fromUtf8(zk::withoutControls(watch.path)),
                               .details = RequestText::watchKind(watch.kind),
                               .owner = RequestText::shortClientName(client.number),
                               .path = watch.path});
    }

    if (unlisted > 0)
        entries.push_back({.title = ClientEntries::tr("%Ln more watches", nullptr, int(unlisted))});
    return entries;
}

void ClientEntries::set(std::vector<ClientEntry> entries) {
    if (entries == entries_) return;

    const int before = countRows(), after = int(entries.size());
    if (after > before) beginInsertRows({}, before, after - 1);
    if (after < before) beginRemoveRows({}, after, before - 1);
    entries_ = std::move(entries);
    if (after > before) endInsertRows();
    if (after < before) endRemoveRows();

    if (after > 0) Q_EMIT dataChanged(index(0, 0), index(after - 1, 0));
}

int ClientEntries::rowOf(zk::SessionId session) const {
    const auto found = std::ranges::find(entries_, session, &ClientEntry::session);
    return found == entries_.end() ? -1 : int(found - entries_.begin());
}

QVariant ClientEntries::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const ClientEntry& entry = at(index.row());
    if (role == Qt::DisplayRole) return entry.title;
    if (role == Qt::AccessibleDescriptionRole) return entry.details;
    if (role == Qt::ToolTipRole && entry.dot != ClientEntry::Dot::None)
        return tr("Session %1").arg(fromUtf8(zk::hex(entry.session)));
    return {};
}

} // namespace viv
