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

// Writes the value of a pending znode if necessary, and then its final ACL. The pending image keeps the stat
// that the znode had when it got the temporary ACL.
struct FinalAcl : std::enable_shared_from_this<FinalAcl> {
    Client& client;
    const Image wanted;
    Image before;
    const std::shared_ptr<Kept> kept;
    const Callback<void> done;

    FinalAcl(Client& on, Image to, std::shared_ptr<Kept> keep, Callback<void> then)
        : client(on), wanted(std::move(to)), before(*keep->pending(wanted.path)), kept(std::move(keep)),
          done(std::move(then)) {}

    void begin(bool writesValue) {
        client.sync(wanted.path, [](const auto&) {}); // The server that responds may lag behind the leader.
        client.getAcl(wanted.path, [self = shared_from_this(), writesValue](const auto& now) {
            self->check(now, writesValue);
        });
    }
    void check(const Result<client::AclAndStat>& now, bool writesValue) {
        const Stat& stat = before.stat;
        if (!now && !client::is(now.error(), ErrorCode::NoAuth)) return done(now.error());
        if (!now || now->stat.czxid != stat.czxid || now->stat.aversion != stat.aversion ||
            std::ranges::count(now->acl, kTemporaryPerms, &Acl::perms) == 0)
            return end(changedSince());
        if (!writesValue) return setAcl({});
        client.setData(wanted.path, wanted.bytes, stat.version,
                       [self = shared_from_this()](const Result<Stat>& written) { self->wrote(written); });
    }
    void wrote(const Result<Stat>& stat) {
        if (!stat && isInDoubt(stat.error())) return done(stat.error());
        if (!stat) return setAcl(stat.error());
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
        return std::make_shared<FinalAcl>(client, wanted, kept, done)->begin(withholds || one.resumes);
    kept->announce({wanted.path, {}, {}, {}});
    const auto created = [path = wanted.path, kept, done](const Stat& stat) {
        kept->add({path, {}, {}, stat}, true);
        done({});
    };
    if (one.resumes) {
        client.sync(wanted.path, [](const auto&) {});
        return client.getAcl(wanted.path, [=](const Result<client::AclAndStat>& now) {
            if (!now && isWithheld(now.error())) return done(now.error());
            if (!now || !isUnfinished(wanted, now->acl, now->stat)) return done(changedSince());
            created(now->stat);
        });
    }
    client::CreateOp op = creationOf(wanted);
    op.acl.push_back({kTemporaryPerms, *one.grantee});
    if (withholds) op.data.reset();
    client::create(client, std::move(op), [=](const Result<client::Created>& made) {
        if (!made) return done(made.error());
        created(made->stat);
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
    client.setAcl(wanted.path, acl, aversion, [=, &client](const Result<Stat>& stat) {
        if (stat || isInDoubt(stat.error())) kept->add(before, true);
        if (!stat) return done(stat.error());
        std::make_shared<FinalAcl>(client, wanted, kept, done)->begin(true);
    });
}

} // namespace zk::acts
