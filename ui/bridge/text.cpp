#include "ui/bridge/text.h"

#include "base/time_format.h"
#include "writes/overwrite.h"
#include "writes/request_limit.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

namespace viv {
namespace {

struct FailureText {
    Q_DECLARE_TR_FUNCTIONS(Failure)
};

struct QuantityText {
    Q_DECLARE_TR_FUNCTIONS(QuantityText)
};

struct ListText {
    Q_DECLARE_TR_FUNCTIONS(ListText)
};

// Translates a text of core. The key of a client's TLS setting becomes its field in the Connect dialog.
QString coreText(std::string_view text) {
    if (text == "ssl.trustStore.location") return FailureText::tr("“Trusted CAs” (TLS tab)");
    if (text == "ssl.keyStore.location") return FailureText::tr("“Certificate” on the TLS tab");
    if (text == "ssl.hostnameVerification=false") return FailureText::tr("a check box on the TLS tab");
    return QCoreApplication::translate("Core", std::string(text).c_str());
}

QString whatHappened(OperationType operationType, const QString& path) {
    switch (operationType) {
    case OperationType::Read: return FailureText::tr("%1 could not be read").arg(path);
    case OperationType::List: return FailureText::tr("The children of %1 could not be listed").arg(path);
    case OperationType::Create: return FailureText::tr("%1 was not created").arg(path);
    case OperationType::Write: return FailureText::tr("%1 was not saved").arg(path);
    case OperationType::Delete: return FailureText::tr("%1 was not deleted").arg(path);
    case OperationType::ReadAcl: return FailureText::tr("The ACL of %1 could not be read").arg(path);
    }
    return {};
}

bool isUnknownResult(OperationType operationType, const zk::Error& error) {
    return (zk::writes::isInDoubt(error) || zk::acts::isUnverifiable(error)) &&
           (operationType == OperationType::Create || operationType == OperationType::Write ||
            operationType == OperationType::Delete);
}

// Why, and what to do. Empty: nothing better than the error's own words.
QString whyAndWhatToDo(zk::jute::ErrorCode code) {
    using enum zk::jute::ErrorCode;
    switch (code) {
    case NoNode: return FailureText::tr("the znode or its parent does not exist. Refresh the tree.");
    case NodeExists: return FailureText::tr("a znode with this name already exists. Choose another name.");
    case NotEmpty: return FailureText::tr("it has children. Delete them first.");
    case NoAuth:
        return FailureText::tr("the ACL does not allow this. Authenticate as a user who has the permission.");
    case BadVersion:
        return FailureText::tr(
            "another client changed the znode after you read it. Reload it and try again.");
    case NoChildrenForEphemerals:
        return FailureText::tr("an ephemeral znode cannot have children. Choose another parent.");
    case ConnectionLoss:
        return FailureText::tr("the connection was lost, so the request may or may not have succeeded. Check "
                               "the znode after reconnecting.");
    case SessionExpired:
        return FailureText::tr("the session has expired. A new session is being opened; try again.");
    case InvalidAcl: return FailureText::tr("the ACL is invalid. Check the scheme and id of each entry.");
    case NotReadOnly:
        return FailureText::tr(
            "this connection is read-only. To write, reconnect with the read-only option turned off.");
    case Unimplemented:
        return FailureText::tr("the server does not support this operation. Use a newer server version.");
    case QuotaExceeded:
        return FailureText::tr(
            "the quota for this path would be exceeded. Raise the quota, or delete some znodes.");
    case BadArguments:
        return FailureText::tr("the server rejected the path or the create mode as invalid. Check both.");
    default: return {};
    }
}

} // namespace

QString fromCore(const zk::Sentence& sentence) {
    return fromUtf8(sentence.translated([](std::string_view text) { return coreText(text).toStdString(); }));
}

QString countText(std::size_t count) {
    return QLocale().toString(qulonglong(count));
}

QString sizeText(qint64 bytes) {
    if (bytes < 1024) return QuantityText::tr("%1 B").arg(bytes);
    return QLocale().formattedDataSize(bytes, 1, QLocale::DataSizeTraditionalFormat);
}

QString ageText(qint64 milliseconds) {
    const qint64 seconds = milliseconds / 1000;
    if (seconds < 2) return QuantityText::tr("just now");
    return QuantityText::tr("%1 ago").arg(fromCore(zk::durationText(std::chrono::seconds(seconds))));
}

QString dateTimeText(zk::WallTime time) {
    return QDateTime::fromMSecsSinceEpoch(time.ms).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

QString momentText(zk::WallTime time) {
    const QDateTime moment = QDateTime::fromMSecsSinceEpoch(time.ms);
    return moment.date() == QDate::currentDate() ? moment.toString(QStringLiteral("HH:mm:ss"))
                                                 : dateTimeText(time);
}

QString listed(const QStringList& all) {
    QString list;
    for (const QString& each : all)
        list = list.isEmpty() ? each : ListText::tr("%1, %2").arg(list, each);
    return list;
}

QString oneAfterTheOther(const QStringList& sentences) {
    QString text;
    for (const QString& each : sentences)
        text = text.isEmpty() || each.isEmpty() ? text + each : ListText::tr("%1 %2").arg(text, each);
    return text;
}

QString withoutKeys(QString text) {
    return text.replace(QLatin1Char('&'), QStringLiteral("&&"));
}

QString withoutItsKey(QString label) {
    static const QRegularExpression kBehind(QStringLiteral("\\(&\\w\\)"));
    return label.remove(kBehind).remove(QLatin1Char('&'));
}

QString zxidText(zk::Zxid zxid) {
    return QStringLiteral("%1\u00b7%2").arg(zxid.epoch()).arg(zxid.counter());
}

QString failureSentence(OperationType operationType, const std::string& path, const zk::Error& error) {
    const QString what =
        isUnknownResult(operationType, error)
            ? FailureText::tr("The result of the change to %1 is unknown").arg(fromUtf8(path))
            : whatHappened(operationType, fromUtf8(path));
    // If the error only repeats the path and the server's error code, advice is more useful.
    const zk::jute::ErrorCode code = zk::client::toErrorCode(error);
    const zk::Sentence generic = zk::jute::describe(code);
    const bool isGeneric = error.detail.empty() || error.detail == zk::Core::tr("%1: %2", path, generic);
    QString why = isGeneric ? whyAndWhatToDo(code) : QString();
    if (why.isEmpty()) why = fromCore(error.sentence());
    return FailureText::tr("%1: %2").arg(what, why);
}

QString failureSentence(const QString& rejection, const zk::acts::Failure& failure) {
    if (isUnknownResult(failure.operationType, failure.error)) return failureSentence(failure);
    return oneAfterTheOther({rejection, failureSentence(failure)});
}

QString failureSentence(const zk::acts::Failure& failure) {
    return failureSentence(failure.operationType, failure.path, failure.error);
}

QString failureSentence(OperationType operationType, const std::string& path, const zk::Error& error,
                        std::size_t bytes) {
    return failureSentence(operationType, path, zk::writes::explainOversizedWrite(error, path, bytes));
}

} // namespace viv
