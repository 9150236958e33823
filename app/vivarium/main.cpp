// The console's program: reads the command line, makes the Stage and the Dialer of real servers and sockets,
// hands them to the window and runs it. The only file of the window's that names runtime/net.
#include "vivarium/app_nap_macos.h"
#include "vivarium/console.h"
#include "vivarium/export_command.h"
#include "vivarium/home.h"

#include "base/bytes.h"
#include "config/client_settings.h"
#include "config/environment.h"
#include "examine/examination.h"
#include "examine/local_server.h"
#include "host/host_signals.h"
#include "host/quit.h"
#include "lab/layout.h"
#include "launch/askpass.h"
#include "launch/containers.h"
#include "launch/tunnel.h"
#include "launch/value_decoder.h"
#include "local/lab.h"
#include "local/lab_names.h"
#include "monitor/service.h"
#include "net/dialer.h"
#include "net/open_files.h"
#include "project/project_file.h"
#include "sim/sim_ensemble.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/system_keychain.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/icons.h"
#include "ui/connections/models/connection_text.h"
#include "ui/value/models/view_choices.h"
#include "ui/window/views/main_window.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QFontDatabase>
#include <QFontInfo>
#include <QMessageBox>
#include <QScreen>
#include <QStandardPaths>
#include <QTimer>

#include <boost/dll/runtime_symbol_info.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

namespace {

enum Exit { kFine = 0, kFailed = 1, kBadUse = 2, kNoDisplay = 3 };
constexpr int kServersAtMost = 9;
constexpr int kScreenshotPatienceMs = 60000;

int complain(Exit code, const QString& sentence) {
    std::fprintf(stderr, "vivarium: %s\n", qUtf8Printable(sentence));
    return code;
}

bool displayMissing() {
#if defined(Q_OS_UNIX) && !defined(Q_OS_MACOS)
    const QByteArray platform = qgetenv("QT_QPA_PLATFORM");
    const bool needsOne = platform.isEmpty() || platform.startsWith("xcb") || platform.startsWith("wayland");
    return needsOne && qEnvironmentVariableIsEmpty("DISPLAY") &&
           qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY");
#else
    return false;
#endif
}

// Qt aborts if it cannot open the display, so these options must not try.
bool requestsHelpOrVersion(int argc, char** argv) {
    const std::string_view option = argc == 2 ? argv[1] : "";
    return option == "-h" || option == "--help" || option == "-v" || option == "--version";
}

void addOptions(QCommandLineParser& parser) {
    parser.addOptions({
        {QStringLiteral("ensemble"),
         QStringLiteral(
             "Start a local ensemble (lab) of N servers on ports 2181, 2182, ... and connect to it."),
         QStringLiteral("N")},
        {QStringLiteral("connect"), QStringLiteral("Connect to these ZooKeeper servers."),
         QStringLiteral("HOST:PORT,...")},
        {QStringLiteral("open"),
         QStringLiteral("Open a saved connection. If several have this name, write GROUP/NAME."),
         QStringLiteral("NAME")},
        {QStringLiteral("lab"),
         QStringLiteral(
             "Start a saved lab, or the lab in a directory such as ./lab. It is created if necessary."),
         QStringLiteral("NAME|DIR")},
        {QStringLiteral("tls"), QStringLiteral("With --lab or --ensemble, create a lab that requires TLS.")},
        {QStringLiteral("sasl"),
         QStringLiteral("With --lab or --ensemble, create a lab that requires a SASL login.")},
        {QStringLiteral("dir"),
         QStringLiteral("Start the lab in DIR, creating it if DIR is empty or does not exist."),
         QStringLiteral("DIR")},
        {QStringLiteral("screenshot"),
         QStringLiteral(
             "Save a screenshot to FILE once a leader is elected and the tree is loaded, then exit. With a "
             "RECORDING, FILE can also be an animated GIF (.gif) or an HTML page (.html)."),
         QStringLiteral("FILE")},
        {QStringLiteral("theme"),
         QStringLiteral("Set and remember the colour theme: light, dark or contrast."),
         QStringLiteral("THEME")},
        {QStringLiteral("portable"),
         QStringLiteral(
             "Store settings, connections and labs in the directory vivarium-data next to the program. Later "
             "starts use that directory automatically if it exists. Passwords are never stored in it.")},
        {QStringLiteral("settings"), QStringLiteral("Store settings, connections and labs in DIR."),
         QStringLiteral("DIR")},
    });
    viv::addExportOptions(parser);
}

void nameApplication() {
    QCoreApplication::setApplicationName(QStringLiteral("vivarium"));
    QCoreApplication::setApplicationVersion(QStringLiteral(VIV_VERSION));
}

// The archive for any Linux has fonts with it, for a system that has none.
void bringFonts() {
    if (!QFontInfo(QApplication::font()).family().isEmpty()) return;
    const QDir fonts(QApplication::applicationDirPath() + QStringLiteral("/../lib/vivarium/fonts"));
    for (const QString& name : fonts.entryList(QDir::Files))
        QFontDatabase::addApplicationFont(fonts.filePath(name));
    QFont::insertSubstitution(QStringLiteral("monospace"), QStringLiteral("DejaVu Sans Mono"));
}

// Lets the portable archive use X11 if it is available. GNOME leaves title bars to Wayland clients, and
// Qt 6.4 draws them only if the system's EGL driver loads, which may need newer libraries than the archive's.
void preferX11InArchive() {
    if (qEnvironmentVariableIsEmpty("DISPLAY") || !qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) return;
    std::error_code ignored;
    const std::filesystem::path directory = boost::dll::program_location(ignored).parent_path();
    if (std::filesystem::exists(directory / "../lib/vivarium/plugins", ignored))
        qputenv("QT_QPA_PLATFORM", "xcb;wayland");
}

void describe(QCommandLineParser& parser) {
    parser.setApplicationDescription(QStringLiteral("A ZooKeeper console with a built-in server. In a project that has a vivarium.yaml, it opens the project's lab by default."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("RECORDING"),
                                 QStringLiteral("An election recording, or a lesson file, to open."),
                                 QStringLiteral("[RECORDING]"));
    addOptions(parser);
}

// --help and --version need no display; whatever else was asked for does.
int runWithoutDisplay(int argc, char** argv) {
    const QCoreApplication application(argc, argv);
    nameApplication();
    QCommandLineParser parser;
    describe(parser);
    if (parser.parse(QCoreApplication::arguments()))
        parser.process(application); // ends the program for those two
    return complain(kNoDisplay,
                    QStringLiteral("Cannot open a window because DISPLAY is not set. Start vivarium from a "
                                   "desktop session, or run an ensemble without a window: viv ensemble up"));
}

// Returns a decoder with the display choices and codec rules of this settings file.
viv::ValueDecoder decoderOf(const QString& settingsFile) {
    viv::Settings settings(settingsFile, viv::Settings::Access::ReadOnly);
    const viv::ViewChoices choices(settings.file());
    viv::BackgroundTask::waitForAll(); // The rules load their .proto files in the background.
    QCoreApplication::processEvents();
    return choices.decoder();
}

// Decodes values for `viv shell`. It needs no display, and only reads the settings.
int decodeForShell(int argc, char** argv) {
    qInstallMessageHandler(
        [](QtMsgType, const QMessageLogContext&, const QString&) {}); // Qt warns about the C locale.
    const QCoreApplication application(argc, argv);
    nameApplication();
    const QString portable = viv::homeOf(viv::programFolder(), false, {}).settingsFile;
    const viv::ValueDecoder decode = decoderOf(portable.isEmpty() ? viv::usualSettingsFile() : portable);
    zk::launch::serveAsDecoder(
        [decode](const std::string& path, const std::string& bytes) {
            return viv::shellText(decode(bytes, path));
        },
        [decode](const std::string& path, const std::string& bytes, const std::string& text) {
            return viv::shellBytes(decode(bytes, path), text);
        });
    return 0;
}

// Applies the SASL login that the environment sets to --connect. Returns an error message if the settings are
// invalid, or if they ask for TLS, which --connect does not support.
QString applyClientEnvironment(viv::Console::Choices& choices) {
    const auto settings = zk::config::readClientSettings({}, {}, zk::config::clientEnvironment());
    if (!settings) return QString::fromStdString(settings.error().message());
    for (const zk::Sentence& warning : settings->warnings)
        std::fprintf(stderr, "vivarium: warning: %s\n", zk::withoutControls(warning.english()).c_str());
    choices.sasl = settings->sasl;
    if (!settings->tls) return {};
    return QStringLiteral("%1 enables TLS, but --connect does not support TLS. Start without --connect and "
                          "set up TLS in the Connect dialog, or unset the variable.")
        .arg(QString::fromStdString(settings->tlsOrigin));
}

// Returns true if the directory contains files but no lab, as the data directory of another server does.
bool holdsOtherFiles(const std::string& directory) {
    const auto servers = zk::lab::readLayout(*zk::storage::systemDisk(), directory);
    return servers && servers->empty() && !QDir(QString::fromStdString(directory)).isEmpty();
}

// Returns the project that contains the working directory, unless an argument or VIV_LAB names another target.
QString projectToOpen(const QCommandLineParser& parser) {
    const auto isSet = [&](const char* option) { return parser.isSet(QLatin1String(option)); };
    const bool hasTarget = std::ranges::any_of(std::array{"ensemble", "connect", "open", "lab", "dir"}, isSet) ||
                           !parser.positionalArguments().isEmpty() || qEnvironmentVariableIsSet("VIV_LAB");
    return hasTarget ? QString() : QString::fromStdString(zk::project::findProject().value_or(""));
}

// A sentence where the command line is wrong; in English, as --help is.
QString read(const QCommandLineParser& parser, viv::Console::Choices& choices) {
    choices.connect = parser.value(QStringLiteral("connect"));
    if (const QString refusal = choices.connect.isEmpty() ? QString() : applyClientEnvironment(choices);
        !refusal.isEmpty())
        return refusal;
    choices.screenshot = parser.value(QStringLiteral("screenshot"));
    choices.theme = parser.value(QStringLiteral("theme"));
    choices.lab.directory = parser.value(QStringLiteral("dir")).toStdString();
    choices.lab.name = parser.value(QStringLiteral("lab")).toStdString();
    choices.startLab = parser.isSet(QStringLiteral("lab"));
    if (!choices.lab.directory.empty() && !choices.lab.name.empty())
        return QStringLiteral("--lab and --dir cannot be used together; use --lab for a saved lab, or --dir "
                              "for a lab in another directory");
    if (zk::local::isLabDirectoryWord(choices.lab.name)) { // It is then the same as --dir.
        std::swap(choices.lab.directory, choices.lab.name);
        choices.startLab = false;
    }
    if (!choices.theme.isEmpty() && viv::themeNamed(choices.theme) == nullptr)
        return QStringLiteral("unknown theme “%1”; use light, dark or contrast").arg(choices.theme);
    if (parser.isSet(QStringLiteral("ensemble"))) {
        bool number = false;
        choices.lab.servers = parser.value(QStringLiteral("ensemble")).toInt(&number);
        if (!number || choices.lab.servers < 1 || choices.lab.servers > kServersAtMost)
            return QStringLiteral(
                       "--ensemble requires a number of servers from 1 to %1, for example --ensemble 3")
                .arg(kServersAtMost);
        choices.startLab = choices.shaped = true;
        if (choices.lab.directory.empty() && choices.lab.name.empty())
            choices.lab.name = "lab"; // whatever was open last
    }
    // With --connect or a recording, --dir only chooses the lab that the user may start later.
    if (!choices.startLab && !choices.lab.directory.empty() && choices.connect.isEmpty() &&
        !parser.isSet(QStringLiteral("open")) && parser.positionalArguments().isEmpty()) {
        if (holdsOtherFiles(choices.lab.directory))
            return QStringLiteral("--dir: “%1” is not empty and contains no lab; choose another directory, "
                                  "or add --ensemble 3 to create a lab in it")
                .arg(QString::fromStdString(choices.lab.directory));
        choices.startLab = true;
    }
    choices.lab.tls = parser.isSet(QStringLiteral("tls"));
    choices.lab.sasl = parser.isSet(QStringLiteral("sasl"));
    if ((choices.lab.tls || choices.lab.sasl) && (!choices.startLab || !choices.connect.isEmpty()))
        return QStringLiteral(
            "--tls and --sasl secure a new lab, so they require --lab, --dir or --ensemble and cannot be "
            "used with --connect; for other servers, set up TLS and SASL in the Connect dialog");
    const viv::Home home = viv::homeOf(viv::programFolder(), parser.isSet(QStringLiteral("portable")),
                                       parser.value(QStringLiteral("settings")));
    if (!home.problem.isEmpty()) return home.problem;
    choices.settingsFile = home.settingsFile;
    choices.labsFolder = home.labsFolder;
    choices.project = projectToOpen(parser);
    const QStringList others = parser.positionalArguments();
    if (others.size() > 1) return QStringLiteral("unexpected argument “%1”; see --help").arg(others[1]);
    choices.recording = others.value(0);
    if (!others.isEmpty() && !QFileInfo::exists(choices.recording))
        return QStringLiteral("“%1” is neither an existing file nor an option; see --help")
            .arg(others.first());
    return {};
}

// Finds the saved connections that --open names. Returns an error message unless each name matches exactly
// one.
QString findSaved(const QCommandLineParser& parser, const viv::Connections& saved, QStringList& ids) {
    const QString hosts = parser.value(QStringLiteral("connect"));
    const std::vector<viv::Connection> likeHosts = viv::connectionsNamed(saved, hosts);
    if (!likeHosts.empty() && likeHosts.front().hosts != hosts)
        complain(kFine, QStringLiteral("warning: --connect treats “%1” as a host; use --open for the saved "
                                       "connection with this name")
                            .arg(hosts));

    for (const QString& name : parser.values(QStringLiteral("open"))) {
        const std::vector<viv::Connection> found = viv::connectionsNamed(saved, name);
        if (found.empty())
            return QStringLiteral(
                       "--open: no saved connection is named “%1”; start vivarium without --open to "
                       "see the list, or use --connect for hosts")
                .arg(name);

        QStringList spellings;
        for (const viv::Connection& each : found)
            spellings += QStringLiteral("“%1/%2”").arg(each.group, each.name);
        if (found.size() > 1)
            return QStringLiteral("--open: several saved connections are named “%1” (%2); add the group, or "
                                  "rename one of them")
                .arg(name, spellings.join(QStringLiteral(", ")));
        ids += found.front().id;
    }
    return {};
}

// Returns an error message if an argument is empty, because an unset shell variable must not select a
// default.
QString findEmptyValue(const QStringList& arguments) {
    for (qsizetype index = 1; index < arguments.size(); ++index) {
        const QString& word = arguments[index];
        const bool lacksValue = word.startsWith(u'-') && word.indexOf(u'=') == word.size() - 1;
        if (word.isEmpty() || lacksValue)
            return QStringLiteral(
                       "the value after “%1” is empty; if it is a shell variable, check that it is set")
                .arg(lacksValue ? word : arguments[index - 1]);
    }
    return {};
}

int rejectUsage(const QString& message) {
    // On Windows a program with a window has nowhere to print to, unless it is given a file.
    if (fileno(stderr) < 0) QMessageBox::critical(nullptr, {}, message);
    return complain(kBadUse, message);
}

// The program that hosts labs when the window has gone; empty: there is none. What runs from an image ends
// with it.
QString findViv() {
    if (!qEnvironmentVariableIsEmpty("APPIMAGE")) return {};
    const QString beside = QStandardPaths::findExecutable(
        QStringLiteral("viv"), {QApplication::applicationDirPath(), viv::programFolder()});
    return beside.isEmpty() ? QStandardPaths::findExecutable(QStringLiteral("viv")) : beside;
}

// Returns a handler that passes each request to the GUI thread, which reads `labs` only then.
zk::local::StopRequested stopRequestsFor(viv::OpenLabs*& labs) {
    return [&labs](const std::string& directory) {
        QMetaObject::invokeMethod(qApp, [&labs, directory] { labs->stopHosting(directory); }, Qt::QueuedConnection);
    };
}

} // namespace

int main(int argc, char** argv) {
    if (const auto status = zk::launch::answerAsAskpass(argc, argv))
        return *status; // ssh has started this to ask
    if (zk::launch::isDecoderProcess(argc, argv)) return decodeForShell(argc, argv);
    zk::net::raiseOpenFileLimit();
    viv::avoidDisplayForExport(argc, argv);
    if (displayMissing() || requestsHelpOrVersion(argc, argv)) return runWithoutDisplay(argc, argv);
    preferX11InArchive();
    QApplication application(argc, argv);
    nameApplication();
    QApplication::setApplicationDisplayName(QStringLiteral("Vivarium"));
    QApplication::setDesktopFileName(QStringLiteral("io.vivarium.Vivarium"));
    QApplication::setQuitOnLastWindowClosed(false);
    bringFonts();
#ifdef Q_OS_MACOS
    viv::preventAppNap();
#endif

    QCommandLineParser parser;
    describe(parser);
    parser.process(application);
    if (const QString wrong = findEmptyValue(QApplication::arguments()); !wrong.isEmpty())
        return rejectUsage(wrong);
    if (viv::isExportRequested(parser)) return viv::runExport(parser);
    viv::Console::Choices choices;
    if (const QString wrong = read(parser, choices); !wrong.isEmpty()) return rejectUsage(wrong);
    choices.viv = findViv();

    const auto tunnels = zk::launch::makeContainerTunnels(
        zk::launch::makeTunnels({"ssh", QApplication::applicationFilePath().toStdString(), {}}));
    const auto dialer = zk::net::makeDialer(tunnels);
    const auto examiner = zk::examine::makeExaminer(tunnels);
    const auto monitors = zk::monitor::makeService(tunnels);
    viv::OpenLabs* labs = nullptr; // It is set before the event loop starts.
    const auto stage = zk::local::makeStage(zk::sim::openSimulation, stopRequestsFor(labs));
    viv::SystemKeychain keychain;
    viv::Console console(*stage, *dialer, choices,
                         {&keychain, examiner.get(), monitors.get(), zk::launch::makeFinder(), zk::examine::pollLocalServer});
    labs = &console.openLabs();
    QStringList savedIds;
    if (const QString wrong = findSaved(parser, console.saved(), savedIds); !wrong.isEmpty())
        return rejectUsage(wrong);
    zk::host::surviveFailedWrites();
    // Ctrl-C and SIGTERM close the window as its cross does: the lab is stopped cleanly.
    const zk::host::EndSignals signals(
        [&console](int) { QMetaObject::invokeMethod(&console, &viv::Console::close, Qt::QueuedConnection); });
    int code = kFine;
    QObject::connect(&console.shutdown(), &viv::Shutdown::finished, &application,
                     [&code] { QApplication::exit(code); });
    if (!choices.screenshot.isEmpty()) {
        QObject::connect(
            &console.window(), &viv::ConsoleWindow::screenshotTaken, &console,
            [&](bool written, const QString& problem) {
                const QString usual = QStringLiteral("Cannot write the screenshot to %1. Choose a writable "
                                                     "directory and a file name that ends in .png.");
                if (!written)
                    code = complain(kFailed, problem.isEmpty() ? usual.arg(choices.screenshot) : problem);
                console.close();
            });
        if (choices.recording.isEmpty())
            QTimer::singleShot(kScreenshotPatienceMs, &console, [&] {
                code = complain(kFailed, QStringLiteral("No screenshot was taken: timed out after one minute "
                                                        "waiting for a leader and the znode tree."));
                console.close();
            });
    }
    if (choices.screenshot.isEmpty()) // a picture has its size anywhere
        console.window().fitInto(console.window().screen()->availableSize());
    console.open();
    for (const QString& id : std::as_const(savedIds))
        console.window().browse().openSaved(id);
    return QApplication::exec();
}
