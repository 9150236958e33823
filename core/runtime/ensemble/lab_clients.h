// The users of a secured lab, their files, and ready-made settings with which other programs connect to it.
// The functions only compute text, so they may be called on any thread. No result contains a secret.
#pragma once

#include "ensemble/ensemble.h"

#include <string>
#include <string_view>

namespace zk::ensemble {

// Every secured lab has these two users. ACLs do not apply to the superuser. EnsembleView::clientTls and
// EnsembleView::clientSasl are the credentials of kLabUser.
inline constexpr std::string_view kLabUser = "client", kLabSuperUser = "admin";

// The paths of one user's files.
struct LabUserFiles {
    std::string trustStore; // The certificate of the lab's authority, in PEM format.
    std::string keyStore;   // The user's private key and certificate, in PEM format.
    std::string jaas;       // A JAAS file with the section "Client".
    std::string password;   // The user's SASL password, followed by a line break.
};

// Returns the paths that the files have in a credentials directory, whether or not they exist.
LabUserFiles userFilesIn(const std::string& directory, std::string_view user);
// Returns the files that a user needs for this lab. The paths are empty for a feature that the lab lacks.
LabUserFiles userFiles(const EnsembleView& lab, std::string_view user = kLabUser);

// Each text can be pasted as it is, and has no final line break. Commands are quoted for this system's shell.
struct LabClientSettings {
    std::string shell;   // A `viv shell` command, on one line.
    std::string java;    // JVM options for Apache's client, on one line. A plain lab needs none.
    std::string python;  // A program that connects with kazoo and leaves the client in the variable `zk`.
    std::string compose; // The lines of a Compose file for an application in a container on this machine.
};

// The variable in which `viv ensemble run` and the Compose file pass the connect string.
inline constexpr const char* kConnectVariable = "ZOOKEEPER_CONNECT";
// The names under which the containers of Docker and Podman know the machine that runs them.
inline constexpr const char *kDockerHost = "host.docker.internal", *kPodmanHost = "host.containers.internal";

// Returns a connect string for other machines for each of LabSetup::remoteHosts.
std::vector<std::string> remoteConnectStrings(const EnsembleView& lab);

// Containers run on the machine itself on Linux, and in a virtual machine on macOS and Windows.
enum class ContainerEngine { Native, VirtualMachine };
#ifdef __linux__
inline constexpr ContainerEngine kUsualContainerEngine = ContainerEngine::Native;
#else
inline constexpr ContainerEngine kUsualContainerEngine = ContainerEngine::VirtualMachine;
#endif

LabClientSettings clientSettings(const EnsembleView& lab, std::string_view user = kLabUser,
                                 ContainerEngine engine = kUsualContainerEngine);

// Returns the text in quotation marks, escaped as the C runtime of Windows expects.
std::string quotedForWindows(const std::string& text);
// Returns the text as one word of a command line for this system's shell.
std::string commandWord(const std::string& text);

} // namespace zk::ensemble
