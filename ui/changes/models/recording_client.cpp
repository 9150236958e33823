#include "ui/changes/models/recording_client.h"

#include "plan/creation_acl.h"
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
using zk::plan::Attempt;
using zk::plan::Parts;
using zk::plan::State;
using zk::plan::Wanted;
using Acls = std::vector<zk::jute::Acl>;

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

// Logs an attempt with its intent, and returns the callback for its result.
template <class T>
Callback<T> loggedUntilResult(const Recorder& recorder, Operation write, const Attempt& attempt,
                              Wanted intent, Callback<T> done) {
    write.roots = {attempt.path};
    const Journal::Log log = recorder.log(write, {zk::undo::Intents{{std::move(intent)}}, attempt});
    return unconfirmedUntilResult<T>(recorder, attempt.path, log, std::move(done));
}

void addChange(const Recorder& recorder, Journal::Change change) {
    recorder.post([added = std::move(change)](Session& session) { Journal::of(session).add(added); });
}

std::shared_ptr<const Acls> sharedAcl(const std::optional<Acls>& acl) {
    return acl ? std::make_shared<const Acls>(*acl) : nullptr;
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

        const auto parsed = [](const zk::Buffer& text) {
            return text ? std::optional(parseQuota(*text)) : std::nullopt;
        };
        const zk::undo::QuotaChange change{parsed(before ? before->bytes : zk::Buffer()), parsed(limits)};
        const Journal::Log log = recorder.log({{Journal::Kind::SetQuota}, {path}}, {change});
        send(unconfirmedUntilResult<T>(recorder, path, log, done));
    });
}

// Decides whether a write that has left the second stat is added to the undo history.
using IsRecorded = bool (*)(const Stat& before, const Stat& after);

bool always(const Stat&, const Stat&) {
    return true;
}

bool isNextValue(const Stat& before, const Stat& after) {
    return before.czxid == after.czxid && before.version + 1 == after.version;
}

bool isNextAcl(const Stat& before, const Stat& after) {
    return before.czxid == after.czxid && before.aversion + 1 == after.aversion;
}

// Logs a write to a znode that has been read, and returns the callback that also adds its step to the
// history.
Callback<Stat> recorded(const Recorder& recorder, Journal::Kind kind, const Attempt& attempt, Wanted intent,
                        IsRecorded isRecorded, Callback<Stat> done) {
    auto record = [=, done = std::move(done)](const zk::Result<Stat>& after) {
        if (after && isRecorded(attempt.before.value().stat, *after))
            addChange(recorder,
                      zk::undo::changeOf({kind}, {attempt.path}, {stepOf(attempt, revisionOf(*after))}));
        done(after);
    };
    return loggedUntilResult<Stat>(recorder, {{kind}, {}}, attempt, std::move(intent), std::move(record));
}

// The intent has the znode's ACL, which determines whether the new value is confidential.
Callback<Stat> recordedValue(const Recorder& recorder, const std::string& path, const State& before,
                             const zk::Buffer& value, IsRecorded isRecorded, Callback<Stat> done) {
    return recorded(recorder, Journal::Kind::SetValue, {path, Parts::Value, before},
                    {.path = path, .value = value, .acl = sharedAcl(before.acl)}, isRecorded,
                    std::move(done));
}

Callback<Stat> recordedAcl(const Recorder& recorder, const std::string& path, const AclAndStat& before,
                           const Acls& acl, IsRecorded isRecorded, Callback<Stat> done) {
    return recorded(recorder, Journal::Kind::SetAcl, {path, Parts::Acl, State{{}, before.acl, before.stat}},
                    {.path = path, .goal = zk::plan::Goal::SetAcl, .acl = sharedAcl(acl)}, isRecorded,
                    std::move(done));
}

} // namespace

RecordingClient::Recorder RecordingClient::recorderOf(Session& session) {
    return {guarded(&session, [&session](const std::function<void(Session&)>& record) { record(session); }),
            Journal::of(session).writeLogger()};
}

void RecordingClient::markAsSeen(const Recorder& recorder, SeenVersions::Part part, const std::string& path,
                                 const Stat& stat) {
    recorder.post([=](Session& session) { SeenVersions::of(session).record(part, path, stat); });
}

RecordingClient::Done<Created> RecordingClient::noted(Done<Created> done) const {
    return [record = record_, id = creationId_, done = std::move(done)](zk::Result<Created> created) {
        if (created && !zk::tree::isAtOrBelow(created->path, zk::tree::kQuotaRoot))
            record.post([znode = *created, id](Session& session) {
                SeenVersions::of(session).record(SeenVersions::Part::Value, znode.path, znode.stat);
                SeenVersions::of(session).record(SeenVersions::Part::Acl, znode.path, znode.stat);

                Journal& journal = Journal::of(session);
                journal.addCreation({.path = znode.path, .after = revisionOf(znode.stat)}, *id);
                *id = journal.lastId();
            });
        done(std::move(created));
    };
}

void RecordingClient::createLogged(const zk::client::CreateOp& op, const Done<Created>& done) {
    const auto send = [op, &client = client_, record = record_, finish = noted(done)](bool isLogged) {
        const Operation write{
            .origin = {Journal::Kind::Create}, .roots = {}, .isSequential = isSequential(op.mode)};
        const Wanted intent{.path = op.path, .value = op.data, .acl = sharedAcl(op.acl)};
        zk::client::create(client, op,
                           isLogged ? loggedUntilResult<Created>(record, write, {op.path}, intent, finish)
                                    : unconfirmedUntilResult<Created>(record, op.path, nullptr, finish));
    };

    // An ephemeral znode does not outlast the tab's session, so the next connection has nothing to find out.
    if (zk::jute::isEphemeral(op.mode) || isReserved(client_.status().chroot, op.path)) return send(false);
    if (zk::jute::isSequential(op.mode)) return send(true);

    // Recovery must not mistake a znode that already exists for the result of this write.
    client_.exists(op.path, {}, [send, done](const zk::Result<std::optional<Stat>>& before) {
        if (wasInterrupted(before)) return done(before.error());
        send(before && !*before);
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
    const auto acl = std::make_shared<std::optional<Acls>>();
    client_.getAcl(path, [acl](const zk::Result<AclAndStat>& read) {
        if (read) *acl = read->acl;
    });
    client_.getData(path, {}, [=, &client = client_, record = record_](const zk::Result<Data>& before) {
        if (wasInterrupted(before)) return done(before.error());
        if (!before)
            return client.setData(path, data, version,
                                  unconfirmedUntilResult<Stat>(record, path, nullptr, done));

        const auto written = [=](const zk::Result<Stat>& after) {
            if (after && isNextValue(before->stat, *after))
                markAsSeen(record, SeenVersions::Part::Value, path, *after);
            done(after);
        };
        client.setData(
            path, data, version,
            recordedValue(record, path, {before->bytes, *acl, before->stat}, data, isNextValue, written));
    });
}

void RecordingClient::setAcl(std::string path, Acls acl, std::int32_t version, Done<Stat> done) {
    client_.getAcl(path, [=, &client = client_, record = record_](const zk::Result<AclAndStat>& before) {
        if (wasInterrupted(before)) return done(before.error());
        if (!before)
            return client.setAcl(path, acl, version,
                                 unconfirmedUntilResult<Stat>(record, path, nullptr, done));

        const auto written = [=](const zk::Result<Stat>& after) {
            if (after && isNextAcl(before->stat, *after))
                markAsSeen(record, SeenVersions::Part::Acl, path, *after);
            done(after);
        };
        client.setAcl(path, acl, version, recordedAcl(record, path, *before, acl, isNextAcl, written));
    });
}

void RecordingClient::remove(std::string path, std::int32_t version, Done<void> done) {
    if (isReserved(client_.status().chroot, path))
        return client_.remove(std::move(path), version, std::move(done));
    readBeforeDeletion(
        client_, path, [=, &client = client_, record = record_](const zk::Result<Image>& before) {
            if (wasInterrupted(before)) return done(before.error());

            Attempt attempt{.path = path, .deletes = true};
            Journal::Change change{{Journal::Kind::Delete}, {path}};
            if (before) {
                attempt.before = zk::plan::stateOf(*before);
                change = zk::undo::changeOf(stepOf(attempt, {}));
            }

            const auto finish = [=](const zk::Result<void>& deleted) {
                if (deleted) addChange(record, change);
                done(deleted);
            };
            const Wanted intent{.path = path, .goal = zk::plan::Goal::Delete};
            client.remove(path, version,
                          before
                              ? loggedUntilResult<void>(record, {change.origin, {}}, attempt, intent, finish)
                              : unconfirmedUntilResult<void>(record, path, nullptr, finish));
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

WriteHandle saveValue(Session& session, const std::string& path, State read, zk::Buffer bytes,
                      VersionCheck check, QObject* receiver, Session::Done<Stat> done,
                      const WritePermit& permit) {
    return permit.write(session, [path, read = std::move(read), bytes = std::move(bytes), check,
                          recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        // Undo needs the ACL that protects the old value. No watch reports its changes, so it is read again.
        const auto before = std::make_shared<State>(read);
        client.getAcl(path, [before](const zk::Result<AclAndStat>& now) {
            if (!now) return;
            before->acl = now->acl;
            before->stat.aversion = now->stat.aversion;
        });

        // Undo should restore the other client's latest value, and not the one that the user has seen.
        if (check == VersionCheck::None)
            client.getData(path, {}, [before](const zk::Result<Data>& now) {
                if (!now) return;
                before->value = now->bytes;
                before->stat = now->stat;
            });

        const std::int32_t version = check == VersionCheck::None ? -1 : read.stat.version;
        zk::writes::checkSame(client, path, read.stat.czxid, [=, &client](const zk::Result<void>& same) {
            if (!same) return back(zk::Result<Stat>(same.error()));
            client.setData(path, bytes, version, recordedValue(recorder, path, *before, bytes, always, back));
        });
    });
}

WriteHandle saveAcl(Session& session, const std::string& path, const AclAndStat& read,
                    std::vector<zk::jute::Acl> acl, QObject* receiver, Session::Done<Stat> done) {
    return session.write([path, read, acl = std::move(acl), recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        zk::writes::checkSame(client, path, read.stat.czxid, [=, &client](const zk::Result<void>& same) {
            if (!same) return back(zk::Result<Stat>(same.error()));
            client.setAcl(path, acl, read.stat.aversion,
                          recordedAcl(recorder, path, read, acl, always, back));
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

void saveQuota(Session& session, const std::string& path, const std::optional<QuotaLimits>& limits,
               const Quota& known, QObject* receiver, Session::Done<void> done) {
    session.write([path, limits, known, recorder = RecordingClient::recorderOf(session),
                   back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        if (!limits)
            return zk::subtrees::removeQuota(
                *recording, path, known, [recording, back](const zk::Result<void>& result) { back(result); });

        zk::subtrees::writeQuota(*recording, path, *limits, known,
                                 [recording, path, back](const zk::Result<std::string>& other) {
                                     back(quotaResult(path, other));
                                 });
    });
}

} // namespace viv
