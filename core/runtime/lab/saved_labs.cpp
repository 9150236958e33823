#include "lab/saved_labs.h"

#include "base/path.h"
#include "ensemble/project_record.h"
#include "lab/files.h"
#include "lab/layout.h"
#include "lab/member_list.h"
#include "lab/members.h"
#include "lab/pass.h"
#include "lab/running_labs.h"
#include "lab/secured.h"
#include "lab/user_folder.h"
#include "server/recovery.h"
#include "tree/path.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace zk::lab {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kFirst = "lab";
constexpr std::size_t kNameBytes = 200;
constexpr std::size_t kCopiedAtOnce = 1024 * 1024;

std::string quoted(const std::string& name) {
    return "\"" + name + "\"";
}

// Why no lab can have this name; empty where one can. What other systems refuse is refused here, too: labs
// are carried about.
Sentence nameFault(std::string_view name) {
    const auto unfit = [](char letter) {
        return static_cast<unsigned char>(letter) < ' ' || letter == '\x7f' ||
               std::string_view("/\\:*?\"<>|").find(letter) != std::string_view::npos;
    };
    if (name.empty()) return Core::tr("A lab needs a name.");
    if (name.size() > kNameBytes) return Core::tr("The name is too long. Use at most 60 characters.");
    if (std::any_of(name.begin(), name.end(), unfit))
        return Core::tr("A lab name is used as a directory name, so it cannot contain line breaks or any of "
                        "/ \\ : * ? \" < > |");
    if (name.front() == '.' || name.front() == ' ' || name.back() == '.' || name.back() == ' ')
        return Core::tr("The name cannot begin or end with a dot or a space.");
    return {};
}

bool isLink(const std::string& path) {
    std::error_code none;
    return fs::is_symlink(fs::symlink_status(pathOf(path), none));
}

// Who changes or copies a lab's data has to know that it is where a lab keeps it.
Result<void> checkPlace(const std::vector<Server>& servers) {
    for (const Server& server : servers) {
        const std::string own = dataDirectory(server.directory);
        const auto isOwn = [&](const std::string& named) {
            std::error_code error;
            return named.empty() || (fs::equivalent(pathOf(named), pathOf(own), error) && !error);
        };
        const bool linked = isLink(server.directory) || isLink(own) || isLink(own + "/version-2");
        if (!linked && isOwn(server.config.dataDir) && isOwn(server.config.dataLogDir)) continue;
        return Error{storage::Errc::Missing,
                     Core::tr("Server %1 stores its data outside the lab's directory, through a setting in "
                              "%2 or a symbolic link. Copy or delete that data manually.",
                              server.sid(), server.configFile)};
    }
    return {};
}

// The store of the server that has come furthest: the others catch up with it when they start.
Result<std::pair<std::unique_ptr<storage::Store>, const Server*>>
furthest(storage::Disk& disk, const std::vector<Server>& servers) {
    std::pair<std::unique_ptr<storage::Store>, const Server*> best{};
    Zxid reached(INT64_MIN);
    for (const Server& server : servers) {
        storage::StoreOptions options;
        options.dataDir = server.config.dataDir;
        options.canRejoin = !server.config.standalone();
        auto store = storage::Store::open(disk, options);
        if (!store) return store.error();
        const auto last = (*store)->lastLogged();
        if (!last) return last.error();
        if (*last > reached) best = {std::move(*store), &server}, reached = *last;
    }
    return best;
}

ensemble::LabContents contentsOf(const tree::DataTree& tree) {
    constexpr std::size_t kBranchesAtMost = 100;
    const auto branch = [&tree](const std::string& path) {
        const tree::Znode& top = *tree.find(path);
        return ensemble::LabContents::Branch{path, top.descendantCount() + 1,
                                             top.descendantBytes() + top.data().value_or("").size()};
    };
    const tree::Znode& root = *tree.find("/");
    const auto own = branch("/zookeeper");
    ensemble::LabContents contents{
        root.descendantCount() - own.znodes, root.descendantBytes() - own.bytes, {}};
    for (const std::string_view name : root.children()) {
        if (name != "zookeeper") contents.first.push_back(branch("/" + std::string(name)));
        if (contents.first.size() == kBranchesAtMost) break;
    }
    std::sort(contents.first.begin(), contents.first.end(),
              [](const auto& a, const auto& b) { return a.path < b.path; });
    return contents;
}

Result<void> copyFile(storage::Disk& disk, const std::string& from, const std::string& to) {
    const auto source = disk.openToRead(from);
    if (!source) return source.error();
    const auto copy = disk.create(to);
    if (!copy) return copy.error();
    for (std::uint64_t at = 0;;) {
        const auto piece = (*source)->read(at, kCopiedAtOnce);
        if (!piece) return piece.error();
        if (piece->empty()) return (*copy)->sync();
        if (auto written = (*copy)->write(at, *piece); !written) return written;
        at += piece->size();
    }
}

Result<void> writeInitialData(storage::Disk& disk, std::vector<Server> servers,
                              const ensemble::LabOptions& options) {
    if (!options.initialData) return {};
    for (const Server& server : servers)
        if (auto written = options.initialData(server.config.dataDir); !written) return written;
    overrideStoredMembers(disk, servers);
    return saveLayout(disk, servers);
}

// A copy must not contact the servers that a client has added to the original.
Result<void> removeExternalMembers(storage::Disk& disk, const std::string& lab) {
    auto servers = readLayout(disk, lab);
    if (!servers) return servers.error();
    const std::vector<config::Server> external = externalMembers(*servers);
    if (external.empty()) return {};
    for (const config::Server& member : external) {
        servers = withoutServer(std::move(*servers), member.sid);
        if (!servers) return servers.error();
    }
    overrideStoredMembers(disk, *servers);
    return saveLayout(disk, *servers);
}

} // namespace

// A lab that nobody else can open meanwhile.
struct SavedLabs::Held {
    std::string directory;
    std::vector<std::unique_ptr<storage::DirectoryLock>> locks;
    Files files;
};

SavedLabs::SavedLabs(PortIsFree isFree, std::string home, std::unique_ptr<storage::Disk> disk)
    : isFree_(std::move(isFree)), home_(home.empty() ? userFolder() : std::move(home)),
      disk_(std::move(disk)) {}

Result<std::string> SavedLabs::directoryOf(const std::string& name) const {
    if (home_.empty())
        return Error{storage::Errc::Missing,
                     Core::tr("Cannot locate the saved labs, because this user has no home directory. Set "
                              "HOME or XDG_DATA_HOME, or specify the lab's directory.")};
    if (name.empty() || name == kFirst) return home_ + "/" + std::string(kFirst);
    if (Sentence fault = nameFault(name); !fault.empty())
        return Error{config::Errc::BadValue, std::move(fault)};
    return home_ + "/labs/" + name;
}

Result<std::string> SavedLabs::placeOf(const std::string& wanted, const std::string& name) const {
    const auto directory = wanted.empty() ? directoryOf(name) : wanted;
    if (!directory) return directory.error();
    std::error_code error;
    std::string text = fs::absolute(pathOf(*directory), error).lexically_normal().generic_string();
    while (text.size() > 1 && text.back() == '/')
        text.pop_back();
    return text;
}

Result<std::vector<ensemble::SavedLab>> SavedLabs::list() const {
    std::vector<ensemble::SavedLab> labs;
    if (home_.empty()) return labs;
    const auto add = [&](const std::string& name) {
        const std::string directory = *directoryOf(name);
        std::error_code none;
        if (!fs::is_directory(pathOf(directory), none)) return;
        ensemble::SavedLab lab = look(name, directory);
        if (lab.servers > 0 || !lab.problem.empty()) labs.push_back(std::move(lab));
    };
    add(std::string(kFirst));
    const auto names = disk_->list(home_ + "/labs");
    if (!names) return names.error();
    for (const std::string& name : *names)
        if (name != kFirst && nameFault(name).empty()) add(name);
    return labs;
}

std::vector<ensemble::SavedLab> SavedLabs::listUnsaved() const {
    std::vector<ensemble::SavedLab> labs;
    if (home_ != userFolder()) return labs; // Otherwise the default folder's labs would count as unsaved.
    for (const Pass& pass : runningLabs()) {
        const bool hasDirectory = ownsDirectory(pass);
        const auto saved = placeOf({}, std::string(tree::nameOf(pass.directory)));
        if (hasDirectory && saved && *saved == pass.directory) continue;
        ensemble::SavedLab& lab =
            labs.emplace_back(hasDirectory ? look({}, pass.directory) : ensemble::SavedLab());
        lab.directory = pass.directory;
        lab.process = pass.pid;
        if (!hasDirectory) lab.problem = Core::tr("The lab's directory was deleted, moved or replaced.");
    }
    return labs;
}

ensemble::SavedLab SavedLabs::look(const std::string& name, const std::string& directory) const {
    ensemble::SavedLab lab;
    lab.name = name;
    lab.directory = directory;
    const auto files = filesOf(directory);
    if (files)
        lab.dataBytes = files->dataBytes, lab.writtenMs = files->writtenMs, lab.foreign = files->foreign;
    const auto servers = readLayout(*disk_, directory);
    if (!files || !servers) {
        lab.problem = (files ? servers.error() : files.error()).sentence();
        return lab;
    }
    for (const Server& server : *servers) {
        ++(server.observer() ? lab.observers : lab.servers);
        lab.clientPorts.push_back(clientEndpoint(server.config).port);
        lab.tickTimeMs = static_cast<int>(server.config.tickTime.count());
    }
    const Protection protection = protectionOf(*servers);
    lab.tls = protection.tls;
    lab.sasl = protection.sasl;
    if (const auto place = checkPlace(*servers); !place) lab.problem = place.error().sentence();
    if (const auto pass = readPass(*disk_, directory)) { // by a process that lives?
        if (storage::lockOwner(directory)) lab.process = pass->pid;
    }
    return lab;
}

// `failure` starts the error message, for example: Cannot rename lab "shop".
Result<SavedLabs::Held> SavedLabs::hold(const std::string& name, const Sentence& failure,
                                        const std::string& place) const {
    auto directory = place.empty() ? directoryOf(name) : placeOf(place);
    if (!directory) return directory.error();
    const auto refused = [&](const Error& why) { return Error{why.code, Core::tr("%1: %2", failure, why)}; };
    const auto there = disk_->exists(*directory);
    if (!there) return refused(there.error());
    if (!*there) return Error{storage::Errc::Missing, Core::tr("Lab %1 no longer exists.", quoted(name))};
    if (isLink(*directory))
        return refused({storage::Errc::Missing,
                        Core::tr("%1 is a symbolic link. Change or copy its target manually.", *directory)});
    Held held{*directory, {}, {}};
    const auto found = filesOf(*directory);
    if (!found) return refused(found.error());
    for (const std::string& each : found->directories) {
        if (each != *directory && tree::nameOf(each) != "data") continue;
        auto lock = disk_->lock(each);
        if (!lock) return refused(lock.error());
        held.locks.push_back(std::move(*lock));
    }
    auto files = filesOf(*directory);
    if (!files) return refused(files.error());
    held.files = std::move(*files);
    return held;
}

// Of a lab that is not there yet; what holds it is made.
Result<std::string> SavedLabs::newPlace(const std::string& name) const {
    if (Sentence fault = nameFault(name); !fault.empty())
        return Error{config::Errc::BadValue, std::move(fault)};
    auto directory = directoryOf(name);
    if (!directory) return directory;
    std::error_code error;
    const fs::file_status status = fs::symlink_status(pathOf(*directory), error);
    if (fs::exists(status) && !(fs::is_directory(status) && fs::is_empty(pathOf(*directory), error)))
        return Error{storage::Errc::Locked, Core::tr("%1 already exists. Choose another name.", *directory)};
    if (auto made = disk_->makeDirectories(directory->substr(0, directory->rfind('/'))); !made)
        return made.error();
    return directory;
}

Result<ensemble::LabContents> SavedLabs::read(const std::string& name) const {
    const auto directory = directoryOf(name);
    if (!directory) return directory.error();
    const auto lock = disk_->lock(*directory);
    if (!lock) return lock.error();
    const auto servers = readLayout(*disk_, *directory);
    if (!servers) return servers.error();
    if (const auto place = checkPlace(*servers); !place) return place.error();
    const auto files = filesOf(*directory);
    if (!files) return files.error();
    if (servers->empty() || files->data.empty()) return ensemble::LabContents();
    const auto store = furthest(*disk_, *servers);
    if (!store) return store.error();
    const auto recovered = server::recover(*store->first, store->second->config);
    if (!recovered) return recovered.error();
    return contentsOf(*recovered->tree);
}

std::set<std::uint16_t> SavedLabs::savedClientPorts() const {
    std::set<std::uint16_t> taken;
    if (const auto labs = list())
        for (const ensemble::SavedLab& lab : *labs)
            taken.insert(lab.clientPorts.begin(), lab.clientPorts.end());
    return taken;
}

std::uint16_t SavedLabs::findClientPorts(std::uint16_t from, int count) const {
    return findFreePortRange(isFree_, from, count, savedClientPorts());
}

ensemble::LabOptions SavedLabs::withPorts(ensemble::LabOptions options, const std::string& directory,
                                          const PortIsFree& claim) const {
    if (options.clientPort) return options;
    if (const auto there = readLayout(*disk_, directory); !there || !there->empty()) return options;
    const int count = options.servers + options.observers;
    options.clientPort = findFreePortRange(claim ? claim : isFree_, kClientPort, count,
                                           savedClientPorts());
    return options;
}

Result<void> SavedLabs::create(const ensemble::LabOptions& options) const {
    const auto directory = newPlace(options.name);
    if (!directory) return directory.error();
    if (auto made = disk_->makeDirectories(*directory); !made) return made;
    auto lock = disk_->lock(*directory);
    if (!lock) return lock.error();
    const auto servers = openLayout(*disk_, *directory, withPorts(options, *directory), isFree_);
    auto created = servers ? writeInitialData(*disk_, *servers, options) : Result<void>(servers.error());
    if (!created) (void)removeLab(*directory, std::move(*lock));
    return created;
}

Result<void> SavedLabs::rename(const std::string& name, const std::string& newName) const {
    auto held = hold(name, Core::tr("Cannot rename lab %1", quoted(name)));
    if (!held) return held.error();
    const auto servers = readLayout(*disk_, held->directory);
    if (!servers) return servers.error();
    if (auto place = checkPlace(*servers); !place) return place;
    const auto to = newPlace(newName);
    if (!to) return to.error();
    std::error_code error;
    fs::rename(pathOf(held->directory), pathOf(*to), error);
    if (error) { // some systems move no directory in which a file is open
        held->locks.clear();
        if (auto renamed = disk_->rename(held->directory, *to); !renamed) return renamed;
    }
    return moveLayout(*disk_, *to, *to);
}

// The copy gets its name last: what is half copied is no lab.
Result<void> SavedLabs::clone(const std::string& name, const ensemble::LabOptions& copy,
                              const std::string& directory) const {
    const auto held = hold(name, Core::tr("Cannot clone lab %1", quoted(name)), directory);
    if (!held) return held.error();
    const auto servers = readLayout(*disk_, held->directory);
    if (!servers) return servers.error();
    if (auto place = checkPlace(*servers); !place) return place;
    if (auto secured = checkProtection(held->directory, *servers, {copy.tls, copy.sasl}); !secured)
        return secured;
    const auto to = newPlace(copy.name);
    if (!to) return to.error();
    const std::string draft = home_ + "/labs/.copy"; // one at a time; what a crash has left there is replaced
    if (auto made = disk_->makeDirectories(draft); !made) return made;
    auto lock = disk_->lock(draft);
    if (!lock) return lock.error();
    const auto fill = [&]() -> Result<void> {
        auto old = filesOf(draft);
        if (!old) return old.error();
        // An interrupted copy may have left the servers and credentials of another lab.
        std::erase_if(old->rest,
                      [](const std::string& file) { return tree::nameOf(file) == "vivarium.lock"; });
        for (const auto& files : {old->data, old->rest})
            if (auto removed = removeEach(files); !removed) return removed;
        if (const auto room = disk_->freeBytes(draft); room && *room < held->files.dataBytes)
            return Error{storage::Errc::Io, Core::tr("The copy needs %1 MB, but the disk that holds %2 has "
                                                     "only %3 MB free. Free some space and try again.",
                                                     held->files.dataBytes >> 20, home_, *room >> 20)};
        std::vector<std::string> all = held->files.data;
        for (const std::string& file : held->files.rest)
            if (tree::nameOf(file) == "zoo.cfg" || tree::nameOf(file) == "myid" ||
                (isDynamicConfigName(tree::nameOf(file)) && !file.ends_with(".next")))
                all.push_back(file);
        for (const std::string& file : all) {
            const std::string target = draft + file.substr(held->directory.size());
            if (auto made = disk_->makeDirectories(target.substr(0, target.rfind('/'))); !made) return made;
            if (auto copied = copyFile(*disk_, file, target); !copied) return copied;
        }
        if (auto copied = copyCredentials(*disk_, held->directory, *disk_, draft); !copied) return copied;
        return moveLayout(*disk_, draft, *to, copy.clientPort == 0);
    };
    if (auto filled = fill(); !filled) {
        (void)removeLab(draft, std::move(*lock));
        return filled;
    }
    lock->reset();
    if (auto named = disk_->rename(draft, *to); !named) return named;
    if (auto detached = removeExternalMembers(*disk_, *to); !detached) return detached;
    if (!copy.clientPort) return {};
    const auto ports = openLayout(*disk_, *to, copy, isFree_);
    return ports ? Result<void>() : ports.error();
}

Result<void> SavedLabs::wipe(const std::string& name, const std::string& directory) const {
    const auto held = hold(name, Core::tr("Cannot wipe lab %1", quoted(name)), directory);
    if (!held) return held.error();
    const auto servers = readLayout(*disk_, held->directory);
    if (!servers) return servers.error();
    if (auto place = checkPlace(*servers); !place) return place;
    if (auto forgotten = ensemble::forgetSeed(held->directory); !forgotten) return forgotten;
    return removeEach(held->files.data);
}

Result<void> SavedLabs::remove(const std::string& name, const std::string& directory) const {
    auto held = hold(name, Core::tr("Cannot delete lab %1", quoted(name)), directory);
    if (!held) return held.error();
    return removeLab(held->directory, held->locks);
}

} // namespace zk::lab
