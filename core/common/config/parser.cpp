#include "config/parser.h"

#include "base/characters.h"
#include "config/environment.h"
#include "config/misplaced.h"
#include "config/plain_text.h"

#include <algorithm>
#include <utility>

namespace zk::config {

namespace {

constexpr std::size_t kUnknownKeysReported = 100;

// Returns true if Apache ZooKeeper starts with this value of a strict key, although we cannot use it.
bool apacheAccepts(const Key& key, const std::string& value) {
    const auto number = wholeNumber(value);
    return number && std::holds_alternative<Number>(key.value) && !key.name.ends_with("Port") &&
           *number >= INT32_MIN && *number <= INT32_MAX && !(key.name == "tickTime" && *number == 0);
}

// Does this server do anyway what the line says?
bool saysTheUsual(const Key& key, const Unused& row, const std::string& value) {
    if (row.refused) return meansOff(value); // "yes" is a request too, although Apache ignores it.
    if (key.usual.empty() || key.name.ends_with('*')) return false;
    if (row.onlyTrue) return parseBoolean(value) != std::optional(true);
    return lowered(value) == lowered(std::string(key.usual));
}

// Returns what would be weaker if this unknown key were ignored. `meant` is the key that it resembles.
ProtectedPart requestedBy(const Property& property, std::string_view name, const Key* meant) {
    if (isCommentedOut(property.key)) return ProtectedPart::Nothing;
    // After a full-width equals sign, the value is part of the key.
    const bool hasValue = !lookAlikeAtName(property.key) || !property.value.empty();
    if (hasValue && (meansOff(property.value) || property.value == "0.0.0.0")) return ProtectedPart::Nothing;
    if (meant == nullptr) return suggestedProtection(name);
    const bool isDefault = hasValue && lowered(property.value) == lowered(std::string(defaultOf(*meant)));
    return isDefault ? ProtectedPart::Nothing : weakenedWithout(meant->name);
}

} // namespace

Error Parser::bad(const Property& property, const Sentence& rest) const {
    const std::string place = (file_.empty() ? "" : where(property) + ": ") + property.key;
    if (isSecret(property.key)) return {Errc::BadValue, Core::tr("%1: %2", place, rest)};
    const std::string setting = place + "=" + property.value;
    if (const auto sign = lookAlike(property.value))
        return {Errc::BadValue, Core::tr("%1: %2", setting, *sign)};
    if (property.value.starts_with('"'))
        return {Errc::BadValue, Core::tr("%1: remove the quotation marks around the value", setting)};
    const Sentence problem = Core::tr("%1: %2", setting, rest);
    if (commentStart(property.value) == std::string::npos && property.value.find(" (") == std::string::npos)
        return {Errc::BadValue, problem};
    return {Errc::BadValue, Core::tr("%1. A comment must be on its own line, starting with #", problem)};
}

Result<std::int64_t> Parser::number(const Property& property, const Bounds& bounds) {
    const bool isDecoded = bounds.digits == Bounds::Digits::Decoded;
    auto value = isDecoded ? decodedNumber(property.value) : wholeNumber(property.value);
    if (value && *value < bounds.least && bounds.below == Bounds::Below::Raised) {
        // To raise a number to 0 or -1 says what was meant by it: none, or no limit.
        if (bounds.least > 0)
            warn(property, Core::tr("%1=%2 is below the minimum; using %3", property.key, property.value,
                                    bounds.least));
        value = bounds.least;
    }
    if (!value || *value < bounds.least || *value > bounds.most)
        return bad(property, Core::tr("the value must be an integer from %2 to %3 (%1)", bounds.unit,
                                      bounds.least, bounds.most));
    if (*value == 0 && bounds.zero) return bad(property, bounds.zero);
    return *value;
}

Result<bool> Parser::onOrOff(const Property& property, Switch::Words words) {
    const bool yesOrNo = words == Switch::Words::Yes || words == Switch::Words::No;
    const bool other =
        words == Switch::Words::No || words == Switch::Words::False; // what every other word counts as
    const std::string on = yesOrNo ? "yes" : "true", off = yesOrNo ? "no" : "false";
    const bool isExact = yesOrNo || words == Switch::Words::LowerCaseTrue;
    const std::string value = isExact ? property.value : lowered(property.value);
    if (value == on || value == off) return value == on;
    // A word such as "no" does not ask for protection, so there is nothing to refuse.
    if (words == Switch::Words::TrueOrFalse && meansOff(value) &&
        protectedBy(withoutPrefix(property.key)) != ProtectedPart::Nothing)
        return false;
    if (words == Switch::Words::TrueOrFalse)
        return bad(property, Core::tr("the value must be true or false"));
    warn(property, other ? Core::tr("%1=%2 is treated as %3, because only the value %4 disables this setting",
                                    property.key, property.value, on, off)
                         : Core::tr("%1=%2 is treated as %3, because only the value %4 enables this setting",
                                    property.key, property.value, off, on));
    return other;
}

Parser::Done Parser::read(const Key&, const Number& row, const Property& property) {
    const auto value = number(property, row.bounds);
    if (!value) return value.error();
    row.read(*value, parsed_.config);
    return {};
}

Parser::Done Parser::read(const Key&, const Switch& row, const Property& property) {
    const auto value = onOrOff(property, row.words);
    if (!value) return value.error();
    row.read(*value, parsed_.config);
    return {};
}

Parser::Done Parser::read(const Key& key, const Text& row, const Property& property) {
    if (const auto wrong = row.read(property.value, parsed_.config)) return bad(property, *wrong);
    if (const auto warning = obsoleteTlsWarning(key.name, property.value)) warn(property, *warning);
    return {};
}

Parser::Done Parser::read(const Key&, const Only& row, const Property& property) {
    if (property.value != row.value) return bad(property, row.otherwise);
    return {};
}

Parser::Done Parser::read(const Key&, const Line& row, const Property& property) {
    return row.read(*this, property);
}

Parser::Done Parser::read(const Key& key, const Numbered& row, const Property& property) {
    const auto id = wholeNumber(withoutPrefix(property.key).substr(key.name.size() - 1));
    if (const auto character = id ? std::nullopt : lookAlike(property.key))
        return Error{Errc::BadValue, Core::tr("%1: %2", where(property), *character)};
    if (!id || *id < 0) return bad(property, row.noId);
    return row.read(*this, property, *id);
}

Parser::Done Parser::read(const Key&, const Family& row, const Property& property) {
    return row.read(*this, property);
}

Parser::Done Parser::read(const Key& key, const Unused& row, const Property& property) {
    if (saysTheUsual(key, row, property.value)) return {};
    if (row.refused) return bad(property, key.help);
    warn(property, Core::tr("%1 has no effect: %2", property.key, key.help));
    return {};
}

void Parser::reportUnknown(const Property& property, const std::string& name) {
    const auto character = lookAlike(property.key);
    const Key* const meant = findNearest(withoutPrefixInAnyCase(name));
    ProtectedPart part = requestedBy(property, withoutPrefixInAnyCase(name), meant);
    if (meant != nullptr && has(std::string(meant->name))) part = ProtectedPart::Nothing;
    // A full-width equals sign makes the value part of the key.
    const std::string shown =
        property.key.substr(0, std::min(property.key.find("＝"), property.key.find("：")));
    Sentence unknown = Core::tr("%1: unknown key %2", where(property), shown);
    if (character) {
        unknown = Core::tr("%1: %2", unknown, *character);
    } else if (part == ProtectedPart::Plaintext) {
        unknown = Core::tr("%1: unknown key %2; to enable TLS, set secureClientPort", where(property), shown);
    } else if (meant != nullptr) {
        const std::string prefix = property.line == 0 && !isUnprefixed(meant->name) ? "zookeeper." : "";
        unknown = Core::tr("%1: unknown key %2 (did you mean %3?)", where(property), shown,
                           prefix + std::string(meant->name));
    }
    if (meant != nullptr && meant->name == "dataDir") misspeltDataDir_ = Error{Errc::Contradiction, unknown};
    if (part != ProtectedPart::Nothing) return cannotHonour(part, unknown);
    if (++unknownKeys_ <= kUnknownKeysReported)
        parsed_.warnings.push_back(Core::tr("%1. The setting is ignored", unknown));
    else if (unknownKeys_ == kUnknownKeysReported + 1)
        warn(property,
             Core::tr("more than %1 keys are unknown; the remaining ones are ignored without a warning",
                      kUnknownKeysReported));
}

void Parser::reportMisplaced(const Property& property) {
    if (const auto why = misplacedProtection(property, findKey(withoutPrefix(property.key)) != nullptr))
        cannotHonour(ProtectedPart::Server, Core::tr("%1: %2", where(property), *why));
}

Parser::Done Parser::handleInvalid(const Key& key, const Property& property, const Error& error) {
    const std::string name(withoutPrefix(property.key));
    // Apache ZooKeeper checks these keys only in the file, and only without the prefix.
    const bool strict = property.line != 0 && property.key == name && isStrict(name);
    if (strict && !apacheAccepts(key, property.value)) return error;
    if (const ProtectedPart part = protectedBy(name); part != ProtectedPart::Nothing) {
        cannotHonour(part, error.sentence());
        return {};
    }
    lines_.erase(name);
    invalid_.insert_or_assign(name, std::pair(error, parsed_.warnings.size()));
    const std::string_view usual = defaultOf(key);
    parsed_.warnings.push_back(usual.empty() ? Core::tr("%1. The setting is ignored", error)
                                             : Core::tr("%1. Using the default: %2=%3", error, name, usual));
    return {};
}

Parser::Done Parser::read(Property property, std::string_view name) {
    const Key* const key = findKey(name);
    const bool namesTlsFile = name.starts_with("ssl.") && disk_.exists && !isSecret(name);
    if (key != nullptr && !isUtf8(property.value) && !(namesTlsFile && disk_.exists(property.value))) {
        property.notUtf8 = std::exchange(property.value, utf8FromLatin1(property.value));
        warn(property,
             Core::tr("the value of %1 is not valid UTF-8. It is read as ISO 8859-1, as Apache ZooKeeper "
                      "does: %2. Save the file as UTF-8",
                      property.key, isSecret(name) ? std::string("***") : property.value));
    }
    // A key with a full-width equals sign contains its value, which may be a password.
    if ((key == nullptr || property.key.starts_with("zookeeper.") || property.line == 0) && !lookAlike(name))
        parsed_.config.properties[std::string(name)] = property.value;
    if (key == nullptr) return reportUnknown(property, std::string(name)), Done();
    const Done done = std::visit([&](const auto& row) { return read(*key, row, property); }, key->value);
    return done ? done : handleInvalid(*key, property, done.error());
}

// Keeps the line as the one that applies for its key.
void Parser::note(const Property& property) {
    const std::string key(withoutPrefix(property.key));
    const auto [before, isNew] = lines_.emplace(key, property);
    if (isNew) return;
    if (before->second.value != property.value) {
        const std::string line = std::to_string(before->second.line);
        if (key.starts_with("server.") && !repeatedServer_)
            repeatedServer_ =
                Error{Errc::Contradiction, Core::tr("%1: %2 is already set to a different value on line %3; "
                                                    "give each server its own id, or remove one of the lines",
                                                    where(property), key, line)};
        if (findKey(key) != nullptr)
            parsed_.warnings.push_back(
                Core::tr("%1: %2 is also set on line %3, to a different value; the last value applies",
                         where(property), key, line));
    }
    before->second = property;
}

Result<void> Parser::take(const std::vector<Property>& properties) {
    for (const Property& property : properties) {
        note(property);
        reportMisplaced(property);
    }
    for (const Property& property : properties) {
        const std::string key(withoutPrefix(property.key));
        if (const auto last = lines_.find(key); last == lines_.end() || last->second.line != property.line)
            continue;
        if (auto done = read(property, key); !done) return done;
    }
    return {};
}

Result<void> Parser::takeExactly(const Key& key, const Property& property) {
    const Done done = std::visit([&](const auto& row) { return read(key, row, property); }, key.value);
    if (!done || parsed_.warnings.empty()) return done;
    return rejectedSetting(parsed_.warnings.front());
}

void Parser::define(const std::vector<Property>& definitions) {
    const auto isRead = [](const Property& each) {
        return each.key.starts_with("zookeeper.") || isUnprefixed(each.key);
    };
    std::map<std::string_view, const Property*> last;
    for (const Property& property : definitions)
        if (isRead(property)) last[withoutPrefix(property.key)] = &property;
    for (const Property& property : definitions) {
        const std::string key(withoutPrefix(property.key));
        reportMisplaced(property);
        if (!isRead(property)) reportUnknown(property, key);
        if (!isRead(property) || last.at(key) != &property) continue;
        const auto [before, isNew] = lines_.emplace(key, property);
        if (!isNew) {
            const std::string given = "-D" + property.key, there = where(before->second);
            if (isSecret(key))
                parsed_.warnings.push_back(Core::tr("%1 is ignored, because %2 overrides it", given, there));
            else if (before->second.value != property.value && property.file != kContainerVariable)
                parsed_.warnings.push_back(Core::tr("%1=%2 is ignored, because %3 sets the value to %4",
                                                    given, property.value, there, before->second.value));
            continue;
        }
        (void)read(property, key); // An invalid option is reported by handleInvalid().
        if (const auto invalid = invalid_.find(key); invalid != invalid_.end() && has(key))
            parsed_.warnings[invalid->second.second] =
                Core::tr("%1. Using -D%2=%3 instead", invalid->second.first, property.key,
                         isSecret(key) ? std::string("***") : property.value);
    }
}

void Parser::reportUnread(const std::vector<Property>& unread) {
    for (const Property& property : unread) {
        const std::string name(withoutPrefix(property.key));
        const Key* key = findKey(name);
        const bool isMisspelt = key == nullptr;
        if (isMisspelt) key = findNearest(withoutPrefixInAnyCase(name));
        if (key == nullptr || property.value.empty()) continue;
        const std::string meant = isMisspelt ? std::string(key->name) : name;
        if (has(meant)) continue;
        if (meansOff(property.value) && meansOff(defaultOf(*key))) continue;
        const Sentence what = Core::tr("%1 sets %2, but viv does not apply settings from that source; add "
                                       "the setting to %3, or remove it",
                                       property.file, name, file_);
        if (const ProtectedPart part = weakenedWithout(meant);
            part != ProtectedPart::Nothing && !meansOff(property.value))
            cannotHonour(part, what);
        else
            parsed_.warnings.push_back(what);
    }
}

} // namespace zk::config
