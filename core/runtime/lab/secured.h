// The settings that secure a lab. The servers' zoo.cfg files are the only record of them, and refer to the
// files in lab/credentials.h. The functions may be called on any thread.
//
// Every secured configuration enforces authentication. Versions of Vivarium without secured labs refuse that
// setting, so they cannot open the lab and add an unprotected server to it.
#pragma once

#include "lab/credentials.h"
#include "lab/layout.h"

namespace zk::lab {

// Secures the configuration of a new server, whose members must already be set.
void protect(config::ServerConfig& config, const std::string& lab, Protection protection);
// Updates the settings between servers after a standalone server has become a member, or the reverse.
void updatePeerProtection(config::ServerConfig& config);
// Makes the configuration refer to the credentials in `lab`, after the lab was moved or copied there.
void relocateCredentials(config::ServerConfig& config, const std::string& lab);

// Returns the features that protect every port of every server with a lab's own credentials.
Protection protectionOf(const std::vector<Server>& servers);
// Fails with config::Errc::Contradiction if the existing lab lacks a feature of `wanted`.
Result<void> checkProtection(const std::string& lab, const std::vector<Server>& servers, Protection wanted);

// The fields of an EnsembleView that a client needs. They are empty for a plain lab.
struct ClientAccess {
    std::optional<TlsOptions> tls;
    std::optional<SaslOptions> sasl;
    std::string directory;

    void addTo(ensemble::EnsembleView& view) const;
};
// Reads the credentials of ensemble::kLabUser. Fails if its JAAS file cannot be read. It may block.
Result<ClientAccess> readClientAccess(storage::Disk& disk, const std::vector<Server>& servers);

} // namespace zk::lab
