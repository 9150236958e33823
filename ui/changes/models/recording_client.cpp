#include "ui/changes/models/recording_client.h"

#include "tree/path.h"
#include "tree/quota.h"
#include "writes/lost_write.h"

namespace viv {

using zk::client::AclAndStat;
using zk::client::Created;
using zk::client::Data;

// If the read of the previous state was lost or cancelled, the write is not sent. It could not be undone.
template <class T>
static bool wasInterrupted(const zk::Result<T>& read) {
    return !read &&
           (isNotApplied(read.error()) || read.error().code == boost::system::errc::operation_canceled);
}

RecordingClient::Recorder RecordingClient::recorderOf(Session& session) {
    return guarded(&session, [&session](const std::function<void(Session&)>& record) { record(session); });
}

RecordingClient::Done<Created> RecordingClient::noted(Done<Created> done) const {
    return [record = record_, id = creationId_, done = std::move(done)](zk::Result<Created> created) {
        if (created && !zk::tree::isAtOrBelow(created->path, zk::tree::kQuotaRoot))
            record([znode = *created, id](Session& session) {
                SeenVersions::of(session).record(SeenVersions::Part::Value, znode.path, znode.stat);
                SeenVersions::of(session).record(SeenVersions::Part::Acl, znode.path, znode.stat);

                Journal& journal = Journal::of(session);
                journal.createdBelow(*id, znode.path, znode.stat);
                *id = journal.lastId();
            });
        done(std::move(created));
    };
}

void RecordingClient::create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                             Done<Created> done) {
    client_.create(std::move(path), std::move(data), std::move(acl), mode, noted(std::move(done)));
}

void RecordingClient::createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                                std::chrono::milliseconds ttl, Done<Created> done) {
    client_.createTtl(std::move(path), std::move(data), std::move(acl), mode, ttl, noted(std::move(done)));
}

void RecordingClient::setData(std::string path, zk::Buffer data, std::int32_t version, Done<Stat> done) {
    if (isReserved(client_.status().chroot, path))
        return client_.setData(std::move(path), std::move(data), version, std::move(done));

    // The responses arrive in this order, so the ACL is known when the value arrives.
    const auto acl = std::make_shared<Acls>();
    client_.getAcl(path, [acl](const zk::Result<AclAndStat>& read) {
        if (read) *acl = read->acl;
    });
    client_.getData(path, {}, [=, &client = client_, record = record_](const zk::Result<Data>& before) {
        if (wasInterrupted(before)) return done(before.error());
        client.setData(path, data, version, [=](const zk::Result<Stat>& after) {
            if (after && before && before->stat.czxid == after->czxid &&
                before->stat.version + 1 == after->version)
                record([=](Session& session) {
                    SeenVersions::of(session).record(SeenVersions::Part::Value, path, *after);
                    Journal::of(session).wrote(path, before->bytes, *after, *acl);
                });
            done(after);
        });
    });
}

void RecordingClient::setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) {
    client_.getAcl(path, [=, &client = client_, record = record_](const zk::Result<AclAndStat>& before) {
        if (wasInterrupted(before)) return done(before.error());
        client.setAcl(path, acl, version, [=](const zk::Result<Stat>& after) {
            if (after && before && before->stat.czxid == after->czxid &&
                before->stat.aversion + 1 == after->aversion)
                record([=](Session& session) {
                    SeenVersions::of(session).record(SeenVersions::Part::Acl, path, *after);
                    Journal::of(session).changedAcl(path, before->acl, *after);
                });
            done(after);
        });
    });
}

void RecordingClient::remove(std::string path, std::int32_t version, Done<void> done) {
    if (isReserved(client_.status().chroot, path))
        return client_.remove(std::move(path), version, std::move(done));
    readBeforeDeletion(
        client_, path, [=, &client = client_, record = record_](const zk::Result<Image>& before) {
            if (wasInterrupted(before)) return done(before.error());
            client.remove(path, version, [=](const zk::Result<void>& deleted) {
                if (deleted)
                    record([=](Session& session) {
                        Journal::of(session).deleted({path}, 1, before ? Images{*before} : Images());
                    });
                done(deleted);
            });
        });
}

void readBeforeDeletion(zk::client::Client& client, const std::string& path,
                        const zk::client::Callback<Image>& done) {
    constexpr auto kDenied = zk::jute::ErrorCode::NoAuth;
    readImage(client, path, [done](zk::Result<Image> read) {
        if (!read && zk::client::is(read.error(), kDenied))
            return done(refusal(
                kDenied,
                zk::Core::tr("this connection is not allowed to read it, so the deletion could not be undone "
                             "later. Authenticate as another user, or delete it without keeping a copy.")));
        if (read && hidesAcl(*read))
            return done(refusal(
                kDenied, zk::Core::tr("the server hides part of its ACL from this connection, so the "
                                      "deletion could not be undone later. Authenticate as a user with the "
                                      "admin permission, or delete it without keeping a copy.")));
        done(std::move(read));
    });
}

WriteHandle createWithParents(Session& session, zk::client::CreateOp op, QObject* receiver,
                              Session::Done<zk::client::CreatedWithParents> done) {
    return session.write([op = std::move(op), recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        zk::client::createWithParents(*recording, op,
                                      [recording, back](const auto& result) { back(result); });
    });
}

} // namespace viv
