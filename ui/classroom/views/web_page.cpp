#include "ui/classroom/views/web_page.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/words.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/common/models/state_look.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QTranslator>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace viv {

using zk::trace::Event;
using zk::trace::ServerState;

namespace {

// A translator that returns the source text. It overrides the language of the user interface.
class English : public QTranslator {
  public:
    bool isEmpty() const override { return false; }
    QString translate(const char*, const char* text, const char*, int) const override {
        return QString::fromUtf8(text);
    }
};

struct Language {
    QString code, name;
    std::unique_ptr<QTranslator> translator;
};

std::vector<Language> languages() {
    std::vector<Language> all;
    all.push_back({QStringLiteral("en"), QStringLiteral("English"), std::make_unique<English>()});
    const QString start = QStringLiteral("vivarium_"), end = QStringLiteral(".qm");
    const QDir catalogues(QStringLiteral(":/translations"));
    for (const QString& file : catalogues.entryList({start + QLatin1Char('*') + end})) {
        const QString code = file.sliced(start.size(), file.size() - start.size() - end.size());
        if (code == all.front().code) continue; // The English catalogue has only plural forms.
        auto translator = std::make_unique<QTranslator>();
        if (translator->load(catalogues.filePath(file)))
            all.push_back({code, QLocale(code).nativeLanguageName(), std::move(translator)});
    }
    return all;
}

// Assigns an index to each text. The page is generated once per language, and each pass adds its texts in the
// same order, so the indexes match.
class Texts {
  public:
    void begin() { all_.push_back({}), next_ = 0; }
    int say(const QString& text) {
        QStringList& now = all_.back();
        if (all_.size() == 1) {
            const auto at = known_.constFind(text);
            order_.push_back(at == known_.constEnd() ? int(now.size()) : *at);
            if (at == known_.constEnd()) {
                known_[text] = order_.back();
                now.push_back(text);
            }
            return order_.back();
        }
        const int number = order_[next_++];
        if (number >= now.size()) now.push_back(text);
        return number;
    }
    // Returns, for each index, the text in every language.
    QJsonArray json() const {
        QJsonArray made;
        for (qsizetype each = 0; each < all_.front().size(); ++each) {
            QJsonArray said;
            for (const QStringList& language : all_)
                said.push_back(language[each]);
            made.push_back(said);
        }
        return made;
    }

  private:
    std::vector<QStringList> all_;
    QHash<QString, int> known_; // The indexes of the first language's texts.
    std::vector<int> order_;
    std::size_t next_ = 0;
};

double msOf(Instant moment, const Recording& recording) {
    return std::chrono::duration<double, std::milli>(moment - recording.start()).count();
}

QString nameOf(Matter matter) {
    switch (matter) {
    case Matter::Votes: return QStringLiteral("votes");
    case Matter::Epoch: return QStringLiteral("epoch");
    case Matter::Synchronisation: return QStringLiteral("synchronisation");
    case Matter::Transactions: return QStringLiteral("transactions");
    }
    return {};
}

// Converts a recording to the page's JSON, in the language that is currently installed.
class Told {
  public:
    Told(const Recording& recording, Texts& texts) : recording_(recording), texts_(texts) {}

    QJsonArray moments();
    QJsonArray messages();

  private:
    double ms(Instant moment) const { return msOf(moment, recording_); }
    QJsonArray span(const Wait& wait) const { return {ms(wait.from), ms(wait.until)}; }
    QJsonObject server(const SceneServer& server);
    QJsonObject whole(const ElectionScene& scene);

    const Recording& recording_;
    Texts& texts_;
};

QJsonObject Told::server(const SceneServer& server) {
    QJsonObject made{{QStringLiteral("state"), stateWord(server.state)},
                     {QStringLiteral("zxid"), zxidText(server.zxid)}};
    if (server.phase == Phase::Discovery || server.phase == Phase::Synchronisation)
        made[QStringLiteral("phase")] = texts_.say(Words::of(server.phase));
    if (server.vote && !server.observer) {
        made[QStringLiteral("vote")] = QJsonArray{qint64(server.vote->leader), zxidText(server.vote->zxid),
                                                  qint64(server.vote->peerEpoch), qint64(server.vote->round)};
        if (server.before && server.before->leader != server.vote->leader)
            made[QStringLiteral("before")] = qint64(server.before->leader);
    }
    if (const QString why = Words::whyChanged(server); !why.isEmpty())
        made[QStringLiteral("why")] = texts_.say(why);
    if (server.lastWait != Wait()) made[QStringLiteral("last")] = span(server.lastWait);
    if (server.notice != Wait()) made[QStringLiteral("notice")] = span(server.notice);
    return made;
}

QJsonObject Told::whole(const ElectionScene& scene) {
    QJsonObject servers;
    QJsonArray apart, cuts;
    for (const auto& [sid, one] : scene.servers) {
        servers[QString::number(sid)] = server(one);
        for (const auto& [other, second] : scene.servers)
            if (sid < other && !(one.isUp() && second.isUp() && scene.joined(sid, other)))
                apart.push_back(QJsonArray{qint64(sid), qint64(other)});
    }
    for (const auto& [from, to] : scene.cuts)
        cuts.push_back(QJsonArray{qint64(from), qint64(to)});
    const Words::Told told = Words::of(scene.predict(), scene);
    return {{QStringLiteral("servers"), servers},
            {QStringLiteral("apart"), apart},
            {QStringLiteral("cuts"), cuts},
            {QStringLiteral("running"), Words::tr("%1 / %2").arg(scene.running().size()).arg(scene.voters())},
            {QStringLiteral("front"), texts_.say(Words::front(scene))},
            {QStringLiteral("headline"), texts_.say(StageView::headline(scene))},
            {QStringLiteral("title"), texts_.say(told.title)},
            {QStringLiteral("reason"), texts_.say(told.reason)}};
}

// Returns the entries of `next` that are new or differ from `before`.
QJsonObject changed(const QJsonObject& before, const QJsonObject& next) {
    QJsonObject made;
    for (auto each = next.begin(); each != next.end(); ++each)
        if (before.value(each.key()) != each.value()) made.insert(each.key(), each.value());
    return made;
}

QJsonArray Told::moments() {
    std::set<Instant> all{recording_.start()};
    for (const Event& event : recording_.events())
        all.insert(event.at);
    for (const Recording::Link& link : recording_.links())
        all.insert(link.at);
    const QString servers = QStringLiteral("servers");
    QJsonArray made;
    QJsonObject before;
    ElectionScene shown;
    for (const Instant at : all) {
        const ElectionScene& scene = recording_.sceneAt(at);
        if (!made.isEmpty() && scene == shown) continue;
        shown = scene;
        const QJsonObject now = whole(scene);
        QJsonObject difference = changed(before, now);
        difference[servers] = changed(before.value(servers).toObject(), now.value(servers).toObject());
        difference[QStringLiteral("at")] = ms(at);
        made.push_back(difference);
        before = now;
    }
    return made;
}

QJsonArray Told::messages() {
    QJsonArray made;
    for (const Recording::Message& message : recording_.messages()) {
        const Event& sending = recording_.events()[message.sending];
        const Letter letter = letterOf(sending);
        QJsonObject one{{QStringLiteral("from"), qint64(message.from)},
                        {QStringLiteral("to"), qint64(message.to)},
                        {QStringLiteral("sent"), ms(message.sent)},
                        {QStringLiteral("matter"), nameOf(matterOf(sending))},
                        {QStringLiteral("brief"), texts_.say(letter.brief)},
                        {QStringLiteral("whole"), texts_.say(letter.whole)}};
        if (message.receiving != Recording::kNone) one[QStringLiteral("received")] = ms(message.received);
        made.push_back(one);
    }
    return made;
}

// Returns the language-independent data: the servers, the times and the notes.
QJsonObject timesOf(const Recording& recording) {
    QJsonArray servers, axis, steps, notes;
    for (const auto& [sid, server] : recording.sceneAt(recording.start()).servers)
        servers.push_back(qint64(sid));
    std::set<Instant> knots{recording.start(), recording.end()}, arrivals;
    for (const Event& event : recording.events())
        knots.insert(event.at);
    double longest = 0;
    for (const Recording::Message& message : recording.messages()) {
        if (message.receiving == Recording::kNone) continue;
        arrivals.insert(message.received);
        longest = std::max(longest, msOf(message.received, recording) - msOf(message.sent, recording));
    }
    for (const Instant at : knots)
        axis.push_back(QJsonArray{msOf(at, recording), recording.axis().at(at)});
    for (const Instant at : arrivals)
        steps.push_back(msOf(at, recording));
    for (const Recording::Note& note : recording.notes())
        notes.push_back(QJsonObject{{QStringLiteral("at"), msOf(note.at, recording)},
                                    {QStringLiteral("text"), fromUtf8(note.text)}});
    return {{QStringLiteral("servers"), servers}, {QStringLiteral("axis"), axis},
            {QStringLiteral("steps"), steps},     {QStringLiteral("notes"), notes},
            {QStringLiteral("longest"), longest}, {QStringLiteral("end"), msOf(recording.end(), recording)}};
}

QByteArray variables(const Theme& theme) {
    QByteArray made;
    const auto add = [&made](const QByteArray& name, const QColor& colour) {
        made += "--" + name + ":" + colour.name().toLatin1() + ";";
    };
    add("ground", theme.ground), add("raised", theme.raised), add("line", theme.line),
        add("text", theme.text);
    add("quiet", theme.quiet), add("accent", theme.accent), add("on-accent", theme.onAccent);
    add("hover", theme.hover);
    for (int state = int(ServerState::Looking); state <= int(ServerState::Paused); ++state)
        add(stateWord(ServerState(state)).toLatin1(), theme.state(ServerState(state)));
    for (const Matter matter : {Matter::Votes, Matter::Epoch, Matter::Synchronisation, Matter::Transactions})
        add(nameOf(matter).toLatin1(), colourOf(matter, theme));
    return made;
}

QByteArray part(const char* name) {
    QFile file(QStringLiteral(":/player/player.") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

// Returns the labels of the page's controls.
QJsonObject WebPage::words(const std::function<int(const QString&)>& say) {
    const std::pair<const char*, QString> all[] = {
        {"votes", VotePanel::tr("Current vote of each server")},
        {"voter", VotePanel::tr("voter")},
        {"for", VotePanel::tr("for")},
        {"epoch", VotePanel::tr("epoch")},
        {"round", VotePanel::tr("round")},
        {"happened", HappenedView::tr("Timeline")},
        {"history", HappenedView::tr("Timeline")},
        {"start", TimeBar::tr("Go to the start (Home)")},
        {"back", TimeBar::tr("Step back (Page up)")},
        {"play", TimeBar::tr("Play or pause (Space)")},
        {"forward", TimeBar::tr("Step forward (Page down)")},
        {"time", Scrubber::tr("Time")},
        {"speed", TimeBar::tr("Playback speed: 1:100 is 100 times slower than real time")},
        {"theme", tr("Switch between the light and dark themes")},
        {"language", tr("Language")},
    };
    QJsonObject made;
    for (const auto& [name, text] : all)
        made[QLatin1String(name)] = say(text);
    return made;
}

QByteArray WebPage::of(const zk::recording::Recorded& recorded, const QString& title, double slowness) {
    Recording recording;
    recording.begin(recorded);
    QJsonObject all = timesOf(recording);
    Texts texts;
    QJsonArray spoken;
    for (const Language& language : languages()) {
        QCoreApplication::installTranslator(language.translator.get());
        texts.begin();
        Told told(recording, texts);
        all[QStringLiteral("words")] = words([&texts](const QString& text) { return texts.say(text); });
        all[QStringLiteral("moments")] = told.moments();
        all[QStringLiteral("messages")] = told.messages();
        QCoreApplication::removeTranslator(language.translator.get());
        spoken.push_back(
            QJsonObject{{QStringLiteral("code"), language.code}, {QStringLiteral("name"), language.name}});
    }
    all[QStringLiteral("languages")] = spoken;
    all[QStringLiteral("said")] = texts.json();
    all[QStringLiteral("title")] = title;
    all[QStringLiteral("slowness")] = slowness;
    QJsonArray speeds;
    for (const double each : Playback::speeds())
        speeds.push_back(each);
    all[QStringLiteral("speeds")] = speeds;
    QByteArray data = QJsonDocument(all).toJson(QJsonDocument::Compact);
    data.replace('<', "\\u003c"); // Prevents the data from closing the script element.
    QByteArray page = part("html");
    page.replace("/*style*/", ":root{" + variables(lightTheme()) + "}\n[data-theme=dark]{" +
                                  variables(darkTheme()) + "}\n" + part("css"));
    page.replace("/*script*/", part("js"));
    page.replace("/*recording*/", data);
    return page;
}

} // namespace viv
