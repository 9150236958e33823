// Draws one panel of the classroom's diagram for a test. If VIV_PICTURES names a directory, each frame is
// saved there.
#pragma once

#include "tests/ui/classroom/views/simulated_classroom.h"

#include "lesson/reader.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/frame_painter.h"
#include "ui/lessons/models/lesson_playback.h"
#include "ui/slides/models/slide.h"

#include <QDir>
#include <QImage>
#include <QPainter>
#include <QSet>

#include <algorithm>
#include <chrono>

namespace viv::test {

using PanelRole = FrameItem::Role;
using DrawPanel = void (*)(Canvas&, const DiagramInput&, const QRectF&);

inline constexpr QSizeF kProjectorPanel(620, 490), kNarrowPanel(450, 464);

// One panel, drawn by itself. The constructor checks the rules that apply to every frame.
class DrawnPanel {
  public:
    DrawnPanel(DrawPanel draw, const DiagramInput& input, QSizeF size) {
        Canvas canvas(size + QSizeF(16, 16));
        const QRectF area(QPointF(8, 8), size);
        draw(canvas, input, area);
        frame = canvas.releaseFrame();
        save();
        checkItems(area.adjusted(-0.5, -0.5, 0.5, 0.5));
        checkTexts();
    }

    const FrameItem* find(const std::string& key) const {
        const auto found = std::ranges::find(frame.items, QString::fromStdString(key), &FrameItem::key);
        return found == frame.items.end() ? nullptr : &*found;
    }
    FrameItem item(const std::string& key) const {
        EXPECT_NE(find(key), nullptr) << key;
        return find(key) != nullptr ? *find(key) : FrameItem{.shapes = {Shape()}};
    }
    // Returns the texts of an item, separated by "|".
    static std::string textOf(const FrameItem& of) {
        QStringList texts;
        for (const Shape& shape : of.shapes)
            if (shape.kind == Shape::Kind::Text) texts += shape.text;
        return texts.join(u'|').toStdString();
    }
    std::string textOf(const std::string& key) const { return textOf(item(key)); }
    bool shows(const std::string& text) const {
        return std::ranges::any_of(
            frame.items, [&](const FrameItem& each) { return textOf(each).find(text) != std::string::npos; });
    }
    // Returns the first word of each message's label, from top to bottom.
    std::string messages() const {
        QStringList names;
        for (const FrameItem& each : frame.items)
            if (each.role == PanelRole::Message)
                names += QString::fromStdString(textOf(each)).section(u' ', 0, 0);
        return names.join(u' ').toStdString();
    }

    Frame frame;

  private:
    static bool overlap(const QRectF& one, const QRectF& other) {
        return one.adjusted(0.1, 0.1, -0.1, -0.1).intersects(other);
    }

    void checkItems(const QRectF& area) const {
        QSet<QString> keys;
        std::vector<const FrameItem*> solid;
        for (const FrameItem& each : frame.items) {
            EXPECT_TRUE(area.contains(each.bounds.topLeft()) && area.contains(each.bounds.bottomRight()))
                << each.key.toStdString() << textOf(each);
            EXPECT_FALSE(!each.key.isEmpty() && keys.contains(each.key)) << each.key.toStdString();
            keys.insert(each.key);
            if (each.role == PanelRole::Background || each.role == PanelRole::Link) continue;
            for (const FrameItem* const other : solid)
                EXPECT_FALSE(overlap(each.bounds, other->bounds))
                    << textOf(each) << " and " << textOf(*other);
            solid.push_back(&each);
        }
    }
    void checkTexts() const {
        for (const FrameItem& each : frame.items) {
            std::vector<QRectF> texts;
            for (const Shape& shape : each.shapes) {
                if (shape.kind != Shape::Kind::Text) continue;
                EXPECT_GE(shape.style.size, kSmallestText);
                const Shape& box = each.shapes.front();
                const bool boxed = box.kind == Shape::Kind::Box && each.role != PanelRole::Label;
                EXPECT_TRUE(!boxed || box.box.contains(shape.box)) << textOf(each);
                for (const QRectF& other : texts)
                    EXPECT_FALSE(overlap(shape.box, other)) << textOf(each);
                texts.push_back(shape.box);
            }
        }
    }
    void save() const {
        static int count = 0;
        const QString directory = qEnvironmentVariable("VIV_PICTURES");
        if (directory.isEmpty()) return;
        QImage image(frame.size.toSize(), QImage::Format_RGB32);
        QPainter painter(&image);
        paintFrame(painter, frame, ++count % 3 == 0 ? darkTheme() : lightTheme());
        const char* const test = testing::UnitTest::GetInstance()->current_test_info()->name();
        image.save(QDir(directory).filePath(
            QStringLiteral("panel-%1-%2.png").arg(count, 3, 10, QChar(u'0')).arg(QLatin1String(test))));
    }
};

// Runs a lesson on simulated servers, and stops at the end of a step.
class PanelLesson {
  public:
    PanelLesson(int servers, int observers, const std::string& steps)
        : simulation_(servers, observers, ClassroomEnsemble::TimeSource::External),
          play_(lessonOf(servers, observers, steps), simulation_.ensemble, simulation_.opened) {}

    DiagramInput endOf(std::size_t step) {
        const auto wait = [this] { return QTest::qWaitFor([this] { return !play_.isBusy(); }, kPatienceMs); };
        for (int press = 0; press < 20 && wait() && !(play_.step() == step && play_.isOver()); ++press)
            play_.goForward();
        EXPECT_TRUE(play_.step() == step && play_.isOver());
        simulation_.settle();
        EXPECT_TRUE(play_.problem().empty());
        return diagramInputOf(simulation_.ensemble, &play_);
    }

  private:
    static zk::lesson::Lesson lessonOf(int servers, int observers, const std::string& steps) {
        const auto read = zk::lesson::read("title: T\nservers: " + std::to_string(servers) + "\nobservers: " +
                                           std::to_string(observers) + "\nsteps:\n" + steps);
        EXPECT_TRUE(read.faults.empty());
        return read.lesson;
    }

    SimulatedClassroom simulation_;
    LessonPlayback play_;
};

// A recording whose events the test writes, one millisecond apart. The last server leads in epoch 1.
class PanelRecording {
  public:
    explicit PanelRecording(int servers, bool polled = false) {
        std::vector<zk::ensemble::ServerView> views(std::size_t(servers), zk::ensemble::ServerView{});
        Sid sid = 0;
        for (zk::ensemble::ServerView& view : views) {
            view.sid = ++sid;
            view.state = sid == servers ? zk::trace::ServerState::Leading : zk::trace::ServerState::Following;
            view.serving = true;
            view.epoch = 1;
            view.inferred = polled;
        }
        recording.begin(views, {});
    }
    void add(Sid server, zk::trace::What what) {
        now += std::chrono::milliseconds(1);
        recording.recordEvents({{now, {}, server, std::move(what)}});
    }
    void send(Sid from, Sid to, zk::jute::PacketType type, zk::Zxid zxid) {
        add(from, zk::trace::PacketSent{to, type, zxid});
        add(to, zk::trace::PacketReceived{from, type, zxid});
    }
    DiagramInput input() const { return {.recording = recording, .moment = now}; }

    Recording recording;
    Instant now{};
};

} // namespace viv::test
