#include "ui/changes/models/recording_client.h"

#include "plan/creation_acl.h"
#include "subtrees/subtree_contents.h"
#include "tree/path.h"
#include "tree/quota.h"
#include "ui/bridge/text.h"
#include "writes/lost_write.h"

#include <QCoreApplication>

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

namespace {

using Recorder = RecordingClient::Recorder;
using zk::client::Callback;
using zk::jute::Stat;

// Lists a write that is about to be sent as unconfirmed, and returns the callback for its result, which also
// deletes the log. `log` may be null.
template <class T>
Callback<T> unconfirmedUntilResult(const Recorder& recorder, const std::string& path, const Journal::Log& log,
                                   Callback<T> done) {
    const auto write = std::make_shared<Journal::SentWrite>(Journal::SentWrite{path, log});
    recorder.post([write](Session& session) { Journal::of(session).beginWrite(write); });

    // The callback may outlive the tab, and must not keep the log locked.
    return [post = recorder.post, sent = std::weak_ptr(write), done = std::move(done)](zk::Result<T> result) {
        done(std::move(result));
        post([sent](Session& session) { Journal::of(session).endWrite(sent.lock()); });
    };
}

// Logs a write to an existing znode. If `before` has no ACL, because the znode is unreadable, the write is
// only listed as unconfirmed.
template <class T>
Callback<T> loggedUntilResult(const Recorder& recorder, Operation::Kind kind, const Image& before,
                              Image wanted, Callback<T> done) {
    const Journal::Log log = before.isAbsent() ? nullptr : recorder.log(kind, before, std::move(wanted));
    return unconfirmedUntilResult<T>(recorder, before.path, log, std::move(done));
}

bool storesQuotaLimits(const zk::client::Client& client, const std::string& path) {
    return client.status().chroot.empty() && zk::tree::quotaSubject(path) &&
           zk::tree::nameOf(path) == zk::tree::kQuotaLimits;
}

// Reads the znode that stores a quota's limits, logs their change, and calls `send` to write it. `limits` is
// null if the quota is removed.
template <class T>
void sendLoggedQuota(zk::client::Client& client, const Recorder& recorder, const std::string& limitsPath,
                     const zk::Buffer& limits, const std::function<void(Callback<T>)>& send,
                     const Callback<T>& done) {
    const std::string path(zk::tree::quotaSubject(limitsPath).value_or(""));
    client.getData(limitsPath, {}, [=](const zk::Result<Data>& before) {
        if (wasInterrupted(before)) return done(before.error());

        const Journal::Log log =
            recorder.log(Operation::Kind::SetQuota, {path, before ? before->bytes : zk::Buffer(), {}, {}},
                         {path, limits, {}, {}});
        send(unconfirmedUntilResult<T>(recorder, path, log, done));
    });
}

void sendLoggedValue(zk::client::Client& client, const Recorder& recorder, const Image& before,
                     const zk::Buffer& bytes, std::int32_t version, Callback<Stat> done) {
    client.setData(before.path, bytes, version,
                   loggedUntilResult<Stat>(recorder, Operation::Kind::Import, before,
                                           {before.path, bytes, {}, {}}, std::move(done)));
}

void sendLoggedAcl(zk::client::Client& client, const Recorder& recorder, const Image& before,
                   const std::vector<zk::jute::Acl>& acl, std::int32_t version, Callback<Stat> done) {
    Image wanted = zk::subtrees::placeholderAt(before.path);
    wanted.acl = acl;
    client.setAcl(before.path, acl, version,
                  loggedUntilResult<Stat>(recorder, Operation::Kind::SetAcl, before, std::move(wanted),
                                          std::move(done)));
}

} // namespace

RecordingClient::Recorder RecordingClient::recorderOf(Session& session) {
    return {guarded(&session, [&session](const std::function<void(Session&)>& record) { record(session); }),
            Journal::of(session).writeLogger()};
}

RecordingClient::Done<Created> RecordingClient::noted(Done<Created> done) const {
    return [record = record_, id = creationId_, done = std::move(done)](zk::Result<Created> created) {
        if (created && !zk::tree::isAtOrBelow(created->path, zk::tree::kQuotaRoot))
            record.post([znode = *created, id](Session& session) {
                SeenVersions::of(session).record(SeenVersions::Part::Value, znode.path, znode.stat);
                SeenVersions::of(session).record(SeenVersions::Part::Acl, znode.path, znode.stat);

                Journal& journal = Journal::of(session);
                journal.createdBelow(*id, znode.path, znode.stat);
                *id = journal.lastId();
            });
        done(std::move(created));
    };
}

void RecordingClient::createLogged(const zk::client::CreateOp& op, const Done<Created>& done) {
    const auto send = [op, &client = client_, record = record_,
                       finish = noted(done)](std::optional<Operation::Kind> kind) {
        const Journal::Log log =
            kind ? record.log(*kind, {op.path, {}, {}, {}}, {op.path, op.data, op.acl, {}}) : nullptr;
        zk::client::create(client, op, unconfirmedUntilResult<Created>(record, op.path, log, finish));
    };

    // An ephemeral znode does not outlast the tab's session, so the next connection has nothing to find out.
    if (zk::jute::isEphemeral(op.mode) || isReserved(client_.status().chroot, op.path)) return send({});
    if (zk::jute::isSequential(op.mode)) return send(Operation::Kind::CreateSequential);

    // Recovery must not mistake a znode that already exists for the result of this write.
    client_.exists(op.path, {}, [send, done](const zk::Result<std::optional<Stat>>& before) {
        if (wasInterrupted(before)) return done(before.error());
        send(before && !*before ? std::optional(Operation::Kind::Import) : std::nullopt);
    });
}

void RecordingClient::create(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                             Done<Created> done) {
    createLogged({std::move(path), std::move(data), std::move(acl), mode}, done);
}

void RecordingClient::createTtl(std::string path, zk::Buffer data, Acls acl, zk::jute::CreateMode mode,
                                std::chrono::milliseconds ttl, Done<Created> done) {
    createLogged({std::move(path), std::move(data), std::move(acl), mode, ttl}, done);
}

// A quota is created or removed by a multi whose first operation is for its limits.
void RecordingClient::multi(std::vector<zk::client::Op> ops, Done<std::vector<zk::client::OpOutcome>> done) {
    if (ops.empty() || !storesQuotaLimits(client_, pathOfOp(ops.front())))
        return client_.multi(std::move(ops), std::move(done));

    const auto* creation = std::get_if<zk::client::CreateOp>(&ops.front());
    sendLoggedQuota<std::vector<zk::client::OpOutcome>>(
        client_, record_, pathOfOp(ops.front()), creation != nullptr ? creation->data : zk::Buffer(),
        [ops, &client = client_](auto logged) { client.multi(ops, std::move(logged)); }, done);
}

void RecordingClient::setData(std::string path, zk::Buffer data, std::int32_t version, Done<Stat> done) {
    if (storesQuotaLimits(client_, path))
        return sendLoggedQuota<Stat>(
            client_, record_, path, data,
            [=, &client = client_](auto logged) { client.setData(path, data, version, std::move(logged)); },
            done);
    if (isReserved(client_.status().chroot, path))
        return client_.setData(std::move(path), std::move(data), version, std::move(done));

    // The responses arrive in this order, so the ACL is known when the value arrives.
    const auto acl = std::make_shared<Acls>();
    client_.getAcl(path, [acl](const zk::Result<AclAndStat>& read) {
        if (read) *acl = read->acl;
    });
    client_.getData(path, {}, [=, &client = client_, record = record_](const zk::Result<Data>& before) {
        if (wasInterrupted(before)) return done(before.error());

        const Image previous =
            before ? Image{path, before->bytes, *acl, before->stat} : Image{path, {}, {}, {}};
        sendLoggedValue(client, record, previous, data, version, [=](const zk::Result<Stat>& after) {
            if (after && before && before->stat.czxid == after->czxid &&
                before->stat.version + 1 == after->version)
                record.post([=](Session& session) {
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

        const Image previous = before ? Image{path, {}, before->acl, before->stat} : Image{path, {}, {}, {}};
        sendLoggedAcl(client, record, previous, acl, version, [=](const zk::Result<Stat>& after) {
            if (after && before && before->stat.czxid == after->czxid &&
                before->stat.aversion + 1 == after->aversion)
                record.post([=](Session& session) {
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

            const auto finish = [=](const zk::Result<void>& deleted) {
                if (deleted)
                    record.post([=](Session& session) {
                        Journal::of(session).deleted({path}, 1, before ? Images{*before} : Images());
                    });
                done(deleted);
            };
            Image previous = before ? *before : Image{path, {}, {}, {}};
            previous.deleted = true;
            client.remove(path, version,
                          loggedUntilResult<void>(record, Operation::Kind::Delete, previous,
                                                  zk::subtrees::placeholderAt(path), finish));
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

WriteHandle saveValue(Session& session, Image read, zk::Buffer bytes, VersionCheck check, QObject* receiver,
                      Session::Done<SavedValue> done) {
    return session.write([read = std::move(read), bytes = std::move(bytes), check,
                          recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        // Undo needs the ACL that protects the old value. No watch reports its changes, so it is read again.
        const auto before = std::make_shared<Image>(read);
        client.getAcl(read.path, [before](const zk::Result<AclAndStat>& now) {
            if (!now) return;
            before->acl = now->acl;
            before->stat.aversion = now->stat.aversion;
        });

        // Undo should restore the other client's latest value, and not the one that the user has seen.
        if (check == VersionCheck::None)
            client.getData(read.path, {}, [before](const zk::Result<Data>& now) {
                if (!now) return;
                before->bytes = now->bytes;
                before->stat = now->stat;
            });

        const auto written = [before, back](const zk::Result<Stat>& after) {
            if (!after) return back(zk::Result<SavedValue>(after.error()));
            back(zk::Result<SavedValue>(SavedValue{*before, *after}));
        };
        const std::int32_t version = check == VersionCheck::None ? -1 : read.stat.version;
        zk::writes::checkSame(
            client, read.path, read.stat.czxid,
            [&client, recorder, before, bytes, version, written](const zk::Result<void>& same) {
                if (!same) return written(same.error());
                sendLoggedValue(client, recorder, *before, bytes, version, written);
            });
    });
}

WriteHandle saveAcl(Session& session, const std::string& path, const AclAndStat& read,
                    std::vector<zk::jute::Acl> acl, QObject* receiver, Session::Done<Stat> done) {
    return session.write([before = Image{path, {}, read.acl, read.stat}, acl = std::move(acl),
                          recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        zk::writes::checkSame(client, before.path, before.stat.czxid,
                              [&client, recorder, before, acl, back](const zk::Result<void>& same) {
                                  if (!same) return back(zk::Result<Stat>(same.error()));
                                  sendLoggedAcl(client, recorder, before, acl, before.stat.aversion, back);
                              });
    });
}

WriteHandle createWithParents(Session& session, zk::client::CreateOp op, QObject* receiver,
                              Session::Done<zk::client::CreatedWithParents> done) {
    return session.write([op = std::move(op), recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        const auto parents = std::make_shared<std::vector<Created>>();
        zk::plan::createWithAncestors(
            *recording, op, std::string(), [parents](const Created& parent) { parents->push_back(parent); },
            [recording, parents, back](const zk::Result<Created>& znode) {
                using Made = zk::Result<zk::client::CreatedWithParents>;
                back(znode ? Made(zk::client::CreatedWithParents{*parents, *znode}) : Made(znode.error()));
            });
    });
}

// Quotas cannot be nested. `other` is the path of the quota that has prevented the write, if any.
static zk::Result<void> quotaResult(const std::string& path, const zk::Result<std::string>& other) {
    if (!other) return other.error();
    if (other->empty()) return {};
    const QString sentence =
        zk::tree::isAtOrBelow(path, *other)
            ? QCoreApplication::translate("Quota", "The ancestor %1 already has a quota, and quotas cannot "
                                                   "be nested. Remove that quota first.")
            : QCoreApplication::translate("Quota", "The descendant %1 already has a quota, and quotas cannot "
                                                   "be nested. Remove that quota first.");
    return refusal(zk::jute::ErrorCode::BadArguments,
                   zk::Sentence::data(sentence.arg(fromUtf8(*other)).toStdString()));
}

void writeQuota(Session& session, const std::string& path, const QuotaLimits& limits, const Quota& known,
                QObject* receiver, Session::Done<void> done) {
    session.write([path, limits, known, recorder = RecordingClient::recorderOf(session),
                   back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        zk::subtrees::writeQuota(*recording, path, limits, known,
                                 [recording, path, back](const zk::Result<std::string>& other) {
                                     back(quotaResult(path, other));
                                 });
    });
}

void removeQuota(Session& session, const std::string& path, const Quota& known, QObject* receiver,
                 Session::Done<void> done) {
    session.write([path, known, recorder = RecordingClient::recorderOf(session),
                   back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        zk::subtrees::removeQuota(*recording, path, known,
                                  [recording, back](const zk::Result<void>& result) { back(result); });
    });
}

} // namespace viv
