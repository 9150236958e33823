// Checks every frame of every lesson, and free play, as a projector shows them. If VIV_PICTURES names
// a directory, the frames at 1280×720 are saved in it. VIV_LESSON selects the lessons whose name contains it.
#include "tests/ui/classroom/views/classroom_fixture.h"
#include "tests/ui/slides/views/painted_texts.h"
#include "tests/ui/support/contrast.h"

#include "lesson/shipped.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/replay/models/protocol_text.h"

#include <QLabel>
#include <QRegularExpression>
#include <QTranslator>

namespace viv::test {
namespace {

using Role = FrameItem::Role;

QString layoutTextOf(const FrameItem& item) {
    QStringList texts;
    for (const Shape& shape : item.shapes)
        if (shape.kind == Shape::Kind::Text) texts += shape.text;
    return texts.join(u' ');
}

QString layoutTextOf(const Frame& frame, const QString& key) {
    const auto item = std::ranges::find(frame.items, key, &FrameItem::key);
    return item == frame.items.end() ? QString() : layoutTextOf(*item);
}

// Describes the items that cover one another, and the texts that are elided or leave their box.
QStringList layoutCollisions(const Frame& frame) {
    QStringList faults;
    std::vector<const FrameItem*> solid;
    for (const FrameItem& item : frame.items) {
        if (item.shapes.empty() || item.role == Role::Background || item.role == Role::Link) continue;

        const QString name = item.key + u' ' + layoutTextOf(item);
        for (const FrameItem* other : solid)
            if (coverEachOther(item.bounds, other->bounds))
                faults += QStringLiteral("overlap: %1 | %2 %3").arg(name, other->key, layoutTextOf(*other));
        solid.push_back(&item);

        if (!QRectF({}, frame.size).adjusted(-1, -1, 1, 1).contains(item.bounds))
            faults += QStringLiteral("clipped: %1").arg(name);

        const Shape& first = item.shapes.front();
        const bool boxed =
            first.kind == Shape::Kind::Box && item.role != Role::Label && item.role != Role::Server;
        for (const Shape& shape : item.shapes) {
            if (shape.text.size() > 1 && shape.text.contains(u'…') && !shape.text.startsWith(u"… "))
                faults += QStringLiteral("elided: %1").arg(shape.text);
            if (boxed && shape.kind == Shape::Kind::Text &&
                !first.box.adjusted(-1, -2, 1, 2).contains(shape.box))
                faults += QStringLiteral("outside its box: %1").arg(shape.text);
        }
    }
    return faults;
}

// Describes the texts of a slide that are smaller than 22 pixels per 720 lines, or whose contrast with the
// shape behind them is below 4.5:1 in any theme.
QStringList faintTexts(const Frame& frame) {
    QStringList faults;
    std::vector<const Shape*> filled;
    for (const FrameItem& item : frame.items)
        for (const Shape& shape : item.shapes) {
            if (shape.fill.hue != Hue::None) filled.push_back(&shape);
            if (shape.kind != Shape::Kind::Text) continue;

            if (shape.style.size * 720 / frame.size.height() < leastTextSize(shape.text))
                faults += QStringLiteral("too small: %1").arg(shape.text);

            Tint ground{Hue::Ground};
            for (const Shape* each : filled)
                if (each->box.contains(shape.box.center()) ||
                    each->points.containsPoint(shape.box.center(), Qt::OddEvenFill))
                    ground = each->fill;
            for (const Theme* theme : themes())
                if (contrast(colourOf(shape.style.tint, *theme), colourOf(ground, *theme)) < 4.5)
                    faults += QStringLiteral("low contrast (%1): %2").arg(theme->name, shape.text);
        }
    return faults;
}

// Describes how a caption that summarises the scene contradicts the tally.
QStringList summaryConflicts(const Frame& frame, const ElectionScene& scene) {
    const auto card = std::ranges::find(frame.items, QStringLiteral("caption"), &FrameItem::key);
    const ProtocolText::Tally tally = ProtocolText::talliesOf(scene).front();
    const bool led = tally.elected && scene.isMajority(tally.votes);
    if (led != layoutTextOf(*card).startsWith(
                   ProtocolText::tr("Leader: server %1").arg(nameOf(scene, tally.candidate))))
        return {QStringLiteral("the card and the tally disagree about the leader")};
    const bool deposed = std::ranges::any_of(
        scene.servers, [&](const auto& each) { return ProtocolText::lacksQuorum(scene, each.first); });
    const QString support =
        ProtocolText::tr("A quorum supports server %1.").arg(nameOf(scene, tally.candidate));
    if (led && !deposed && !card->explanation.contains(support))
        return {QStringLiteral("the card does not name the server that the quorum supports")};
    return {};
}

// Describes the things that the caption names and the diagram does not show.
QStringList invisibleReferences(const Frame& frame, const QString& caption) {
    static const QStringList kAround = QStringLiteral("caption ask why").split(u' ');
    static const QRegularExpression kShownAsText(QStringLiteral(
        u"(?<![\\w/])(?:/[\\w-]+)*/([\\w-]+)|(\\d+·\\d+)|\\b(Node[A-Z]\\w+|LOOKING|LEADING|FOLLOWING|"
        "OBSERVING|FOLLOWERINFO|OBSERVERINFO|LEADERINFO|ACKEPOCH|DIFF|TRUNC|SNAP|NEWLEADER|"
        "UPTODATE|REQUEST|PROPOSAL|ACK|COMMIT|INFORM)\\b"));
    static const QRegularExpression kServer(QStringLiteral(u"(?:[Ss]ervers?|服务器) (\\d+)"));
    static const QRegularExpression kClient(QStringLiteral(u"(?:[Cc]lients?|客户端) ([A-Z])\\b"));

    QString shown;
    std::set<ServerKey> servers;
    for (const FrameItem& item : frame.items) {
        if (kAround.contains(item.key)) continue;
        shown += layoutTextOf(item) + u'\n';
        if (item.server && item.role != Role::Link) servers.insert(*item.server);
    }
    const auto hasWord = [&](const QString& word) {
        return shown.contains(QRegularExpression(QStringLiteral("\\b%1\\b").arg(word)));
    };

    QStringList faults;
    for (const QRegularExpressionMatch& match : kShownAsText.globalMatch(caption))
        if (!shown.contains(match.captured(match.lastCapturedIndex())))
            faults += QStringLiteral("not visible: %1").arg(match.captured());
    for (const QRegularExpressionMatch& match : kServer.globalMatch(caption))
        if (!servers.contains(match.captured(1).toInt()) &&
            !shown.contains(match.captured(), Qt::CaseInsensitive))
            faults += QStringLiteral("not visible: %1").arg(match.captured());
    for (const QRegularExpressionMatch& match : kClient.globalMatch(caption))
        if (!hasWord(match.captured(1))) faults += QStringLiteral("not visible: %1").arg(match.captured());
    return faults;
}

// Describes the servers whose own zxid or epoch, or whose reason for a changed vote, is not shown.
QStringList missingServerFacts(const Frame& frame, const ElectionScene& scene, View view) {
    QStringList faults;
    if (view != View::Votes && view != View::Logs) return faults;

    for (const auto& [key, server] : scene.servers) {
        const QString sid = nameOf(scene, key);
        const QString row = layoutTextOf(
            frame, (view == View::Votes ? QStringLiteral("vote:%1") : QStringLiteral("log:%1")).arg(sid));
        const QString all =
            row + u' ' + layoutTextOf(frame, QStringLiteral("entry:%1:%2").arg(sid).arg(server.zxid->value));

        const bool hasZxid =
            view == View::Votes || server.zxid->counter() > 0; // A log has only transactions.
        if (hasZxid &&
            !all.contains(QStringLiteral(u"%1·%2").arg(server.zxid->epoch()).arg(server.zxid->counter())))
            faults += QStringLiteral("no zxid of server %1").arg(sid);

        QStringList words = row.split(u' ');
        words.removeOne(sid);
        if (!words.contains(QString::number(server.epoch)))
            faults += QStringLiteral("no epoch of server %1").arg(sid);

        if (view == View::Votes && server.state == zk::trace::ServerState::Looking &&
            !row.contains(ProtocolText::reasonOf(server).brief))
            faults += QStringLiteral("no reason for the vote of server %1").arg(sid);
    }
    return faults;
}

struct LayoutScreen {
    const char* language;
    int width, height;
};

class SlideLayout : public ClassroomFixture, public testing::WithParamInterface<LayoutScreen> {
  protected:
    void SetUp() override {
        if (std::string_view(GetParam().language) == "zh") {
            ASSERT_TRUE(chinese.load(QStringLiteral(VIV_CHINESE_CATALOGUE)));
            QCoreApplication::installTranslator(&chinese);
        }
        present({GetParam().width, GetParam().height});
        classroom->ensemble()->playback().pause();
    }

    void checkFrame(const QString& name) {
        view.refresh();
        const Frame frame = view.frame();
        const DiagramInput input = diagramInputOf(*classroom->ensemble(), classroom->lesson());
        QStringList faults =
            unreadableTexts(view) + layoutCollisions(frame) + faintTexts(frame) +
            invisibleReferences(frame, input.lesson && !input.lesson->question ? input.caption : QString()) +
            missingServerFacts(frame, input.scene(), view.view());
        if (!input.lesson && input.step == nullptr) faults += summaryConflicts(frame, input.scene());
        if (input.hasQuestion() && view.view() != View::Overview &&
            layoutTextOf(frame, QStringLiteral("caption")).isEmpty())
            faults += QStringLiteral("the question replaces the caption");
        if (!faults.empty()) ADD_FAILURE() << name.toStdString() << ": " << faults.join(u"; ").toStdString();
        const QString folder = qEnvironmentVariable("VIV_PICTURES");
        if (folder.isEmpty() || GetParam().height != 720) return;
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const QString file = QStringLiteral("%1-%2.png").arg(QLatin1String(GetParam().language), name);
        EXPECT_TRUE(classroom->grab().save(QDir(folder).filePath(file)));
    }

    // Checks the frame at each event of the step's animation, without painting it.
    void checkAnimation(const QString& name) {
        DiagramInput input = diagramInputOf(*classroom->ensemble(), &lesson());
        input.clean = false;
        std::set<Instant> moments{input.since};
        for (const zk::trace::Event& event : input.recording.events())
            if (input.since < event.at && event.at < input.moment) moments.insert(event.at);
        QStringList faults;
        for (const Instant moment : moments) {
            input.moment = moment;
            input.clients =
                zk::lesson::clientsAt(lesson().lesson(), lesson().played(), lesson().step(), moment);
            faults += faintTexts(layOutSlide({}, input, projectedSize({}, input, view.size())));
        }
        faults.removeDuplicates();
        EXPECT_EQ(faults.join(u"; ").toStdString(), "")
            << name.toStdString() << ", step " << lesson().step() + 1;
    }

    void checkLesson(const QString& name) {
        std::vector<FrameItem> picture;
        for (bool first = true, finished = false; !finished; first = false) {
            if (!first) lesson().goForward();
            ASSERT_TRUE(wait([this] { return isReady(); }));
            if (!lesson().isOver()) continue;
            ASSERT_EQ(lesson().problem().english(), "") << name.toStdString();

            const bool asks = lesson().showsQuestion();
            const char* const stop = !asks ? "" : lesson().answered().revealed ? "r" : "q";
            checkFrame(QStringLiteral("%1-%2%3").arg(name).arg(lesson().step() + 1).arg(QLatin1String(stop)));
            if (!asks && GetParam().height == 720) checkAnimation(name);

            std::vector<FrameItem> items = view.frame().items;
            std::erase_if(items, [](const FrameItem& item) { return item.key == QLatin1String("caption"); });
            if (!asks) {
                EXPECT_FALSE(std::exchange(picture, items) == items)
                    << name.toStdString() << ": step " << lesson().step() + 1 << " has the previous picture";
            }
            finished = lesson().isFinished();
        }
    }

    // Pauses at doubling intervals, from the first votes until the ensemble is idle.
    void checkFreePlay(const QString& name) {
        Playback& playback = classroom->ensemble()->playback();
        const Instant start = playback.moment();
        for (const int micros :
             {300, 600, 1200, 2400, 5000, 100'000, 202'000, 204'000, 208'000, 1'000'000, 15'000'000}) {
            const Instant moment = start + std::chrono::microseconds(micros);
            ASSERT_TRUE(wait([&] {
                playback.pause();
                playback.seek(moment);
                return playback.moment() == moment;
            }));
            for (const View each : {View::Votes, View::Logs, View::Timeline}) {
                view.setView(each);
                checkFrame(QStringLiteral("%1-%2us-view%3").arg(name).arg(micros).arg(int(each)));
            }
        }
    }

    QTranslator chinese;
};

TEST_P(SlideLayout, OfEveryStopOfEveryLesson) {
    int number = 0;
    for (const zk::lesson::Shipped& shipped : zk::lesson::shipped()) {
        const QString name = QString::fromStdString(std::string(shipped.name));
        ++number;
        if (!name.contains(qEnvironmentVariable("VIV_LESSON"))) continue;
        teach(std::string(shipped.text));
        checkLesson(QStringLiteral("%1-%2").arg(number, 2, 10, QLatin1Char('0')).arg(name));
    }
}

TEST_P(SlideLayout, OfFreePlay) {
    for (const int servers : {3, 5, 7, 9}) {
        const QPointer<ClassroomEnsemble> before = classroom->ensemble();
        model.setSize(servers, 0);
        ASSERT_TRUE(wait([&] {
            return before != classroom->ensemble() && classroom->ensemble() != nullptr &&
                   classroom->ensemble()->scene().voters() == servers;
        }));
        checkFreePlay(QStringLiteral("free%1").arg(servers));
        ClassroomEnsemble::Links between;
        for (Sid low = 1; low <= servers / 2 + 1; ++low)
            for (Sid high = servers / 2 + 2; high <= servers; ++high)
                between.emplace_back(low, high);
        classroom->ensemble()->setLinks(between, true);
        ASSERT_TRUE(
            wait([&] { return classroom->ensemble()->recording().links().size() == 2 * between.size(); }));
        checkFreePlay(QStringLiteral("free%1-split").arg(servers));
    }
}

INSTANTIATE_TEST_SUITE_P(Screens, SlideLayout,
                         testing::Values(LayoutScreen{"en", 1280, 720}, LayoutScreen{"zh", 1280, 720},
                                         LayoutScreen{"en", 1366, 768}, LayoutScreen{"zh", 1366, 768},
                                         LayoutScreen{"en", 1920, 1080}, LayoutScreen{"zh", 1920, 1080}),
                         [](const auto& test) {
                             return test.param.language + std::to_string(test.param.height);
                         });

TEST(LayoutChecks, ReportEachKindOfFault) {
    Canvas canvas({1280, 720});
    canvas.begin(Role::Message, QStringLiteral("one"));
    canvas.tag(QStringLiteral("TRUNC"), Hue::Crashed, {100, 100});
    canvas.begin(Role::Entry, QStringLiteral("two"));
    canvas.box({110, 90, 40, 40}, {Hue::Raised});
    canvas.text(QStringLiteral(u"/a-long-na…"), {.tint = {Hue::Line}}, {112, 110});
    const std::string found =
        (layoutCollisions(canvas.frame()) + faintTexts(canvas.frame())).join(u'\n').toStdString();
    for (const char* fault : {"overlap", "elided", "outside its box", "too small", "low contrast"})
        EXPECT_NE(found.find(fault), std::string::npos) << fault;
    EXPECT_EQ(invisibleReferences(canvas.frame(),
                                  QStringLiteral(u"Server 2 sends TRUNC 1·2, and client B loses /half."))
                  .size(),
              4);

    QWidget screen;
    screen.resize(1280, 720);
    for (const int left : {1200, 1210})
        (new QLabel(QStringLiteral("A small label that is too long"), &screen))
            ->setGeometry(left, 0, 400, 30);
    const std::string painted = unreadableTexts(screen).join(u'\n').toStdString();
    for (const char* fault : {"too small", "clipped", "overlap"})
        EXPECT_NE(painted.find(fault), std::string::npos) << fault;
}

} // namespace
} // namespace viv::test
