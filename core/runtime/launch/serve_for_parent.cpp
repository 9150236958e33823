#include "launch/serve_for_parent.h"

#include "base/path.h"
#include "control/control.h"
#include "host/config_file.h"
#include "host/host_signals.h"
#include "host/quit.h"
#include "lab/pass.h"
#include "launch/process_group.h"
#include "local/hosted_server.h"

#include <filesystem>
#include <iostream>
#include <sstream>
#include <string_view>

namespace zk::launch {

namespace {

constexpr std::string_view kReadyWord = "serves";

// Presents this process's only server as an ensemble for the control port. The parent manages the other
// servers, so links refer to servers outside this process, and the membership cannot be changed.
class SingleServerGroup : public ensemble::Group {
  public:
    SingleServerGroup(const lab::Server& server, const std::string& password)
        : Group({}, server.directory), sid_(server.sid()) {
        setMembers({std::make_shared<local::HostedServer>(
            server, ports_, std::nullopt, observers_, [this] { observers_.changed(); },
            config::ElectionWay::Prompt, password)});
    }
    ~SingleServerGroup() override {
        thread_.finish();
        end();
    }

    ensemble::ServerFaults& serverFaults() { return static_cast<local::LabMember&>(*find(sid_)); }
    void actOnLink(ensemble::LinkVerb verb, Sid from, Sid to, std::function<void(Sentence)> done) override {
        if (verb == ensemble::LinkVerb::Cut)
            cuts_.insert({from, to});
        else
            cuts_.erase({from, to});
        find(sid_)->cut(cuts_, std::move(done));
    }

  private:
    void post(std::function<void()> work) override { thread_.post(std::move(work)); }
    void changeLab(ensemble::Verb, std::int64_t, std::function<void(Sentence)> done) override {
        post([done = std::move(done)] {
            done(Core::tr(
                "This process runs only one server. Change the ensemble from the program that started it."));
        });
    }

    const Sid sid_;
    local::HeldPorts ports_; // Empty: the parent held the ports until now.
    ensemble::Links cuts_;   // Used only on the control port's thread.
    net::LoopThread thread_;
};

int printError(const Error& error) {
    std::cout << error.message() << std::endl;
    return 1;
}

} // namespace

std::optional<int> serveForParent(int argc, char** argv) {
    if (argc != 3 || std::string_view(argv[1]) != kServeForParent) return std::nullopt;
    ignoreSignalsOfParent(); // The parent decides when its servers stop.
    host::surviveFailedWrites();

    const std::string file = argv[2];
    const auto parsed = host::loadConfig(file);
    if (!parsed) return printError(parsed.error());

    host::Quit quit;
    const std::string token = lab::newToken(); // It is also the password of the lab's superuser.
    SingleServerGroup server({pathOf(file).parent_path().generic_string(), file, parsed->config}, token);
    const auto control = control::ControlServer::open(server, token, &server.serverFaults());
    if (!control) return printError(control.error());

    (*control)->onLeft([&quit] { quit.request(); });
    std::cout << kReadyWord << ' ' << (*control)->port() << ' ' << token << std::endl;
    quit.wait();
    return 0;
}

Result<ChildEndpoint> parseChildEndpoint(const std::string& printed) {
    std::istringstream words(printed);
    std::string serves;
    ChildEndpoint pass;
    if (words >> serves >> pass.port >> pass.token && serves == kReadyWord) return pass;
    const std::string line = printed.substr(0, printed.find('\n'));
    return Error{Errc::Malformed,
                 line.empty() ? Core::tr("the process produced no output") : Sentence::data(line)};
}

} // namespace zk::launch
