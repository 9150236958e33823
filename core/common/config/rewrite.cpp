#include "config/rewrite.h"

#include "base/parse.h"
#include "base/text_file.h"
#include "config/keys.h"
#include "config/plain_text.h"
#include "config/settings.h"

#include <algorithm>

namespace zk::config {

namespace {

// Returns true if a line that write() omits may remain, because it is ignored or only repeats a default.
bool isRedundantLine(const Key* key, const std::string& value, const ServerConfig& config) {
    if (key == nullptr) return true;
    if (const auto* const row = std::get_if<Number>(&key->value)) return row->write(config) == value;
    if (const auto* const row = std::get_if<Switch>(&key->value)) return row->write(config) == value;
    return std::holds_alternative<Unused>(key->value) || std::holds_alternative<Only>(key->value);
}

// Returns the text that replaces a property's lines, or nothing if they remain. Removes its key from
// `missing`.
std::optional<std::string> replacementOf(const Property& old, const ServerConfig& config,
                                         std::vector<Property>& missing) {
    const std::string name(withoutPrefix(old.key));
    if (const auto found = std::ranges::find(missing, name, &Property::key); found != missing.end()) {
        const Property wanted = *found;
        missing.erase(found);
        return wanted.value == old.value ? std::nullopt : std::optional(wanted.typed + "\n");
    }

    const Key* const key = findKey(name);
    if (isRedundantLine(key, old.value, config)) return std::nullopt;

    // An invalid number may still have an effect, so it is kept only as a comment.
    const bool isInvalid = std::holds_alternative<Number>(key->value) && !checkSetting(name, old.value);
    return isInvalid ? "# " + old.typed + "\n" : "";
}

} // namespace

std::string rewrite(std::string_view text, const ServerConfig& config) {
    const auto existing = readProperties(text, config.file);
    auto missing = readProperties(write(config), config.file);
    if (!existing || !missing) return write(config);

    const std::string decoded = decodeText(text);
    std::string result;
    auto next = existing->begin();
    int number = 0;
    const auto isAtProperty = [&] { return next != existing->end() && next->line == number + 1; };
    for (std::string_view rest = decoded; !rest.empty();) {
        const Property* const property = isAtProperty() ? &*next++ : nullptr;
        std::string lines;
        for (bool continues = true; continues;) {
            const std::string_view line = takeUntil(rest, '\n');
            ++number;
            lines.append(line).append("\n");
            continues = property != nullptr && continuesOnNextLine(line) && !isAtProperty();
        }
        result += property != nullptr ? replacementOf(*property, config, *missing).value_or(lines) : lines;
    }

    for (const Property& property : *missing)
        result += property.typed + "\n";
    return result;
}

} // namespace zk::config
