#include "ui/requests/models/request_text.h"

#include "ui/bridge/text.h"

#include <QLocale>

namespace viv {

using zk::ensemble::RequestRecord;

static QString createRequestText(zk::jute::CreateMode mode) {
    using zk::jute::CreateMode;
    QString text = QStringLiteral("create");
    if (zk::jute::isEphemeral(mode)) text += QLatin1String(" -e");
    if (zk::jute::isSequential(mode)) text += QLatin1String(" -s");
    if (mode == CreateMode::Container) text += QLatin1String(" -c");
    if (mode == CreateMode::Ttl || mode == CreateMode::TtlSequential) text += QLatin1String(" -t");
    return text;
}

static bool closesItsSession(const RequestRecord& record) {
    return record.op == zk::jute::OpCode::CloseSession && record.result == zk::jute::ErrorCode::Ok;
}

static QString requestedOperationText(const RequestRecord& record) {
    using enum zk::jute::OpCode;
    const zk::jute::OpCode op = record.op;
    if (op == Create || op == Create2 || op == CreateContainer || op == CreateTtl)
        return createRequestText(static_cast<zk::jute::CreateMode>(record.mode));

    const QString name = fromUtf8(zk::jute::name(op == GetChildren2 ? GetChildren : op));
    return record.setsWatch ? name + QLatin1String(" -w") : name;
}

static QString createdNameText(const RequestRecord& record) {
    return fromUtf8(zk::withoutControls(record.detail.substr(record.detail.rfind('/') + 1)));
}

QString RequestText::request(const RequestRecord& record) {
    switch (record.type) {
    case RequestRecord::Type::Connected: return tr("connected");
    case RequestRecord::Type::Reconnected: return tr("reconnected");
    case RequestRecord::Type::Disconnected: return tr("disconnected");
    case RequestRecord::Type::Expired: return tr("expired");
    case RequestRecord::Type::Notified: return tr("notified");
    case RequestRecord::Type::Gap: return tr("gap");
    case RequestRecord::Type::Part: return QLatin1String("multi: ") + requestedOperationText(record);
    case RequestRecord::Type::Request: break;
    }
    return closesItsSession(record) ? tr("closed") : requestedOperationText(record);
}

QString RequestText::result(const RequestRecord& record) {
    using enum zk::jute::OpCode;
    switch (record.type) {
    case RequestRecord::Type::Connected:
    case RequestRecord::Type::Reconnected:
        return tr("server %1, timeout %2 s")
            .arg(record.server)
            .arg(QLocale().toString(record.number / 1000.0));
    case RequestRecord::Type::Disconnected: return tr("server %1").arg(record.server);
    case RequestRecord::Type::Expired: return {};
    case RequestRecord::Type::Gap: return tr("server %1 may have had further requests").arg(record.server);
    case RequestRecord::Type::Notified: {
        const QString event = fromUtf8(zk::jute::name(static_cast<zk::jute::EventType>(record.mode)));
        return record.replyLost ? tr("%1, not delivered").arg(event) : event;
    }
    case RequestRecord::Type::Part:
        if (record.wasRolledBack()) return tr("rolled back");
        return record.result == zk::jute::ErrorCode::Ok ? createdNameText(record)
                                                        : fromUtf8(record.resultName());
    case RequestRecord::Type::Request: break;
    }

    QString text = fromUtf8(record.resultName());
    if (record.result == zk::jute::ErrorCode::Ok) {
        if (record.op == GetChildren || record.op == GetChildren2)
            text = tr("%Ln children", nullptr, record.number);
        else if (record.op == SetData)
            text = tr("version %1").arg(record.number);
        else if (!record.detail.empty())
            text = createdNameText(record);
    }

    if (record.replyLost) return tr("%1, response lost").arg(text);
    return closesItsSession(record) ? QString() : text;
}

QString RequestText::clientName(int number) {
    return number < 0 ? tr("Console %1").arg(-number) : tr("Client %1").arg(number);
}

QString RequestText::shortClientName(int number) {
    if (number == 0) return {};
    return number < 0 ? clientName(number) : QString::number(number);
}

QString RequestText::clientStatus(const zk::ensemble::LabClient& client) {
    using State = zk::ensemble::LabClient::State;
    switch (client.state) {
    case State::Disconnected: return tr("disconnected");
    case State::Closed: return tr("closed its session");
    case State::Expired: return tr("its session expired");
    case State::Ended: return tr("its session has ended");
    case State::Connected: break;
    }

    const QString watches =
        client.watchCount == 0 ? tr("no watches") : tr("%Ln watches", nullptr, int(client.watchCount));
    return fromUtf8(client.address) + QStringLiteral(" \u00b7 ") + watches;
}

QString RequestText::watchKind(zk::tree::WatchKind kind) {
    switch (kind) {
    case zk::tree::WatchKind::Data: return tr("data, once");
    case zk::tree::WatchKind::Child: return tr("children, once");
    case zk::tree::WatchKind::Persistent: return tr("data and children, persistent");
    case zk::tree::WatchKind::Recursive: break;
    }
    return tr("subtree, persistent");
}

} // namespace viv
