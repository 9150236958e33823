#include "viv/container/variables.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "config/protection.h"

#include <algorithm>

namespace zk::viv::container {

namespace {

constexpr std::uint64_t kFileLimitBytes = 65536;

bool mentions(std::string_view name, std::initializer_list<std::string_view> words) {
    const std::string upper = uppered(name);
    return std::ranges::any_of(words, [&](auto word) { return upper.find(word) != std::string::npos; });
}

bool isQuotationMark(char c) {
    return c == '"' || c == '\'';
}

bool concernsThisServer(const std::string& name, const std::string& text) {
    // Kubernetes sets these for each service, and Docker for each linked container.
    if (mentions(name, {"_SERVICE_HOST", "_SERVICE_PORT", "ZOOKEEPER_ENV_"}) || text.starts_with("tcp://") ||
        (mentions(name, {"_PORT_"}) && mentions(name, {"_TCP_"})))
        return false;
    // These are meant for zkServer.sh and other scripts.
    for (const char* other : {"ZOOKEEPER_NAME", "ZOOKEEPER_HOME", "ZOOKEEPER_USER", "ZOO_USER",
                              "ZOO_LOG_FILE", "ZOO_DATADIR_AUTOCREATE_DISABLE"})
        if (name == other) return false;
    // A name that starts with an environment file's byte order mark must be refused, and not ignored.
    for (const char* prefix :
         {"ZOO_", "ZOOKEEPER_", "ALLOW_ANONYMOUS_LOGIN", "ALLOW_EMPTY_PASSWORD", "\xEF\xBB\xBF"})
        if (uppered(name).starts_with(prefix)) return true;
    return name == "JVMFLAGS_FILE";
}

} // namespace

bool concernsSecurity(std::string_view name) {
    return mentions(name, {"AUTH", "SASL", "KERBEROS", "KRB", "JAAS", "PASSWORD", "USER", "DIGEST"}) ||
           mentions(name, {"TLS", "SSL", "HTTPS", "SECUR", "STORE", "CERT", "FIPS", "AUDIT", "ACL"}) ||
           mentions(name, {"PORTADDRESS", "_ADDRESS"});
}

Variables::Variables(const TextMap& environment, const TextMap& presets) {
    for (const auto& [name, text] : environment) {
        const bool isPreset = presets.contains(name) && presets.at(name) == text;
        if (text.empty() || isPreset || !concernsThisServer(name, text)) continue;
        const std::size_t invalid =
            uppered(name).find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-");
        if (invalid == std::string::npos)
            given_[name] = text;
        else if (invalid == 0)
            errors.insert(
                "a variable's name starts with a byte order mark. Save the environment file without one.");
        else
            errors.insert("a variable's name has a space or another invalid character after " +
                          name.substr(0, invalid) + ". Write it as NAME=VALUE.");
    }
}

std::string Variables::read(const std::string& name) {
    used_.insert(name);
    std::string text = given_.contains(name) ? given_.at(name) : "";
    if (const std::string source = name + "_FILE"; given_.contains(source)) {
        const auto contents = readTextFile(read(source), kFileLimitBytes);
        text = contents ? *contents : "";
        // The path is not printed, because it may be a password in the wrong variable.
        if (trimmed(text).empty())
            errors.insert("cannot read the file that " + source +
                          " names. It must contain at most 64 KiB of "
                          "text, must not be empty, and must be readable by the server's user.");
    }

    text = text.substr(0, text.find_first_of("\r\n", text.find_last_not_of(" \t\r\n") + 1));
    const bool isPassword = mentions(name, {"_PASSWORD", "SUPERPASSWORD"}) && !name.ends_with("_FILE") &&
                            !name.starts_with("ALLOW_");
    if (isPassword) return text;

    text = std::string(trimmed(text));
    const bool isQuoted =
        text.size() >= 2 && isQuotationMark(text.front()) && text.find(text.front(), 1) == text.size() - 1;
    if (isQuoted) {
        warnings.insert("the quotation marks around the value of " + name + " are ignored. Remove them.");
        text = text.substr(1, text.size() - 2);
        if (given_.contains(name)) exports[name] = text;
    }
    return text;
}

Value Variables::get(const std::string& name, const std::string& alias) {
    const Value first{read(name), name}, second{read(alias), alias};
    if (first && second && first.text != second.text)
        errors.insert(name + " and " + alias + " have different values. Set only one of them.");
    return second ? second : first;
}

Value Variables::getSwitch(const std::string& name, const std::string& alias) {
    Value value = get(name, alias);
    if (!value) return value;
    const std::string word = lowered(value.text);
    const bool isOn = word == "yes" || word == "true" || word == "1";
    if (!isOn && !config::meansOff(word)) errors.insert(value.variable + " must be yes or no.");
    value.text = isOn ? "true" : "false";
    return value;
}

std::set<std::string> Variables::names(std::string_view prefix) const {
    std::set<std::string> found;
    for (const auto& [name, text] : given_) {
        const std::string base = name.ends_with("_FILE") ? name.substr(0, name.rfind('_')) : name;
        if (base.starts_with(prefix)) found.insert(base);
    }
    return found;
}

void Variables::markUsed(std::string_view prefix) {
    for (const std::string& name : names(prefix))
        used_.insert({name, name + "_FILE"});
}

void Variables::requireOneLine(const Value& value) {
    if (std::ranges::any_of(value.text, [](unsigned char c) { return c < ' ' || c == '\x7f'; }))
        errors.insert(value.variable + " contains a line break or another control character. Remove it.");
}

void Variables::checkCredential(const Value& value) {
    const std::string& text = value.text;
    if (value && (isQuotationMark(text.front()) || isQuotationMark(text.back()) || trimmed(text) != text ||
                  lookAlikeAround(text)))
        warnings.insert(
            "a name or password in " + value.variable +
            " starts or ends with a quotation mark, "
            "a space or an invisible character. Remove that character unless it is part of the value.");
}

void Variables::reportIgnored(const Value& value, std::string_view key, const std::string& cause) {
    const std::string both = value.variable + " " + std::string(key);
    const bool isOff = config::meansOff(trimmed(value.text));
    const bool protectsIfOff = mentions(both, {"ANONYMOUS", "SKIP", "PLAINTEXT", "PROVIDER.ENABLED"});
    // Without its list of servers, each member of an ensemble would run standalone.
    if (protectsIfOff ? isOff : !isOff && (concernsSecurity(both) || uppered(key) == "ZOOKEEPER_SERVERS"))
        errors.insert(value.variable + " cannot be applied, because " + cause + ".");
    else
        warnings.insert(value.variable + " is ignored, because " + cause + ".");
}

void Variables::reportUnused() {
    for (const auto& [name, text] : given_)
        if (!used_.contains(name))
            reportIgnored(
                {text, name}, name,
                "it is not supported, its feature is not enabled, or another variable overrides it. "
                "See the manual page container.md");
}

} // namespace zk::viv::container
