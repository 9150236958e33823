#include "acts/branch_acts.h"

#include "acts/overwrite.h"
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
                              self->before.stat = *stat;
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

// Returns true if the znode has not changed since it had the stat `left`, except by a write of `wanted`.
bool isPartlyReplaced(const Image& now, const Stat& left, const Image& wanted) {
    const Stat& stat = now.stat;
    return stat.czxid == left.czxid &&
           (stat.version == left.version ||
            (stat.version == left.version + 1 && now.bytes == wanted.bytes)) &&
           (stat.aversion == left.aversion || (stat.aversion == left.aversion + 1 && now.acl == wanted.acl));
}

// `retried` is true if an earlier attempt lost its response. If `wanted` has no ACL, as in a zkui file, the
// znode keeps its own.
void replace(Client& client, const Image& wanted, const Stat& left, bool retried,
             const std::shared_ptr<Kept>& kept, const Callback<void>& done) {
    client.sync(wanted.path, [](const auto&) {}); // The server that responds may lag behind the leader.
    readImage(client, wanted.path, [&client, wanted, left, retried, kept, done](Result<Image> now) {
        if (!now) return done(now.error());
        if (retried ? !isPartlyReplaced(*now, left, wanted) : !isUnchanged(now->stat, left)) {
            kept->dropDoubtful(wanted.path);
            return done(changedSince());
        }
        if (hidesAcl(*now))
            return done(
                refusal(ErrorCode::NoAuth,
                        Core::tr("the server hides part of its ACL from this connection, so the change could "
                                 "not be undone later. Authenticate as a user with the admin permission.")));
        Image complete = wanted;
        if (complete.acl.empty()) complete.acl = now->acl;
        std::make_shared<Replacing>(client, std::move(complete), std::move(*now), kept, done)->begin();
    });
}

// If `wanted` has no ACL, the znode gets the open one.
void make(Client& client, const Image& wanted, bool retried, const std::shared_ptr<Kept>& kept,
          const Callback<void>& done) {
    if (wanted.acl.empty())
        return make(client, {wanted.path, wanted.bytes, jute::openAcl(), wanted.stat}, retried, kept, done);
    createKept(client, wanted, retried, kept, [done](const Result<void>& made) {
        if (!made && is(made.error(), ErrorCode::NodeExists))
            return done(refusal(ErrorCode::NodeExists,
                                Core::tr("another client created it in the meantime, so it was skipped.")));
        done(made);
    });
}

void takeAway(Client& client, const std::string& path, const Stat& left, const std::shared_ptr<Kept>& kept,
              const Callback<void>& done) {
    readAsLeft(client, path, left, [&client, kept, done](Result<Image> now) {
        if (!now) return is(now.error(), ErrorCode::NoNode) ? done({}) : done(now.error());
        const auto image = std::make_shared<Image>(std::move(*now));
        image->deleted = true;
        kept->announce(*image);
        client.remove(image->path, image->stat.version, [image, kept, done](const Result<void>& gone) {
            if (gone || isInDoubt(gone.error()))
                kept->add(std::move(*image), !gone);
            else if (!is(gone.error(), ErrorCode::NoNode))
                kept->dropDoubtful(image->path);
            done(gone);
        });
    });
}

} // namespace

Subtree::Known asPlanned(std::shared_ptr<const Images> images, std::size_t ancestors) {
    const Image* const first = images->data();
    return {std::move(images), {}, [first, ancestors](const Image& wanted, const Image& there) {
                if (static_cast<std::size_t>(&wanted - first) < ancestors) return Obstacle::Same;
                // Detects a copy onto itself. The zxids and times alone also match for znodes of one multi,
                // and in a cloned ensemble. The ACL is not compared, because one side may see it masked.
                const Stat &read = wanted.stat, &now = there.stat;
                if (read.czxid.value != 0 && read.czxid == now.czxid && read.ctime == now.ctime &&
                    read.mzxid == now.mzxid && read.mtime == now.mtime && read.aversion == now.aversion &&
                    wanted.bytes == there.bytes)
                    return Obstacle::Itself;
                const bool value = wanted.bytes != there.bytes;
                const bool acl = !wanted.acl.empty() && wanted.acl != there.acl;
                return value && acl ? Obstacle::OtherValueAndAcl
                       : value      ? Obstacle::OtherValue
                       : acl        ? Obstacle::OtherAcl
                                    : Obstacle::Same;
            }};
}

Subtree::Act writing(std::shared_ptr<const Images> images, std::shared_ptr<BranchWriting> how,
                     std::shared_ptr<Kept> kept) {
    return {Deed::Write, false,
            [=](Client& client, const Subtree::Found& one, std::size_t at, const Callback<void>& done) {
                const auto written = [how, done, at](const Result<void>& result) {
                    if (result) how->whole.push_back(at);
                    done(result);
                };
                if (one.obstacle == Obstacle::Same) return written({});
                if (one.obstacle == Obstacle::None)
                    return make(client, (*images)[at], one.losses > 0, kept, written);
                if (!how->overwrites || !Subtree::differs(one.obstacle)) return done({});
                Stat met;
                met.czxid = one.czxid, met.version = one.version, met.aversion = one.aversion;
                replace(client, (*images)[at], met, one.losses > 0, kept, written);
            }};
}

Subtree::Known asWritten(std::shared_ptr<const Images> images) {
    return {std::move(images), [](const Image& was, const std::optional<Stat>& now) {
                if (was.deleted) return now ? Obstacle::ThereAgain : Obstacle::None;
                if (!now) return Obstacle::Gone;
                return isUnchanged(*now, was.stat) ? Obstacle::None : Obstacle::Changed;
            }};
}

Subtree::Act unwriting(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept) {
    const bool deletes =
        std::any_of(images->begin(), images->end(), [](const Image& was) { return was.isAbsent(); });
    return {Deed::Write, deletes,
            [=](Client& client, const Subtree::Found& one, std::size_t at, const Callback<void>& done) {
                const Image& was = (*images)[at];
                if (was.deleted) return make(client, was, one.losses > 0, kept, done);
                if (was.isAbsent()) return takeAway(client, was.path, was.stat, kept, done);
                replace(client, was, was.stat, one.losses > 0, kept, done);
            }};
}

Subtree::Act takingAway(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept) {
    return {Deed::Delete, true,
            [=](Client& client, const Subtree::Found&, std::size_t at, const Callback<void>& done) {
                const Image& read = (*images)[at];
                takeAway(client, read.path, read.stat, kept, done);
            }};
}

} // namespace zk::acts
