#include "viv/ensemble/fixtures.h"

#include "viv/shell/shell_loop.h"

#include "ensemble/fault_injector.h"
#include "net/clock.h"
#include "net/dialer.h"
#include "tree/path.h"

#include <boost/json/parse.hpp>
#include <fmt/ranges.h>

#include <algorithm>
#include <random>
#include <sstream>
#include <thread>

namespace zk::viv {

namespace {

// Marks its sessions like the console's, so that the lab's history begins with the application's client 1.
class ImportDialer final : public ensemble::Dialer {
  public:
    explicit ImportDialer(ensemble::FaultInjector* history) : history_(history) {}

    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        return dialer_->dial(std::move(options),
                             [history = history_, onStatus](const client::Status& status) {
                                 if (history != nullptr && status.session != 0)
                                     history->markConsoleSession(status.session);
                                 onStatus(status);
                             });
    }

  private:
    ensemble::FaultInjector* const history_;
    const std::unique_ptr<ensemble::Dialer> dialer_ = net::makeDialer();
};

std::vector<std::string> importWords(const project::Import& source) {
    std::vector<std::string> words{"import", "--no-check",
                                   (source.path.starts_with('-') ? "./" : "") + source.path};
    if (!source.znode.empty()) words.push_back(source.znode);
    return words;
}

std::string stringIn(const boost::json::value& value) {
    return {value.as_string().data(), value.as_string().size()};
}

boost::json::array arrayIn(const boost::json::object& result, const char* key) {
    return result.contains(key) ? result.at(key).as_array() : boost::json::array();
}

void printImportChanges(const boost::json::object& result, const std::string& label, std::ostream& notices) {
    constexpr std::size_t kListedRoots = 10;
    std::set<std::string, std::less<>> created;
    for (const auto& path : arrayIn(result, "created"))
        created.insert(stringIn(path));

    std::vector<std::string> roots;
    for (const std::string& path : created)
        if (!created.contains(tree::parentOf(path)) && roots.size() <= kListedRoots)
            roots.push_back(roots.size() < kListedRoots ? path : "...");
    if (!created.empty())
        notices << Core::tr("%1: created %2 {znode|znodes}", label, created.size())
                << fmt::format(" at {}\n", fmt::join(roots, ", "));

    for (const auto& path : arrayIn(result, "overwritten"))
        notices << label << ": overwrote " << stringIn(path) << "\n";
}

std::string importErrors(const boost::json::object& result, bool overwrites, bool isOfProject) {
    boost::json::array errors = arrayIn(result, "failed");
    if (result.contains("error")) errors.push_back(result);

    std::string text;
    std::set<std::string> codes;
    for (const auto& error : errors) {
        text += stringIn(error.at("message")) + "\n";
        codes.insert(stringIn(error.at("error")));
    }

    const boost::json::array skipped = arrayIn(result, "skipped");
    if (!skipped.empty() && !overwrites) {
        text += stringIn(skipped.front().at("path")) + " already exists in this lab, and was not changed. " +
                (isOfProject ? "viv ensemble reset would delete all znodes, and import the seed again.\n"
                             : "To replace such znodes, add --overwrite.\n");
    } else if (!skipped.empty()) {
        text += stringIn(skipped.front().at("path")) + " exists, and could not be compared or overwritten.\n";
        text += "Znodes skipped: " + std::to_string(skipped.size()) +
                (isOfProject ? ".\n"
                             : ". If their ACLs deny access, run viv ensemble reset before the import.\n");
    }

    if (codes.contains("Unimplemented"))
        text += isOfProject ? "For znodes with a TTL, add \"extendedTypesEnabled: true\" to the settings.\n"
                            : "For znodes with a TTL, add --set extendedTypesEnabled=true.\n";
    return text;
}

// The command may read from any server, so each must have applied the imports.
void awaitImports(const ensemble::Ensemble& lab) {
    constexpr std::chrono::milliseconds kPollInterval{2};
    const Zxid imported = std::ranges::max(lab.view().servers, {}, &ensemble::ServerView::zxid).zxid;
    const auto lags = [&](const ensemble::ServerView& server) {
        return server.serving && ensemble::isAwake(server.state) && server.zxid < imported;
    };

    const Instant until = net::now() + kServingTimeout;
    while (std::ranges::any_of(lab.view().servers, lags) && net::now() < until)
        std::this_thread::sleep_for(kPollInterval);
}

Result<void> importFixture(ensemble::Ensemble& target, const project::Import& source,
                           const EnsembleArguments& arguments, bool overwrites, std::ostream& notices) {
    const ensemble::EnsembleView lab = target.view();
    client::Options options;
    for (const ensemble::ServerView& server : lab.servers)
        if (server.serving && ensemble::isAwake(server.state))
            options.connect.servers.push_back({server.host, server.clientPort});
    options.seed = std::random_device()();
    options.tls = lab.clientTls;
    options.sasl = lab.clientSasl;

    std::vector<std::string> words = importWords(source);
    words.emplace_back("--yes"); // A fixture may name any target, and its missing parents are created.
    words.emplace_back(overwrites ? "--replace-acls" : "--keep-acls");
    if (overwrites) words.emplace_back("-f");

    // The shell's warnings are held back, so that a failed import names its cause first.
    std::ostringstream out, warnings;
    Printer printer(out, warnings);
    int status = 0;
    {
        ImportDialer dialer(target.faultInjector());
        status = ShellLoop(dialer, options, true, printer).runWords(words);
    }

    // A test needs the znodes, even if the file does not record their sequence counters and quotas.
    if (status == kStatusCannotTell) status = 0;

    boost::system::error_code ignored;
    const boost::json::value parsed = boost::json::parse(out.str(), ignored);
    const boost::json::object result = parsed.is_object() ? parsed.get_object() : boost::json::object();
    if (status == 0) notices << warnings.str();
    printImportChanges(result, source.label, notices);
    if (status == 0) return {};

    namespace errc = boost::system::errc;
    const std::string causes =
        parsed.is_object() ? importErrors(result, overwrites, !arguments.project.empty()) : out.str();
    const char* const outcome = arguments.command.empty() ? " failed, so the seed is incomplete."
                                                          : " failed, so the command was not run.";
    return Error{make_error_code(status == kStatusInterrupted ? errc::operation_canceled : errc::io_error),
                 Sentence::data(causes + warnings.str() + source.label + outcome)};
}

} // namespace

Result<void> importFixtures(ensemble::Ensemble& lab, const EnsembleArguments& arguments, bool overwrites,
                            std::ostream& notices) {
    for (const project::Import& source : arguments.definition.imports)
        if (auto imported = importFixture(lab, source, arguments, overwrites, notices); !imported)
            return imported;
    if (!arguments.definition.imports.empty()) awaitImports(lab);
    return {};
}

} // namespace zk::viv
