#include "launch/containers.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/join.h"
#include "base/parse.h"
#include "launch/listings.h"
#include "launch/login_shell.h"
#include "launch/program.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <cstdlib>

namespace zk::launch {

namespace {

using client::Target;
using ensemble::Deployment;

constexpr std::chrono::seconds kListingTimeout{60}; // A login plug-in may wait for the user.
constexpr int kFetchedLogLines = 20'000;

std::string programOf(const Target& scope) {
    constexpr const char* kPrograms[] = {"kubectl", "docker", "podman"};
    return kPrograms[static_cast<int>(scope.platform)];
}

// Makes a docker command use the context of `scope` instead of the current one.
std::vector<std::string> onEngine(const Target& scope, std::vector<std::string> arguments) {
    if (scope.platform == Target::Platform::Docker && !scope.context.empty())
        arguments.insert(arguments.begin(), "--context=" + scope.context);
    return arguments;
}

std::string targetList(const std::vector<Deployment>& all) {
    return joinWith(all, ", ", [](const Deployment& each) { return toString(each.target); });
}

Sentence nothingFound(const Target& scope) {
    if (scope.platform != Target::Platform::Kubernetes)
        return Core::tr(
            "%1 lists no running ZooKeeper or ClickHouse Keeper container. Start the containers first",
            programOf(scope));
    if (scope.space.empty())
        return Core::tr(
            "no ZooKeeper or ClickHouse Keeper pods were found in context %1. Choose another context",
            scope.context);
    return Core::tr("no ZooKeeper or ClickHouse Keeper pods were found in namespace %1. Choose another "
                    "namespace or context",
                    scope.space);
}

// "inspect" fails if a container has been removed since "ps", but it still describes all the others.
bool onlyLacksContainers(const ProgramOutput& output) {
    const std::string printed = lowered(output.err);
    return trimmed(output.out).starts_with('[') && (printed.find("no such container") != printed.npos ||
                                                    printed.find("no such object") != printed.npos);
}

// Returns the login plug-in that kubectl could not find, or an empty name. kubectl follows this error with
// several lines of advice.
std::string_view missingPlugin(std::string_view printed) {
    using Phrase = std::pair<std::string_view, std::string_view>;
    for (const std::string_view line : listItems(printed, '\n'))
        for (const auto& [before, after] :
             {Phrase("getting credentials: exec: executable ", " not found"),
              Phrase("getting credentials: exec: fork/exec ", ": no such file")}) {
            const std::size_t start = line.find(before), end = line.find(after, start);
            if (end != line.npos && end > start + before.size())
                return line.substr(start + before.size(), end - start - before.size());
        }
    return {};
}

// Docker and Podman pass on a container's two streams separately. Returns their lines in the order of the
// timestamps with which they start, and without them. Timestamps of one form are in order as text.
std::string mergedByTime(std::string_view out, std::string_view err) {
    std::string merged;
    while (!out.empty() || !err.empty()) {
        const bool takesError =
            out.empty() || (!err.empty() && err.substr(0, err.find(' ')) < out.substr(0, out.find(' ')));
        std::string_view line = takeLine(takesError ? err : out);

        constexpr std::size_t kDateBytes = 10;
        if (line.size() > kDateBytes && line[4] == '-' && line[kDateBytes] == 'T') takeUntil(line, ' ');
        merged.append(line).append("\n");
    }
    return merged;
}

class ProgramFinder : public ensemble::DeploymentFinder {
  public:
    explicit ProgramFinder(std::string directory) : directory_(std::move(directory)) {}

    Result<std::vector<Target>> contexts(const Proceed& proceed) const override {
        const auto config = readJson({}, {"config", "view", "--output=json"}, proceed);
        if (!config) return config.error();
        if (auto all = contextsIn(*config); !all.empty()) return all;
        return net::noAccess(Core::tr("kubectl has no contexts. Log in to a cluster, or set KUBECONFIG"));
    }

    Result<std::vector<std::string>> namespaces(const std::string& context,
                                                const Proceed& proceed) const override {
        return readLines({.context = context},
                         {"get", "namespaces", "--context=" + context, "--no-headers",
                          "--output=custom-columns=:metadata.name"},
                         proceed);
    }

    Target pinned(Target target, const Proceed& proceed) const override {
        if (target.platform != Target::Platform::Docker || !target.context.empty()) return target;

        // Docker has "context show" only since version 23.
        for (const Words& query :
             {Words{"context", "show"}, Words{"context", "ls", "--format={{if .Current}}{{.Name}}{{end}}"}}) {
            const auto names = readLines(target, query, proceed);
            if (!names || names->size() != 1) continue;

            target.context = names->front();
            break;
        }
        return target;
    }

    Result<std::vector<Deployment>> find(const Target& wanted, const std::string& selector,
                                         const Proceed& proceed) const override {
        const Target scope = pinned(wanted, proceed);
        auto all = scope.platform == Target::Platform::Kubernetes ? findPods(scope, selector, proceed)
                                                                  : findContainers(scope, selector, proceed);
        if (!all) return all;
        const std::string others = targetList(*all);
        if (!scope.name.empty())
            std::erase_if(*all, [&](const auto& each) { return each.target.name != scope.name; });
        if (!all->empty()) return all;
        if (!selector.empty()) return find(scope, {}, proceed); // The labels may have changed.
        return net::serverAbsent(
            others.empty() ? nothingFound(scope)
                           : Core::tr("ensemble %1 was not found. Use one of these: %2", scope.name, others));
    }

    Result<std::string> recentLog(const Target& target, const ensemble::Instance& instance,
                                  const Proceed& proceed) const override {
        const bool isPod = target.platform == Target::Platform::Kubernetes;
        Words arguments{"logs", "--tail=" + std::to_string(kFetchedLogLines), instance.name};
        if (isPod)
            arguments.insert(arguments.end(), {"--context=" + target.context, "--namespace=" + target.space,
                                               "--container=" + instance.container});
        else
            arguments.insert(arguments.begin() + 1, "--timestamps");

        auto output = runProgram(directory_ + programOf(target), onEngine(target, arguments), kListingTimeout,
                                 proceed, loginVariables(), isPod ? KeptErrors::Tail : KeptErrors::All);
        if (!output) return explainStartFailure(target, output.error());
        if (output->status != 0 && output->err.find("pods/log") != std::string::npos)
            return net::noAccess(Core::tr("you may not read the logs in namespace %1. Ask the cluster's "
                                          "administrator for the verb get on pods/log",
                                          target.space));
        if (output->status != 0) return explainFailure(target, output->err);

        return isPod ? std::move(output->out) : mergedByTime(output->out, output->err);
    }

  private:
    using Words = std::vector<std::string>;

    Result<std::string> run(const Target& scope, const Words& arguments, const Proceed& proceed) const {
        auto output = runProgram(directory_ + programOf(scope), onEngine(scope, arguments), kListingTimeout,
                                 proceed, loginVariables());
        if (!output) return explainStartFailure(scope, output.error());
        if (output->status != 0 && !onlyLacksContainers(*output)) return explainFailure(scope, output->err);
        return std::move(output->out);
    }

    Result<Words> readLines(const Target& scope, const Words& arguments, const Proceed& proceed) const {
        const auto text = run(scope, arguments, proceed);
        if (!text) return text.error();
        const auto lines = listItems(*text, '\n');
        return Words(lines.begin(), lines.end());
    }

    Result<boost::json::value> readJson(const Target& scope, const Words& arguments,
                                        const Proceed& proceed) const {
        const auto text = run(scope, arguments, proceed);
        if (!text) return text.error();
        boost::system::error_code error;
        auto json = boost::json::parse(*text, error);
        if (error)
            return net::noAccess(Core::tr(
                "the output of %1 is not valid JSON. Check that it works in a terminal", programOf(scope)));
        return json;
    }

    Result<std::vector<Deployment>> findPods(const Target& scope, const std::string& selector,
                                             const Proceed& proceed) const {
        const std::string space = scope.space.empty() ? "--all-namespaces" : "--namespace=" + scope.space;
        const auto pods = readJson(
            scope,
            {"get", "pods", "--context=" + scope.context, space, "--selector=" + selector, "--output=json"},
            proceed);
        if (!pods) return pods.error();
        return ensemblesInPods(*pods, scope.context);
    }

    // "ps" omits the variables and the host name, and its format differs between the two programs.
    Result<std::vector<Deployment>> findContainers(const Target& scope, const std::string& selector,
                                                   const Proceed& proceed) const {
        Words list{"ps", "--all", "--quiet"};
        if (!selector.empty()) list.push_back("--filter=" + selector);
        auto words = readLines(scope, list, proceed);
        if (!words) return words.error();
        std::erase_if(*words, std::not_fn(client::isPlainName));
        if (words->empty()) return std::vector<Deployment>();
        words->insert(words->begin(), {"container", "inspect"});
        const auto containers = readJson(scope, *words, proceed);
        if (!containers) return containers.error();
        if (isStoppedEnsemble(*containers, scope.name))
            return net::serverAbsent(
                Core::tr("the containers of ensemble %1 are stopped. Start them first", scope.name));

        auto all = ensemblesInContainers(*containers, scope.platform, engineEndpoint(scope, proceed));
        for (Deployment& each : all)
            each.target.context = scope.context;
        return all;
    }

    std::string engineEndpoint(const Target& scope, const Proceed& proceed) const {
        const bool isDocker = scope.platform == Target::Platform::Docker;
        const auto printed =
            isDocker
                ? readLines(scope, {"context", "inspect", "--format={{.Endpoints.docker.Host}}"}, proceed)
                : Result<Words>();
        if (printed && !printed->empty()) return printed->front();
        const char* const variable = std::getenv(isDocker ? "DOCKER_HOST" : "CONTAINER_HOST");
        return variable != nullptr ? variable : "";
    }

    const std::string directory_;
};

} // namespace

std::shared_ptr<const ensemble::DeploymentFinder> makeFinder(std::string directory) {
    return std::make_shared<ProgramFinder>(std::move(directory));
}

Result<void> completeTarget(client::ConnectString& connect, const ensemble::DeploymentFinder& finder) {
    auto target = client::targetOf(connect.servers);
    if (!target) return {};

    if (!target->isComplete()) {
        const auto contexts = finder.contexts({});
        if (!contexts) return contexts.error();
        if (target->context.empty()) target->context = contexts->front().context;
        for (const Target& each : *contexts)
            if (each.context == target->context && target->space.empty()) target->space = each.space;
    }

    const auto found = finder.find(*target, {}, {});
    if (!found) return found.error();
    if (found->size() > 1)
        return Error{Errc::Malformed, Core::tr("several ensembles are named %1. Use one of these: %2",
                                               target->name, targetList(*found))};

    connect.servers.front().host = toString(found->front().target);
    return {};
}

Error explainStartFailure(const Target& scope, const Error& error) {
    if (error.code == boost::system::errc::no_such_file_or_directory)
        return net::noAccess(
            Core::tr("%1 was not found. Install it, or add its directory to PATH", programOf(scope)));
    if (error.code == boost::system::errc::value_too_large && scope.platform == Target::Platform::Kubernetes)
        return net::noAccess(Core::tr("there are too many pods to search. Choose a namespace"));
    return explainFailure(scope, error.message());
}

// These programs have the same exit status for every failure, so only the text shows the cause.
Error explainFailure(const Target& scope, std::string_view printed) {
    const auto has = [printed](std::string_view part) { return printed.find(part) != printed.npos; };
    const auto lines = listItems(printed, '\n');
    const Sentence cause = lines.empty() ? Core::tr("the process produced no output")
                                         : Sentence::data(withoutControls(shortened(lines.back(), 300)));

    if (scope.platform != Target::Platform::Kubernetes)
        return net::noAccess(
            Core::tr("%1 failed (%2). Check that its service is running and that you may use it",
                     programOf(scope), cause));

    if (const std::string_view plugin = missingPlugin(printed); !plugin.empty())
        return net::noAccess(Core::tr("the login plug-in %1 for context %2 was not found. Install it, or add "
                                      "its directory to PATH",
                                      withoutControls(shortened(plugin, 300)), scope.context));
    if (has("must be logged in") || has("Unauthorized") || has("provide credentials") ||
        has("getting credentials"))
        return net::noAccess(Core::tr(
            "the login for context %1 has expired or failed (%2). Log in to the cluster again in a terminal",
            scope.context, cause));

    if (has("forbidden")) {
        if (has("pods/portforward"))
            return net::noAccess(Core::tr("you may not forward ports in namespace %1. Ask the cluster's "
                                          "administrator for the verbs get and create on pods/portforward",
                                          scope.space));
        if (scope.space.empty())
            return net::noAccess(Core::tr("you may not list the pods of all namespaces. Enter a namespace"));
        return net::noAccess(Core::tr("you may not read the pods in namespace %1. Choose another namespace, "
                                      "or ask the cluster's administrator for the verbs get and list on pods",
                                      scope.space));
    }

    if (has("pod is not running") || has("(NotFound)")) return net::serverAbsent(cause);
    return net::noAccess(
        Core::tr("kubectl failed (%1). Check that it can reach the cluster from a terminal", cause));
}

} // namespace zk::launch
