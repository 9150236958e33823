#include "ui/slides/models/turn_text.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QStringList>

#include <variant>

namespace viv {

namespace {

class TurnText {
    Q_DECLARE_TR_FUNCTIONS(TurnText)

  public:
    static QString of(const zk::lesson::Step& step) {
        return step.actions.empty() ? tr("Wait one minute") : of(step.actions.front());
    }

    static QString of(const zk::lesson::Action& action) {
        using Action = zk::lesson::Action;
        if (const auto* const onClient = std::get_if<Action::OnClient>(&action.what))
            return (onClient->pauses ? tr("Pause client %1") : tr("Resume client %1"))
                .arg(fromUtf8(onClient->client));
        if (const auto* const command = std::get_if<Action::ByClient>(&action.what);
            command != nullptr && !command->client.empty())
            return tr("Client %1: %2").arg(fromUtf8(command->client), fromUtf8(command->line));
        if (std::holds_alternative<Action::OnLinks>(action.what)) return ofLinks(fromUtf8(action.line));

        const auto* const onServers = std::get_if<Action::OnServers>(&action.what);
        if (onServers == nullptr || onServers->servers.size() != 1) return fromUtf8(action.line);
        const auto title = zk::ensemble::findLabCommand(onServers->verb)->title;
        return title != nullptr ? fromCore(title(onServers->servers.front())) : fromUtf8(action.line);
    }

  private:
    static QString ofLinks(const QString& line) {
        if (line == u"heal all") return tr("Restore all links");

        QStringList servers = line.simplified().split(u' ');
        const QString verb = servers.takeFirst();
        if (verb == u"cut")
            return tr("Cut the link between servers %1 and %2").arg(servers.value(0), servers.value(1));
        if (verb != u"split" || line.contains(u',') || servers.contains(u"and")) return line;
        return (servers.size() == 1 ? tr("Separate server %1 from the others")
                                    : tr("Separate servers %1 from the others"))
            .arg(listed(servers));
    }
};

} // namespace

QString actionText(const zk::lesson::Action& action) {
    return TurnText::of(action);
}

QString turnText(const zk::lesson::Step& step) {
    return TurnText::of(step);
}

} // namespace viv
