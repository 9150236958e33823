// Derives a client's identities from its credentials and the server's configuration. The client port and the
// AdminServer share these rules, which follow Apache's authentication providers and AuthenticationHelper.
#pragma once

#include "config/config.h"
#include "tree/acl.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::server {

// Returns the schemes that ACLs may use on this server.
tree::Schemes enabledSchemes(const config::ServerConfig& config);

// Each of these returns the client's identity, and that of the scheme "super" if it is a superuser. The first
// two return nothing if their scheme is disabled. `subject` and `name` must already be authenticated.
std::vector<jute::Id> digestIdentities(const config::ServerConfig& config, std::string_view userAndPassword);
std::vector<jute::Id> certificateIdentities(const config::ServerConfig& config, const std::string& subject);
std::vector<jute::Id> saslIdentities(const config::ServerConfig& config, const std::string& name);

// Returns true if authentication is not enforced, or if one of the identities has an enforced scheme.
bool meetsEnforcement(const config::ServerConfig& config, const std::vector<jute::Id>& identities);

} // namespace zk::server
