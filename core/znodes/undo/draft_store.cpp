#include "undo/draft_store.h"

#include "base/path.h"
#include "undo/record_file.h"

#include <algorithm>

namespace zk::undo {
namespace {

constexpr const char* kDraftsSuffix = ".drafts";
constexpr const char* kDraftsName = "/drafts";

std::string encodeDrafts(const std::vector<Draft>& drafts) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(drafts.size()));
    for (const Draft& draft : drafts) {
        out.i32(static_cast<std::int32_t>(draft.kind));
        writeImage(out, draft.base);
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
        draft.base = readStoredImage(in);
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

} // namespace

DraftStore::DraftStore(const ChangeHistory& history, std::int64_t nowMs)
    : history_(history.folder()), folder_(history_ + "/" + uniqueName(nowMs) + kDraftsSuffix) {}

std::vector<Draft> DraftStore::recover() {
    std::vector<std::string> folders = entriesOf(history_, kDraftsSuffix);
    std::ranges::reverse(folders);
    for (const std::string& folder : folders) {
        // The file is written after the lock has been taken, so this cannot take a lock from its new owner.
        const auto records = readRecords(folder + kDraftsName, 1);
        if (!records || records->empty()) continue;
        std::vector<Draft> drafts = decodeDrafts(records->front());
        auto lock = storage::privateDisk()->lock(folder);
        if (drafts.empty() || !lock) continue;
        folder_ = folder;
        lock_ = std::move(*lock);
        return drafts;
    }
    return {};
}

Result<void> DraftStore::save(const std::vector<Draft>& drafts) {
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
    return replaceRecordFile(folder_ + kDraftsName, encodeDrafts(drafts));
}

} // namespace zk::undo
