#include "values/tab_list.h"

#include <algorithm>

namespace zk::values {

const TabList::Tab* TabList::find(const std::string& path) const {
    const auto tab = std::ranges::find(tabs_, path, &Tab::path);
    return tab == tabs_.end() ? nullptr : &*tab;
}

void TabList::open(const std::string& path) {
    if (path != beside_) main_ = path;
    if (find(path) != nullptr) return;

    const auto preview = std::ranges::find(tabs_, false, &Tab::isKept);
    if (preview == tabs_.end())
        tabs_.push_back({path});
    else
        preview->path = path;
}

void TabList::keep(const std::string& path) {
    const auto tab = std::ranges::find(tabs_, path, &Tab::path);
    if (tab == tabs_.end())
        tabs_.push_back({path, true});
    else
        tab->isKept = true;
}

void TabList::close(const std::string& path) {
    if (path == beside_) beside_.clear();
    if (path == main_) main_ = beside_.empty() ? std::string() : neighbourOf(path);
    if (main_ == beside_) beside_.clear();
    std::erase_if(tabs_, [&path](const Tab& tab) { return tab.path == path; });
}

void TabList::setBeside(const std::string& path) {
    if (!path.empty()) keep(path);
    if (path == main_) main_ = beside_.empty() ? neighbourOf(path) : beside_;
    beside_ = path;
}

std::string TabList::neighbourOf(const std::string& path) const {
    const auto own = std::ranges::find(tabs_, path, &Tab::path);
    const auto isCandidate = [&](const Tab& tab) { return tab.path != path && tab.path != beside_; };

    if (const auto next = std::find_if(own, tabs_.end(), isCandidate); next != tabs_.end()) return next->path;
    if (const auto last = std::find_if(tabs_.rbegin(), tabs_.rend(), isCandidate); last != tabs_.rend())
        return last->path;
    return path == beside_ ? std::string() : beside_;
}

std::string TabList::qualifierOf(const std::string& path) const {
    const std::size_t name = path.rfind('/');
    const auto isAmbiguous = [&](std::size_t start) {
        return std::ranges::any_of(tabs_, [&](const Tab& tab) {
            return tab.path != path && tab.path.ends_with(std::string_view(path).substr(start));
        });
    };
    if (!isAmbiguous(name)) return {};
    if (name == 0) return "/";

    std::size_t start = path.rfind('/', name - 1);
    while (start > 0 && isAmbiguous(start))
        start = path.rfind('/', start - 1);
    return isAmbiguous(start) ? path.substr(0, name) : path.substr(start + 1, name - start - 1);
}

} // namespace zk::values
