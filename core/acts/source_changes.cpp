#include "acts/source_changes.h"

#include "acts/overwrite.h"
#include "acts/subtree.h"
#include "tree/path.h"

#include <algorithm>
#include <unordered_map>

namespace zk::acts {

std::vector<std::string> changedPaths(const Images& before, const Images& now) {
    std::vector<std::string> paths;
    auto old = before.begin();
    for (const Image& image : now) {
        for (; old != before.end() && tree::inTreeOrder(old->path, image.path); ++old)
            paths.push_back(old->path);
        const bool existed = old != before.end() && old->path == image.path;
        if (!existed || old->bytes != image.bytes || old->acl != image.acl ||
            !isUnchanged(old->stat, image.stat))
            paths.push_back(image.path);
        if (existed) ++old;
    }
    for (; old != before.end(); ++old)
        paths.push_back(old->path);
    return paths;
}

void findRemainder(client::Client& client, const std::vector<std::string>& roots,
                   std::shared_ptr<const Images> copied, client::Callback<Remainder> done) {
    struct Search {
        std::shared_ptr<const Images> copied;
        std::unordered_map<std::string_view, const jute::Stat*> stats;
        Remainder remainder;
        std::optional<Error> error;
    };
    const auto search = std::make_shared<Search>();
    search->copied = std::move(copied);
    for (const Image& image : *search->copied)
        search->stats[image.path] = &image.stat;
    const auto listed = [search](const std::string& path, const Result<client::Children>& children) {
        if (!children && client::is(children.error(), jute::ErrorCode::NoNode)) return;
        if (!children && !client::is(children.error(), jute::ErrorCode::NoAuth))
            search->error = children.error();
        ++search->remainder.znodes;
        const auto read = search->stats.find(path);
        if (read == search->stats.end())
            search->remainder.onlyAtSource.push_back(path);
        else if (children && !isUnchanged(children->stat, *read->second))
            search->remainder.modified.push_back(path);
    };
    const auto over = [search, done = std::move(done)](bool) {
        if (search->error) return done(*search->error);
        std::ranges::sort(search->remainder.onlyAtSource, tree::inTreeOrder);
        std::ranges::sort(search->remainder.modified, tree::inTreeOrder);
        done(std::move(search->remainder));
    };
    walk(client, roots,
         {.window = Subtree::kUnderWay,
          .stopped = [search] { return search->error.has_value(); },
          .listed = listed,
          .over = over,
          .retries = Subtree::kRetries});
}

} // namespace zk::acts
