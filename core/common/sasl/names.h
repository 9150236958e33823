// Maps Kerberos principals to the names that `sasl` ACLs use, as Apache's KerberosName and
// SaslServerCallbackHandler do. The functions may be called on any thread.
#pragma once

#include "base/result.h"

#include <cstddef>
#include <string>
#include <string_view>

namespace zk::sasl {

// These limit the bytes of a name, both before and after mapping, and of the list of rules.
inline constexpr std::size_t kNameLimit = 1024, kRulesLimit = std::size_t{64} * 1024;
// All regular expressions together may take this many steps for one name. That takes under 0.1 s.
inline constexpr std::size_t kRuleStepLimit = 1'000'000;

// A principal has the form NAME[/HOST][@REALM].
struct Principal {
    std::string name, host, realm;
};
// Splits a principal into its parts. Fails if a part is empty, or if there are too many parts.
Result<Principal> parsePrincipal(std::string_view text);

struct NameMapping {
    std::string rules = "DEFAULT"; // security.auth_to_local
    bool removeHost = false;       // kerberos.removeHostFromPrincipal
    bool removeRealm = false;      // kerberos.removeRealmFromPrincipal
    bool operator==(const NameMapping&) const = default;
};
// Fails if the text is not a valid list of rules.
Result<void> checkRules(std::string_view rules);
// Returns the ACL identity of an authenticated name, or an error if no rule applies to it or a limit is
// exceeded. A name without a realm is returned unchanged.
Result<std::string> mapName(const NameMapping& mapping, std::string_view name, std::string_view defaultRealm);
// Returns the default realm of the system's Kerberos configuration, or an empty string. It may read files.
std::string defaultRealm();

} // namespace zk::sasl
