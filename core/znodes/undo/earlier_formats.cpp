// Versions 1 and 2 have the same records, which later releases extended at their ends. They describe each
// znode with a StoredImage, whose meaning depends on the record:
// - An empty ACL means that the znode did not exist, except in the change of a value, in which it is unknown.
// - In a change, the stat is the one before a deletion, but the one after any other write.
// - In a plan, a negative dataLength means that the image has no value to write.
#include "undo/earlier_formats.h"

#include "undo/operation.h"

#include <algorithm>
#include <span>

namespace zk::undo {
namespace {

using plan::Parts;
using writes::Revision;

enum class EarlierChange { Set, Create, Acl, Delete, Restore, Quota, Write };
enum class EarlierOperation { Delete, Import, Copy, Move, DeleteSource, SetAcl, SetQuota, CreateSequential };
enum class EarlierOrigin { Unknown, Copy, Move, Import, Restore, Replace, Commit, Create, Edit };
enum class EarlierRecord { Plan = 1, Announcement, PlanPart, OmittedPlan, OmittedAnnouncement };

struct StoredImage {
    std::string path;
    Buffer bytes;
    plan::Acl acl;
    jute::Stat stat;
    bool deleted = false;
    ZK_FIELDS(StoredImage, path, bytes, acl, stat, deleted);
};

template <class T>
T readField(jute::Reader& in) {
    T value{};
    jute::read(in, value);
    return value;
}

Revision readRevision(jute::Reader& in) {
    return {Zxid(in.i64()), in.i32(), in.i32()};
}

std::optional<subtrees::QuotaLimits> limitsIn(const Buffer& text) {
    return text ? std::optional(subtrees::parseQuota(*text)) : std::nullopt;
}

std::pair<EarlierOrigin, std::string> readOrigin(jute::Reader& in) {
    if (in.left() == 0) return {};
    return {static_cast<EarlierOrigin>(in.i32()), std::string(in.ustring())};
}

Origin::Kind kindOfWrite(EarlierOrigin origin) {
    switch (origin) {
    case EarlierOrigin::Copy: return Origin::Kind::Copy;
    case EarlierOrigin::Move: return Origin::Kind::Move;
    case EarlierOrigin::Import: return Origin::Kind::Import;
    case EarlierOrigin::Restore: return Origin::Kind::Restore;
    case EarlierOrigin::Replace: return Origin::Kind::Replace;
    case EarlierOrigin::Commit: return Origin::Kind::Commit;
    case EarlierOrigin::Create: return Origin::Kind::Create;
    default: return Origin::Kind::Write;
    }
}

Origin::Kind kindOf(EarlierChange change, EarlierOrigin origin) {
    if (origin == EarlierOrigin::Move) return Origin::Kind::Move;

    switch (change) {
    case EarlierChange::Set: return Origin::Kind::SetValue;
    case EarlierChange::Create: return Origin::Kind::Create;
    case EarlierChange::Acl: return Origin::Kind::SetAcl;
    case EarlierChange::Delete: return Origin::Kind::Delete;
    case EarlierChange::Quota: return Origin::Kind::SetQuota;
    default: return kindOfWrite(origin);
    }
}

Origin::Kind kindOf(EarlierOperation operation, EarlierOrigin origin) {
    switch (operation) {
    case EarlierOperation::Delete:
    case EarlierOperation::DeleteSource: return Origin::Kind::Delete;
    case EarlierOperation::Copy:
    case EarlierOperation::Move: return Origin::Kind::Copy;
    case EarlierOperation::SetAcl: return Origin::Kind::SetAcl;
    case EarlierOperation::SetQuota: return Origin::Kind::SetQuota;
    case EarlierOperation::CreateSequential: return Origin::Kind::Create;
    default: return origin == EarlierOrigin::Unknown ? Origin::Kind::Import : kindOfWrite(origin);
    }
}

plan::State stateIn(StoredImage image, Parts parts) {
    plan::State state{{}, {}, image.stat};
    if (parts != Parts::Acl) state.value = std::move(image.bytes);
    if (!image.acl.empty()) state.acl = std::move(image.acl);
    return state;
}

// The record does not have the previous revision, so this assumes one write to each part that may have had
// one.
plan::Step stepOfWrite(StoredImage image, Parts parts, const Revision& after) {
    plan::Step step{image.path, parts, {}, after};
    if (parts == Parts::ValueAndAcl && image.acl.empty()) return step;

    image.stat.czxid = after.czxid;
    image.stat.version = after.version - (parts != Parts::Acl && after.version > 0 ? 1 : 0);
    image.stat.aversion = after.aversion - (parts != Parts::Value && after.aversion > 0 ? 1 : 0);
    step.before = stateIn(std::move(image), parts);
    return step;
}

// An undo used to rewrite the stats of older changes. `original` has the revisions that it replaced.
plan::Step convertImage(StoredImage image, EarlierChange kind, const writes::Revisions& original,
                        Change& change) {
    const std::string path = image.path;
    if (kind == EarlierChange::Delete || image.deleted)
        return {path, Parts::ValueAndAcl, stateIn(std::move(image), Parts::ValueAndAcl)};

    const Revision latest = writes::revisionOf(image.stat);
    const Revision after = original.contains(path) ? original.at(path) : latest;
    if (latest != after) change.links[path] = {latest, latest};

    const Parts parts = kind == EarlierChange::Acl ? Parts::Acl : Parts::ValueAndAcl;
    plan::Step step = stepOfWrite(std::move(image), parts, after);
    if (step.before && step.hasSetValue() && step.hasSetAcl()) change.estimatesRevisions = true;
    return step;
}

std::vector<std::string> convertChange(std::string_view record) {
    jute::Reader in(record);
    Change change;
    const auto kind = static_cast<EarlierChange>(in.i32());
    change.stage = static_cast<Change::Stage>(in.i32());
    change.atMs = in.i64();
    jute::read(in, change.roots);
    change.count = static_cast<std::size_t>(in.i64());
    const Revision latest{Zxid(in.i64()), in.i32()},
        replaced{Zxid(in.i64()), in.i32()}; // For Set and Create.
    const QuotaChange quota{limitsIn(readField<Buffer>(in)), limitsIn(readField<Buffer>(in))};
    change.movedTo = in.ustring();
    change.copy = in.ustring();
    change.reverts = in.boolean();
    auto images = readField<std::vector<StoredImage>>(in);

    const auto [origin, source] = readOrigin(in);
    writes::Revisions original;
    for (std::int32_t left = in.left() == 0 ? 0 : in.count(); left > 0 && in.ok(); --left) {
        const std::string path(in.ustring());
        original[path] = readRevision(in);
    }
    if (in.left() > 0) change.unknown = static_cast<std::size_t>(in.i64());
    if (!in.ok() || change.roots.empty()) return {};

    plan::Steps steps;
    if (kind == EarlierChange::Create) {
        steps.push_back({change.roots.front(), Parts::Value, {}, latest});
    } else if (kind == EarlierChange::Set && !images.empty()) {
        const Revision after{replaced.czxid, replaced.version + 1, images.front().stat.aversion};
        change.links[images.front().path] = {latest, after};
        steps.push_back(stepOfWrite(std::move(images.front()), Parts::Value, after));
    } else {
        for (StoredImage& image : images)
            steps.push_back(convertImage(std::move(image), kind, original, change));
    }

    change.origin = {kindOf(kind, origin), source};
    if (!steps.empty()) change.steps = std::make_shared<const plan::Steps>(std::move(steps));
    if (kind == EarlierChange::Quota) change.quota = quota;
    change.listsOnlyRoots = kind == EarlierChange::Restore;
    return {encodeChange(change)};
}

// `seen` is the revision of the value that the user agreed to replace. The first releases did not log it.
plan::Wanted convertIntent(StoredImage image, const Operation& operation,
                           const std::optional<Revision>& seen) {
    const bool hasNoValue = image.stat.dataLength < 0;
    if (operation.deletes() || (image.deleted && hasNoValue))
        return {.path = image.path,
                .goal = plan::Goal::Delete,
                .expected = plan::unchangedSince(writes::revisionOf(image.stat), plan::Goal::Delete)};

    const bool isAncestor = hasNoValue && image.bytes;
    if (isAncestor) image.stat = {};
    plan::Wanted intent =
        plan::writesOf({{image.path, std::move(image.bytes), image.acl, image.stat}}).front();

    if (operation.origin.kind == Origin::Kind::SetAcl)
        intent.goal = plan::Goal::SetAcl;
    else if (isAncestor)
        intent.goal = plan::Goal::Ancestor;
    else if (seen && *seen != Revision())
        intent.expected = plan::Versions{seen->czxid, seen->version};
    else
        intent.expected = plan::Missing();
    return intent;
}

LogRecord convertPlan(std::vector<StoredImage> images, jute::Reader& revisions, const Operation& operation) {
    const bool isAclOfSubtree =
        operation.origin.kind == Origin::Kind::SetAcl && images.size() == 1 && images[0].stat.dataLength >= 0;
    if (isAclOfSubtree) return SubtreeAcl{images.front().acl};

    Intents intents;
    for (StoredImage& image : images) {
        const auto seen = revisions.left() > 0 ? std::optional(readRevision(revisions)) : std::nullopt;
        intents.znodes.push_back(convertIntent(std::move(image), operation, seen));
    }
    return intents;
}

// The images of a quota have its limits as their values.
LogRecord convertAnnouncement(StoredImage image, const Buffer& plannedValue, const Operation& operation) {
    if (operation.origin.kind == Origin::Kind::SetQuota)
        return QuotaChange{limitsIn(image.bytes), limitsIn(plannedValue)};

    const Parts parts = operation.origin.kind == Origin::Kind::SetAcl ? Parts::Acl : Parts::ValueAndAcl;
    plan::Attempt attempt{image.path, parts, {}, image.deleted};
    if (!image.acl.empty()) attempt.before = stateIn(std::move(image), parts);
    return attempt;
}

std::optional<Operation> convertOperation(std::string_view record) {
    jute::Reader in(record);
    Operation operation;
    const auto kind = static_cast<EarlierOperation>(in.i32());
    jute::read(in, operation.roots);
    jute::read(in, operation.others);
    operation.sameConnection = in.boolean();
    operation.connection = in.ustring();
    operation.place = in.ustring();
    operation.atMs = in.i64();
    const auto [origin, source] = readOrigin(in);
    if (in.left() > 0) operation.sessionTimeoutMs = in.i32();

    operation.origin = {kindOf(kind, origin), source};
    operation.isOneRequest = origin == EarlierOrigin::Edit || origin == EarlierOrigin::Commit;
    operation.isSequential = kind == EarlierOperation::CreateSequential;
    return in.ok() ? std::optional(operation) : std::nullopt;
}

std::vector<std::string> convertLog(const std::vector<std::string>& records) {
    const std::optional<Operation> operation = convertOperation(records.front());
    if (!operation) return {};

    std::vector<std::string> converted{encodeOperation(*operation)};
    const auto add = [&converted](const LogRecord& record) { converted.push_back(encodeLogRecord(record)); };
    std::vector<StoredImage> planned;
    Buffer plannedValue;

    for (const std::string& record : std::span(records).subspan(1)) {
        jute::Reader in(record);
        const auto type = static_cast<EarlierRecord>(in.i8());
        if (type == EarlierRecord::Plan || type == EarlierRecord::PlanPart)
            std::ranges::move(readField<std::vector<StoredImage>>(in), std::back_inserter(planned));

        if (type == EarlierRecord::Plan && in.ok() && !planned.empty()) {
            plannedValue = planned.front().bytes;
            if (operation->origin.kind != Origin::Kind::SetQuota)
                add(convertPlan(std::exchange(planned, {}), in, *operation));
        } else if (type == EarlierRecord::Announcement) {
            if (auto image = readField<StoredImage>(in); in.ok())
                add(convertAnnouncement(std::move(image), plannedValue, *operation));
        } else if (type == EarlierRecord::OmittedPlan) {
            add(Omitted::Intents);
        } else if (type == EarlierRecord::OmittedAnnouncement) {
            add(Omitted::Attempt);
        }
    }
    return converted;
}

} // namespace

std::vector<std::string> convertEarlierRecords(std::string_view path, std::vector<std::string> records) {
    if (records.empty()) return records;
    if (path.ends_with(kChangeSuffix)) return convertChange(records.front());
    if (path.ends_with(kLogName)) return convertLog(records);
    return records; // The records of drafts have not changed.
}

} // namespace zk::undo
