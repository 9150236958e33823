#include "sshd.h"
#include "launch/boost_process.h"
#include "tests/core/runtime/host/fixture.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <pwd.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>
#include <vector>

namespace zk::launch {

namespace {

constexpr const char* kProgram = "/usr/sbin/sshd";
namespace process = zk::launch::process;

std::string content(const std::string& file) {
    std::ifstream in(file);
    std::ostringstream text;
    text << in.rdbuf();
    return text.str();
}

std::string output(const std::string& program, const std::vector<std::string>& arguments,
                   const std::string& into) {
    std::error_code error;
    process::child child(process::exe = program, process::args = arguments,
                         process::std_in<process::null, process::std_out> into,
                         process::std_err > process::null, process::limit_handles, error);
    if (!error) child.wait(error);
    return content(into);
}

// The processes that this one has started, and those that they have: since OpenSSH 9.8 a connection has two.
std::string descendants(const std::string& id) {
    std::istringstream children(content("/proc/" + id + "/task/" + id + "/children"));
    std::string all;
    for (std::string child; children >> child;)
        all += child + " " + descendants(child);
    return all;
}

} // namespace

struct Sshd::Process {
    process::child child;
};

Sshd::Sshd(std::string folder) : folder_(std::move(folder)) {
    std::filesystem::create_directories(folder_);
    std::error_code ignored;
    std::filesystem::create_directory("/run/sshd", ignored); // sshd wants it where it runs as root
    makeKey("host_key");
    letIn(makeKey("user_key"));
}

Sshd::~Sshd() {
    stop();
}

bool Sshd::installed() {
    return std::filesystem::exists(kProgram);
}

std::string Sshd::user() {
    return ::getpwuid(::geteuid())->pw_name;
}

std::string Sshd::makeKey(const std::string& name, const std::string& passphrase) const {
    output("/usr/bin/ssh-keygen", {"-q", "-t", "ed25519", "-N", passphrase, "-f", folder_ + "/" + name},
           folder_ + "/keygen.out");
    return folder_ + "/" + name;
}

void Sshd::letIn(const std::string& key) const {
    std::ofstream(folder_ + "/authorized_keys", std::ios::app) << content(key + ".pub");
}

std::string Sshd::fingerprint() const {
    std::istringstream line(output("/usr/bin/ssh-keygen", {"-lf", hostKey()}, folder_ + "/fingerprint"));
    std::string bits, print;
    line >> bits >> print;
    return print;
}

void Sshd::know(const std::string& publicKeyFile) const {
    std::ofstream(knownHosts()) << "[127.0.0.1]:" << port_ << " " << content(publicKeyFile);
}

std::string Sshd::start(const std::string& moreConfiguration) {
    namespace asio = boost::asio;
    asio::io_context context;
    if (port_ == 0) port_ = host::freePort();
    std::ofstream(folder_ + "/sshd_config")
        << "ListenAddress 127.0.0.1\nPort " << port_ << "\nHostKey " << folder_ << "/host_key\nPidFile none\n"
        << "AuthorizedKeysFile " << folder_ << "/authorized_keys\nStrictModes no\nUsePAM no\n"
        << "PasswordAuthentication no\nKbdInteractiveAuthentication no\nPermitRootLogin yes\n"
        << moreConfiguration;
    process_ = std::make_unique<Process>();
    std::error_code error;
    process_->child =
        process::child(process::exe = kProgram, process::args = {"-D", "-e", "-f", folder_ + "/sshd_config"},
                       process::std_in<process::null, process::std_out> process::null,
                       process::std_err > (folder_ + "/sshd.log"), process::limit_handles, error);
    if (error) return error.message();
    for (const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(10);
         std::chrono::steady_clock::now() < until;) {
        asio::ip::tcp::socket socket(context);
        boost::system::error_code refused;
        socket.connect({asio::ip::address_v4::loopback(), port_}, refused);
        if (!refused) return {};
        if (!process_->child.running(error)) break;
        std::this_thread::yield();
    }
    return "sshd does not listen: " + content(folder_ + "/sshd.log");
}

void Sshd::stop() {
    if (!process_) return;
    std::error_code ignored;
    const std::string connections = descendants(std::to_string(process_->child.id()));
    process_->child.terminate(ignored);
    output("/bin/sh", {"-c", "kill -9 " + connections + " 2>/dev/null"}, folder_ + "/kill.out");
    process_.reset();
}

} // namespace zk::launch
