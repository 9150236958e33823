// What the login modules of a JAAS section mean to ZooKeeper.
#include "sasl/jaas_syntax.h"

#include "base/encoding.h"
#include "sasl/mechanism.h"

#include <algorithm>
#include <map>

namespace zk::sasl {

namespace {

constexpr std::size_t kJaasWarningLimit = 20; // For each section.

// Options of Oracle's and IBM's modules, and of Kafka, that are common and need no equivalent here.
constexpr std::string_view kHarmlessOptions[] = {
    "clearPass", "client",    "credsType",   "debug",    "doNotPrompt", "isInitiator",  "refreshKrb5Config",
    "renewTGT",  "renewable", "serviceName", "storeKey", "storePass",   "tryFirstPass", "useFirstPass"};

bool isClass(const JaasModule& login, const std::string& simpleName) {
    return login.className == simpleName || login.className.ends_with("." + simpleName);
}

// Reads one section. Its options are removed as they are used, so that the others can be reported.
class SectionReader {
  public:
    SectionReader(const std::string& file, std::vector<Sentence>& warnings)
        : file_(file), warnings_(warnings) {}

    Result<SaslLogin> read(const JaasEntry& entry) {
        bool decided = false; // Java runs no further module after a sufficient one.
        for (const JaasModule& each : entry.modules) {
            const bool isKerberos = isClass(each, "Krb5LoginModule");
            const bool isDigest = isClass(each, "DigestLoginModule") || isClass(each, "PlainLoginModule") ||
                                  isClass(each, "ScramLoginModule");
            if (!isKerberos && !isDigest && each.flag.starts_with("requi"))
                return errorAt(each.line,
                               Core::tr("the login module %1 is not supported. Use DigestLoginModule "
                                        "or Krb5LoginModule.",
                                        printable(each.className)));
            if (!isDigest && (!isKerberos || kerberos_ || decided)) {
                warn(each.line, Core::tr("the login module %1 is ignored.", printable(each.className)));
                continue;
            }

            if (const auto done = readModule(each, isKerberos); !done) return done.error();
            decided = decided || each.flag == "sufficient";
        }

        const bool hasDigest = !digest_.user.empty() || !digest_.users.empty();
        if (kerberos_) {
            if (hasDigest)
                warn(entry.line, Core::tr("the section uses Kerberos, so its passwords are ignored."));
            return kerberos_.value();
        }
        if (hasDigest) return digest_;
        return errorAt(entry.line,
                       Core::tr("the section %1 has no credentials. A client needs the options "
                                "username and password, and a server needs user_NAME=\"password\".",
                                printable(entry.name)));
    }

  private:
    Result<void> readModule(const JaasModule& login, bool isKerberos) {
        options_.clear();
        for (const JaasOption& option : login.options) {
            if (const auto valid = checkUtf8(option.key + "=" + option.value); !valid)
                return errorAt(option.line, valid.error().sentence());

            const std::string key = printable(option.key);
            if (option.needsQuotes)
                warn(option.line, Core::tr("Java requires quotation marks around the value of %1.", key));
            if (option.hasOddEscape)
                warn(option.line, Core::tr("a backslash in the value of %1 starts an escape sequence. For a "
                                           "backslash itself, write two.",
                                           key));
            if (!options_.insert_or_assign(option.key, &option).second)
                warn(option.line, Core::tr("the option %1 is repeated. The last value is used.", key));
        }

        auto done = isKerberos ? readKerberos(login) : readDigest(login);
        for (const auto& [key, option] : options_)
            if (std::find(std::begin(kHarmlessOptions), std::end(kHarmlessOptions), key) ==
                std::end(kHarmlessOptions))
                warn(option->line, Core::tr("the option %1 has no effect here.", printable(key)));
        return done;
    }

    Result<void> readDigest(const JaasModule& login) {
        const auto user = take("username"), password = take("password");
        std::erase_if(options_, [this](const auto& option) {
            constexpr std::string_view prefix = "user_";
            if (!option.first.starts_with(prefix) || option.first == prefix) return false;
            digest_.users[option.first.substr(prefix.size())] = option.second->value;
            return true;
        });

        if (user.has_value() != password.has_value() && digest_.users.empty())
            return errorAt(login.line, Core::tr("the options username and password must be used together."));
        if (user && !user->empty() && password && digest_.user.empty()) {
            digest_.user = *user;
            digest_.password = *password;
        }
        return {};
    }

    Result<void> readKerberos(const JaasModule& login) {
        SaslLogin result;
        result.mechanism = SaslLogin::Mechanism::Kerberos;
        result.principal = take("principal").value_or("");

        bool useKeyTab = false, useCache = false;
        if (login.className.starts_with("com.ibm.")) {
            result.keyTab = pathOfFileUrl(take("useKeytab").value_or(""), true);
            result.ticketCache = pathOfFileUrl(take("useCcache").value_or(""), true);
            useKeyTab = takeTrue("useDefaultKeytab") || !result.keyTab.empty();
            useCache = takeTrue("useDefaultCcache") || !result.ticketCache.empty();
        } else {
            useKeyTab = takeTrue("useKeyTab");
            useCache = takeTrue("useTicketCache");
            if (useKeyTab) result.keyTab = pathOfFileUrl(take("keyTab").value_or(""), false);
            if (useCache) result.ticketCache = pathOfFileUrl(take("ticketCache").value_or(""), false);
        }

        if (result.keyTab.empty() && !useCache)
            return errorAt(login.line, Core::tr("Kerberos needs useTicketCache=true, or useKeyTab=true with "
                                                "keyTab=\"FILE\". IBM's module calls them useDefaultCcache "
                                                "and useKeytab."));
        if (!result.keyTab.empty()) result.ticketCache.clear();
        if ((result.principal + result.keyTab + result.ticketCache).find('\0') != std::string::npos)
            return errorAt(login.line, Core::tr("a path or principal contains a null character. For a "
                                                "backslash itself, write two."));

        if (useKeyTab && useCache && !result.keyTab.empty())
            warn(login.line, Core::tr("the keytab is used, so the ticket cache is ignored."));
        kerberos_ = std::move(result);
        return {};
    }

    std::optional<std::string> take(const std::string& key) {
        const auto found = options_.find(key);
        if (found == options_.end()) return std::nullopt;
        std::string value = found->second->value;
        options_.erase(found);
        return value;
    }
    bool takeTrue(const std::string& key) { return lowered(take(key).value_or("")) == "true"; }

    Error errorAt(int line, const Sentence& message) const {
        return Error{Errc::Malformed, atJaasLine(file_, line, message)};
    }
    void warn(int line, const Sentence& message) {
        if (warnings_.size() < kJaasWarningLimit) warnings_.push_back(atJaasLine(file_, line, message));
    }

    const std::string& file_;
    std::vector<Sentence>& warnings_;
    std::map<std::string, const JaasOption*> options_; // The unused ones of the current module.
    SaslLogin digest_;
    std::optional<SaslLogin> kerberos_;
};

} // namespace

Result<SaslLogin> loginOf(const JaasEntry& entry, const std::string& file, std::vector<Sentence>& warnings) {
    return SectionReader(file, warnings).read(entry);
}

} // namespace zk::sasl
