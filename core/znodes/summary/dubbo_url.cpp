// One URL in Dubbo's registry, with a table of its parameters. Source: Dubbo's URLStrParser.
#include "summary/dubbo_url.h"

#include "acts/names.h"
#include "base/parse.h"
#include "summary/secret_names.h"
#include "summary/secrets.h"
#include "summary/structures.h"

namespace zk::summary {
namespace {

constexpr std::string_view kDubboCategories[] = {"configurators", "consumers", "providers", "routers"};

Cell parameterCell(std::string_view name, std::string_view value) {
    Cell cell = textCell(value);
    const bool isSecret = isSecretValue(value, secrecyOf(name)) && !isFlagValue(value);
    if (!isSecret || cell.type != Cell::Type::Text) return cell;

    if (!cell.revealed) cell.revealed = cell.text;
    cell.text = Sentence::data(std::string(kMask));
    return cell;
}

Table parameterTable(const std::string& path, std::string_view query) {
    Table table{{"parameters", Core::tr("Parameters")},
                {{"name", Core::tr("Name")}, {"value", Core::tr("Value")}}};

    for (std::string_view parameter : listItems(query, '&')) {
        const std::string_view name = takeUntil(parameter, '=');
        // A value that is a URL or a rule has been encoded twice.
        table.rows.push_back(
            {path, {textCell(name), parameterCell(name, acts::decodedName(parameter))}, std::string(name)});
    }
    return table;
}

} // namespace

bool isDubboUrlZnode(std::string_view path) {
    return tree::nameOf(path).find("%3A%2F%2F") != std::string_view::npos &&
           isOneOf(tree::nameOf(tree::parentOf(path)), kDubboCategories);
}

std::optional<Summary> summariseDubboUrl(Reader& reader, const std::string& path) {
    if (!isDubboUrlZnode(path)) return std::nullopt;

    const std::string url = urlDecoded(tree::nameOf(path));
    const std::size_t protocolEnd = url.find("://");
    std::string_view query = std::string_view(url).substr(protocolEnd + 3);
    std::string_view service = takeUntil(query, '?');
    service.remove_prefix(service.rfind('@') + 1); // This removes the credentials.
    const std::string_view address = takeUntil(service, '/');

    const auto stat = reader.stat(path);
    return Summary{{"dubboUrl", Core::tr("Dubbo URL")},
                   {{{"protocol", Core::tr("Protocol")}, textCell(url.substr(0, protocolEnd))},
                    {{"address", Core::tr("Address")}, textCell(address)},
                    {{"service", Core::tr("Service")}, textCell(service)},
                    {{"registered", Core::tr("Registered")}, createdCell(stat)},
                    {{"session", Core::tr("Session")}, sessionCell(stat)}},
                   {parameterTable(path, query)}};
}

} // namespace zk::summary
