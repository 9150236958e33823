#include "acts/bulk_acts.h"

#include "acts/overwrite.h"
#include "acts/sequence_counter.h"
#include "acts/temporary_acl.h"
#include "acts/znode_kind.h"
#include "client/create.h"

#include <algorithm>

namespace zk::acts {

using client::Callback;
using client::Client;
using client::is;
using jute::Acl;
using jute::ErrorCode;
using jute::Stat;
using Found = Subtree::Found;
using Obstacle = Subtree::Obstacle;

namespace {

// Gone already: there is nothing left to do.
template <class T>
Result<void> unlessGone(const Result<T>& result) {
    if (result || is(result.error(), ErrorCode::NoNode)) return {};
    return result.error();
}
void deleteKept(Client& client, const Found& one, const std::shared_ptr<Kept>& kept, Callback<void> done) {
    const auto remove = [kept, done, &client](Result<Image> read) {
        if (!read) return done(unlessGone(read));
        const std::size_t size = read->size();
        if (kept->atMost - kept->bytes < size)
            return done(refusal(ErrorCode::SystemError,
                                Core::tr("there is not enough undo memory to keep a copy of it. Delete it "
                                         "separately, or without keeping a copy.")));
        kept->bytes += size;
        const auto image = std::make_shared<Image>(std::move(*read));
        kept->announce({image->path, image->bytes, image->acl, image->stat, true});
        client.remove(image->path, image->stat.version, [image, kept, done, size](const auto& gone) {
            if (!gone) kept->bytes -= size;
            if (gone || isInDoubt(gone.error())) kept->add(std::move(*image), !gone);
            done(unlessGone(gone));
        });
    };
    readBefore(client, one, remove);
}

// Over the ACL that is there, where that passes the test.
void giveAcl(Client& client, const std::string& path, const std::vector<Acl>& acl,
             const std::shared_ptr<Kept>& kept, const std::function<bool(const Stat&)>& test,
             Callback<void> done) {
    client.getAcl(path, [=, &client](const Result<client::AclAndStat>& read) {
        if (!read) return done(read.error());
        if (read->acl == acl) return done({});
        if (!test(read->stat)) return done(changedSince());
        Image before{path, {}, read->acl, read->stat};
        if (kept && kept->atMost - kept->bytes < before.size())
            return done(refusal(ErrorCode::SystemError,
                                Core::tr("there is not enough undo memory to keep its previous ACL.")));
        if (kept) kept->bytes += before.size();
        if (kept) kept->announce(before);
        client.setAcl(path, acl, read->stat.aversion, [kept, done, before](const Result<Stat>& stat) mutable {
            const std::size_t size = before.size();
            ++before.stat.aversion; // what it is where the answer was lost
            if (stat) before.stat.aversion = stat->aversion;
            if (kept && (stat || isInDoubt(stat.error())))
                kept->add(std::move(before), !stat);
            else if (kept)
                kept->bytes -= size;
            stat ? done({}) : done(stat.error());
        });
    });
}

bool isOfAnother(const Image& image, std::int64_t session) {
    return isEphemeral(image.stat) && image.stat.ephemeralOwner != session;
}

} // namespace

void Kept::add(Image image, bool inDoubt) {
    const auto known = doubtful_.find(image.path);
    if (known == doubtful_.end()) {
        if (inDoubt) doubtful_.emplace(image.path, images.size());
        return images.push_back(std::move(image));
    }
    images[known->second].stat = image.stat;
    if (!inDoubt) doubtful_.erase(known);
}

const Image* Kept::pending(const std::string& path) const {
    const auto known = doubtful_.find(path);
    return known == doubtful_.end() ? nullptr : &images[known->second];
}

void createKept(Client& client, const Image& wanted, const Found& one, const std::shared_ptr<Kept>& kept,
                const Callback<void>& done) {
    if (one.grantee) return createWithTemporaryAcl(client, wanted, one, kept, done);
    kept->announce({wanted.path, {}, {}, {}});
    client::create(client, creationOf(wanted), [=](const Result<client::Created>& made) {
        if (!made) return done(made.error());
        kept->add({made->path, {}, {}, made->stat});
        done({});
    });
}

void readBefore(Client& client, const Found& one, Callback<Image> done) {
    readImage(client, one.path, [one, done = std::move(done)](Result<Image> read) {
        if (!read && is(read.error(), ErrorCode::NoAuth))
            return done(refusal(
                ErrorCode::NoAuth,
                Core::tr("this connection is not allowed to read it, so the deletion could not be undone "
                         "later. Authenticate as another user, or delete it without keeping a copy.")));
        if (!read) return done(read.error());
        if (one.version >= 0 && (read->stat.version != one.version || read->stat.czxid != one.czxid))
            return done(Error{client::toErrorCode(ErrorCode::BadVersion), {}});
        if (hidesAcl(*read))
            return done(refusal(ErrorCode::NoAuth,
                                Core::tr("the server hides part of its ACL from this connection, so the "
                                         "deletion could not be undone later. Authenticate as a user with "
                                         "the admin permission, or delete it without keeping a copy.")));
        done(std::move(*read));
    });
}

Subtree::Act deletion(std::shared_ptr<Kept> kept) {
    return {OperationType::Delete, true,
            [kept = std::move(kept)](Client& client, const Found& one, std::size_t, Callback<void> done) {
                if (kept) return deleteKept(client, one, kept, std::move(done));
                const auto remove = [&client, path = one.path, version = one.version,
                                     done](const Result<void>& same) {
                    if (!same) return done(unlessGone(same));
                    client.remove(path, version, [done](const auto& gone) { done(unlessGone(gone)); });
                };
                if (one.version < 0) return remove({}); // its stat is not known
                checkSame(client, one.path, one.czxid, remove);
            }};
}

Subtree::Act givingAcl(std::vector<Acl> acl, std::shared_ptr<Kept> kept) {
    return {OperationType::Write, false,
            [acl = std::move(acl), kept = std::move(kept)](Client& client, const Found& one, std::size_t,
                                                           Callback<void> done) {
                giveAcl(
                    client, one.path, acl, kept, [](const Stat&) { return true; },
                    [done = std::move(done)](const auto& result) { done(unlessGone(result)); });
            }};
}

// Why a znode was not put back.
static Error whyNotBack(const Error& error) {
    if (is(error, ErrorCode::NodeExists))
        return refusal(ErrorCode::NodeExists, Core::tr("it has already been recreated, so it was skipped."));
    if (is(error, ErrorCode::NoAuth))
        return refusal(
            ErrorCode::NoAuth,
            Core::tr(
                "the ACL of its parent does not allow this. Change the parent's ACL, then retry the undo."));
    return error;
}

Subtree::Act puttingBack(std::shared_ptr<const Images> images, std::int64_t session,
                         std::shared_ptr<Kept> kept) {
    return {OperationType::Create, false,
            [=](Client& client, const Found& one, std::size_t at, const Callback<void>& done) {
                if (one.pass == Subtree::Counter) return advanceCounter(client, one.path, done);
                const Image& image = (*images)[at];
                if (isOfAnother(image, session))
                    return done(refusal(ErrorCode::SystemError,
                                        Core::tr("it was an ephemeral znode of another session, and only "
                                                 "that session can recreate it.")));
                createKept(client, image, one, kept, [done](const Result<void>& made) {
                    made ? done({}) : done(whyNotBack(made.error()));
                });
            }};
}

Subtree::Known asDeleted(std::shared_ptr<const Images> images, std::int64_t session) {
    const auto judge = [session](const Image& was, const std::optional<Stat>& now) {
        if (isOfAnother(was, session)) return Obstacle::OfAnotherSession;
        return now ? Obstacle::Recreated : Obstacle::None;
    };
    return {std::move(images), judge, {}, [](const Image&) { return Subtree::Edit::Create; }, true};
}

Subtree::Act returningAcls(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept) {
    return {OperationType::Write, false,
            [=](Client& client, const Found&, std::size_t at, const Callback<void>& done) {
                const Image& image = (*images)[at];
                giveAcl(
                    client, image.path, image.acl, kept,
                    [left = image.stat](const Stat& now) {
                        return now.czxid == left.czxid && now.aversion == left.aversion;
                    },
                    done);
            }};
}

Subtree::Known withAclsGiven(std::shared_ptr<const Images> images) {
    return {std::move(images), [](const Image& was, const std::optional<Stat>& now) {
                if (!now) return Obstacle::Deleted;
                const bool as = now->czxid == was.stat.czxid && now->aversion == was.stat.aversion;
                return as ? Obstacle::None : Obstacle::Changed;
            }};
}

} // namespace zk::acts
