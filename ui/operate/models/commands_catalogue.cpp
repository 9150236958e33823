#include "ui/operate/models/commands_catalogue.h"

#include "admin/commands.h"
#include "base/bytes.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {
namespace {

struct ServerCommandRow {
    enum class Of { All, ZooKeeper, Keeper, AdminServer };
    std::string_view name; // A four-letter word, or a name of an AdminServer command.
    Of of;
    const char* description;
};

const std::vector<ServerCommandRow>& serverCommandRows() {
    using enum ServerCommandRow::Of;
    static const std::vector<ServerCommandRow> rows{
        {"conf", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows the configuration.")},
        {"cons", All,
         QT_TRANSLATE_NOOP("ServerCommands", "Lists the client connections and their sessions.")},
        {"crst", All, QT_TRANSLATE_NOOP("ServerCommands", "Resets the statistics of all connections.")},
        {"dirs", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows the size of the snapshots and logs.")},
        {"dump", All, QT_TRANSLATE_NOOP("ServerCommands", "Lists the sessions and their ephemeral znodes.")},
        {"envi", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows the server's environment.")},
        {"isro", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows whether the server is in read-only mode.")},
        {"mntr", All, QT_TRANSLATE_NOOP("ServerCommands", "Lists the metrics.")},
        {"ruok", All, QT_TRANSLATE_NOOP("ServerCommands", "Checks that the server process is running.")},
        {"srst", All, QT_TRANSLATE_NOOP("ServerCommands", "Resets the server's statistics.")},
        {"srvr", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows the version, state, zxid and latency.")},
        {"stat", All, QT_TRANSLATE_NOOP("ServerCommands", "Shows the server's status and its clients.")},
        {"wchc", All, QT_TRANSLATE_NOOP("ServerCommands", "Lists the data watches by session.")},
        {"wchp", All, QT_TRANSLATE_NOOP("ServerCommands", "Lists the data watches by path.")},
        {"wchs", All, QT_TRANSLATE_NOOP("ServerCommands", "Counts the data watches.")},
        {"gtmk", ZooKeeper, QT_TRANSLATE_NOOP("ServerCommands", "Shows the trace mask.")},
        {"hash", ZooKeeper, QT_TRANSLATE_NOOP("ServerCommands", "Lists the recent digests of the tree.")},
        {"apiv", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Shows the API version.")},
        {"csnp", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Schedules a snapshot.")},
        {"ftfl", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Lists the feature flags.")},
        {"lgif", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Shows the state of the Raft log.")},
        {"rcvr", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Forces recovery mode, which can lose data.")},
        {"rqld", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Asks the server to become the leader.")},
        {"ydld", Keeper, QT_TRANSLATE_NOOP("ServerCommands", "Asks the leader to give up its leadership.")},
        {"icfg", AdminServer,
         QT_TRANSLATE_NOOP("ServerCommands", "Shows the configuration file as it was at startup.")},
        {"lead", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Shows which server is the leader.")},
        {"lsnp", AdminServer,
         QT_TRANSLATE_NOOP("ServerCommands", "Shows the zxid and time of the last snapshot.")},
        {"obsr", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Lists the connected observers.")},
        {"orst", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Resets the statistics of the observers.")},
        {"snap", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Takes a snapshot.")},
        {"stmk", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Sets the trace mask.")},
        {"sysp", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Lists the system properties.")},
        {"voting_view", AdminServer, QT_TRANSLATE_NOOP("ServerCommands", "Lists the voting members.")},
        {"zabstate", AdminServer,
         QT_TRANSLATE_NOOP("ServerCommands", "Shows the phase of the Zab protocol.")},
    };
    return rows;
}

} // namespace

QStringList serverCommandNames(zk::health::Command::Kind kind, const zk::jute::Dialect& dialect) {
    using enum ServerCommandRow::Of;
    QStringList names;
    if (kind == zk::health::Command::Kind::AdminServer) {
        for (const zk::admin::CommandRow& row : zk::admin::commandRows())
            if (!row.post) names += fromUtf8(row.names.front());
    } else {
        for (const ServerCommandRow& row : serverCommandRows())
            if (row.of == All || row.of == (dialect.hasZooKeeperWords ? ZooKeeper : Keeper))
                names += fromUtf8(row.name);
    }
    names.sort();
    return names;
}

QString serverCommandDescription(const zk::health::Command& command) {
    const bool isWord = command.kind == zk::health::Command::Kind::Word;
    const zk::admin::CommandRow* const admin =
        isWord ? nullptr : zk::admin::findCommand(command.name.substr(0, command.name.find('?')));
    for (const ServerCommandRow& row : serverCommandRows())
        if (isWord ? row.name == command.name && row.of != ServerCommandRow::Of::AdminServer
                   : admin != nullptr && std::ranges::count(admin->names, row.name) > 0)
            return QCoreApplication::translate("ServerCommands", row.description);
    return {};
}

zk::Result<void> checkCommandSyntax(const zk::health::Command& command) {
    const std::string& name = command.name;
    if (name.empty())
        return translatedError(QCoreApplication::translate("ServerCommands", "Choose or type a command."));

    if (command.kind == zk::health::Command::Kind::Word) {
        if (name.size() == 4 &&
            std::ranges::all_of(name, [](char each) { return each >= 'a' && each <= 'z'; }))
            return {};
        return translatedError(
            QCoreApplication::translate("ServerCommands",
                                        "“%1” is not a four-letter word. Type four lowercase letters.")
                .arg(fromUtf8(name)));
    }

    if (std::ranges::all_of(name, [](char each) { return each > ' ' && each <= '~'; })) return {};
    return translatedError(
        QCoreApplication::translate(
            "ServerCommands",
            "“%1” is not a valid AdminServer command. Use only ASCII characters, without spaces.")
            .arg(fromUtf8(name)));
}

ResponseLines filterResponse(std::string_view response, std::string_view filter) {
    const auto lower = [](char each) { return each >= 'A' && each <= 'Z' ? char(each - 'A' + 'a') : each; };
    ResponseLines found;
    std::string shown;

    while (!response.empty()) {
        std::string_view line = response.substr(0, response.find('\n'));
        response.remove_prefix(std::min(response.size(), line.size() + 1));
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (!filter.empty() && std::ranges::search(line, filter, {}, lower, lower).empty()) continue;

        const std::string plain = zk::withoutControls(line, "\t");
        found.matching += plain + '\n';
        ++found.matches;

        if (found.shownLines == ResponseLines::kShownLines || shown.size() >= ResponseLines::kShownBytes)
            continue;
        if (found.shownLines++ > 0) shown += '\n';
        shown += zk::shortened(plain, ResponseLines::kShownLineBytes);
    }

    found.shown = fromUtf8(shown);
    return found;
}

} // namespace viv
