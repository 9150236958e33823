#include "acts/subtree_contents.h"

#include "acts/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>
#include <set>
#include <unordered_map>

namespace zk::acts {

using jute::ErrorCode;

namespace {

// Returns the entry of `paths` that is the path itself or its ancestor, or null if there is none.
template <class Paths>
auto among(const Paths& paths, std::string path) {
    auto at = paths.find(path);
    while (at == paths.end() && path.size() > 1)
        at = paths.find(path = std::string(tree::parentOf(path)));
    return at;
}

// Replaces the prefix `place` with `to`. For example, "/a/b/c" moved from "/a" to "/x" is "/x/b/c".
std::string underOther(const std::string& path, const std::string& place, const std::string& to) {
    const std::string below = place == "/" ? path : path.substr(place.size());
    if (below.empty() || below == "/") return to;
    return to == "/" ? below : to + below;
}

// Returns a callback that stores the result of the latest attempt to read a znode, and then calls `next`.
client::Callback<void> notingError(const std::shared_ptr<SubtreeReading>& read, const std::string& path,
                                   const client::Callback<void>& next) {
    return [read, path, next](const Result<void>& result) {
        read->errors.erase(path);
        if (!result) read->errors.emplace(path, result.error());
        next(result);
    };
}

// Reads a znode. It does not request the ACL if the one that count() has read is still current.
void readCounted(client::Client& client, const Subtree::Found& one, bool valueOnly,
                 const client::Callback<Image>& done) {
    if (!one.acl && !valueOnly) return readImage(client, one.path, done);
    client.getData(one.path, nullptr, [&client, one, valueOnly, done](Result<client::Data> value) {
        if (!value) return done(value.error());
        if (valueOnly) return done(Image{one.path, std::move(value->bytes), {}, value->stat});
        if (value->stat.czxid != one.czxid || value->stat.aversion != one.aversion)
            return readImage(client, one.path, done);
        done(Image{one.path, std::move(value->bytes), *one.acl, value->stat});
    });
}

// Reads a znode. The parent of a root is not copied, so a root that may be sequential records its counter.
void readWithCounter(client::Client& client, const Subtree::Found& one, bool valueOnly,
                     const client::Callback<Image>& done) {
    if (!one.isRoot || sequenceOf(one.path) < 0) return readCounted(client, one, valueOnly, done);
    readCounted(client, one, valueOnly, [&client, done](Result<Image> image) {
        if (!image) return done(std::move(image));
        client.exists(std::string(tree::parentOf(image->path)), nullptr,
                      [image, done](const auto& parent) mutable {
                          if (!parent && !client::is(parent.error(), ErrorCode::NoAuth))
                              return done(parent.error());
                          if (parent && *parent)
                              image->parentCounter = static_cast<std::int32_t>(counterOf(**parent));
                          done(std::move(image));
                      });
    });
}

} // namespace

Subtree::Act reading(std::shared_ptr<SubtreeReading> read) {
    return {OperationType::Read, false,
            [read = std::move(read)](client::Client& client, const Subtree::Found& one, std::size_t,
                                     const client::Callback<void>& next) {
                const auto done = notingError(read, one.path, next);
                if (tree::isReserved(one.path)) return ++read->reserved, done({});
                if (one.session != 0) {
                    ++read->ephemerals;
                    read->ephemeralPaths.push_back(one.path);
                    return done({});
                }
                if (one.isProtected)
                    return done(refusal(ErrorCode::NoAuth,
                                        Core::tr("its ACL does not allow this connection to list its "
                                                 "children. Authenticate as another user.")));
                readWithCounter(client, one, read->valuesOnly, [read, done](Result<Image> image) {
                    if (!image) return done(image.error());
                    if (hidesAcl(*image)) {
                        read->hasHiddenAcls = true;
                        return done(refusal(ErrorCode::NoAuth,
                                            Core::tr("the server hides part of its ACL from this connection. "
                                                     "Authenticate as a user with the admin permission.")));
                    }
                    read->znodes.push_back(std::move(*image));
                    done({});
                });
            }};
}

SubtreeContents subtreeContentsOf(std::vector<std::string> roots, SubtreeReading read,
                                  const Subtree::Report& report) {
    SubtreeContents branch{std::move(roots), std::move(read.znodes), read.ephemerals, {}, 0};
    branch.valuesOnly = read.valuesOnly;
    branch.hasHiddenAcls = read.hasHiddenAcls;
    for (const Failure& failure : report.failures)
        read.errors.emplace(failure.path, failure.error);
    for (const auto& [path, error] : read.errors) {
        branch.unread.push_back({OperationType::Read, path, error});
        branch.omissions.push_back({path, error.sentence()});
    }
    const Sentence ephemeral = Core::tr("it is an ephemeral znode."),
                   orphan = Core::tr("its parent is skipped.");
    for (std::string& path : read.ephemeralPaths)
        branch.omissions.push_back({std::move(path), ephemeral, true});
    std::erase_if(branch.znodes, [&](const Image& image) {
        if (read.errors.empty() || among(read.errors, image.path) == read.errors.cend()) return false;
        branch.omissions.push_back({image.path, orphan});
        return true;
    });
    std::ranges::sort(branch.omissions, tree::inTreeOrder, &Omission::path);
    branch.leftOut = report.survey.znodes - branch.znodes.size() - read.ephemerals - read.reserved;
    sortParentsFirst(branch.znodes);
    return branch;
}

Images placedAt(SubtreeContents branch, const std::vector<std::string>& targets) {
    std::unordered_map<std::string, std::string> places;
    for (std::size_t at = 0; at < branch.roots.size(); ++at)
        places[branch.roots[at]] = targets[at];
    Images images = std::move(branch.znodes);
    for (Image& image : images) {
        const auto place = among(places, image.path);
        image.path = underOther(image.path, place->first, place->second);
    }
    return images;
}

std::vector<std::string> targetsBelow(const std::string& parent, const std::vector<std::string>& roots,
                                      bool sameTree,
                                      const std::function<bool(const std::string& path)>& exists) {
    std::vector<std::string> targets;
    for (const std::string& root : roots) {
        const std::string wanted = tree::join(parent, tree::nameOf(root));
        std::string target = wanted;
        const auto given = [&] { return std::find(targets.begin(), targets.end(), target) != targets.end(); };
        const bool itself = sameTree && target == root;
        for (int copy = 1; itself || given(); ++copy) {
            target = wanted + "-copy" + (copy == 1 ? "" : std::to_string(copy));
            if (!exists(target) && !given()) break;
        }
        targets.push_back(target);
    }
    return targets;
}

std::string commonParent(const std::vector<std::string>& paths) {
    std::string place = paths.front();
    for (const std::string& path : paths)
        while (!tree::isAtOrBelow(path, place))
            place = tree::parentOf(place);
    return place;
}

std::vector<std::string> movedFrom(const std::string& place, const std::vector<std::string>& paths,
                                   const std::string& to) {
    std::vector<std::string> moved;
    for (const std::string& path : paths)
        moved.push_back(underOther(path, place, to));
    return moved;
}

bool reachesReserved(const SubtreeContents& branch, const std::string& place, const std::string& to) {
    return std::ranges::any_of(branch.znodes, [&](const Image& image) {
        return tree::isReserved(underOther(image.path, place, to));
    });
}

std::size_t addAncestors(Images& images, const std::vector<std::string>& targets,
                         const std::function<bool(const std::string& path)>& exists) {
    std::set<std::string> above;
    for (const std::string& target : targets)
        for (std::string_view up = tree::parentOf(target); up.size() > 1; up = tree::parentOf(up))
            if (!exists(std::string(up))) above.emplace(up);
    for (const Image& image : images)
        above.erase(image.path);
    Images all;
    for (const std::string& path : above)
        all.push_back({path, std::string(), jute::openAcl(), {}});
    sortParentsFirst(all);
    images.insert(images.begin(), std::make_move_iterator(all.begin()), std::make_move_iterator(all.end()));
    return all.size();
}

} // namespace zk::acts
