#include "sasl/names.h"

#include "sasl/mechanism.h"
#include "sasl/rule_pattern.h"

#include <algorithm>
#include <charconv>
#include <vector>

namespace zk::sasl {

namespace {

// DEFAULT, or RULE:[COMPONENTS:FORMAT](FILTER)s/PATTERN/REPLACEMENT/g.
struct NameRule {
    bool isDefault = false;
    std::size_t components = 0;
    std::string format;
    std::optional<std::string> filter, pattern;
    std::string replacement;
    bool replaceAll = false;
};

bool consumePrefix(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
}

// Consumes the text up to and including `end`. Returns it without `end`, or nothing if `end` is missing.
std::optional<std::string> consumeUntil(std::string_view& text, char end) {
    const std::size_t at = text.find(end);
    if (at == std::string_view::npos) return std::nullopt;
    std::string part(text.substr(0, at));
    text.remove_prefix(at + 1);
    return part;
}

std::optional<std::size_t> consumeNumber(std::string_view& text) {
    std::size_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc()) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return number;
}

std::optional<NameRule> consumeRule(std::string_view& text) {
    NameRule rule;
    rule.isDefault = consumePrefix(text, "DEFAULT");
    if (rule.isDefault) return rule;

    const auto components = consumePrefix(text, "RULE:[") ? consumeNumber(text) : std::nullopt;
    const auto format = components && consumePrefix(text, ":") ? consumeUntil(text, ']') : std::nullopt;
    if (!format) return std::nullopt;
    rule.components = *components;
    rule.format = *format;

    if (consumePrefix(text, "(")) {
        rule.filter = consumeUntil(text, ')');
        if (!rule.filter) return std::nullopt;
    }

    if (consumePrefix(text, "s/")) {
        rule.pattern = consumeUntil(text, '/');
        const auto replacement = consumeUntil(text, '/');
        if (!rule.pattern || !replacement) return std::nullopt;
        rule.replacement = *replacement;
        rule.replaceAll = consumePrefix(text, "g");
    }
    return rule;
}

Result<std::vector<NameRule>> parseNameRules(std::string_view text) {
    if (text.size() > kRulesLimit)
        return Error{Errc::Malformed, Core::tr("The auth_to_local rules have %1 bytes. The limit is %2.",
                                               text.size(), kRulesLimit)};

    std::vector<NameRule> rules;
    for (;;) {
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t\r\n\f\v")));
        if (text.empty()) return rules;

        const std::string_view start = text;
        auto rule = consumeRule(text);
        if (!rule)
            return Error{
                Errc::Malformed,
                Core::tr("\"%1\" is not a valid auth_to_local rule. A rule is DEFAULT, or looks like "
                         "RULE:[2:$1@$0](zookeeper@EXAMPLE.COM)s/@.*//.",
                         printable(start))};
        rules.push_back(std::move(*rule));
    }
}

// Replaces $0 with the realm, $1 with the name and $2 with the host.
Result<std::string> formatName(const NameRule& rule, const Principal& principal) {
    const std::string* const parts[] = {&principal.realm, &principal.name, &principal.host};
    std::string result;
    for (std::string_view rest = rule.format; !rest.empty();) {
        if (consumePrefix(rest, "$")) {
            const auto index = consumeNumber(rest);
            if (!index || *index > rule.components)
                return Error{
                    Errc::Malformed,
                    Core::tr("The format \"%1\" of an auth_to_local rule may refer only to $0 to $%2.",
                             printable(rule.format), rule.components)};
            if (*index < std::size(parts)) result += *parts[*index];
        } else {
            result += rest[0];
            rest.remove_prefix(1);
        }

        if (result.size() > kNameLimit)
            return Error{Errc::Malformed, Core::tr("A principal can have at most %1 bytes.", kNameLimit)};
    }
    return result;
}

// Returns the short name, or nothing if the rule does not apply.
Result<std::optional<std::string>> applyRule(const NameRule& rule, const Principal& principal,
                                             std::string_view realm, std::size_t& steps) {
    using Name = std::optional<std::string>;
    if (rule.isDefault) return principal.realm == realm ? Name(principal.name) : Name();
    if (rule.components != (principal.host.empty() ? 1U : 2U)) return Name();
    auto name = formatName(rule, principal);
    if (name && rule.filter) {
        const auto matches = matchesPattern(*rule.filter, *name, steps);
        if (!matches) return matches.error();
        if (!*matches) return Name();
    }
    if (name && rule.pattern)
        name = replacePattern(*rule.pattern, rule.replacement, rule.replaceAll, *name, steps);
    if (!name) return name.error();
    return Name(*name);
}

} // namespace

Result<Principal> parsePrincipal(std::string_view text) {
    if (text.size() > kNameLimit)
        return Error{Errc::Malformed, Core::tr("A principal can have at most %1 bytes.", kNameLimit)};

    constexpr auto none = std::string_view::npos;
    const std::size_t at = text.find('@'), slash = text.substr(0, at).find('/');
    Principal principal;
    principal.name = text.substr(0, std::min(at, slash));
    if (slash != none) principal.host = text.substr(0, at).substr(slash + 1);
    if (at != none) principal.realm = text.substr(at + 1);

    const auto isPart = [](const std::string& part) {
        return !part.empty() && part.find_first_of(std::string_view("/@\0", 3)) == std::string::npos;
    };
    if (isPart(principal.name) && (slash == none || isPart(principal.host)) &&
        (at == none || isPart(principal.realm)))
        return principal;
    return Error{Errc::Malformed, Core::tr("\"%1\" is not a valid Kerberos principal. Use NAME@REALM or "
                                           "NAME/HOST@REALM.",
                                           printable(text))};
}

Result<void> checkRules(std::string_view rules) {
    const auto parsed = parseNameRules(rules);
    if (!parsed) return parsed.error();
    for (const NameRule& rule : *parsed) {
        if (const auto name = formatName(rule, {}); !name) return name.error();
        if (auto valid = rule.filter ? checkPattern(*rule.filter) : Result<void>(); !valid) return valid;
        if (auto valid = rule.pattern ? checkPattern(*rule.pattern, rule.replacement) : Result<void>();
            !valid)
            return valid;
    }
    return {};
}

Result<std::string> mapName(const NameMapping& mapping, std::string_view name,
                            std::string_view defaultRealm) {
    if (name.find('@') == std::string_view::npos) return std::string(name);

    const auto principal = parsePrincipal(name);
    if (!principal) return principal.error();
    const auto rules = parseNameRules(mapping.rules);
    if (!rules) return rules.error();

    std::size_t steps = kRuleStepLimit;
    for (const NameRule& rule : *rules) {
        const auto applied = applyRule(rule, *principal, defaultRealm, steps);
        if (!applied) return applied.error();
        if (!applied->has_value()) continue;

        std::string mapped = applied->value();
        if (mapped.empty() || mapped.find_first_of("/@") != std::string::npos)
            return Error{Errc::Rejected, Core::tr("An auth_to_local rule maps %1 to \"%2\", but the result "
                                                  "must be a name without / or @.",
                                                  printable(name), printable(mapped))};

        if (!mapping.removeHost && !principal->host.empty()) mapped += "/" + principal->host;
        if (!mapping.removeRealm) mapped += "@" + principal->realm;
        if (mapped.size() <= kNameLimit) return mapped;
        return Error{Errc::Malformed, Core::tr("A principal can have at most %1 bytes.", kNameLimit)};
    }
    return Error{Errc::Rejected, Core::tr("No auth_to_local rule applies to %1.", printable(name))};
}

} // namespace zk::sasl
