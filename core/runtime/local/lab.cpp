#include "local/lab.h"

#include "base/error_message.h"
#include "base/path.h"
#include "control/control.h"
#include "ensemble/lab_clients.h"
#include "host/host_signals.h"
#include "host/process_status.h"
#include "host/quit.h"
#include "lab/files.h"
#include "lab/layout.h"
#include "lab/pass.h"
#include "lab/relocation.h"
#include "lab/rollback.h"
#include "lab/running_labs.h"
#include "lab/saved_labs.h"
#include "lab/secured.h"
#include "lab/temporary.h"
#include "local/ask_and_wait.h"
#include "local/embedded.h"
#include "local/file_budget.h"
#include "local/lab_names.h"
#include "local/stopped_lab.h"
#include "net/clock.h"
#include "net/dialer.h"

#include <algorithm>
#include <filesystem>
#include <thread>

namespace zk::local {

namespace {

namespace fs = std::filesystem;

constexpr Duration kAttachPatience = std::chrono::seconds(3);
constexpr auto kAttachPause =
    std::chrono::milliseconds(50); // between two tries, while the other process is starting
constexpr auto kShutDownPoll = std::chrono::milliseconds(10);
constexpr Duration kExitTimeout = std::chrono::seconds(30);

// Specifies when a lab that this process hosts stops.
struct Lifetime {
    std::function<void()> onShutDown = {}; // See openLab().
    bool endsWithCommand = false;          // See lab::Pass.
    bool isInConsole = false;              // See lab::Pass.
};

// A lab that this process hosts. Its parts end in this order: control port, servers, ensemble.json, lock,
// the directory if it is temporary, and the registration.
struct Hosted : Hosting {
    std::optional<lab::Registration> registration;
    std::unique_ptr<storage::Disk> disk;
    std::string directory;
    bool temporary = false;
    std::unique_ptr<storage::DirectoryLock> lock;
    std::unique_ptr<EmbeddedEnsemble> ensemble;
    std::unique_ptr<control::ControlServer> control;
    std::optional<lab::Rollback> rollback; // Only a lab that keeps its data has one.
    bool hasFailed = false;

    void markStarted() override {
        if (control) control->admitOthers();
    }
    void markFailed() override { hasFailed = true; }
    bool closeIfUnused() override { return !control || control->closeIfUnused(); }

    ~Hosted() override {
        control.reset();
        const bool isLost = ensemble && !ensemble->checkDirectory();
        ensemble.reset();
        if (isLost) return; // The path may now lead to another lab.
        if (disk && lock) (void)disk->remove(lab::passFile(directory));
        if (temporary)
            (void)lab::removeLab(directory, std::move(lock));
        else if (hasFailed && rollback)
            (void)rollback->apply(*disk, std::move(lock));
    }
};

// A copy of a running lab contains the original's ensemble.json until the copy has started.
bool isCopiedPass(storage::Disk& disk, const lab::Pass& pass, const std::string& directory,
                  const std::string& reached) {
    // The view of another version cannot be decoded, so `reached` is unknown.
    if (pass.controlVersion != control::kControlVersion) return storage::lockOwner(directory) != pass.pid;

    const auto original = lab::readPass(disk, reached);
    return original && original->token == pass.token && !lab::isSameDirectory(directory, reached);
}

Result<std::shared_ptr<control::AttachedEnsemble>> connectTo(const lab::Pass& pass) {
    return control::attach(pass.port, pass.token, kAttachPatience, pass.controlVersion);
}

Result<void> checkVersion(const lab::Pass& pass, const std::string& directory, AttachPurpose purpose) {
    if (pass.controlVersion == control::kControlVersion || purpose == AttachPurpose::ShutDown) return {};

    const std::string word = labWord(directory);
    return Error{make_error_code(boost::system::errc::protocol_not_supported),
                 Core::tr("Lab \"%1\" was started by a different version of Vivarium. Stop it, and start it "
                          "again with this version. To stop it, run: viv ensemble down --lab %2",
                          word, ensemble::commandWord(word))};
}

Result<std::shared_ptr<control::AttachedEnsemble>> attachTo(storage::Disk& disk, const std::string& directory,
                                                            AttachPurpose purpose) {
    const auto pass = lab::readPass(disk, directory);
    Sentence why = Core::tr("ensemble.json is missing");
    if (pass) {
        auto attached = connectTo(*pass);
        if (attached && !isCopiedPass(disk, *pass, directory, (*attached)->view().directory)) {
            if (const auto usable = checkVersion(*pass, directory, purpose); !usable) return usable.error();
            return attached;
        }
        why = attached ? Core::tr("ensemble.json belongs to another lab") : attached.error().sentence();
    }
    return Error{storage::Errc::Locked,
                 Core::tr("Another process is running lab \"%1\" but cannot be reached (%2). Stop that "
                          "process, or choose another lab.",
                          labWord(directory), why)};
}

// Tries `open` as long as another process may be on its way up, or down.
template <class Open>
auto soon(Open open) {
    const Instant until = net::now() + kAttachPatience;
    auto opened = open();
    while (!opened && opened.error().code == storage::Errc::Locked && net::now() < until) {
        std::this_thread::sleep_for(kAttachPause);
        opened = open();
    }
    return opened;
}

Result<void> checkFits(storage::Disk& disk, const std::string& directory, const ensemble::LabOptions& options,
                       bool ownProcesses) {
    const auto existing = lab::readLayout(disk, directory);
    const std::size_t count =
        existing && !existing->empty()
            ? existing->size()
            : static_cast<std::size_t>(std::max(1, options.servers + options.observers));
    if (count > lab::kMostServers) return {}; // openLayout() refuses this with a better message.
    return checkFileBudget(count, 0, ownProcesses);
}

// Lets other processes attach to the lab through its directory.
Result<void> openControlPort(Hosted& hosted, Lifetime lifetime, bool hasProcesses) {
    lab::Pass pass{host::processId(), 0, lab::newToken()};
    pass.endsWithCommand = lifetime.endsWithCommand;
    pass.isInConsole = lifetime.isInConsole;
    pass.hasProcesses = hasProcesses;
    pass.controlVersion = control::kControlVersion;
    auto control = control::ControlServer::open(*hosted.ensemble, pass.token);
    if (!control) return control.error();
    hosted.control = std::move(*control);
    if (lifetime.onShutDown) hosted.control->onShutDown(std::move(lifetime.onShutDown));
    pass.port = hosted.control->port();
    if (auto written = lab::writePass(*hosted.disk, hosted.directory, pass); !written) return written;
    pass.directory = hosted.directory;
    hosted.registration.emplace(pass);
    if (!hosted.ensemble->view().directory.empty()) hosted.ensemble->guardDirectory(pass);
    return {};
}

// Returns the running lab that was started in this directory, even if the directory no longer exists.
std::optional<lab::Pass> findRegistered(const std::string& directory) {
    for (const lab::Pass& pass : lab::runningLabs())
        if (lab::isSameDirectory(pass.directory, directory)) return pass;
    return std::nullopt;
}

// The caller has locked the directory, so a lab that was started in it has lost it. That lab must not write
// to the new one's files, and should release its ports.
void stopPredecessor(const std::string& directory) {
    const auto pass = findRegistered(directory);
    if (!pass) return;
    if (const auto attached = connectTo(*pass)) {
        (void)askAndWait([&](const auto& done) { (*attached)->actOnAll(ensemble::Verb::Crash, done); });
        (void)shutDownLab(**attached, directory, kAttachPatience);
    }
}

// Chooses the client ports of a new lab. Each port is claimed as it is checked, so labs that start at the
// same moment choose different ones.
ensemble::LabOptions withClaimedPorts(const lab::SavedLabs& others, const ensemble::LabOptions& options,
                                      const std::string& directory, HeldPorts& ports) {
    ensemble::LabOptions placed =
        others.withPorts(options, directory, std::bind_front(&HeldPorts::claim, &ports));
    ports.keepOnlyClaims(placed.clientPort.value_or(0), options.servers + options.observers);
    return placed;
}

OpenedLab openedBy(const std::shared_ptr<Hosted>& hosted) {
    return {std::shared_ptr<ensemble::Ensemble>(hosted, hosted->ensemble.get()), nullptr, hosted.get()};
}

Result<OpenedLab> host(const std::string& directory, std::unique_ptr<storage::DirectoryLock> lock,
                       lab::TopDirectory top, const ensemble::LabOptions& options,
                       const lab::SavedLabs& others, Lifetime lifetime, const MakeMember& makeMember) {
    auto hosted = std::make_shared<Hosted>();
    hosted->disk = storage::privateDisk();
    hosted->directory = directory;
    hosted->temporary = options.data == ensemble::LabOptions::Data::Temporary;
    hosted->lock = std::move(lock);
    std::error_code ignored; // what older versions made could be read by everybody
    fs::permissions(pathOf(directory), fs::perms::others_all, fs::perm_options::remove, ignored);
    stopPredecessor(directory);
    if (!hosted->temporary) hosted->rollback.emplace(*hosted->disk, directory, options, top);
    hosted->hasFailed = true; // This applies to each of the following errors.
    if (auto fits = checkFits(*hosted->disk, directory, options, makeMember != nullptr); !fits)
        return fits.error();
    auto ports = std::make_unique<HeldPorts>();
    auto servers = lab::openLayout(*hosted->disk, directory,
                                   withClaimedPorts(others, options, directory, *ports), ports->finder());
    if (!servers) return servers.error();
    auto access = lab::readClientAccess(*hosted->disk, *servers);
    if (!access) return access.error();
    if (auto certified = certifyLab(*servers); !certified) return certified.error();
    hosted->ensemble = std::make_unique<EmbeddedEnsemble>(directory, *servers, std::move(*access),
                                                          std::move(ports), makeMember);
    if (auto opened = openControlPort(*hosted, std::move(lifetime), makeMember != nullptr); !opened)
        return opened.error();
    hosted->hasFailed = false;
    return openedBy(hosted);
}

// The lab has a control port only if the options name a temporary directory. If it is secured, such a
// directory holds its credentials, which OpenSSL and other programs must be able to read. The lab then has
// the same path on its disk in memory.
Result<OpenedLab> hostInMemory(const ensemble::LabOptions& options, const lab::SavedLabs& others,
                               Lifetime lifetime,
                               config::ElectionWay election = config::ElectionWay::Prompt) {
    auto hosted = std::make_shared<Hosted>();
    hosted->directory = "/memory";
    const bool secured = options.tls || options.sasl, reachable = !options.directory.empty();
    if (secured || reachable) {
        hosted->disk = storage::privateDisk();
        const auto made =
            reachable ? Result<std::string>(options.directory) : lab::makeTemporary(*hosted->disk);
        if (!made) return made.error();
        auto lock = hosted->disk->lock(*made);
        if (!lock) return lock.error();
        hosted->lock = std::move(*lock);
        hosted->directory = *made;
        hosted->temporary = true;
    }
    const std::string& directory = hosted->directory;
    host::VolatileDisk disk;
    if (auto fits = checkFits(disk, directory, options, false); !fits) return fits.error();
    auto ports = std::make_unique<HeldPorts>();
    auto servers = lab::openLayout(disk, directory, withClaimedPorts(others, options, directory, *ports),
                                   ports->finder());
    if (!servers) return servers.error();
    if (secured)
        if (auto copied = lab::copyCredentials(disk, directory, *hosted->disk, directory); !copied)
            return copied.error();
    auto access = lab::readClientAccess(disk, *servers);
    if (!access) return access.error();
    if (auto certified = certifyLab(*servers); !certified) return certified.error();
    const auto makeMember = [disk, election](lab::Server server, HeldPorts& held,
                                             ensemble::Observers& observers, std::function<void()> changed) {
        return std::make_shared<HostedServer>(std::move(server), held, disk, observers, std::move(changed),
                                              election);
    };
    hosted->ensemble = std::make_unique<EmbeddedEnsemble>(directory, *servers, std::move(*access),
                                                          std::move(ports), makeMember, disk);
    if (reachable)
        if (auto opened = openControlPort(*hosted, std::move(lifetime), false); !opened)
            return opened.error();
    return openedBy(hosted);
}

// Fails if a lab that another process runs lacks a feature that the options ask for.
Result<void> checkAttachable(storage::Disk& disk, const std::string& directory,
                             const ensemble::LabOptions& options) {
    if (!options.tls && !options.sasl) return {};
    const auto servers = lab::readLayout(disk, directory);
    if (!servers) return servers.error();
    return lab::checkProtection(directory, *servers, {options.tls, options.sasl});
}

// `others`: the saved labs, whose client ports a new one leaves alone.
Result<OpenedLab> openAmong(const lab::SavedLabs& others, const ensemble::LabOptions& options,
                            Lifetime lifetime = {}, const MakeMember& makeMember = {}) {
    using Data = ensemble::LabOptions::Data;
    const auto disk = storage::privateDisk();
    if (const auto local = checkListenAddress(options.listenAddress); !local) return local.error();
    if (options.data != Data::Kept && !options.directory.empty() &&
        !lab::isTemporary(*disk, options.directory))
        return Error{config::Errc::Contradiction,
                     Core::tr("A temporary or in-memory lab cannot be stored in a directory. Omit the "
                              "directory %1, or create a lab that keeps its data.",
                              options.directory)};
    if (options.data == Data::Memory) return hostInMemory(options, others, std::move(lifetime));
    auto directory = options.data == Data::Temporary && options.directory.empty()
                         ? lab::makeTemporary(*disk)
                         : others.placeOf(options.directory, options.name);
    if (!directory) return directory.error();
    if (options.attachOnly) {
        const auto attached = attachLab(*directory);
        if (attached) return OpenedLab{*attached, *attached};
        if (isOtherVersion(attached.error())) return attached.error();
        auto stopped = readStoppedLab(*directory);
        if (!stopped) return stopped.error();
        return OpenedLab{std::move(*stopped), nullptr};
    }
    if (const auto there = disk->exists(*directory); options.mustExist && there && !*there)
        return Error{storage::Errc::Missing, Core::tr("The lab in %1 no longer exists.", *directory)};
    if (lab::isForeignPassFile(*directory))
        return makeError(
            Core::tr("A lab needs the name %1, but another file has it. Move that file, or choose "
                     "another directory.",
                     lab::passFile(*directory)));
    return soon([&]() -> Result<OpenedLab> {
        // Another process that fails to start the lab may delete the directory between two attempts.
        const auto top =
            lab::isKnownToExist(*disk, *directory) ? lab::TopDirectory::Keep : lab::TopDirectory::Remove;
        if (const auto made = disk->makeDirectories(*directory); !made) return made.error();
        auto lock = disk->lock(*directory);
        if (lock) return host(*directory, std::move(*lock), top, options, others, lifetime, makeMember);
        if (lock.error().code != storage::Errc::Locked) return lock.error();
        auto attached = attachTo(*disk, *directory, AttachPurpose::Use);
        if (!attached) return attached.error();
        if (auto secured = checkAttachable(*disk, *directory, options); !secured) return secured.error();
        return OpenedLab{*attached, *attached};
    });
}

class LocalStage : public ensemble::Stage {
  public:
    LocalStage(Simulate simulate, StopRequested stopRequested)
        : simulate_(std::move(simulate)), stopRequested_(std::move(stopRequested)) {}

    void openLab(ensemble::LabOptions options, std::function<void(Result<Opened>)> done) override {
        thread_.post([this, options = std::move(options), done = std::move(done)]() mutable {
            auto opened = openAmong(*labs_, options, lifetimeOf(options));
            if (!opened) return done(opened.error());
            if (opened->hosting != nullptr) opened->hosting->markStarted();
            done(Opened{std::move(opened->ensemble), opened->attached != nullptr || options.attachOnly,
                        dialer_});
        });
    }
    void openSimulation(ensemble::SimulationOptions options,
                        std::function<void(Result<Opened>)> done) override {
        if (!simulate_) return Stage::openSimulation(options, std::move(done));
        thread_.post([this, options, done = std::move(done)] { done(simulate_(options)); });
    }
    void keepLabsIn(std::string directory) override {
        thread_.post([this, directory = std::move(directory)] {
            labs_ = std::make_unique<lab::SavedLabs>(net::portIsFree, directory);
        });
    }
    void listLabs(std::function<void(Result<std::vector<ensemble::SavedLab>>)> done) override {
        thread_.post([this, done = std::move(done)] { done(labs_->list()); });
    }
    void listUnsavedLabs(std::function<void(std::vector<ensemble::SavedLab>)> done) override {
        thread_.post([this, done = std::move(done)] { done(labs_->listUnsaved()); });
    }
    void readLab(std::string name, std::function<void(Result<ensemble::LabContents>)> done) override {
        thread_.post([this, name = std::move(name), done = std::move(done)] { done(labs_->read(name)); });
    }
    void findClientPorts(std::uint16_t from, int count, std::function<void(std::uint16_t)> done) override {
        thread_.post([=, this, done = std::move(done)] { done(labs_->findClientPorts(from, count)); });
    }
    void createLab(ensemble::LabOptions options, Done done) override {
        const auto create = [options = std::move(options)](const lab::SavedLabs& labs) {
            const auto local = checkListenAddress(options.listenAddress);
            return local ? labs.create(options) : local;
        };
        change(create, std::move(done));
    }
    void renameLab(std::string name, std::string newName, Done done) override {
        change([=](const lab::SavedLabs& labs) { return labs.rename(name, newName); }, std::move(done));
    }
    void cloneLab(std::string name, ensemble::LabOptions copy, Done done) override {
        change([=](const lab::SavedLabs& labs) { return labs.clone(name, copy); }, std::move(done));
    }
    void wipeLab(std::string name, Done done) override {
        change([=](const lab::SavedLabs& labs) { return labs.wipe(name); }, std::move(done));
    }
    void deleteLab(std::string name, Done done) override {
        change([=](const lab::SavedLabs& labs) { return labs.remove(name); }, std::move(done));
    }

  private:
    Lifetime lifetimeOf(const ensemble::LabOptions& options) const {
        Lifetime lifetime{.isInConsole = true};
        const auto directory = labs_->placeOf(options.directory, options.name);
        if (stopRequested_ && directory && options.data == ensemble::LabOptions::Data::Kept)
            lifetime.onShutDown = std::bind_front(stopRequested_, *directory);
        return lifetime;
    }
    void change(std::function<Result<void>(const lab::SavedLabs&)> act, Done done) {
        thread_.post([this, act = std::move(act), done = std::move(done)] {
            const auto changed = act(*labs_);
            done(changed ? Sentence() : changed.error().sentence());
        });
    }

    const Simulate simulate_;
    const StopRequested stopRequested_;
    const std::shared_ptr<ensemble::Dialer> dialer_ = net::makeDialer();
    std::unique_ptr<const lab::SavedLabs> labs_ =
        std::make_unique<lab::SavedLabs>(net::portIsFree); // the thread's own
    net::LoopThread thread_;
};

} // namespace

std::unique_ptr<ensemble::Stage> makeStage(Simulate simulate, StopRequested stopRequested) {
    return std::make_unique<LocalStage>(std::move(simulate), std::move(stopRequested));
}

Result<OpenedLab> openLab(const ensemble::LabOptions& options, std::function<void()> onShutDown,
                          const MakeMember& makeMember) {
    return openAmong(lab::SavedLabs(net::portIsFree), options,
                     {.onShutDown = std::move(onShutDown), .endsWithCommand = true}, makeMember);
}

Result<ensemble::Stage::Opened> openReal(const ensemble::SimulationOptions& like) {
    ensemble::LabOptions options;
    options.data = ensemble::LabOptions::Data::Memory;
    options.servers = like.servers;
    options.observers = like.observers;
    options.tickTimeMs = like.tickTimeMs;
    options.clientPort = 0;
    auto opened =
        hostInMemory(options, lab::SavedLabs(net::portIsFree), {},
                     like.olderElection ? config::ElectionWay::Polled : config::ElectionWay::Patient);
    if (!opened) return opened.error();
    return ensemble::Stage::Opened{std::move(opened->ensemble), false, net::makeDialer()};
}

Result<std::shared_ptr<control::AttachedEnsemble>> attachLab(const std::string& wanted, AttachPurpose purpose) {
    const auto disk = storage::privateDisk();
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(wanted);
    if (!directory) return directory.error();
    return soon([&]() -> Result<std::shared_ptr<control::AttachedEnsemble>> {
        if (lab::isKnownToExist(*disk, lab::passFile(*directory)) && storage::lockOwner(*directory))
            return attachTo(*disk, *directory, purpose);

        const auto pass = findRegistered(*directory);
        if (!pass) return notRunningError(wanted);
        auto attached = connectTo(*pass);
        if (!attached) return notRunningError(wanted);
        if (const auto usable = checkVersion(*pass, *directory, purpose); !usable) return usable.error();
        return attached;
    });
}

bool isOtherVersion(const Error& error) {
    return error.code == boost::system::errc::protocol_not_supported;
}

bool joinLab(control::AttachedEnsemble& running, const std::string& directory) {
    const std::optional<long> owner = storage::lockOwner(directory);
    if (askAndWait([&](const auto& done) { running.join(done); })) return true;

    // The control port closes before the servers have stopped.
    const Instant until = net::now() + kExitTimeout;
    while (owner && storage::lockOwner(directory) == owner && net::now() < until)
        std::this_thread::sleep_for(kShutDownPoll);
    return false;
}

Result<void> shutDownLab(control::AttachedEnsemble& running, const std::string& wanted, Duration timeout) {
    const auto directory = lab::SavedLabs(net::portIsFree).placeOf(wanted);
    if (!directory) return directory.error();
    const auto disk = storage::privateDisk();
    const auto registered = findRegistered(*directory);
    const auto pass = lab::readPass(*disk, *directory);
    const bool isOwner = pass && storage::lockOwner(*directory) == pass->pid; // It may have moved here.
    if (const auto stopped = askAndWait([&](const auto& done) { running.shutDown(done); }); !stopped)
        return Error{storage::Errc::Locked, stopped.error().sentence()};
    const auto isRunning = [&] {
        if (isOwner && storage::lockOwner(*directory) == pass->pid) return true;
        return registered && std::ranges::count(lab::runningLabs(), registered->token, &lab::Pass::token) > 0;
    };
    for (const Instant until = net::now() + timeout; isRunning(); std::this_thread::sleep_for(kShutDownPoll))
        if (net::now() > until)
            return Error{
                storage::Errc::Locked,
                Core::tr("Timed out waiting for the process of lab \"%1\" to exit.", labWord(*directory))};
    return {};
}

Result<void>
hostLab(const ensemble::LabOptions& options, host::Quit& quit,
        const std::function<ensemble::Subscription(ensemble::Ensemble&, const Sentence& problem)>& up,
        const MakeMember& makeMember, const BeforeStart& beforeStart) {
    host::surviveFailedWrites();
    auto opened = openAmong(lab::SavedLabs(net::portIsFree), options,
                            {.onShutDown = [&quit] { quit.request(); }}, makeMember);
    if (!opened) return opened.error();
    if (opened->attached)
        return Error{storage::Errc::Locked,
                     Core::tr("Another process is already running this lab. Use it, or stop it first.")};
    const auto logging = beforeStart ? beforeStart(*opened->ensemble) : ensemble::Subscription();
    if (!logging) {
        opened->hosting->markFailed();
        return logging.error();
    }

    const auto started =
        askAndWait([&](const auto& done) { opened->ensemble->actOnAll(ensemble::Verb::Start, done); });
    const auto watching = up(*opened->ensemble, errorMessage(started));
    if (!started && quit.wait(std::chrono::milliseconds(0)))
        opened->hosting->markFailed();
    else
        opened->hosting->markStarted();
    quit.wait();
    return {};
}

} // namespace zk::local
