#include "syntax/check.h"

#include "syntax/json_text.h"
#include "syntax/properties_check.h"
#include "syntax/xml_check.h"
#include "syntax/yaml_check.h"

#include <algorithm>

namespace zk::syntax {
namespace {

std::vector<Fault> faultsOfJson(std::string_view text) {
    const JsonWalk walk = walkJson(text, Layout::Compact, DuplicateKeys::List);
    if (walk.faultAt) return {faultAt(text, *walk.faultAt, walk.what)};

    std::vector<Fault> faults;
    for (const std::string_view key : walk.duplicateKeys) {
        const auto offset = static_cast<std::size_t>(key.data() - text.data());
        faults.push_back(faultAt(text, offset, duplicateKey(key.substr(1, key.size() - 2))));
        faults.back().stopsParser = false;
    }
    return faults;
}

} // namespace

std::vector<Fault> faultsOf(std::string_view text, Syntax syntax) {
    switch (syntax) {
    case Syntax::Plain: break;
    case Syntax::Json: return faultsOfJson(text);
    case Syntax::Xml: return faultsOfXml(text);
    case Syntax::Yaml: return faultsOfYaml(text);
    case Syntax::Properties: return faultsOfProperties(text);
    }
    return {};
}

std::optional<Fault> faultOf(std::string_view text, Syntax syntax) {
    std::vector<Fault> faults = faultsOf(text, syntax);
    if (faults.empty()) return {};
    return std::move(faults.front());
}

bool canParse(std::string_view text, Syntax syntax) {
    if (syntax == Syntax::Json) return !walkJson(text, Layout::Compact).faultAt; // This compares no keys.
    return std::ranges::none_of(faultsOf(text, syntax), &Fault::stopsParser);
}

std::optional<Fault> newFaultOf(std::string_view before, std::string_view after, Syntax syntax) {
    if (before == after) return {};
    const std::vector<Fault> faults = faultsOf(after, syntax);
    if (faults.empty()) return {};

    std::vector<Fault> known = before.empty() ? std::vector<Fault>() : faultsOf(before, syntax);
    if (std::ranges::any_of(known, &Fault::stopsParser)) return {};

    // The position of an old fault may have changed, so only the messages are compared.
    for (const Fault& fault : faults) {
        const auto same = std::ranges::find(known, fault.what, &Fault::what);
        if (same == known.end()) return fault;
        known.erase(same);
    }
    return {};
}

Fault faultAt(std::string_view text, std::size_t offset, Sentence what) {
    const std::string_view before = text.substr(0, offset);
    const std::string_view line = before.substr(before.rfind('\n') + 1); // npos + 1 is 0.
    const auto startsCharacter = [](unsigned char byte) { return (byte & 0xC0) != 0x80; };
    return {static_cast<int>(std::ranges::count(before, '\n')) + 1,
            static_cast<int>(std::ranges::count_if(line, startsCharacter)) + 1, std::move(what)};
}

Sentence duplicateKey(std::string_view key) {
    return Core::tr("The key “%1” appears twice. A loader rejects that, or ignores the first value.", key);
}

Sentence describe(const Fault& fault) {
    return Core::tr("Line %1, column %2: %3", fault.line, fault.column, fault.what);
}

} // namespace zk::syntax
