// The files of a secured lab. They are all in one directory, only their owner can read them, and none of them
// contains a path, so they stay valid if the lab moves. Every function that takes a disk may block.
//
//     DIR/viv-credentials/ca.pem, ca.key      The authority (TLS)
//                         server.pem          The key store of all servers (TLS)
//                         server.jaas         The sections Server, QuorumServer and QuorumLearner (SASL)
//                         USER.pem, USER.jaas, USER.password     See ensemble/lab_clients.h.
#pragma once

#include "storage/disk.h"

#include <string>
#include <string_view>

namespace zk::lab {

inline constexpr std::string_view kCredentialsName = "viv-credentials";
inline constexpr std::string_view kServerKeyStore = "server.pem", kServerJaas = "server.jaas";

// The features that protect both the client ports and the ports between servers.
struct Protection {
    bool tls = false, sasl = false;
    bool operator==(const Protection&) const = default;
};

std::string credentialsDirectory(const std::string& lab);
// Returns true if a lab creates a file with this name in its credentials directory.
bool isCredentialsName(std::string_view name);
// Returns true if the path names such a file, in any lab.
bool isCredentialsPath(const std::string& path);
// If isCredentialsPath(path), returns the same file in `lab`. Otherwise returns the path unchanged.
std::string credentialsPathIn(const std::string& lab, const std::string& path);

// Generates keys and random passwords, and writes the files that the features need.
Result<void> createCredentials(storage::Disk& disk, const std::string& lab, Protection protection);
// Replaces the servers' certificate in a credentials directory if it does not cover these hosts. Running
// servers use the new one after a restart. A certificate from another authority is left unchanged.
Result<void> extendServerCertificate(storage::Disk& disk, const std::string& directory,
                                     const std::vector<std::string>& hosts);
// Copies the credentials of a lab, if it has any. The two disks may be the same.
Result<void> copyCredentials(storage::Disk& fromDisk, const std::string& fromLab, storage::Disk& toDisk,
                             const std::string& toLab);

} // namespace zk::lab
