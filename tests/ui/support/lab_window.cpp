#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/archive_writes.h"
#include "tests/ui/support/shown_child.h"
#include "ui/common/views/notice_bar.h"
#include "ui/operate/views/operate_workspace.h"

#include "tree/path.h"

namespace viv::test {

using zk::jute::ErrorCode;
using zk::net::BlockingSession;

namespace {

// The server that is there already; empty: there is none.
std::string serverElsewhere() {
    return qEnvironmentVariable("VIV_SERVER").toStdString();
}

zk::client::Options optionsOf(const std::string& connectString) {
    zk::client::Options options;
    options.connect = *zk::client::parseConnectString(connectString);
    return options;
}

// Asks for all at once, and then again for those that had children themselves.
void removeBelow(BlockingSession& session, const std::string& parent, const std::string& except = {}) {
    const auto children = session.ask<zk::client::Children>(
        [&](auto& client, auto done) { client.getChildren(parent, nullptr, done); }, kPatience);
    if (!children) return; // there is no such parent
    struct Answers {
        std::size_t missing = 0;
        std::vector<std::string> notEmpty;
    };
    const auto answers = std::make_shared<Answers>();
    session.use([&](zk::client::Client& client) {
        for (const std::string& name : children->names) {
            if (name == except) continue;
            const std::string path = zk::tree::join(parent, name);
            ++answers->missing;
            client.remove(path, -1, [answers, path](const auto& removed) {
                --answers->missing;
                if (!removed && zk::client::toErrorCode(removed.error()) == ErrorCode::NotEmpty)
                    answers->notEmpty.push_back(path);
            });
        }
    });
    ASSERT_TRUE(session.runUntil([&] { return answers->missing == 0; }, kPatience)) << parent;
    for (const std::string& path : answers->notEmpty) {
        removeBelow(session, path);
        const auto removed =
            session.ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); }, kPatience);
        ASSERT_TRUE(removed) << path << ": " << removed.error().message();
    }
}

// Whatever its ACLs say: as the superuser whom console_test.py gives the server.
void empty(const std::string& server) {
    zk::client::Options options = optionsOf(server);
    options.identities = {{"digest", "super:secret"}};
    BlockingSession session(options);
    removeBelow(session, "/", "zookeeper");
    removeBelow(session, "/zookeeper/quota");
}

// If there is another server, this skips each suite that has not declared that it uses that server.
class SuiteSelection : public testing::EmptyTestEventListener {
  public:
    const testing::TestSuite* selected = nullptr;

  private:
    void OnTestStart(const testing::TestInfo&) override {
        const bool isSelected = testing::UnitTest::GetInstance()->current_test_suite() == selected;
        if (!isSelected && !serverElsewhere().empty()) GTEST_SKIP() << "This test does not use VIV_SERVER.";
    }
};

SuiteSelection* const suiteSelection = [] {
    auto* const listener = new SuiteSelection; // GoogleTest deletes it.
    testing::UnitTest::GetInstance()->listeners().Append(listener);
    return listener;
}();

} // namespace

void LabWindow::SetUpTestSuite() {
    suiteSelection->selected = testing::UnitTest::GetInstance()->current_test_suite();
}

LabWindow::LabWindow() {
    ours.clientPort = 0;
    ours.servers = 1;
    ours.directory = folder.filePath(QStringLiteral("lab")).toStdString();
    if (const std::string server = serverElsewhere(); !server.empty()) empty(server);
}

void LabWindow::SetUp() {
    openConsole();
    connect();
}

void LabWindow::TearDown() {
    console->close();
    EXPECT_TRUE(wait([this] { return !console->window().isVisible(); }));
    awaitArchiveWrites();
}

void LabWindow::openConsole() {
    Console::Choices choices;
    choices.theme = QStringLiteral("light");
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
    choices.lab = ours;
    console = std::make_unique<Console>(*stage, *dialer, choices,
                                        Connector::Ports{nullptr, examiner.get(), monitors.get()});
    console->open();
}

void LabWindow::connect() {
    if (serverElsewhere().empty()) {
        console->startLab();
    } else {
        Connection connection; // called what the lab is, so that the window says the same
        connection.name = QStringLiteral("lab");
        console->connectTo(options(), connection);
    }
    ASSERT_TRUE(connected()) << whyNot();
}

// What the window knows of it.
std::string LabWindow::whyNot() const {
    std::string known = console->window().notices().sentence().toStdString();
    for (const zk::ensemble::ServerView& server : console->servers().servers())
        known += "; server " + std::to_string(server.sid) + " at " + std::to_string(server.clientPort) +
                 ": " + std::string(zk::trace::name(server.state)) + (server.serving ? ", serving " : " ") +
                 server.problem.english();
    return console->session() == nullptr ? known + "; no session"
                                         : known + "; " + console->session()->status().lastError.english();
}

void LabWindow::connectAgain(bool readOnly) {
    zk::client::Options again = options();
    again.readOnly = readOnly;
    console->connectTo(again, {});
    ASSERT_TRUE(connected());
}

void LabWindow::connectToProduction() {
    Connection production;
    production.name = QStringLiteral("payments");
    production.kind = Connection::Kind::Production;
    console->connectTo(options(), production);
    ASSERT_TRUE(connected());
}

std::string LabWindow::connectString() {
    const std::string elsewhere = serverElsewhere();
    if (!elsewhere.empty()) return elsewhere;
    const OpenLab& lab = console->lab() != nullptr ? *console->lab() : *console->openLabs().all().front();
    return lab.ensemble()->view().connectString;
}

zk::client::Options LabWindow::options() {
    return optionsOf(connectString());
}

std::string LabWindow::bytesOf(const std::string& path) {
    const auto data =
        ask<zk::client::Data>([&](auto& client, auto done) { client.getData(path, nullptr, done); });
    return data ? data->bytes.value_or("") : "error: " + data.error().message();
}

bool LabWindow::exists(const std::string& path) {
    const auto stat = ask<std::optional<zk::jute::Stat>>(
        [&](auto& client, auto done) { client.exists(path, nullptr, done); });
    return stat && stat->has_value();
}

zk::client::AclAndStat LabWindow::aclOf(const std::string& path) {
    return *ask<zk::client::AclAndStat>([&](auto& client, auto done) { client.getAcl(path, done); });
}

void LabWindow::make(const std::string& path, const std::string& bytes, zk::jute::CreateMode mode,
                     const std::vector<zk::jute::Acl>& acl) {
    const auto made = ask<zk::client::Created>(
        [&](auto& client, auto done) { client.create(path, bytes, acl, mode, done); });
    EXPECT_TRUE(made) << path << ": " << made.error().message();
}

void LabWindow::setByOther(const std::string& path, const std::string& bytes) {
    EXPECT_TRUE(ask<zk::jute::Stat>([&](auto& client, auto done) { client.setData(path, bytes, -1, done); }));
}

bool LabWindow::go(const std::string& path) {
    tree().goExactly(path);
    return wait([&] {
        return page().path() == path && tree().currentPath() == path && page().version() >= 0 &&
               page().shownPath() == path && !editor().underWay();
    });
}

EnsembleHealth& LabWindow::health() {
    EnsembleHealth& front = *console->health();
    front.start();
    return front;
}

QWidget& LabWindow::showOperatePage(OperatePage which) {
    console->window().showOperate(which);
    return *console->window().operate()->currentPage();
}

void LabWindow::press(const char* name) {
    QAbstractButton* button = nullptr;
    ASSERT_TRUE(wait([&] {
        button = shownChild<QAbstractButton>(console->window(), name);
        if (button == nullptr) button = child<QAbstractButton>(name);
        return button != nullptr && button->isEnabled();
    })) << name;
    button->click();
}

} // namespace viv::test
