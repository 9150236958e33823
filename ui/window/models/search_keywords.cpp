#include "ui/window/models/search_keywords.h"

#include <QCoreApplication>

namespace viv {

namespace {

struct KeywordRow {
    // A command's identifier, in which one * may replace any text. Several rows can apply to one command.
    const char* id;
    const char* words;
};

constexpr KeywordRow kKeywordRows[] = {
    {"lab.crashLeader", QT_TRANSLATE_NOOP("SearchKeywords", "kill leader election failover")},
    {"logs.explain", QT_TRANSLATE_NOOP("SearchKeywords", "open paste log election quorum diagnose")},
    {"lab.*.kill", QT_TRANSLATE_NOOP("SearchKeywords", "kill server")},
    {"lab.*.pause", QT_TRANSLATE_NOOP("SearchKeywords", "freeze hang suspend")},
    {"lab.*.isolate", QT_TRANSLATE_NOOP("SearchKeywords", "disconnect server network")},
    {"lab.all.stop", QT_TRANSLATE_NOOP("SearchKeywords", "stop lab shut down")},
    {"lab.close", QT_TRANSLATE_NOOP("SearchKeywords", "stop lab shut down")},
    {"lab.saved", QT_TRANSLATE_NOOP("SearchKeywords", "delete remove rename clone open lab")},
    {"lab.new", QT_TRANSLATE_NOOP("SearchKeywords", "create lab ensemble cluster")},
    {"lab.wipe", QT_TRANSLATE_NOOP("SearchKeywords", "erase clear reset lab data")},
    {"lab.generateLoad", QT_TRANSLATE_NOOP("SearchKeywords", "generate stop the load traffic writes")},
    {"fault.partition", QT_TRANSLATE_NOOP("SearchKeywords", "network partition split brain")},
    {"fault.clear", QT_TRANSLATE_NOOP("SearchKeywords", "heal end partition restore links")},
    {"connection.open", QT_TRANSLATE_NOOP("SearchKeywords", "add new connection")},
    {"tree.path", QT_TRANSLATE_NOOP("SearchKeywords", "find search znode name address quick open")},
    {"directory.open", QT_TRANSLATE_NOOP("SearchKeywords", "who changed deleted audit history")},
    {"lesson.first", QT_TRANSLATE_NOOP("SearchKeywords", "tutorial course learn")},
    {"workspace.classroom", QT_TRANSLATE_NOOP("SearchKeywords", "election votes simulation")},
    {"workspace.operate", QT_TRANSLATE_NOOP("SearchKeywords", "monitor health metrics")},
    {"panel.requests", QT_TRANSLATE_NOOP("SearchKeywords", "trace requests clients watches")},
    {"panel.zxids", QT_TRANSLATE_NOOP("SearchKeywords", "zxid chart graph")},
    {"window.settings", QT_TRANSLATE_NOOP("SearchKeywords", "preferences options language English Chinese")},
    {"znode.uploadAgain", QT_TRANSLATE_NOOP("SearchKeywords", "synchronise push directory Git")},
    {"znode.compare", QT_TRANSLATE_NOOP("SearchKeywords", "diff promote sync")},
    {"znode.search", QT_TRANSLATE_NOOP("SearchKeywords", "stale old unused age")},
    {"znode.track", QT_TRANSLATE_NOOP("SearchKeywords", "watch notify record versions")},
    {"valueTab.beside", QT_TRANSLATE_NOOP("SearchKeywords", "split editor two panes")},
    {"window.quit", QT_TRANSLATE_NOOP("SearchKeywords", "exit")},
    {"help.manual", QT_TRANSLATE_NOOP("SearchKeywords", "manual documentation")},
};

bool keywordsApplyTo(const QString& id, QLatin1String pattern) {
    const qsizetype star = pattern.indexOf(u'*');
    if (star < 0) return id == pattern;
    return id.startsWith(pattern.first(star)) && id.endsWith(pattern.sliced(star + 1));
}

} // namespace

QString searchKeywords(const QString& commandId) {
    QString words;
    for (const KeywordRow& row : kKeywordRows)
        if (keywordsApplyTo(commandId, QLatin1String(row.id)))
            words += QStringLiteral(" %1 %2").arg(QLatin1String(row.words),
                                                  QCoreApplication::translate("SearchKeywords", row.words));
    // A user who cannot read English must be able to find the language setting.
    if (commandId == QLatin1String("window.settings")) words += QStringLiteral(" \u4e2d\u6587 \u8bed\u8a00");
    return words;
}

} // namespace viv
