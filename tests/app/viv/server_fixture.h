// A fixture that writes servers' configurations to a temporary folder, and stops the servers that it started.
#pragma once

#include "program.h"

#include "local/held_ports.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <vector>

namespace zk::viv {

namespace fs = std::filesystem;

// Sets an environment variable for the lifetime of this object. Child processes inherit it.
class Variable {
  public:
    Variable(const char* name, const std::string& value) : name_(name) {
        if (const char* const before = std::getenv(name)) before_ = before;
        ::setenv(name, value.c_str(), 1);
    }
    ~Variable() {
        if (before_)
            ::setenv(name_, before_->c_str(), 1);
        else
            ::unsetenv(name_);
    }
    Variable(const Variable&) = delete;
    Variable& operator=(const Variable&) = delete;

  private:
    const char* name_;
    std::optional<std::string> before_;
};

class ServerCommands : public testing::Test {
  protected:
    ~ServerCommands() override {
        for (const std::string& file : started)
            runViv({"server", "stop", file});
        fs::remove_all(folder);
    }
    std::string write(const std::string& name, const std::string& text) {
        fs::create_directories((folder / name).parent_path());
        std::ofstream(folder / name) << text;
        return (folder / name).string();
    }
    // Configures a standalone server.
    std::string standalone(const std::string& name, const std::string& more = {}) {
        port = freePort();
        return write(name + ".cfg", "dataDir=" + data(name) + "\nclientPort=" + std::to_string(port) +
                                        "\nclientPortAddress=127.0.0.1\npreAllocSize=64\n" + more);
    }
    // Configures server `sid` of three, with the client port in its server line.
    std::string member(int sid, const std::string& host = "127.0.0.1", const std::string& more = {}) {
        while (ports.size() < 9)
            if (const int free = freePort(); claims.claim("127.0.0.1", static_cast<std::uint16_t>(free)))
                ports.push_back(free);

        std::string text =
            "tickTime=500\ninitLimit=10\nsyncLimit=5\npreAllocSize=64\ndataDir=" + data(std::to_string(sid)) +
            "\n" + more;
        for (int each = 1; each <= 3; ++each)
            text += "server." + std::to_string(each) + "=" + (each == sid ? host : "127.0.0.1") + ":" +
                    std::to_string(ports[each - 1]) + ":" + std::to_string(ports[each + 2]) +
                    ";127.0.0.1:" + std::to_string(ports[each + 5]) + "\n";
        write(std::to_string(sid) + "/myid", std::to_string(sid) + "\n");
        return write(std::to_string(sid) + ".cfg", text);
    }
    std::string data(const std::string& name) const { return (folder / name).string(); }
    Ran start(const std::string& file) {
        started.push_back(file);
        return runViv({"server", "start", file});
    }

    const fs::path folder =
        fs::canonical(fs::temp_directory_path()) / ("viv_server_" + std::to_string(freePort()));
    const Variable home{"XDG_DATA_HOME", (folder / "home").string()};
    std::vector<std::string> started;
    std::vector<int> ports;
    local::HeldPorts claims; // Keeps other tests away from the ports of members that start later.
    int port = 0;
};

inline bool has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

} // namespace zk::viv
