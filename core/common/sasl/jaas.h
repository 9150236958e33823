// Reads and writes JAAS login files, as Java's ConfigFile does. The functions may be called on any thread.
#pragma once

#include "base/result.h"
#include "base/sasl_options.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::sasl {

inline constexpr std::size_t kJaasLimit = std::size_t{1024} * 1024; // Limits the bytes of a file.

struct JaasSection {
    std::string name; // Typical names are "Client" and "QuorumServer".
    // The error applies only if the section is used: a file may have sections for other products.
    Result<SaslLogin> login;
    std::vector<Sentence> warnings; // Each names the file and line, for example of an ignored option.
};

// Returns the value for "${name}", or nothing if the property is not defined. The parser itself then
// supplies user.home, user.name, user.dir and file.separator.
using JaasProperties = std::function<std::optional<std::string>(std::string_view name)>;

// Parses the bytes of a file in any encoding that decodeText() accepts. `file` is its name in messages. An
// error has the file and the line, and never quotes a value.
Result<std::vector<JaasSection>> parseJaas(std::string_view bytes, const std::string& file,
                                           const JaasProperties& properties = {});
// Returns the file that a value of java.security.auth.login.config names, such as a path or
// "=file:/etc/jaas.conf". Fails for a URL that is not a local file.
Result<std::string> jaasPath(const std::string& location);
// Reads and parses a file. `location` is a value that jaasPath() accepts.
Result<std::vector<JaasSection>> readJaas(const std::string& location, const JaasProperties& properties = {});
// Returns the section with this name, or null.
const JaasSection* findSection(const std::vector<JaasSection>& sections, std::string_view name);
// Returns the text of a section that both Java and parseJaas() read. The format has no escape for
// "${NAME}", so a value must not contain that.
std::string writeJaas(std::string_view section, const SaslLogin& login);

} // namespace zk::sasl
