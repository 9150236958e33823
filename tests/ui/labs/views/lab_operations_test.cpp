// Performs random operations on real labs, through viv and through the console's models. After each step,
// every lab must have exactly its own data and settings, and both interfaces must report its true state.
#include "base/error_message.h"
#include "tests/seeds.h"
#include "tests/ui/support/patience.h"

#include "base/rng.h"
#include "lab/saved_labs.h"
#include "local/ask_and_wait.h"
#include "local/lab.h"
#include "net/dialer.h"
#include "ui/labs/models/open_lab.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

namespace viv::test {
namespace {

// The expected state of a lab, and the objects that operate it.
struct ExpectedLab {
    std::string name;
    bool tls = false;
    std::set<std::string> znodes = {};
    zk::ensemble::LabSettings settings = {};
    std::vector<zk::Sid> servers = {};
    std::uint16_t firstPort = 0; // It is 0 if the first server has been removed since the ports were set.
    std::shared_ptr<QProcess> process = {}; // It is set while viv runs the lab.
    std::shared_ptr<OpenLab> inConsole = {};

    bool runs() const { return process || (inConsole && inConsole->isHostedHere()); }
};

class RandomLabUser {
  public:
    explicit RandomLabUser(std::uint64_t seed) : rng_(seed) {
        stage_->keepLabsIn(home_);
        create("plain", false);
        create("secured", true);
    }
    ~RandomLabUser() {
        for (ExpectedLab& lab : labs_) {
            closeInConsole(lab);
            if (lab.process) killProcess(lab);
        }
    }

    void step() {
        ExpectedLab& lab = labs_[rng_.below(labs_.size())];
        const bool byConsole = rng_.chance(0.5);
        if (byConsole && lab.process && !lab.inConsole) return openInConsole(lab);
        if (lab.runs())
            changeRunning(lab, byConsole);
        else
            changeStopped(lab, byConsole);
    }
    void verify() {
        SCOPED_TRACE(history_);
        // A child holds copies of this process's sockets until it executes viv, so no server may be starting.
        for (const ExpectedLab& lab : labs_) {
            if (!lab.runs() || lab.process) continue;
            ASSERT_TRUE(eventually([&] {
                return std::ranges::all_of(lab.inConsole->servers().servers(),
                                           &zk::ensemble::ServerView::serving);
            })) << viv({"status", "--lab", lab.name}).toStdString();
        }

        const QJsonArray listed = QJsonDocument::fromJson(viv({"list", "--json"})).array();
        ASSERT_EQ(std::size_t(listed.size()), labs_.size());
        for (ExpectedLab& lab : labs_) {
            SCOPED_TRACE(lab.name);
            const auto row = std::find_if(listed.begin(), listed.end(), [&](const QJsonValue& each) {
                return each[u"name"].toString().toStdString() == lab.name;
            });
            ASSERT_NE(row, listed.end());

            EXPECT_EQ(row->toObject()[u"process"].toInt() != 0, lab.runs());
            EXPECT_EQ(row->toObject()[u"tls"].toBool(), lab.tls);
            ASSERT_EQ(std::size_t(row->toObject()[u"servers"].toInt()), lab.servers.size())
                << row->toObject()[u"problem"].toString().toStdString();
            if (lab.firstPort != 0) {
                EXPECT_EQ(row->toObject()[u"clientPorts"].toArray()[0].toInt(), lab.firstPort);
            }
            verifyLab(lab);
        }
    }

  private:
    using Words = std::vector<std::string>;
    using Verb = zk::ensemble::Verb;
    static constexpr std::size_t kMaxLabs = 4, kMostServers = 4;

    static bool eventually(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    void note(const ExpectedLab& lab, const std::string& operation) {
        history_ += "\n" + lab.name + ": " + operation;
    }
    std::string directoryOf(const std::string& name) const { return home_ + "/labs/" + name; }
    std::string newName() { return "n" + std::to_string(++counter_); }
    // These ports are below those that labs and other tests choose at random.
    std::uint16_t newPorts() {
        const auto from = std::uint16_t(4000 + (QCoreApplication::applicationPid() + ++counter_) % 290 * 10);
        return *usedPorts_.insert(zk::lab::findFreePortRange(zk::net::portIsFree, from, 10, usedPorts_))
                    .first;
    }

    std::shared_ptr<QProcess> startViv(const Words& words) const {
        auto process = std::make_shared<QProcess>();
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("XDG_DATA_HOME"), folder_.path());
        process->setProcessEnvironment(environment);
        QStringList arguments{QStringLiteral("ensemble")};
        for (const std::string& word : words)
            arguments += QString::fromStdString(word);
        process->start(QStringLiteral(VIV_COMMAND), arguments);
        return process;
    }
    QByteArray viv(const Words& words) const {
        const auto process = startViv(words);
        EXPECT_TRUE(process->waitForFinished(2 * kPatienceMs) && process->exitCode() == 0)
            << words.front() << ": " << process->readAllStandardError().toStdString() << history_;
        return process->readAllStandardOutput();
    }
    void viv(const ExpectedLab& lab, Words words) {
        note(lab, "viv " + words.front() + (words.size() > 1 ? " " + words.back() : ""));
        words.insert(words.end(), {"--lab", lab.name});
        viv(words);
    }
    void onStage(const ExpectedLab& lab, const char* operation,
                 const std::function<void(zk::ensemble::Stage::Done)>& request) {
        note(lab, std::string("console ") + operation);
        EXPECT_EQ(zk::errorMessage(zk::local::askAndWait(request)).english(), "") << history_;
    }
    void actInConsole(ExpectedLab& lab, Verb verb, std::int64_t operand) {
        note(lab, std::string("console ") + zk::ensemble::findLabCommand(verb)->name);
        const auto worked = std::make_shared<std::optional<bool>>();
        lab.inConsole->ensemble()->act(verb, operand, [worked](bool result) { *worked = result; });
        EXPECT_TRUE(eventually([&] { return worked->has_value(); }) && **worked) << history_;
    }

    void create(const std::string& name, bool tls) {
        ExpectedLab& lab = labs_.emplace_back(ExpectedLab{name, tls});
        lab.firstPort = newPorts();
        lab.servers = rng_.chance(0.5) ? std::vector<zk::Sid>{1} : std::vector<zk::Sid>{1, 2, 3};
        Words options{"--servers", std::to_string(lab.servers.size()), "--client-port",
                      std::to_string(lab.firstPort)};
        options.insert(options.end(), {"--quorum-port", "0", "--election-port", "0"});
        if (tls) options.emplace_back("--tls");
        startProcess(lab, options);
    }
    void startProcess(ExpectedLab& lab, Words options = {}) {
        note(lab, "viv up");
        options.insert(options.begin(), {"up", "--json", "--lab", lab.name});
        lab.process = startViv(options);
        EXPECT_TRUE(lab.process->waitForReadyRead(kPatienceMs))
            << lab.process->readAllStandardError().toStdString();
    }
    void killProcess(ExpectedLab& lab) {
        note(lab, "kill -9");
        lab.process->kill();
        std::exchange(lab.process, nullptr)->waitForFinished(kPatienceMs);
    }
    void openInConsole(ExpectedLab& lab) {
        note(lab, "console open");
        lab.inConsole = std::make_shared<OpenLab>(*stage_, OpenLab::existingAt(lab.name));
        lab.inConsole->open();
        ASSERT_TRUE(eventually([&] { return lab.inConsole->ensemble() != nullptr; })) << history_;
    }
    void closeInConsole(ExpectedLab& lab) {
        if (!lab.inConsole) return;
        note(lab, "console close");
        const auto isClosed = std::make_shared<bool>();
        lab.inConsole->close([isClosed] { *isClosed = true; });
        EXPECT_TRUE(eventually([&] { return *isClosed; }));
        lab.inConsole.reset();
    }

    void changeSettings(ExpectedLab& lab, bool byConsole) {
        const std::string key = rng_.chance(0.5) ? "maxClientCnxns" : "maxSessionTimeout";
        const std::string value = rng_.chance(0.25) ? "" : std::to_string(50000 + ++counter_);
        if (value.empty())
            lab.settings.erase(key);
        else
            lab.settings[key] = value;
        if (!byConsole) return viv(lab, {"settings", "--set", key + "=" + value});
        note(lab, "console set " + key + "=" + value);
        const auto problem = std::make_shared<std::optional<QString>>();
        zk::ensemble::LabChange change;
        change.settings[key] = value;
        lab.inConsole->ensemble()->configure(change, [problem](const QString& text) { *problem = text; });
        ASSERT_TRUE(eventually([&] { return problem->has_value(); })) << history_;
        EXPECT_EQ((*problem)->toStdString(), "") << history_;
    }
    void movePorts(ExpectedLab& lab, bool byConsole) {
        lab.firstPort = newPorts();
        if (byConsole)
            actInConsole(lab, Verb::MovePorts, lab.firstPort);
        else
            viv(lab, {"move-ports", std::to_string(lab.firstPort)});
    }
    void resize(ExpectedLab& lab, bool byConsole) {
        if (lab.servers.size() == 1 || (lab.servers.size() < kMostServers && rng_.chance(0.5))) {
            lab.servers.push_back(lab.servers.back() + 1);
            return byConsole ? actInConsole(lab, Verb::AddServer, 0) : viv(lab, {"add-server"});
        }
        const zk::Sid sid = lab.servers[rng_.below(lab.servers.size())];
        if (sid == lab.servers.front()) lab.firstPort = 0;
        std::erase(lab.servers, sid);
        if (byConsole)
            actInConsole(lab, Verb::RemoveServer, sid);
        else
            viv(lab, {"remove-server", std::to_string(sid)});
    }

    void changeRunning(ExpectedLab& lab, bool byConsole) {
        switch (rng_.below(6)) {
        case 0: return changeSettings(lab, byConsole);
        case 1: return movePorts(lab, byConsole);
        case 2: return resize(lab, byConsole);
        case 3: return closeInConsole(lab);
        case 4:
            if (lab.process) return killProcess(lab);
            return closeInConsole(lab);
        default:
            if (!lab.process) return closeInConsole(lab);
            viv(lab, {"down"});
            EXPECT_TRUE(std::exchange(lab.process, nullptr)->waitForFinished(kPatienceMs));
        }
    }
    void changeStopped(ExpectedLab& lab, bool byConsole) {
        switch (rng_.below(9)) {
        case 0: return changeSettings(lab, false);
        case 1: return movePorts(lab, false);
        case 2: return rename(lab, byConsole);
        case 3:
            lab.znodes.clear();
            return onStage(lab, "wipe", [&](auto done) { stage_->wipeLab(lab.name, done); });
        case 4:
        case 5:
            if (labs_.size() < kMaxLabs) return copy(lab, byConsole);
            return rename(lab, byConsole);
        default:
            if (!byConsole) return startProcess(lab);
            if (!lab.inConsole) return openInConsole(lab);
            note(lab, "console start all");
            lab.inConsole->ensemble()->actOnAll(Verb::Start);
            EXPECT_TRUE(eventually([&] { return lab.runs(); })) << history_;
        }
    }
    void rename(ExpectedLab& lab, bool byConsole) {
        closeInConsole(lab);
        const std::string former = std::exchange(lab.name, newName());
        note(lab, "was " + former);
        if (byConsole)
            return onStage(lab, "rename", [&](auto done) { stage_->renameLab(former, lab.name, done); });
        std::filesystem::rename(directoryOf(former), directoryOf(lab.name));
    }
    void copy(const ExpectedLab& original, bool byConsole) {
        ExpectedLab lab{newName(), original.tls, original.znodes, original.settings, original.servers};
        note(lab, "is a copy of " + original.name);
        if (byConsole) {
            OpenLab::Options options;
            options.name = lab.name;
            options.clientPort = lab.firstPort = newPorts();
            onStage(lab, "clone", [&](auto done) { stage_->cloneLab(original.name, options, done); });
        } else {
            std::filesystem::copy(directoryOf(original.name), directoryOf(lab.name),
                                  std::filesystem::copy_options::recursive);
            movePorts(lab, false);
        }
        labs_.push_back(std::move(lab));
    }

    void verifyLab(ExpectedLab& lab) {
        const QJsonObject client =
            QJsonDocument::fromJson(viv({"client-settings", "--json", "--lab", lab.name})).object();
        zk::ensemble::LabSettings settings;
        for (const auto each :
             QJsonDocument::fromJson(viv({"settings", "--json", "--lab", lab.name}))[u"settings"].toArray())
            settings[each.toObject()[u"key"].toString().toStdString()] =
                each.toObject()[u"value"].toString().toStdString();
        EXPECT_EQ(settings, lab.settings);

        if (lab.runs())
            verifyRunning(lab, client);
        else
            verifyStopped(lab);

        if (!lab.inConsole) return;
        OpenLab& shown = *lab.inConsole;
        EXPECT_TRUE(eventually([&] {
            return shown.quorumStatus().state() ==
                       (lab.runs() ? QuorumStatus::State::Serving : QuorumStatus::State::Stopped) &&
                   shown.isUnhosted() != lab.runs() &&
                   shown.ensemble()->view().setup.settings == lab.settings &&
                   shown.connectString() == client[u"connectString"].toString() &&
                   std::ranges::equal(shown.servers().servers(), lab.servers, {},
                                      &zk::ensemble::ServerView::sid);
        })) << "The console shows: "
            << shown.quorumStatus().summary().toStdString();
    }
    void verifyStopped(const ExpectedLab& lab) const {
        const auto contents = zk::lab::SavedLabs(zk::net::portIsFree, home_).read(lab.name);
        ASSERT_TRUE(contents) << contents.error().message();
        std::set<std::string> found;
        for (const auto& subtree : contents->first)
            found.insert(subtree.path.substr(1));
        EXPECT_EQ(found, lab.znodes);
    }
    // Reads from every server with the printed settings. The last session then writes a znode that no other
    // lab has.
    void verifyRunning(ExpectedLab& lab, const QJsonObject& client) {
        const auto attached = zk::local::attachLab(directoryOf(lab.name));
        ASSERT_TRUE(attached) << attached.error().message();
        ASSERT_TRUE(eventually([&] {
            return std::ranges::all_of((*attached)->view().servers, &zk::ensemble::ServerView::serving);
        })) << viv({"status", "--lab", lab.name}).toStdString();

        for (const zk::Sid sid : lab.servers) {
            std::promise<std::optional<zk::admin::NodeStatus>> status;
            (*attached)->status(sid, [&](auto result) { status.set_value(std::move(result)); });
            const auto lines = status.get_future().get().value_or(zk::admin::NodeStatus()).configuration;
            zk::ensemble::LabSettings used(lines.begin(), lines.end()), expected = lab.settings;
            expected.insert({{"maxClientCnxns", "60"}, {"maxSessionTimeout", "40000"}});
            for (const auto& [key, value] : expected)
                EXPECT_EQ(used[key], value) << key << " of server " << sid;
        }

        zk::client::Options options;
        if (lab.tls) {
            options.tls.emplace().trustStore.location = client[u"trustStore"].toString().toStdString();
            options.tls->keyStore.location = client[u"keyStore"].toString().toStdString();
            EXPECT_TRUE(options.tls->keyStore.location.starts_with(directoryOf(lab.name) + "/"));
        }

        const auto connect =
            zk::client::parseConnectString(client[u"connectString"].toString().toStdString());
        ASSERT_TRUE(connect && connect->servers.size() == lab.servers.size());
        for (const zk::client::Address& address : connect->servers) {
            options.connect.servers = {address};
            zk::net::BlockingSession session(options);
            ASSERT_TRUE(session.ask<void>([](auto& peer, auto done) { peer.sync("/", done); }, kPatience));
            const auto children = session.ask<zk::client::Children>(
                [](auto& peer, auto done) { peer.getChildren("/", nullptr, done); }, kPatience);
            ASSERT_TRUE(children) << children.error().message();

            std::set<std::string> found(children->names.begin(), children->names.end());
            found.erase("zookeeper");
            EXPECT_EQ(found, lab.znodes) << "on port " << address.port;
            if (&address == &connect->servers.back()) write(lab, session);
        }
    }
    void write(ExpectedLab& lab, zk::net::BlockingSession& session) {
        if (lab.znodes.size() >= 50) return; // SavedLabs::read() lists a limited number.
        const std::string name = *lab.znodes.insert(newName()).first;
        EXPECT_TRUE(session.ask<zk::client::Created>(
            [&](auto& peer, auto done) {
                peer.create("/" + name, std::string(), zk::jute::openAcl(), zk::jute::CreateMode::Persistent,
                            done);
            },
            kPatience));
    }

    zk::Rng rng_;
    QTemporaryDir folder_;
    const std::string home_ = folder_.filePath(QStringLiteral("vivarium")).toStdString();
    const std::unique_ptr<zk::ensemble::Stage> stage_ = zk::local::makeStage();
    std::vector<ExpectedLab> labs_;
    std::set<std::uint16_t> usedPorts_;
    std::string history_;
    int counter_ = 0;
};

TEST(LabOperations, EveryLabKeepsItsOwnDataAndBothInterfacesAgree) {
    constexpr int kSteps = 30;
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RandomLabUser user(seed);
            user.verify();
            for (int step = 0; step < kSteps && !testing::Test::HasFailure(); ++step) {
                user.step();
                if (!testing::Test::HasFailure()) user.verify();
            }
        },
        3);
}

} // namespace
} // namespace viv::test
