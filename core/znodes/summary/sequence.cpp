#include "summary/sequence.h"

#include "base/characters.h"
#include "base/parse.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::summary {

namespace {

// The server formats the number with %010d, so a negative one has 10 or 11 characters. A dash is a sign only
// after another separator: the number of lock-2000000000 is positive, and that of lock--2000000000 is not.
std::optional<Sequenced> splitSequence(std::string_view name) {
    for (const std::size_t length : {std::size_t{11}, std::size_t{10}}) {
        if (name.size() < length) continue;
        const std::string_view prefix = name.substr(0, name.size() - length),
                               digits = name.substr(prefix.size());
        const auto number = parseInteger(digits);
        if (!number || *number < INT32_MIN || *number > INT32_MAX) continue;
        const bool signAllowed = prefix.empty() || prefix.ends_with('-') || prefix.ends_with('_');
        const auto narrow = static_cast<std::int32_t>(*number);
        if ((narrow >= 0 || signAllowed) && tree::sequential("", narrow) == digits)
            return Sequenced{name, prefix, narrow};
    }
    return std::nullopt;
}

} // namespace

std::vector<Sequenced> inSequence(const std::vector<std::string>& names) {
    std::vector<Sequenced> sequenced;
    for (const std::string& name : names)
        if (const auto parsed = splitSequence(name)) sequenced.push_back(*parsed);
    if (sequenced.empty()) return sequenced;
    const auto distance = [origin =
                               static_cast<std::uint32_t>(sequenced.front().number)](const Sequenced& each) {
        return std::pair(static_cast<std::int32_t>(static_cast<std::uint32_t>(each.number) - origin),
                         each.name);
    };
    std::ranges::sort(sequenced, {}, distance);
    return sequenced;
}

bool isNamedWith(std::string_view path, std::initializer_list<std::string_view> words) {
    std::string name = lowered(path.substr(path.rfind('/') + 1));
    std::ranges::replace_if(name, [](char letter) { return letter < 'a' || letter > 'z'; }, ' ');
    const std::vector<std::string_view> parts = splitAt(name, ' ');
    return std::ranges::find_first_of(parts, words) != parts.end();
}

} // namespace zk::summary
