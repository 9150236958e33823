// A real sshd on loopback for tests, on a port of its own, with keys and a configuration of its own. It runs
// as the test's user.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

namespace zk::launch {

class Sshd {
  public:
    // Nothing runs yet. Keys are made in `folder`: host_key, and user_key whose owner is let in.
    explicit Sshd(std::string folder);
    ~Sshd(); // ends it

    // Is there an sshd on this machine?
    static bool installed();
    // On the port of the last time, where there was one. Empty, or what went wrong.
    std::string start(const std::string& moreConfiguration = {});
    // It, and the connections that it serves.
    void stop();

    std::uint16_t port() const { return port_; }
    std::string key() const { return folder_ + "/user_key"; }
    std::string knownHosts() const { return folder_ + "/known_hosts"; }
    std::string fingerprint() const; // of the host's key, "SHA256:..."
    static std::string user();
    // known_hosts says that the host has this key: the right one, or another.
    void know(const std::string& publicKeyFile) const;
    std::string hostKey() const { return folder_ + "/host_key.pub"; }
    // A new pair in the folder: the private one's path; the public one ends with ".pub".
    std::string makeKey(const std::string& name, const std::string& passphrase = {}) const;
    void letIn(const std::string& key) const; // whoever has it

  private:
    struct Process;
    const std::string folder_;
    std::uint16_t port_ = 0;
    std::unique_ptr<Process> process_;
};

} // namespace zk::launch
