#include "undo/draft_store.h"

#include "base/path.h"
#include "undo/confidential.h"
#include "undo/record_file.h"

#include <algorithm>

namespace zk::undo {
namespace {

constexpr const char* kDraftsName = "/drafts";

std::string encodeDrafts(const std::vector<Draft>& drafts) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(drafts.size()));
    for (const Draft& draft : drafts) {
        out.i32(static_cast<std::int32_t>(draft.kind));
        out.bytes(draft.base.path);
        jute::write(out, draft.base.bytes);
        jute::write(out, draft.base.acl);
        jute::write(out, draft.base.stat);
        out.boolean(false); // This byte is unused.
        out.bytes(draft.wanted.path);
        jute::write(out, draft.wanted.data);
        jute::write(out, draft.wanted.acl);
        out.i32(static_cast<std::int32_t>(draft.wanted.mode));
        out.i64(draft.wanted.ttl.count());
        jute::write(out, draft.typed);
    }
    return bytes;
}

// Returns no drafts if the record is malformed.
std::vector<Draft> decodeDrafts(std::string_view bytes) {
    jute::Reader in(bytes);
    std::vector<Draft> drafts;
    for (std::int32_t count = in.i32(); count > 0; --count) {
        Draft& draft = drafts.emplace_back();
        draft.kind = static_cast<Draft::Kind>(in.i32());
        draft.base.path = in.ustring();
        jute::read(in, draft.base.bytes);
        jute::read(in, draft.base.acl);
        jute::read(in, draft.base.stat);
        (void)in.boolean();
        draft.wanted.path = in.ustring();
        jute::read(in, draft.wanted.data);
        jute::read(in, draft.wanted.acl);
        draft.wanted.mode = static_cast<jute::CreateMode>(in.i32());
        draft.wanted.ttl = std::chrono::milliseconds(in.i64());
        jute::read(in, draft.typed);
        if (!in.ok() || draft.kind < Draft::Kind::Text || draft.kind > Draft::Kind::PendingDelete) return {};
    }
    return drafts;
}

// Returns no drafts if the file cannot be read.
std::vector<Draft> readDrafts(const std::string& folder, const KeyRing& keys) {
    const auto records = readRecords(folder + kDraftsName, keys, 1);
    return records && !records->empty() ? decodeDrafts(records->front()) : std::vector<Draft>();
}

bool isPendingDraft(const Draft& draft) {
    return draft.kind >= Draft::Kind::PendingSet;
}

bool containsDraft(const std::vector<Draft>& drafts, const Draft& draft) {
    return std::ranges::any_of(drafts, [&draft](const Draft& each) {
        return each.wanted.path == draft.wanted.path && encodeDrafts({each}) == encodeDrafts({draft});
    });
}

// A console has one edit of each value and ACL. Its pending changes form one transaction, which must not be
// mixed with that of another console.
bool excludeEachOther(const Draft& one, const Draft& other) {
    if (isPendingDraft(one) || isPendingDraft(other)) return isPendingDraft(one) && isPendingDraft(other);
    return one.wanted.path == other.wanted.path &&
           (one.kind == Draft::Kind::Acl) == (other.kind == Draft::Kind::Acl);
}

bool excludesAny(const Draft& draft, const std::vector<Draft>& others) {
    return std::ranges::any_of(others,
                               [&draft](const Draft& other) { return excludeEachOther(draft, other); });
}

bool isConfidentialDraft(const Draft& draft) {
    const client::CreateOp& wanted = draft.wanted;
    const std::vector<jute::Acl>& acl = wanted.acl.empty() ? draft.base.acl : wanted.acl;
    return isConfidential(draft.base) || isConfidential(wanted.path, wanted.data, acl) ||
           isConfidential(wanted.path, draft.typed, acl);
}

Secrecy secrecyOf(const std::vector<Draft>& drafts) {
    return confidentialIf(std::ranges::any_of(drafts, isConfidentialDraft));
}

} // namespace

DraftStore::DraftStore(ChangeHistory history, std::int64_t nowMs)
    : history_(std::move(history)),
      folder_(history_.folder() + "/" + uniqueName(nowMs).append(kDraftsSuffix)) {}

DraftStore::DraftStore(ChangeHistory history, std::string folder,
                       std::unique_ptr<storage::DirectoryLock> lock)
    : history_(std::move(history)), folder_(std::move(folder)), lock_(std::move(lock)) {}

std::vector<Draft> DraftStore::recover(const std::vector<Draft>& current) {
    std::vector<std::string> folders = entriesOf(history_.folder(), kDraftsSuffix);
    std::erase(folders, folder_);
    std::ranges::reverse(folders);

    std::vector<Draft> recovered = current;
    for (const std::string& folder : folders) {
        // The file is written after the lock has been taken, so this cannot take a lock from its new owner.
        if (readDrafts(folder, *history_.keys()).empty()) continue;
        auto lock = storage::privateDisk()->lock(folder);
        if (!lock) continue;

        if (lock_ || !recovered.empty()) {
            takeOver(DraftStore(history_, folder, std::move(*lock)), recovered);
        } else {
            folder_ = folder;
            lock_ = std::move(*lock);
            recovered = inherited_ = readDrafts(folder, *history_.keys());
        }
    }

    recovered.erase(recovered.begin(), recovered.begin() + std::ssize(current));
    return recovered;
}

// The drafts are stored here before they are removed from `older`, so a crash cannot lose any.
void DraftStore::takeOver(DraftStore older, std::vector<Draft>& recovered) {
    older.inherited_ = readDrafts(older.folder_, *history_.keys());
    std::vector<Draft> merged = recovered, remaining;
    for (const Draft& draft : older.inherited_) {
        const bool mustWait = excludesAny(draft, recovered);
        (mustWait ? remaining : merged).push_back(draft);
        if (!mustWait) inherited_.push_back(draft);
    }
    if (merged.size() == recovered.size() || !save(merged)) return;

    recovered = std::move(merged);
    (void)older.save(remaining); // After a failure, the same drafts are recovered again next time.
}

Result<void> DraftStore::save(const std::vector<Draft>& drafts) {
    // An inherited draft that has been saved or discarded must not return with a later edit of its znode.
    std::erase_if(inherited_, [&drafts](const Draft& draft) { return !excludesAny(draft, drafts); });

    if (drafts.empty()) {
        std::error_code error;
        std::filesystem::remove(pathOf(folder_ + kDraftsName), error);
        lock_.reset();
        std::filesystem::remove_all(pathOf(folder_), error);
        return {};
    }

    if (auto made = storage::privateDisk()->makeDirectories(folder_); !made) return made;
    if (!lock_) {
        auto lock = storage::privateDisk()->lock(folder_);
        if (!lock) return lock.error();
        lock_ = std::move(*lock);
    }

    Result<void> saved =
        replaceRecordFile(folder_ + kDraftsName, encodeDrafts(drafts), secrecyOf(drafts), *history_.keys());
    return saved || saved.error().code != KeyErrc::Missing ? saved : saveWithoutKey(drafts);
}

// Stores the drafts that are public, or inherited and unchanged. Another one is replaced by its inherited
// version, if it has one.
Result<void> DraftStore::saveWithoutKey(const std::vector<Draft>& drafts) {
    std::vector<Draft> needsKey, stored;
    std::ranges::copy_if(drafts, std::back_inserter(needsKey), [this](const Draft& draft) {
        return isConfidentialDraft(draft) && !containsDraft(inherited_, draft);
    });
    const auto isWithheld = [&needsKey](const Draft& draft) { return excludesAny(draft, needsKey); };

    // An earlier transaction must not return if the user has withdrawn a part of it.
    const bool isTransactionOutdated = std::ranges::any_of(inherited_, [&drafts](const Draft& draft) {
        return isPendingDraft(draft) && !containsDraft(drafts, draft);
    });
    for (const Draft& draft : inherited_)
        if (isWithheld(draft) && !(isPendingDraft(draft) && isTransactionOutdated)) stored.push_back(draft);
    std::ranges::remove_copy_if(drafts, std::back_inserter(stored), isWithheld);
    std::erase_if(inherited_, [&stored](const Draft& draft) { return !containsDraft(stored, draft); });

    Result<void> saved = secrecyOf(stored) == Secrecy::Public
                             ? save(stored)
                             : replaceRecordFile(folder_ + kDraftsName, encodeDrafts(stored),
                                                 Secrecy::Inherited, *history_.keys());
    if (!saved || needsKey.empty()) return saved;
    return Error{KeyErrc::Missing, {}};
}

void DraftStore::encryptEarlierDrafts(const ChangeHistory& history) {
    for (const std::string& folder : entriesOf(history.folder(), kDraftsSuffix)) {
        if (!predatesEncryption(folder + kDraftsName)) continue;
        const auto lock = storage::privateDisk()->lock(folder);
        if (!lock) continue;

        const std::vector<Draft> drafts = readDrafts(folder, *history.keys());
        if (secrecyOf(drafts) == Secrecy::Confidential)
            (void)encryptRecordFile(folder + kDraftsName, std::vector{encodeDrafts(drafts)}, *history.keys());
    }
}

} // namespace zk::undo
