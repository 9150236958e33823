#include "acts/temporary_acl.h"

#include "acts/overwrite.h"
#include "client/create.h"
#include "tree/acl.h"

#include <algorithm>

namespace zk::acts {

using client::Callback;
using client::Client;
using jute::Acl;
using jute::ErrorCode;
using jute::Stat;

namespace {

bool withholdsValue(const Image& wanted, const jute::Id& grantee) {
    return grantee.scheme != "auth" && wanted.bytes && !wanted.bytes->empty() &&
           !tree::permits(wanted.acl, jute::kPermRead, {});
}

// Writes the value of a pending znode if necessary, and then its final ACL. It can be repeated after a lost
// response. The pending image keeps the stat that the znode had when it got the temporary ACL.
struct FinalAcl : std::enable_shared_from_this<FinalAcl> {
    Client& client;
    const Image wanted;
    Image before;
    const std::shared_ptr<Kept> kept;
    const Callback<void> done;
    std::optional<Error> refused; // The error of the last attempt to set the temporary ACL.

    FinalAcl(Client& on, Image to, std::shared_ptr<Kept> keep, Callback<void> then)
        : client(on), wanted(std::move(to)), before(*keep->pending(wanted.path)), kept(std::move(keep)),
          done(std::move(then)) {}

    void begin(bool writesValue, bool retried) {
        client.sync(wanted.path, [](const auto&) {}); // The server that responds may lag behind the leader.
        client.getAcl(wanted.path, [self = shared_from_this(), writesValue, retried](const auto& now) {
            self->check(now, writesValue, retried);
        });
    }
    void check(const Result<client::AclAndStat>& now, bool writesValue, bool retried) {
        Stat& stat = before.stat;
        if (!now && !client::is(now.error(), ErrorCode::NoAuth)) return done(now.error());
        if (now && now->stat.czxid != stat.czxid) return end(changedSince());
        if (now && now->stat.aversion < stat.aversion && refused) { // The temporary ACL was never set.
            kept->dropDoubtful(wanted.path);
            return done(*refused);
        }
        // The temporary ACL allows getAcl, so NoAuth shows that it has been replaced.
        if (retried && (!now || now->stat.aversion == stat.aversion + 1)) {
            ++stat.aversion;
            if (writesValue && now && now->stat.version == stat.version) return end(changedSince());
            stat.version += writesValue ? 1 : 0;
            return end({});
        }
        if (!now || now->stat.aversion != stat.aversion ||
            std::ranges::count(now->acl, kTemporaryPerms, &Acl::perms) == 0)
            return end(changedSince());
        if (!writesValue) return setAcl({});
        if (retried && now->stat.version == stat.version + 1) return wrote(now->stat);
        client.setData(wanted.path, wanted.bytes, stat.version,
                       [self = shared_from_this()](const Result<Stat>& written) { self->wrote(written); });
    }
    void wrote(const Result<Stat>& stat) {
        if (!stat) return isInDoubt(stat.error()) ? done(stat.error()) : setAcl(stat.error());
        before.stat.version = stat->version;
        setAcl({});
    }
    void setAcl(const Result<void>& written) {
        client.setAcl(wanted.path, written || before.isAbsent() ? wanted.acl : before.acl,
                      before.stat.aversion, [self = shared_from_this(), written](const Result<Stat>& stat) {
                          if (!stat && (isInDoubt(stat.error()) || isWithheld(stat.error())))
                              return self->done(stat.error());
                          if (!stat) return self->end(stat.error());
                          self->before.stat.aversion = stat->aversion;
                          self->end(written);
                      });
    }
    void end(const Result<void>& result) {
        kept->add(std::move(before));
        done(result);
    }
};

} // namespace

bool isTemporaryAcl(const std::vector<Acl>& acl, const std::vector<Acl>& wanted) {
    std::vector<Acl> added = acl;
    std::erase_if(added, [&](const Acl& entry) { return std::ranges::count(wanted, entry) > 0; });
    return !added.empty() &&
           std::ranges::all_of(added, [](const Acl& entry) { return entry.perms == kTemporaryPerms; }) &&
           std::ranges::all_of(wanted, [&](const Acl& entry) { return std::ranges::count(acl, entry) > 0; });
}

bool isUnfinished(const Image& wanted, const std::vector<Acl>& acl, const Stat& stat) {
    const bool hasValue =
        static_cast<std::size_t>(stat.dataLength) == (wanted.bytes ? wanted.bytes->size() : 0);
    return stat.aversion == 0 && isTemporaryAcl(acl, wanted.acl) &&
           (hasValue ? stat.version <= 1 : stat.version == 0 && stat.dataLength == 0);
}

void createWithTemporaryAcl(Client& client, const Image& wanted, const Subtree::Found& one,
                            const std::shared_ptr<Kept>& kept, const Callback<void>& done) {
    const bool withholds = withholdsValue(wanted, *one.grantee);
    if (one.pass == Subtree::Late)
        return std::make_shared<FinalAcl>(client, wanted, kept, done)
            ->begin(withholds || one.resumes, one.losses > 0);
    kept->announce({wanted.path, {}, {}, {}});
    const auto created = [path = wanted.path, kept, done](const Stat& stat) {
        kept->add({path, {}, {}, stat}, true);
        done({});
    };
    const auto recognise = [&client, wanted, created, done](const Error& exists) {
        client.sync(wanted.path, [](const auto&) {});
        client.getAcl(wanted.path, [=](const Result<client::AclAndStat>& now) {
            if (!now && client::is(now.error(), ErrorCode::SessionExpired)) return done(now.error());
            if (!now) return done(isInDoubt(now.error()) ? now.error() : exists);
            isUnfinished(wanted, now->acl, now->stat) ? created(now->stat) : done(exists);
        });
    };
    if (one.resumes) return recognise(changedSince());
    client::CreateOp op = creationOf(wanted);
    op.acl.push_back({kTemporaryPerms, *one.grantee});
    if (withholds) op.data.reset();
    client::create(client, std::move(op),
                   [=, mayExist = one.losses > 0](const Result<client::Created>& made) {
                       if (made) return created(made->stat);
                       if (mayExist && !isInDoubt(made.error())) return recognise(made.error());
                       done(made.error());
                   });
}

void replaceWithTemporaryAcl(Client& client, const Image& wanted, Image before, const Subtree::Found& one,
                             const std::shared_ptr<Kept>& kept, const Callback<void>& done) {
    std::vector<Acl> acl = wanted.acl;
    for (Acl& entry : acl)
        if (!tree::permits(before.acl, jute::kPermRead, {entry.id})) entry.perms &= ~jute::kPermRead;
    acl.push_back({kTemporaryPerms, *one.grantee});
    kept->announce(before);
    const std::int32_t aversion = before.stat.aversion++;
    client.setAcl(wanted.path, acl, aversion,
                  [=, &client, retried = one.losses > 0](const Result<Stat>& stat) {
                      // If an earlier attempt has set the ACL, this request fails. FinalAcl checks whether
                      // that is the case.
                      if (!stat && !retried && !isInDoubt(stat.error())) return done(stat.error());
                      kept->add(before, true);
                      if (!stat && isInDoubt(stat.error())) return done(stat.error());
                      const auto last = std::make_shared<FinalAcl>(client, wanted, kept, done);
                      if (!stat) last->refused = stat.error();
                      last->begin(true, !stat);
                  });
}

} // namespace zk::acts
