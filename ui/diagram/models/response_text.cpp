#include "ui/diagram/models/response_text.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QStringList>

#include <array>

namespace viv {

namespace {

// Each text is a line that the shell prints, and ends with a path.
constexpr std::array kShellResponses{
    QT_TRANSLATE_NOOP("ResponseText", "Created %1"),
    QT_TRANSLATE_NOOP("ResponseText", "Node does not exist: %1"),
    QT_TRANSLATE_NOOP("ResponseText", "Node already exists: %1"),
    QT_TRANSLATE_NOOP("ResponseText", "Node not empty: %1"),
    QT_TRANSLATE_NOOP("ResponseText", "version No is not valid : %1"),
    QT_TRANSLATE_NOOP("ResponseText", "Insufficient permission : %1"),
    QT_TRANSLATE_NOOP("ResponseText", "Ephemerals cannot have children: %1"),
    QT_TRANSLATE_NOOP("ResponseText", "KeeperErrorCode = ConnectionLoss for %1"),
    QT_TRANSLATE_NOOP("ResponseText", "KeeperErrorCode = SessionExpired for %1"),
};

} // namespace

QString translatedShellLine(const QString& line) {
    for (const char* const response : kShellResponses) {
        const QString start = QString::fromLatin1(response).chopped(2);
        if (line.startsWith(start))
            return QCoreApplication::translate("ResponseText", response).arg(line.sliced(start.size()));
    }
    return line;
}

QString responseTextOf(const zk::lesson::SceneClient& client) {
    // Any other response may be the value of a znode.
    if (!client.failed && !client.command.starts_with("create ")) return fromUtf8(client.response);

    QStringList lines = fromUtf8(client.response).split(u'\n');
    for (QString& line : lines)
        line = translatedShellLine(line);
    return lines.join(u'\n');
}

} // namespace viv
