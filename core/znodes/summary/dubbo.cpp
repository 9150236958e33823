// Dubbo's registry: the children of ROOT/INTERFACE/providers and consumers are named with URL-encoded URLs.
// Dubbo 3 can register applications instead: ROOT/mapping/INTERFACE names them, and their instances are the
// children of /services/APPLICATION, or of ROOT/APPLICATION if the registry has a group.
// Sources: Dubbo's ZookeeperRegistry, RegistryDirectory, ZookeeperMetadataReport and CuratorFrameworkUtils.
#include "acts/natural_order.h"
#include "base/join.h"
#include "base/parse.h"
#include "summary/secrets.h"
#include "summary/structures.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace zk::summary {

namespace {

constexpr std::size_t kProbedInterfaces = 3;

bool isDubboUrl(const std::string& name) {
    return name.find("%3A%2F%2F") != std::string::npos;
}

// The root also has the children config, mapping and metadata. Only the names of interfaces contain a dot.
bool isInterfaceName(const std::string& name) {
    return name.find('.') != std::string::npos;
}

bool isDubboInterface(Reader& reader, const std::string& path) {
    if (reader.hasChildren(path, {"configurators", "providers"})) return true;
    return std::ranges::any_of(std::initializer_list<const char*>{"providers", "consumers"},
                               [&](const char* role) {
                                   if (!reader.hasChildren(path, {role})) return false;
                                   const auto names = reader.children(tree::join(path, role));
                                   return names && std::ranges::any_of(*names, isDubboUrl);
                               });
}

std::string_view dubboParameter(std::string_view url, std::string_view name) {
    for (const std::string_view parameter : splitAt(url.substr(url.find('?') + 1), '&'))
        if (parameter.starts_with(name) && parameter.substr(name.size()).starts_with('='))
            return parameter.substr(name.size() + 1);
    return {};
}

// Returns the host and port, without the credentials.
std::string dubboEndpoint(std::string_view url) {
    const std::size_t start = url.find("://") + 3;
    std::string_view host = url.substr(start, url.find('?', start) - start);
    host.remove_prefix(host.rfind('@') + 1);
    return std::string(host.substr(0, host.find('/')));
}

// Returns the protocol, host and port.
std::string dubboAddress(std::string_view url) {
    return std::string(url.substr(0, url.find("://") + 3)) + dubboEndpoint(url);
}

// The parameter "disabled" overrides "enabled".
bool isDubboEnabled(std::string_view url) {
    const std::string_view disabled = dubboParameter(url, "disabled");
    return disabled.empty() ? dubboParameter(url, "enabled") != "false" : disabled != "true";
}

// The applications that provide an interface through application-level registration.
struct DubboApplications {
    Names names;
    Names paths; // The parents of their instances.
    Cell instances;
};

DubboApplications dubboApplications(Reader& reader, const std::string& service) {
    const std::string root(service == "/" ? "/" : tree::parentOf(service));
    const std::string services = tree::join(root == "/" ? "/" : tree::parentOf(root), "services");
    const std::string mappingPath = tree::join(root, "mapping/" + urlDecoded(tree::nameOf(service)));
    const auto mapping =
        tree::isValidPath(mappingPath) ? reader.value(mappingPath) : Read<std::string>{Access::Missing};

    std::string list = mapping ? *mapping : "";
    // A consumer can name the applications itself.
    for (const std::string& name : reader.limited(reader.children(tree::join(service, "consumers"))))
        list += "," + urlDecoded(dubboParameter(urlDecoded(name), "provided-by"));

    std::erase(list, ' ');
    std::set<std::string> names;
    for (const std::string_view name : splitAt(list, ','))
        if (!name.empty() && tree::isValidPath("/" + std::string(name))) names.emplace(name);

    Names paths;
    std::size_t instances = 0;
    bool complete = mapping.known();
    for (const std::string& name : names) {
        const bool hasGroup = reader.stat(tree::join(services, name)).missing();
        paths.push_back(tree::join(hasGroup ? root : services, name));
        const auto stat = reader.stat(paths.back());
        complete = complete && stat.known();
        if (stat) instances += static_cast<std::size_t>(stat->numChildren);
    }
    return {{names.begin(), names.end()}, std::move(paths), countCell(instances, complete)};
}

// Counts the providers of both kinds of registration. By default a provider uses both, so an instance is
// counted only if no provider has its name, which is HOST:PORT.
Cell dubboProviderCount(Reader& reader, const std::string& service) {
    const std::string parent = tree::join(service, "providers");
    Cell registered = childCountCell(reader.stat(parent));
    const DubboApplications applications = dubboApplications(reader, service);
    if (registered == countCell(0)) return applications.instances;
    if (applications.instances == countCell(0)) return registered;

    const auto providers = reader.children(parent);
    if (!providers) return countCell(static_cast<std::size_t>(registered.number), false);

    std::set<std::string> endpoints;
    for (const std::string& name : *providers)
        if (isDubboUrl(name)) endpoints.emplace(dubboEndpoint(urlDecoded(name)));

    std::size_t count = providers->size();
    bool complete = applications.instances.type == Cell::Type::Count;
    for (const std::string& path : applications.paths) {
        const auto instances = reader.children(path);
        complete = complete && instances.known();
        if (!instances) continue;
        for (const std::string& instance : *instances)
            if (!endpoints.contains(instance)) ++count;
    }
    return countCell(count, complete);
}

// Counts the override rules that may apply to a service. Since Dubbo 2.7, they are in the configuration
// centre, and are named INTERFACE:VERSION:GROUP.configurators or APPLICATION.configurators.
std::size_t dubboOverrideCount(Reader& reader, const std::string& service) {
    const auto own = reader.stat(tree::join(service, "configurators"));
    std::size_t count = own ? static_cast<std::size_t>(own->numChildren) : 0;

    // A registry's group replaces the root "dubbo", but does not move the configuration centre.
    const std::string root(service == "/" ? "/" : tree::parentOf(service));
    const auto rules =
        reader.children(tree::join(root == "/" ? "/" : tree::parentOf(root), "dubbo/config/dubbo"));
    if (!rules) return count;

    const Names mapped = dubboApplications(reader, service).names;
    std::set<std::string, std::less<>> subjects(mapped.begin(), mapped.end());
    subjects.insert(urlDecoded(tree::nameOf(service)));
    for (const char* role : {"providers", "consumers"})
        for (const std::string& name : reader.limited(reader.children(tree::join(service, role))))
            subjects.emplace(dubboParameter(urlDecoded(name), "application"));

    constexpr std::string_view kSuffix = ".configurators";
    for (std::string_view name : *rules) {
        if (!name.ends_with(kSuffix)) continue;
        name.remove_suffix(kSuffix.size());
        if (subjects.contains(takeUntil(name, ':'))) ++count;
    }
    return count;
}

Table dubboTable(Reader& reader, const std::string& service, Label label, bool hasOverrides) {
    Table table{std::move(label),
                {{"address", Core::tr("Address")},
                 {"application", Core::tr("Application")},
                 {"state", Core::tr("State")},
                 {"version", Core::tr("Version")},
                 {"group", Core::tr("Group")},
                 {"registered", Core::tr("Registered")},
                 {"session", Core::tr("Session")},
                 {"url", Core::tr("URL")}}};

    const std::string parent = tree::join(service, table.label.id);
    for (const std::string& name : reader.limited(reader.children(parent))) {
        const std::string child = tree::join(parent, name), url = urlDecoded(name);
        const auto stat = reader.stat(child);
        if (!isDubboUrl(name)) {
            reader.reportInvalid(child);
            continue;
        }
        if (stat.missing()) continue;

        Cell state = statusCell(Core::tr("enabled"), Tone::Good);
        if (!isDubboEnabled(url))
            state = statusCell(Core::tr("disabled"), Tone::Warning);
        else if (hasOverrides)
            state = statusCell(Core::tr("registered"));
        else if (sessionCell(stat).type == Cell::Type::Empty)
            state = statusCell(Core::tr("static"));

        table.rows.push_back(
            {child,
             {textCell(dubboAddress(url)), textCell(dubboParameter(url, "application")), state,
              textCell(dubboParameter(url, "version")), textCell(dubboParameter(url, "group")),
              createdCell(stat), sessionCell(stat), textCell(url)}});
    }
    return table;
}

Summary dubboService(Reader& reader, const std::string& service, bool consumersFirst) {
    Summary summary{{"dubboService", Core::tr("Dubbo service")}};
    const std::size_t overrides = dubboOverrideCount(reader, service);
    for (const Label& label :
         {Label{"providers", Core::tr("Providers")}, Label{"consumers", Core::tr("Consumers")}}) {
        summary.facts.push_back({label, childCountCell(reader.stat(tree::join(service, label.id)))});
        summary.tables.push_back(dubboTable(reader, service, label, overrides > 0));
    }
    if (consumersFirst) std::ranges::reverse(summary.tables);

    const auto providers = reader.children(tree::join(service, "providers"));
    const auto serves = [](const std::string& name) {
        return isDubboUrl(name) && isDubboEnabled(urlDecoded(name));
    };
    const DubboApplications applications = dubboApplications(reader, service);
    const Cell names = textCell(joinWith(applications.names, ", "));
    if (!applications.names.empty()) {
        summary.facts.push_back({{"applications", Core::tr("Applications")}, names});
        summary.facts.push_back({{"instances", Core::tr("Instances")}, applications.instances});
    }

    if (applications.instances == countCell(0) &&
        (providers.missing() || (providers && std::ranges::none_of(*providers, serves))))
        summary.warnings.push_back(applications.names.empty()
                                       ? Core::tr("The service has no enabled provider.")
                                       : Core::tr("The service has no enabled provider, unless its "
                                                  "applications (%1) register under a custom rootPath.",
                                                  names.text));

    if (overrides > 0)
        summary.warnings.push_back(Core::tr("Override rules: %1. They can disable providers, and the summary "
                                            "does not apply them.",
                                            overrides));
    return summary;
}

Summary dubboRegistry(Reader& reader, const std::string& root, const Names& registered) {
    // An interface that only applications provide has no znode of its own until it has a consumer.
    const std::set<std::string> own(registered.begin(), registered.end());
    Names interfaces = registered;
    if (const auto mapped = reader.children(tree::join(root, "mapping"))) {
        std::set<std::string> decoded;
        for (const std::string& name : registered)
            decoded.insert(urlDecoded(name));
        std::ranges::copy_if(*mapped, std::back_inserter(interfaces),
                             [&](const std::string& name) { return !decoded.contains(name); });
        std::ranges::sort(interfaces, acts::naturallyBefore);
    }

    Table table{{"services", Core::tr("Services")},
                {{"service", Core::tr("Service")},
                 {"providers", Core::tr("Providers")},
                 {"consumers", Core::tr("Consumers")}}};
    std::size_t unserved = 0;
    for (const std::string& name : reader.limited(interfaces)) {
        const std::string service = tree::join(root, name);
        Cell providers = dubboProviderCount(reader, service);
        const Cell consumers = childCountCell(reader.stat(tree::join(service, "consumers")));

        if (providers == countCell(0) && consumers.number > 0) {
            providers.tone = Tone::Bad;
            ++unserved;
        }
        table.rows.push_back({own.contains(name) ? service : tree::join(root, "mapping/" + name),
                              {textCell(urlDecoded(name)), providers, consumers}});
    }

    Summary summary{{"dubboRegistry", Core::tr("Dubbo registry")},
                    {{table.label, countCell(interfaces.size())}},
                    {table}};
    if (unserved > 0) summary.warnings = {Core::tr("Services with consumers but no providers: %1", unserved)};
    return summary;
}

} // namespace

std::optional<Summary> summariseDubbo(Reader& reader, const std::string& path) {
    const std::string service = rootFrom(path, {"providers", "consumers"});
    if (isDubboInterface(reader, service)) return dubboService(reader, service, path.ends_with("/consumers"));

    Names interfaces;
    if (const auto names = reader.children(path))
        for (const std::string& name : *names)
            if (isInterfaceName(name)) interfaces.push_back(name);

    if (reader.hasChildren(path, {"mapping", "metadata"})) {
        const auto mapped = reader.children(tree::join(path, "mapping"));
        if (mapped && !mapped->empty() && std::ranges::all_of(*mapped, isInterfaceName))
            return dubboRegistry(reader, path, interfaces);
    }

    for (std::size_t index = 0; index < std::min(interfaces.size(), kProbedInterfaces); ++index) {
        const std::string child = tree::join(path, interfaces[index]);
        const auto stat = reader.stat(child);
        constexpr std::int32_t kCategories = 4;
        if (stat && stat->numChildren <= kCategories && isDubboInterface(reader, child))
            return dubboRegistry(reader, path, interfaces);
    }
    return std::nullopt;
}

} // namespace zk::summary
