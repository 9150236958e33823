#include "acts/write_operations.h"

#include "acts/sequence_counter.h"
#include "acts/subtree_contents.h"
#include "acts/temporary_acl.h"
#include "acts/znode_kind.h"

#include <algorithm>

namespace zk::acts {

using client::Callback;
using client::Client;
using client::is;
using jute::ErrorCode;
using jute::Stat;
using Obstacle = Subtree::Obstacle;

namespace {

// Reads the znode, provided that it has not changed since it had the stat `left`.
void readAsLeft(Client& client, const std::string& path, const Stat& left, Callback<Image> done) {
    client.sync(path, [](const auto&) {}); // The server that responds may lag behind the leader.
    readImage(client, path, [left, done = std::move(done)](Result<Image> now) {
        if (now && !isUnchanged(now->stat, left)) return done(changedSince());
        done(std::move(now));
    });
}

// Writes the value and the ACL, each only if it differs. The value is first, as the new ACL may deny access.
struct Replacing : std::enable_shared_from_this<Replacing> {
    Client& client;
    const Image wanted;
    Image before; // The previous state, with the stat after the write.
    const std::shared_ptr<Kept> kept;
    const Callback<void> done;

    Replacing(Client& on, Image to, Image from, std::shared_ptr<Kept> keep, Callback<void> then)
        : client(on), wanted(std::move(to)), before(std::move(from)), kept(std::move(keep)),
          done(std::move(then)) {}

    void begin() {
        if (before.bytes != wanted.bytes || before.acl != wanted.acl) kept->announce(before);
        if (before.bytes == wanted.bytes) return giveAcl(false);
        client.setData(wanted.path, wanted.bytes, before.stat.version,
                       [self = shared_from_this()](const Result<Stat>& stat) {
                           if (stat) {
                               self->before.stat = *stat;
                               return self->giveAcl(true);
                           }
                           ++self->before.stat.version; // The version that it has if the write succeeded.
                           self->end(stat.error(), isInDoubt(stat.error()));
                       });
    }
    void giveAcl(bool written) {
        if (before.acl == wanted.acl) return end({}, written);
        client.setAcl(wanted.path, wanted.acl, before.stat.aversion,
                      [self = shared_from_this(), written](const Result<Stat>& stat) {
                          if (stat) {
                              self->before.stat.aversion = stat->aversion;
                              return self->end({}, true);
                          }
                          const bool doubtful = isInDoubt(stat.error());
                          if (doubtful) ++self->before.stat.aversion;
                          self->end(stat.error(), written || doubtful);
                      });
    }
    void end(const Result<void>& result, bool changed) {
        if (changed) kept->add(std::move(before), !result && isInDoubt(result.error()));
        done(result);
    }
};

// If `wanted` has no ACL, the znode keeps its own.
void replace(Client& client, const Image& wanted, const Stat& left, const Subtree::Found& one,
             const std::shared_ptr<Kept>& kept, const Callback<void>& done) {
    readAsLeft(client, wanted.path, left, [=, &client](Result<Image> now) {
        if (!now) return done(now.error());
        Image complete = wanted;
        if (!changesAcl(now->acl, wanted.acl)) complete.acl = now->acl;
        if (complete.acl != now->acl && hidesAcl(*now))
            return done(
                refusal(ErrorCode::NoAuth,
                        Core::tr("the server hides part of its ACL from this connection, so the change could "
                                 "not be undone later. Authenticate as a user with the admin permission.")));
        if (one.grantee && now->bytes != complete.bytes && !looksLikeAcl(now->acl, complete.acl))
            return replaceWithTemporaryAcl(client, complete, std::move(*now), one, kept, done);
        std::make_shared<Replacing>(client, std::move(complete), std::move(*now), kept, done)->begin();
    });
}

// If `wanted` has no ACL, the znode gets the open one.
void make(Client& client, const Image& wanted, const Subtree::Found& one, const std::shared_ptr<Kept>& kept,
          const Callback<void>& done) {
    if (wanted.acl.empty())
        return make(client, {wanted.path, wanted.bytes, jute::openAcl(), wanted.stat}, one, kept, done);
    createKept(client, wanted, one, kept, [done](const Result<void>& made) {
        if (!made && is(made.error(), ErrorCode::NodeExists))
            return done(refusal(ErrorCode::NodeExists,
                                Core::tr("another client created it in the meantime, so it was skipped.")));
        done(made);
    });
}

void deleteIfUnchanged(Client& client, const std::string& path, const Stat& left,
                       const std::shared_ptr<Kept>& kept, const Callback<void>& done) {
    const auto remove = [&client, kept, done](Result<Image> now) {
        if (!now) return is(now.error(), ErrorCode::NoNode) ? done({}) : done(now.error());
        const auto image = std::make_shared<Image>(std::move(*now));
        image->deleted = true;
        kept->announce(*image);
        client.remove(image->path, image->stat.version, [image, kept, done](const Result<void>& gone) {
            if (gone || isInDoubt(gone.error())) kept->add(std::move(*image), !gone);
            done(gone);
        });
    };
    readAsLeft(client, path, left, remove);
}

// Detects a copy onto itself. The zxids and times alone also match for znodes of one multi, and in a cloned
// ensemble. The ACL is not compared, because one side may see it masked.
bool isItself(const Image& wanted, const Image& there) {
    const Stat &read = wanted.stat, &now = there.stat;
    return read.czxid.value != 0 && read.czxid == now.czxid && read.ctime == now.ctime &&
           read.mzxid == now.mzxid && read.mtime == now.mtime && read.aversion == now.aversion &&
           wanted.bytes == there.bytes;
}

Obstacle differenceOf(const Image& wanted, const Image& there, bool keepsAcl) {
    if (isPlaceholder(wanted)) return Obstacle::Same;
    const bool otherAcl = !looksLikeAcl(there.acl, wanted.acl);
    if (wanted.bytes != there.bytes)
        return otherAcl && !keepsAcl ? Obstacle::OtherValueAndAcl : Obstacle::OtherValue;
    if (otherAcl) return keepsAcl ? Obstacle::KeptAcl : Obstacle::OtherAcl;
    return !wanted.acl.empty() && hidesAcl(there) ? Obstacle::HiddenAcl : Obstacle::Same;
}

Obstacle obstacleSinceWrite(const Image& was, const std::optional<Stat>& now) {
    if (was.deleted) return now ? Obstacle::Recreated : Obstacle::None;
    if (!now) return Obstacle::Deleted;
    return isUnchanged(*now, was.stat) ? Obstacle::None : Obstacle::Changed;
}

} // namespace

Subtree::Known asPlanned(std::shared_ptr<const Images> images, const PlanOptions& options) {
    const auto isUnreviewed = [reviewed = options.reviewed](const Image& wanted, const Revision& now) {
        return reviewed && reviewed->contains(wanted.path) && reviewed->at(wanted.path) != now;
    };
    const auto missing = [isUnreviewed](const Image& wanted, const std::optional<Stat>&) {
        return isUnreviewed(wanted, {}) ? Obstacle::Changed : Obstacle::None;
    };
    const auto compare = [first = images->data(), options, isUnreviewed](const Image& wanted,
                                                                         const Image& there) {
        if (static_cast<std::size_t>(&wanted - first) < options.ancestors) return Obstacle::Same;
        // Reviewed znodes are known to differ from their targets, even if those have the same zxids.
        if (!options.reviewed && isItself(wanted, there)) return Obstacle::Itself;
        const Obstacle obstacle = differenceOf(wanted, there, options.keepsAcls);
        const bool changed = Subtree::differs(obstacle) && isUnreviewed(wanted, revisionOf(there.stat));
        return changed ? Obstacle::Changed : obstacle;
    };
    return {std::move(images), missing, compare, [](const Image&) { return Subtree::Edit::Create; }};
}

Subtree::Act writing(std::shared_ptr<const Images> images, std::shared_ptr<SubtreeWriting> how,
                     std::shared_ptr<Kept> kept) {
    return {OperationType::Write, false,
            [=](Client& client, const Subtree::Found& one, std::size_t at, const Callback<void>& done) {
                if (one.pass == Subtree::Counter) return advanceCounter(client, one.path, done);
                if (one.obstacle == Obstacle::Same) {
                    how->whole.push_back(at);
                    return done({});
                }
                const auto written = [how, done, at, last = one.completes()](const Result<void>& result) {
                    if (result && last) {
                        how->whole.push_back(at);
                        ++how->written;
                    }
                    done(result);
                };
                const Image& wanted = (*images)[at];
                if (one.obstacle == Obstacle::None) return make(client, wanted, one, kept, written);
                if (!how->overwrites || !Subtree::differs(one.obstacle)) {
                    ++how->skipped;
                    return done({});
                }
                Stat met;
                met.czxid = one.czxid;
                met.version = one.version;
                met.aversion = one.aversion;
                const bool keepsAcl = one.obstacle == Obstacle::OtherValue;
                replace(client, keepsAcl ? Image{wanted.path, wanted.bytes, {}, {}} : wanted, met, one, kept,
                        written);
            }};
}

Subtree::Known asWritten(std::shared_ptr<const Images> images) {
    return {std::move(images),
            obstacleSinceWrite,
            {},
            [](const Image& was) {
                if (was.deleted) return Subtree::Edit::Create;
                return was.isAbsent() ? Subtree::Edit::Delete : Subtree::Edit::Overwrite;
            },
            true};
}

Subtree::Known asRead(std::shared_ptr<const Images> images) {
    return {std::move(images), obstacleSinceWrite, {}, [](const Image&) { return Subtree::Edit::Delete; }};
}

Subtree::Act undoOfWrite(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept) {
    const bool deletes =
        std::any_of(images->begin(), images->end(), [](const Image& was) { return was.isAbsent(); });
    return {OperationType::Write, deletes,
            [=](Client& client, const Subtree::Found& one, std::size_t at, const Callback<void>& done) {
                const Image& was = (*images)[at];
                if (one.pass == Subtree::Counter) return advanceCounter(client, one.path, done);
                if (was.deleted) return make(client, was, one, kept, done);
                if (was.isAbsent()) return deleteIfUnchanged(client, was.path, was.stat, kept, done);
                replace(client, was, was.stat, one, kept, done);
            }};
}

Subtree::Act deletionIfUnchanged(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept) {
    return {OperationType::Delete, true,
            [=](Client& client, const Subtree::Found&, std::size_t at, const Callback<void>& done) {
                const Image& read = (*images)[at];
                deleteIfUnchanged(client, read.path, read.stat, kept, done);
            }};
}

} // namespace zk::acts
