#include "ui/operate/models/session_table.h"

#include "base/bytes.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/faults/models/lab_session_list.h"

#include <QGuiApplication>
#include <QLocale>

#include <algorithm>
#include <tuple>

namespace viv {

// Returns the words for a server's abbreviation. Other names, such as those of ClickHouse Keeper, are kept.
static QString lastOperationText(const zk::health::SessionInfo& session) {
    static constexpr std::pair<std::string_view, const char*> kWords[] = {
        {"PING", QT_TRANSLATE_NOOP("Operation", "Heartbeat")},
        {"SESS", QT_TRANSLATE_NOOP("Operation", "Open session")},
        {"CLOS", QT_TRANSLATE_NOOP("Operation", "Close session")},
        {"CREA", QT_TRANSLATE_NOOP("Operation", "Create")},
        {"DELE", QT_TRANSLATE_NOOP("Operation", "Delete")},
        {"EXIS", QT_TRANSLATE_NOOP("Operation", "Check existence")},
        {"GETD", QT_TRANSLATE_NOOP("Operation", "Read value")},
        {"SETD", QT_TRANSLATE_NOOP("Operation", "Write value")},
        {"GETC", QT_TRANSLATE_NOOP("Operation", "List children")},
        {"GETACN", QT_TRANSLATE_NOOP("Operation", "Count descendants")},
        {"GETE", QT_TRANSLATE_NOOP("Operation", "List ephemerals")},
        {"GETA", QT_TRANSLATE_NOOP("Operation", "Read ACL")},
        {"SETA", QT_TRANSLATE_NOOP("Operation", "Write ACL")},
        {"MULT", QT_TRANSLATE_NOOP("Operation", "Transaction")},
        {"MLTR", QT_TRANSLATE_NOOP("Operation", "Batch read")},
        {"CHEC", QT_TRANSLATE_NOOP("Operation", "Check version")},
        {"SYNC", QT_TRANSLATE_NOOP("Operation", "Sync")},
        {"RECO", QT_TRANSLATE_NOOP("Operation", "Reconfigure")},
        {"ADDW", QT_TRANSLATE_NOOP("Operation", "Add watch")},
        {"SETW", QT_TRANSLATE_NOOP("Operation", "Restore watches")},
        {"STW2", QT_TRANSLATE_NOOP("Operation", "Restore watches")},
        {"CHKW", QT_TRANSLATE_NOOP("Operation", "Check watches")},
        {"REMW", QT_TRANSLATE_NOOP("Operation", "Remove watches")},
        {"REMO", QT_TRANSLATE_NOOP("Operation", "Remove watches")},
        {"AUTH", QT_TRANSLATE_NOOP("Operation", "Authenticate")},
        {"SASL", QT_TRANSLATE_NOOP("Operation", "Authenticate")},
        {"HOMI", QT_TRANSLATE_NOOP("Operation", "List identities")},
        {"NA", QT_TRANSLATE_NOOP("Operation", "None")}};

    for (const auto& [abbreviation, words] : kWords)
        if (session.lastOperation == abbreviation) return QCoreApplication::translate("Operation", words);
    return fromUtf8(zk::withoutControls(session.lastOperation));
}

QString clientAddressText(const zk::health::SessionInfo& session) {
    return fromUtf8(zk::withoutControls(zk::client::toString({session.host, session.port})));
}

SessionTable::SessionTable(const SessionOwnership& ownership, QObject* parent)
    : TableModel(Columns, parent), ownership_(ownership) {}

void SessionTable::setContents(Contents contents) {
    Q_EMIT layoutAboutToBeChanged();
    const QModelIndexList before = persistentIndexList();
    std::vector<zk::SessionId> ids;
    for (const QModelIndex& each : before)
        ids.push_back(at(each) != nullptr ? at(each)->id : 0);
    contents_ = std::move(contents);
    rows_ = matching(listed());
    sortRows(rows_);
    QModelIndexList after;
    for (qsizetype each = 0; each < before.size(); ++each)
        after += indexOf(ids[std::size_t(each)]).siblingAtColumn(before[each].column());
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged();
}

void SessionTable::sort(int column, Qt::SortOrder order) {
    sortColumn_ = column;
    sortOrder_ = order;
    setContents(contents_);
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, Columns - 1);
}

SessionTable::Rows SessionTable::listed() const {
    using zk::health::SessionInfo;
    Rows rows;
    if (!contents_.report) return rows;

    const std::vector<SessionInfo>& reported = *contents_.report->sessions;
    for (const SessionInfo& session : reported)
        if (session.status != SessionInfo::Status::Ended || contents_.withEnded ||
            session.id == contents_.kept)
            rows.push_back(&session);

    if (contents_.stored)
        for (const SessionInfo& session : *contents_.stored)
            if ((contents_.withEnded || session.id == contents_.kept) &&
                !std::ranges::binary_search(reported, session.id, {}, &SessionInfo::id))
                rows.push_back(&session);
    return rows;
}

SessionTable::Rows SessionTable::matching(Rows rows) const {
    const std::string wanted = contents_.filter.trimmed().toLower().toStdString();
    if (wanted.empty()) return rows;

    Rows exact, partial;
    for (const zk::health::SessionInfo* session : rows) {
        const std::string client = zk::client::toString({session->host, session->port});
        std::string server = zk::client::toString(session->server);
        for (char& each : server)
            if (each >= 'A' && each <= 'Z') each = char(each - 'A' + 'a');

        if (std::to_string(session->id) == wanted || session->host == wanted || client == wanted ||
            server == wanted)
            exact.push_back(session);
        else if ((zk::hex(session->id) + '\n' + client + '\n' + server).find(wanted) != std::string::npos)
            partial.push_back(session);
    }
    return exact.empty() ? partial : exact;
}

SessionTable::SortKey SessionTable::sortKey(const zk::health::SessionInfo& session) const {
    const auto number = [](auto value) { return SortKey(0.0, std::string(), std::int64_t(value)); };
    // Shorter hosts go first, so that 10.0.0.9 precedes 10.0.0.10.
    const auto address = [](const std::string& host, std::uint16_t port) {
        return SortKey(double(host.size()), host, port);
    };

    const bool isConnected = session.status == zk::health::SessionInfo::Status::Connected;
    switch (sortColumn_) {
    case Client: return address(session.host, session.port);
    case Server: return address(session.server.host, session.server.port);
    case Timeout: return number(session.timeoutMs);
    case Rate: return {session.requestsPerSecond.value_or(-1), std::string(), session.queued};
    case Queued: return number(session.queued);
    case Operation: return {0.0, lastOperationText(session).toStdString(), 0};
    case Ephemerals:
    case Watches: return number(owned(session, sortColumn_).value_or(0));
    case Status: return number(isConnected ? 0 : session.lastSeen.ms);
    default: return number(session.id);
    }
}

void SessionTable::sortRows(Rows& rows) const {
    using Keyed = std::pair<SortKey, const zk::health::SessionInfo*>;
    std::vector<Keyed> keyed;
    for (const zk::health::SessionInfo* session : rows)
        keyed.emplace_back(sortKey(*session), session);
    std::sort(keyed.begin(), keyed.end(), [this](const Keyed& left, const Keyed& right) {
        if (left.first != right.first)
            return (left.first < right.first) == (sortOrder_ == Qt::AscendingOrder);
        // Equal rows keep a fixed order, so that they do not move with each update.
        return std::tie(left.second->status, left.second->id) <
               std::tie(right.second->status, right.second->id);
    });
    std::ranges::transform(keyed, rows.begin(), &Keyed::second);
}

const zk::health::SessionInfo* SessionTable::at(const QModelIndex& index) const {
    return index.isValid() && index.row() < rowCount() ? rows_[std::size_t(index.row())] : nullptr;
}

QModelIndex SessionTable::indexOf(zk::SessionId id) const {
    const auto found = std::ranges::find(rows_, id, &zk::health::SessionInfo::id);
    return found == rows_.end() ? QModelIndex() : index(int(found - rows_.begin()), 0);
}

QString SessionTable::asText() const {
    QString text;
    for (int row = -1; row < rowCount(); ++row)
        for (int column = 0; column < Columns; ++column) {
            text += row < 0 ? title(column) : cell(*rows_[std::size_t(row)], column);
            text += QLatin1Char(column + 1 < Columns ? '\t' : '\n');
        }
    return text;
}

std::optional<std::size_t> SessionTable::owned(const zk::health::SessionInfo& session, int column) const {
    return ownership_.count(column == Watches ? SessionOwnership::Watches : SessionOwnership::Ephemerals,
                            session);
}

QString SessionTable::cell(const zk::health::SessionInfo& session, int column) const {
    QString unknown = QStringLiteral("\u2013");
    switch (column) {
    case Id: return fromUtf8(zk::hex(session.id));
    case Client: return clientAddressText(session);
    case Server: return fromUtf8(zk::client::toString(session.server));
    case Timeout: return tr("%1 s").arg(QLocale().toString(double(session.timeoutMs) / 1000));
    case Rate:
        if (!session.requestsPerSecond) return unknown;
        return QLocale().toString(*session.requestsPerSecond, 'f', *session.requestsPerSecond < 10 ? 1 : 0);
    case Queued:
        if (session.status != zk::health::SessionInfo::Status::Connected) return unknown;
        return QLocale().toString(qlonglong(session.queued));
    case Operation: return lastOperationText(session);
    case Status: return statusText(session);
    default: {
        const std::optional<std::size_t> count = owned(session, column);
        return count ? countText(*count) : unknown;
    }
    }
}

QString SessionTable::statusText(const zk::health::SessionInfo& session) const {
    using State = zk::health::SessionInfo::Status;
    const bool isOwn = session.isMonitor || contents_.own.contains(session.id);
    if (const auto faults = contents_.faults.find(session.id); faults != contents_.faults.end())
        return sessionMarks(isOwn, faults->second);
    if (session.status == State::Ended) return tr("Ended");
    if (session.status == State::Unknown) return tr("Seen %1").arg(momentText(session.lastSeen));
    return isOwn ? tr("This console") : tr("Connected");
}

QVariant SessionTable::data(const QModelIndex& index, int role) const {
    const zk::health::SessionInfo* const session = at(index);
    if (session == nullptr) return {};
    if (role == Qt::TextAlignmentRole) return headerData(index.column(), Qt::Horizontal, role);
    if (role == Qt::ForegroundRole && contents_.faults.contains(session->id))
        return themeOf(QGuiApplication::palette()).looking;
    return role == Qt::DisplayRole ? QVariant(cell(*session, index.column())) : QVariant();
}

QVariant SessionTable::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= Columns) return {};

    const bool isNumber = section >= Timeout && section <= Watches && section != Operation;
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
    if (role == Qt::InitialSortOrderRole) return int(isNumber ? Qt::DescendingOrder : Qt::AscendingOrder);

    if (role == Qt::ToolTipRole) {
        switch (section) {
        case Rate: return tr("Requests per second, including pings");
        case Queued: return tr("Requests that are waiting for a response");
        case Operation: return tr("The last operation, as the server names it");
        case Watches: return tr("Data watches only");
        default: return {};
        }
    }

    if (role != Qt::DisplayRole) return {};
    if (section != sortColumn_) return title(section);
    // The style's own sort indicator would overlap a right-aligned title.
    return QString(title(section) + (sortOrder_ == Qt::AscendingOrder ? QStringLiteral(" \u2191")
                                                                      : QStringLiteral(" \u2193")));
}

QString SessionTable::title(int column) const {
    return QStringList{tr("Session"), tr("Client"),  tr("Server"),     tr("Timeout"), tr("Requests/s"),
                       tr("Queued"),  tr("Last op"), tr("Ephemerals"), tr("Watches"), tr("Status")}
        .at(column);
}

} // namespace viv
