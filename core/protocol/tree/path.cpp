#include "tree/path.h"

#include "base/assert.h"

#include <algorithm>
#include <cstdio>

namespace zk::tree {

namespace {

// The code point that starts at `at`, which moves behind it; -1 where the bytes are no UTF-8.
std::int32_t nextCodePoint(std::string_view text, std::size_t& at) {
    const auto byte = [&](std::size_t index) { return static_cast<unsigned char>(text[index]); };
    const unsigned first = byte(at++);
    if (first < 0x80) return static_cast<std::int32_t>(first);
    const int more = first >= 0xF0 && first < 0xF8 ? 3 : first >= 0xE0 ? 2 : first >= 0xC0 ? 1 : -1;
    if (more < 0 || first >= 0xF8 || at + static_cast<std::size_t>(more) > text.size()) return -1;
    std::int32_t point = static_cast<std::int32_t>(first & (0x3Fu >> more));
    for (int index = 0; index < more; ++index) {
        if ((byte(at) & 0xC0) != 0x80) return -1;
        point = point << 6 | (byte(at++) & 0x3F);
    }
    const std::int32_t least[] = {0, 0x80, 0x800, 0x10000};
    return point < least[more] || point > 0x10FFFF ? -1 : point;
}

// What lies beyond the first plane is a pair of surrogates to Apache, which a path may not have.
bool isForbidden(std::int32_t point) {
    return point < 0x20 || (point >= 0x7F && point <= 0x9F) || (point >= 0xD800 && point <= 0xF8FF) ||
           point >= 0xFFF0;
}

// Nearly every path: printable ASCII, and no name is empty or begins with a dot. So nobody need look further.
bool isPlain(std::string_view path) {
    if (path.size() < 2 || path.front() != '/') return false;
    char before = '/';
    for (const char c : path.substr(1)) {
        if (c < 0x20 || c > 0x7E || (before == '/' && (c == '/' || c == '.'))) return false;
        before = c;
    }
    return before != '/';
}

} // namespace

bool isValidPath(std::string_view path) {
    return isPlain(path) || pathFault(path).empty();
}

Sentence pathFault(std::string_view path) {
    if (path.empty()) return Core::tr("The path must not be empty.");
    if (path.front() != '/') return Core::tr("The path must start with a slash (/).");
    if (path == "/") return {};
    if (path.back() == '/') return Core::tr("The path must not end with a slash (/).");
    for (std::size_t start = 1; start <= path.size();) {
        const std::size_t end = std::min(path.find('/', start), path.size());
        const std::string_view name = path.substr(start, end - start);
        if (name.empty()) return Core::tr("The path contains an empty znode name at byte %1.", start);
        if (name == "." || name == "..")
            return Core::tr("The path contains \"%1\" at byte %2. Relative paths are not allowed.", name,
                            start);
        start = end + 1;
    }
    for (std::size_t at = 1; at < path.size();) {
        const std::size_t start = at;
        if (path[at] >= 0x20 && path[at] < 0x7F) {
            ++at;
            continue;
        }
        if (isForbidden(nextCodePoint(path, at)))
            return Core::tr("The path contains an invalid character at byte %1.", start);
    }
    return {};
}

std::string_view parentOf(std::string_view path) {
    const std::size_t slash = path.rfind('/');
    ZK_ASSERT(slash != std::string_view::npos);
    return slash == 0 ? path.substr(0, 1) : path.substr(0, slash);
}

std::string_view nameOf(std::string_view path) {
    return path.substr(path.rfind('/') + 1);
}

std::string join(std::string_view parent, std::string_view child) {
    std::string path(parent == "/" ? std::string_view() : parent);
    path += '/';
    path += child;
    return path;
}

bool isAtOrBelow(std::string_view path, std::string_view root) {
    return root == "/" || path == root || (path.starts_with(root) && path[root.size()] == '/');
}

bool inTreeOrder(std::string_view left, std::string_view right) {
    const auto rank = [](char letter) {
        return letter == '/' ? -1 : static_cast<int>(static_cast<unsigned char>(letter));
    };
    return std::lexicographical_compare(left.begin(), left.end(), right.begin(), right.end(),
                                        [rank](char a, char b) { return rank(a) < rank(b); });
}

bool isReserved(std::string_view path) {
    return isAtOrBelow(path, "/zookeeper");
}

std::string sequential(std::string_view path, std::int32_t number) {
    char digits[16];
    std::snprintf(digits, sizeof digits, "%010d", number);
    return std::string(path) + digits;
}

} // namespace zk::tree
