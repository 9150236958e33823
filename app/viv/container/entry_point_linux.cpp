#include "viv/container/entry_point.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "config/environment.h"
#include "config/keys.h"
#include "storage/data_disk.h"
#include "viv/container/translation.h"

#include <csignal>
#include <cstring>
#include <filesystem>
#include <iostream>

#include <grp.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace zk::viv::container {

namespace {

namespace fs = std::filesystem;

constexpr uid_t kServerUser = 1000; // The ID of the user zookeeper and of its group.
// A copy of the last generated zoo.cfg, which shows whether the user or the server has edited the file.
constexpr const char* kGeneratedCopy = "/.zoo.cfg.generated";

bool pathExists(const std::string& path) {
    return ::access(path.c_str(), F_OK) == 0;
}

// Creates the directory if necessary, and returns true if this user can write to it.
bool ensureWritable(const std::string& directory) {
    std::error_code ignored;
    fs::create_directories(directory, ignored);
    return ::access(directory.c_str(), W_OK | X_OK) == 0;
}

// The parents stay open, because root may create them for the server's user. The caller detects any failure.
void createDataDirectory(const std::string& directory) {
    std::error_code ignored;
    fs::create_directories((fs::path(directory) / "").parent_path().parent_path(), ignored);
    std::ignore = storage::dataDisk()->makeDirectories(directory);
}

// Returns an empty text if the file cannot be read. The server reports that if it needs the file.
std::string textOf(const std::string& file) {
    const auto text = readTextFile(file, kSmallFileLimit);
    return text ? *text : "";
}

// Failures are ignored, because some volumes are writable although their owner cannot be changed.
void chownToServerUser(const fs::path& path) {
    if (::geteuid() == 0) std::ignore = ::lchown(path.c_str(), kServerUser, static_cast<gid_t>(-1));
}

TextMap processEnvironment() {
    TextMap all;
    for (char** entry = environ; *entry != nullptr; ++entry) {
        const config::Property variable = config::definition(*entry);
        all[variable.key] = variable.value;
    }
    return all;
}

class EntryPoint {
  public:
    explicit EntryPoint(char** command) : command_(command), program_(fs::path(*command).filename()) {}

    int run() {
        ::setenv(config::kContainerVariable, "1", 1);
        for (const auto step :
             {&EntryPoint::findFiles, &EntryPoint::prepareVolumes, &EntryPoint::readJavaOptions,
              &EntryPoint::readSettings, &EntryPoint::writeFiles})
            if (variables_.errors.empty()) (this->*step)();

        for (const std::string& warning : variables_.warnings)
            std::cerr << "Warning: " << warning << "\n";
        for (const std::string& error : variables_.errors)
            std::cerr << "Cannot start the container: " << error << "\n";
        if (!variables_.errors.empty()) return 1;

        for (const auto& [name, text] : variables_.exports)
            ::setenv(name.c_str(), text.c_str(), 1);
        // The server reads its passwords from the files. Another command may run the entry point again.
        for (const std::string& name : variables_.names("ZOO"))
            if (runsServer() && (config::isSecret(name) || name.ends_with("PASSWORDS")))
                ::unsetenv(name.c_str());

        ::execvp(*command_, command_);
        const int cause = errno;
        std::cerr << "Cannot run " << *command_ << ": " << std::strerror(cause) << "\n";
        return cause == ENOENT ? 127 : 126;
    }

  private:
    bool runsServer() const { return program_ == "zkServer.sh" || runsServerDirectly(); }

    // Returns true if the command is `viv server run`, which starts a server without the script.
    bool runsServerDirectly() const {
        return program_ == "viv" && command_[1] != nullptr && command_[1] == std::string_view("server") &&
               command_[2] != nullptr && command_[2] == std::string_view("run");
    }

    // Returns the file that `viv server run` reads, which is its only argument that belongs to no option.
    std::string directConfig() const {
        for (char** word = command_ + 3; *word != nullptr; ++word) {
            const std::string_view text = *word;
            if (!text.starts_with('-')) return *word;
            if ((text == "-D" || text == "--jaas" || text == "--log-file") && word[1] != nullptr) ++word;
        }
        return confDir_ + "/zoo.cfg";
    }

    // Returns the file that the command reads, by the rules of viv or of zkServer.sh.
    std::string commandConfig() const {
        if (!runsServer()) return confDir_ + "/zoo.cfg";
        if (runsServerDirectly()) return directConfig();
        std::string directory = confDir_, file = config::processVariable("ZOOCFG");
        char** words = command_ + 1;
        if (words[0] != nullptr && words[1] != nullptr && words[0] == std::string_view("--config")) {
            directory = words[1];
            words += 2;
        }
        if (words[0] != nullptr && words[1] != nullptr) file = words[1];
        if (file.empty()) file = "zoo.cfg";
        return file.find('/') == std::string::npos ? directory + "/" + file : file;
    }

    // Returns true if the command reads a file that was mounted or edited.
    bool hasOwnConfig() const {
        std::error_code ignored;
        if (fs::weakly_canonical(configFile_, ignored) !=
            fs::weakly_canonical(confDir_ + "/zoo.cfg", ignored))
            return true;
        const std::string generated = textOf(confDir_ + kGeneratedCopy);
        return pathExists(configFile_) && (generated.empty() || textOf(configFile_) != generated);
    }

    void findFiles() {
        const std::string usual = config::processVariable("ZOOCFGDIR");
        confDir_ = readDirectory(variables_, "ZOO_CONF_DIR", usual.empty() ? "/conf" : usual);
        variables_.exports["ZOOCFGDIR"] = variables_.exports["ZOO_CONF_DIR"] = confDir_;
        logDir_ = variables_.exports["ZOO_LOG_DIR"] = readDirectory(variables_, "ZOO_LOG_DIR", "/logs");
        configFile_ = commandConfig();
        context_.directories = chooseDirectories(variables_, textOf("/proc/self/mountinfo"), pathExists);
        if (!runsServer() || !hasOwnConfig()) return;
        if (TextMap own = settingsIn(textOf(configFile_)); own["dataDir"].starts_with('/'))
            context_.directories = {own["dataDir"], own["dataLogDir"]};
    }

    void dropPrivileges() {
        for (const std::string& directory :
             {context_.directories.data, context_.directories.dataLog, logDir_}) {
            std::error_code failed;
            if (directory.empty() || fs::equivalent(directory, "/", failed)) continue;
            createDataDirectory(directory);
            chownToServerUser(directory + "/.");
            for (fs::recursive_directory_iterator entry(directory, failed), end; !failed && entry != end;
                 entry.increment(failed))
                chownToServerUser(entry->path());
        }

        if (::initgroups("zookeeper", kServerUser) != 0 || ::setgid(kServerUser) != 0 ||
            ::setuid(kServerUser) != 0)
            variables_.errors.insert(
                "cannot switch from root to user 1000. Run the container as user 1000, or "
                "grant it the capabilities CHOWN, SETGID and SETUID.");
    }

    void prepareVolumes() {
        if (!runsServer()) return;
        if (::geteuid() == 0) dropPrivileges();
        for (const std::string& directory : {context_.directories.data, context_.directories.dataLog}) {
            const std::string files = directory + "/version-2";
            if (!directory.empty()) createDataDirectory(directory);
            if (!directory.empty() &&
                (!ensureWritable(directory) || (pathExists(files) && !ensureWritable(files))))
                variables_.errors.insert(
                    "user " + std::to_string(::geteuid()) + " cannot write to " + directory +
                    ". Mount a writable volume there, change its owner, or run the container as its owner.");
        }
    }

    void readJavaOptions() {
        if (const Value flags = variables_.get("JVMFLAGS")) ::setenv("JVMFLAGS", flags.text.c_str(), 1);
        const config::Outside outside = config::serverEnvironment(confDir_ + "/zoo.cfg");
        for (const auto* options : {&outside.definitions, &outside.unread})
            for (const config::Property& option : *options) {
                const bool isRead = option.key.starts_with("zookeeper.") || config::isUnprefixed(option.key);
                if (isRead && !option.file.starts_with("ZOO") && option.file != config::kContainerVariable)
                    context_.javaOptions[std::string(config::withoutPrefix(option.key))] = option.value;
            }
        if (const std::string key(config::kKrb5Property); outside.javaProperties.contains(key))
            ::setenv("KRB5_CONFIG", outside.javaProperties.at(key).c_str(), 0);
    }

    // Moves the generated files if the root file system is read-only. zkEnv.sh searches the same directories.
    void findWritableConfDir() {
        if (hasOwnConfig() || pathExists(configFile_) || ensureWritable(confDir_)) return;
        for (const char* directory : {"/tmp/vivarium-conf", "/dev/shm/vivarium-conf"}) {
            if (::mkdir(directory, S_IRWXU) == 0) chownToServerUser(directory);
            if (::chmod(directory, S_IRWXU) != 0) continue; // It is missing, or belongs to another user.
            confDir_ = directory;
            configFile_ = confDir_ + "/zoo.cfg";
            return;
        }
    }

    // Returns true if a variable or myid provides the ID. Only Confluent's variable overrides myid.
    bool readId() {
        Value id = variables_.get("ZOO_MY_ID", "ZOO_SERVER_ID");
        const bool overrides = !id && !variables_.get("ZOO_SERVERS");
        if (overrides) id = variables_.get("ZOOKEEPER_SERVER_ID");

        const std::string file = context_.directories.data + "/myid", stored(trimmed(textOf(file)));
        // A start-up script that the entry point runs may compute the ID, and then run the entry point again.
        const bool isProvisional = stored == "1" && config::processVariable("VIV_DEFAULT_MYID") == file;
        const bool isStored = pathExists(file) && !isProvisional;
        if (!id && !isStored) variables_.exports["VIV_DEFAULT_MYID"] = file;

        writesId_ = !isStored || (overrides && id && id.text != stored);
        context_.id = stored;
        if (writesId_) context_.id = id ? id.text : "1";

        if (writesId_ && !parseInteger<std::uint64_t>(context_.id)) {
            // A start-up script may still derive the ID from this value.
            auto& problems = runsServer() || program_ == "viv" ? variables_.errors : variables_.warnings;
            problems.insert(id.variable + " must be a number.");
            writesId_ = false;
        } else if (id && isStored && id.text != stored) {
            variables_.warnings.insert(writesId_
                                           ? id.variable + " replaces the ID " + stored + " in " + file + "."
                                           : id.variable + " is ignored, because " + file +
                                                 " already contains the ID " + stored + ".");
        }
        return id || isStored;
    }

    void readSettings() {
        findWritableConfDir();
        const bool hasId = readId();
        context_.jaasFile = confDir_ + "/zkServer.jaas";
        translation_ = translate(variables_, context_);
        if (!hasId && runsServer() && translation_.settings.contains("server.2"))
            variables_.warnings.insert("no ID is set, so this member of the ensemble becomes server 1. Give "
                                       "each member its own ID with ZOO_MY_ID.");
        if (hasOwnConfig()) compareWithOwnConfig();
        variables_.reportUnused();
    }

    // Reports the variables whose settings the file lacks. If the user or a reconfiguration has changed a
    // generated setting, that is intended, unless it concerns security.
    void compareWithOwnConfig() {
        TextMap own = settingsIn(textOf(configFile_));
        TextMap generated = settingsIn(textOf(storage::parentOf(configFile_) + kGeneratedCopy));
        for (const auto& [key, value] : translation_.settings) {
            const bool hasMoved = key == "clientPortAddress" && own.contains("dynamicConfigFile");
            if (value.variable.empty() || own[key] == value.text) continue;
            if (key == "admin.enableServer" && own[key].empty()) // It overrides the image's default.
                variables_.exports["JVMFLAGS"] =
                    config::processVariable("JVMFLAGS") + " -Dzookeeper." + key + "=" + value.text;
            else if (generated[key] != value.text || (concernsSecurity(key) && !hasMoved))
                variables_.reportIgnored(value, key,
                                         configFile_ + " was mounted or edited, and it takes "
                                                       "precedence. Move the setting to that file");
        }
    }

    void write(const std::string& file, const std::string& text,
               const storage::ReplaceOptions& options = storage::kPrivateFile) {
        if (text.empty() || textOf(file) == text || !variables_.errors.empty()) return;
        if (const auto done = storage::replaceFile(*storage::systemDisk(), file, text, options); !done)
            variables_.errors.insert(done.error().message() + ". Mount a writable volume at " +
                                     storage::parentOf(file) + ".");
        chownToServerUser(file);
    }

    void writeFiles() {
        if (writesId_ && ensureWritable(context_.directories.data))
            write(context_.directories.data + "/myid", context_.id + "\n", {});
        write(context_.jaasFile, translation_.serverJaas);
        write(confDir_ + "/zkCli.jaas", translation_.clientJaas);
        if (hasOwnConfig()) return;
        if (translation_.clientJaas.empty()) ::unlink((confDir_ + "/zkCli.jaas").c_str());
        const std::string file = confDir_ + "/zoo.cfg", text = translation_.configText();
        // If the container is killed between the two writes, the old file must not look like the user's.
        if (textOf(file) != text) ::unlink(file.c_str());
        write(confDir_ + kGeneratedCopy, text);
        write(file, text);
    }

    char** command_;
    std::string program_, confDir_, logDir_, configFile_;
    Variables variables_{processEnvironment(), imagePresets()};
    Context context_;
    Translation translation_;
    bool writesId_ = false;
};

} // namespace

int runEntryPoint(char** command) {
    for (const int number : {SIGTERM, SIGINT}) // Process 1 ignores a signal that has no handler.
        std::signal(number, [](int received) { ::_exit(128 + received); });
    return EntryPoint(command).run();
}

void reapOrphans() {
    if (::getpid() != 1) return;
    std::signal(SIGCHLD, SIG_IGN);
    while (::waitpid(-1, nullptr, WNOHANG) > 0) {
    } // A start-up script may have left some already.
}

} // namespace zk::viv::container
