// What the lines of one zoo.cfg say (parser.cpp; lines.cpp for those that say more than one value), what the
// files and directories that they name hold (named_files.cpp), and whether all of it agrees (checks.cpp).
// Used by parse() alone, and by the rows of keys.cpp.
#pragma once

#include "config/keys.h"
#include "config/protection.h"
#include "config/server_line.h"
#include "sasl/jaas.h"

namespace zk::config {

inline constexpr const char* kPrometheusProvider =
    "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
inline constexpr const char* kSaslProvider = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";

// Every vote contains the list of members, so its length is limited.
inline constexpr std::size_t kMostMembers = 255;

// Is it a line about the members? Where there is a dynamic file, Apache's server keeps them there and nowhere
// else.
inline bool isOfMembers(std::string_view key) {
    return key.starts_with("server.") || key.starts_with("group") || key.starts_with("weight");
}

// Returns the error for a setting that must not cause a warning, but does.
inline Error rejectedSetting(const Sentence& warning) {
    return {Errc::BadValue,
            Core::tr("the setting is rejected, because it would cause this warning: %1", warning)};
}

class Parser {
  public:
    // What else lies on the disk, as parse() is given it.
    struct Disk {
        const std::function<std::optional<std::string>(const std::string& path)>& read;
        const std::function<bool(const std::string& path)>& exists;
    };

    Parser(const std::string& file, Disk disk) : file_(file), disk_(disk) { parsed_.config.file = file; }

    // Of two lines with one key the last counts.
    Result<void> take(const std::vector<Property>& properties);
    // Reads one setting. Fails unless it has exactly the effect that it states, which take() tolerates.
    Result<void> takeExactly(const Key& key, const Property& property);
    // The servers, groups and weights of the file that dynamicConfigFile names, where it does.
    Result<void> takeDynamicFile();
    // Applies the -D options whose keys the file does not set.
    void define(const std::vector<Property>& definitions);
    // Reports the known settings among Outside::unread that are not set in any other way.
    void reportUnread(const std::vector<Property>& unread);
    // Records a request for protection that is not honoured. checkProtection() decides what follows from it.
    void cannotHonour(ProtectedPart part, const Sentence& why) { unhonoured_.emplace_back(part, why); }
    // Checks the whole configuration, and reads the JAAS file if the server is to start.
    Result<Parsed> finish(const Outside& outside);
    // As far as lines have been taken.
    const Members& members() const { return parsed_.config; }

    // --- the lines whose rows in keys.cpp name them (lines.cpp, named_files.cpp) ---
    using Done = Result<void>;
    Done readDirectory(const Property& property, std::string ServerConfig::* to);
    Done readWhitelist(const Property& property);
    Done readMetricsProvider(const Property& property);
    Done readSyncEnabled(const Property& property);
    Done readPeerType(const Property& property);
    Done readStandaloneEnabled(const Property& property);
    Done readServer(const Property& property, std::int64_t id);
    Done readGroup(const Property& property, std::int64_t id);
    Done readWeight(const Property& property, std::int64_t id);
    // These four are in security_checks.cpp.
    Done readAuthProvider(const Property& property);
    Done readSuperUser(const Property& property);
    Done readRequireSasl(const Property& property);
    Done readEnforceAuth(const Property& property);

  private:
    void note(const Property& property);
    Done read(Property property, std::string_view name);
    // Handles an invalid value: refuses it, or warns and keeps the default.
    Done handleInvalid(const Key& key, const Property& property, const Error& error);
    Done read(const Key& key, const Number& row, const Property& property);
    Done read(const Key& key, const Switch& row, const Property& property);
    Done read(const Key& key, const Text& row, const Property& property);
    Done read(const Key& key, const Only& row, const Property& property);
    Done read(const Key& key, const Line& row, const Property& property);
    Done read(const Key& key, const Numbered& row, const Property& property);
    Done read(const Key& key, const Family& row, const Property& property);
    Done read(const Key& key, const Unused& row, const Property& property);
    void reportUnknown(const Property& property, const std::string& name);
    // Records a security setting that the line or option mentions without setting it.
    void reportMisplaced(const Property& property);
    Result<std::int64_t> number(const Property& property, const Bounds& bounds);
    Result<bool> onOrOff(const Property& property, Switch::Words words);
    void findWhatApacheLeft(const Property& property, std::string& directory);

    void readPendingFile();

    Done checkRequired();
    void goWithoutClientPort();
    Done checkTimeouts();
    Done checkTls();
    Done checkProtection();
    Done checkServers();
    Done checkStandalone();
    Done checkGroups();
    Done checkPorts();
    Done findSelf();
    Done checkSelf();

    // --- security_checks.cpp ---
    Done checkEnforcement();
    Done checkQuorumSwitches();
    Done checkAdminTls();
    Done readLogins(const std::map<std::string, std::string>& javaProperties);
    Done readJaasFile(const std::map<std::string, std::string>& javaProperties);
    Done readQuorumLogins();
    Done readClientLogin();
    // Returns the JAAS section `name`, which the setting `key` needs. `accepts` is true if the section is
    // used to authenticate others, and false if it is used to log in.
    Result<SaslLogin> loginFor(const std::string& key, const std::string& name, bool accepts);
    void reportIdleSaslKeys();

    // "zoo.cfg:12"; "zoo.cfg" where no line has the key; "-D" for one of the command line.
    std::string where(const std::string& key) const {
        const auto line = lines_.find(key);
        return line == lines_.end() ? file_ : where(line->second);
    }
    std::string where(const Property& property) const {
        if (property.line == 0) return property.file.empty() ? "-D" : property.file;
        return (property.file.empty() ? file_ : property.file) + ":" + std::to_string(property.line);
    }
    // Puts the place before the message, unless the settings do not come from a file.
    Sentence placed(const std::string& place, const Sentence& what) const {
        return file_.empty() ? what : Core::tr("%1: %2", place, what);
    }
    bool has(const std::string& key) const { return lines_.contains(key); }
    // `rest` says what is wrong with the value, unless a sign or a remark in it does. A secret is not
    // repeated.
    Error bad(const Property& property, const Sentence& rest) const;
    Error missing(const Sentence& what) const { return {Errc::Missing, Core::tr("%1: %2", file_, what)}; }
    Error contradiction(const std::string& key, const Sentence& what) const {
        return {Errc::Contradiction, placed(where(key), what)};
    }
    void warn(const std::string& key, const Sentence& what) {
        parsed_.warnings.push_back(placed(where(key), what));
    }
    void warn(const Property& property, const Sentence& what) {
        parsed_.warnings.push_back(placed(where(property), what));
    }
    static std::string serverKey(Sid sid) { return "server." + std::to_string(sid); }

    const std::string& file_;
    const Disk disk_;
    Parsed parsed_;
    std::map<std::string, Property> lines_; // by key without "zookeeper."
    std::vector<std::pair<ProtectedPart, Sentence>> unhonoured_;
    // The settings that were ignored because of an invalid value, with the index of the warning about it.
    std::map<std::string, std::pair<Error, std::size_t>> invalid_;
    std::optional<Error> repeatedServer_, misspeltDataDir_;
    std::optional<Role> peerType_;
    std::size_t unknownKeys_ = 0;
    bool requiresSasl_ = false, enforcesAuth_ = false, advisesOnSize_ = true;
    std::vector<sasl::JaasSection> jaas_;
};

} // namespace zk::config
