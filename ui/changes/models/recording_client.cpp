#include "ui/changes/models/recording_client.h"

#include "tree/path.h"

namespace viv {

using zk::client::AclAndStat;
using zk::client::Created;
using zk::client::Data;

void enter(Journal& journal, RecordedChange change) {
    const std::string path = change.before.path;
    switch (change.kind) {
    case RecordedChange::Kind::Set: return journal.wrote(path, std::move(change.before.bytes), change.after);
    case RecordedChange::Kind::Create: return journal.created(path, change.after);
    case RecordedChange::Kind::Acl:
        return journal.changedAcl(path, std::move(change.before.acl), change.after);
    case RecordedChange::Kind::Delete:
        return journal.deleted({path}, 1, change.kept ? Images{std::move(change.before)} : Images());
    }
}

RecordingClient::Done<Created> RecordingClient::noted(Done<Created> done) const {
    return [changes = changes_, done = std::move(done)](zk::Result<Created> created) {
        if (created && !zk::tree::isReserved(created->path))
            changes->push_back({RecordedChange::Kind::Create, {created->path, {}, {}, {}}, created->stat});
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
    if (zk::tree::isReserved(path))
        return client_.setData(std::move(path), std::move(data), version, std::move(done));
    const auto before = std::make_shared<std::optional<Data>>();
    client_.getData(path, {}, [before](zk::Result<Data> read) {
        if (read) *before = std::move(*read);
    });
    client_.setData(
        path, std::move(data), version,
        [before, path, changes = changes_, done = std::move(done)](const zk::Result<Stat>& after) {
            if (after && *before && (*before)->stat.czxid == after->czxid &&
                (*before)->stat.version + 1 == after->version)
                changes->push_back(
                    {RecordedChange::Kind::Set, {path, std::move((*before)->bytes), {}, {}}, *after});
            done(after);
        });
}

void RecordingClient::setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) {
    const auto before = std::make_shared<std::optional<AclAndStat>>();
    client_.getAcl(path, [before](zk::Result<AclAndStat> read) {
        if (read) *before = std::move(*read);
    });
    client_.setAcl(path, std::move(acl), version,
                   [before, path, changes = changes_, done = std::move(done)](const zk::Result<Stat>& after) {
                       if (after && *before && (*before)->stat.czxid == after->czxid &&
                           (*before)->stat.aversion + 1 == after->aversion)
                           changes->push_back({RecordedChange::Kind::Acl,
                                               {path, {}, std::move((*before)->acl), {}},
                                               *after});
                       done(after);
                   });
}

void RecordingClient::remove(std::string path, std::int32_t version, Done<void> done) {
    if (zk::tree::isReserved(path)) return client_.remove(std::move(path), version, std::move(done));
    const auto before = std::make_shared<std::optional<Image>>();
    readBefore(client_, {.path = path}, [before](zk::Result<Image> read) {
        if (read) *before = std::move(*read);
    });
    client_.remove(path, version,
                   [before, path, changes = changes_, done = std::move(done)](const zk::Result<void>& gone) {
                       if (gone)
                           changes->push_back({RecordedChange::Kind::Delete,
                                               before->value_or(Image{path, {}, {}, {}}),
                                               {},
                                               before->has_value()});
                       done(gone);
                   });
}

} // namespace viv
