#include "ui/changes/models/review_values.h"

#include "subtrees/subtree_reading.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/value_history.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/compare_text.h"

namespace viv {
namespace {

constexpr int kReviewPollMs = 1000, kReviewScrollMs = 30;
constexpr qint64 kMaxPreviewedBytes = 64 * 1024; // A larger value is read only for the current row.

// A znode to read, unless it still has the revision that was read before.
struct ValueQuery {
    std::size_t index;
    std::string path;
    std::optional<Revision> known = {};
};

void readIfChanged(BulkClient& client, const ValueQuery& query, const zk::client::Callback<Image>& done) {
    if (!query.known) return readImageOfUnknownSize(client, query.path, done);
    client.exists(query.path, nullptr, [&client, query, done](const auto& stat) {
        if (stat && revisionOf(stat->value_or(zk::jute::Stat())) != query.known)
            readImageOfUnknownSize(client, query.path, done);
    });
}

// A file has no revision, so it is read only once.
std::map<std::size_t, zk::Result<Image>> readUnknownValues(const std::vector<ValueQuery>& queries,
                                                           const Review::ValueReader& reader) {
    std::map<std::size_t, zk::Result<Image>> results;
    for (const ValueQuery& query : queries) {
        if (query.known) continue;
        const zk::Result<zk::Buffer> value = reader(query.path);
        results.emplace(query.index,
                        value ? zk::Result<Image>(Image{query.path, *value, {}, {}}) : value.error());
    }
    return results;
}

// Only the first entry is displayed, so the new entries come first.
QString newAclPreview(const plan::Row& row) {
    plan::Acl acl = *row.acl;
    if (row.seen.acl != nullptr)
        std::ranges::stable_partition(
            acl, [&](const zk::jute::Acl& entry) { return std::ranges::count(*row.seen.acl, entry) == 0; });
    return briefAclText(acl);
}

// Returns the preview of a row if it needs no decoding, and otherwise an empty string.
QString plainPreview(const plan::Row& row) {
    if (row.action == plan::Action::Change && !row.seen.valueDiffers)
        return ReviewValues::tr("ACL: %1").arg(row.acl != nullptr ? newAclPreview(row) : QString());

    const bool writes = row.action != plan::Action::Delete && row.value();
    const qint64 before = row.seen.bytes, after = writes ? std::ssize(row.value().value()) : 0;
    if (std::max(before, after) <= kMaxPreviewedBytes) return {};
    if (row.action != plan::Action::Change) return sizeText(std::max(before, after));
    return QStringLiteral("%1 → %2").arg(sizeText(before), sizeText(after));
}

} // namespace

ReviewValues::ReviewValues(Review& review, QObject* parent)
    : QObject(parent), review_(review), session_(review.session()), model_(review.model()) {
    nextPoll_.setSingleShot(true);
    connect(&nextPoll_, &QTimer::timeout, this, &ReviewValues::poll);
    connect(session_, &Session::renewed, this, &ReviewValues::forget);
    connect(&model_, &ReviewModel::planReplaced, this, [this] {
        watched_.clear();
        forget();
    });
}

void ReviewValues::forget() {
    *std::exchange(stopped_, std::make_shared<std::atomic<bool>>(false)) = true;
    isReading_ = false;
    results_.clear();
    previews_.clear();
    nextPoll_.start(kReviewScrollMs);
}

void ReviewValues::watch(int first, int last, int current) {
    model_.setVisibleRows(first, last);
    current_ = model_.planIndex(current);
    watched_.clear();
    if (current_) watched_.insert(*current_);
    for (int row = first; row <= last; ++row)
        if (const auto index = model_.planIndex(row)) watched_.insert(*index);

    const auto isOffScreen = [this](const auto& entry) { return !watched_.contains(entry.first); };
    std::erase_if(results_, isOffScreen);
    std::erase_if(previews_, isOffScreen);
    nextPoll_.start(kReviewScrollMs);
}

const zk::Result<Image>* ReviewValues::find(std::size_t index) const {
    const auto found = results_.find(index);
    return found == results_.end() ? nullptr : &found->second;
}

// In a transaction, the path of a creation may be the prefix of a sequential name.
bool ReviewValues::needsReading(std::size_t index) const {
    const plan::Row& row = model_.plan().rows[index];
    if (row.action == plan::Action::Create)
        return row.goal == plan::Goal::Write && model_.plan().transaction.empty() &&
               !model_.plan().isForFolder;
    return row.action != plan::Action::None && (index == current_ || row.seen.bytes <= kMaxPreviewedBytes);
}

void ReviewValues::poll() {
    if (!session_) return;
    nextPoll_.start(isReading_ ? kReviewScrollMs : kReviewPollMs);
    makePreviews();
    if (isReading_ || !model_.isEditable()) return;

    std::vector<ValueQuery> queries;
    for (const std::size_t index : watched_) {
        if (!needsReading(index)) continue;
        queries.push_back({index, model_.plan().rows[index].path});
        if (const auto* known = find(index))
            queries.back().known = *known ? revisionOf((*known)->stat) : Revision();
    }
    if (queries.empty()) return;

    isReading_ = true;
    const auto deliver = guarded(this, [this, flag = stopped_](const Results& results) {
        if (!*flag) receive(results);
    });
    if (const Review::ValueReader reader = review_.valueReader())
        return BackgroundTask::run(this, std::bind_front(readUnknownValues, queries, reader), deliver);

    session_->use([queries, deliver, flag = stopped_](zk::client::Client& client) {
        const auto results = std::make_shared<Results>();
        auto next = [queries, results, at = std::size_t{0}](BulkClient& bulk) mutable {
            if (at == queries.size()) return false;
            const ValueQuery& query = queries[at++];
            readIfChanged(bulk, query, [results, index = query.index](zk::Result<Image> image) {
                results->emplace(index, std::move(image));
            });
            return true;
        };
        schedule(client, {.next = std::move(next),
                          .ended = [results, deliver] { deliver(std::move(*results)); },
                          .abandoned = [flag] { return flag->load(); }});
    });
}

void ReviewValues::receive(const Results& results) {
    isReading_ = false;
    if (!model_.isEditable()) return;

    const bool isFromServer = session_ && !review_.valueReader();
    std::map<std::size_t, const Image*> states;
    for (const auto& [index, image] : results) {
        if (image || zk::client::is(image.error(), zk::jute::ErrorCode::NoNode))
            states[index] = image ? &*image : nullptr;
        if (image && isFromServer)
            ValueHistory::of(*session_).recordListed(image->path, image->bytes, image->stat);
        results_.insert_or_assign(index, image);
        previews_.erase(index);
    }

    if (!model_.plan().isForFolder) model_.updateStates(states);
    makePreviews();
    for (const auto& entry : results)
        Q_EMIT read(entry.first);
}

void ReviewValues::makePreviews() {
    if (!session_) return;

    for (const std::size_t index : watched_) {
        const plan::Row& row = model_.plan().rows[index];
        if (row.action == plan::Action::None || previews_.contains(index)) continue;

        const auto* now = row.action == plan::Action::Create ? nullptr : find(index);
        const QString plain = now != nullptr && !*now ? fromCore(now->error().sentence()) : plainPreview(row);
        if (plain.isEmpty() && now == nullptr && row.action != plan::Action::Create) continue;
        previews_[index] = plain;
        if (!plain.isEmpty()) continue;

        const zk::Buffer before = now != nullptr ? (*now)->bytes : zk::Buffer();
        const zk::Buffer after = row.action == plan::Action::Delete ? before : row.wholeValue();
        const auto describe = [before, after, path = row.path, action = row.action,
                               decode = decoderFor(ZnodeEdits::of(*session_).choices())] {
            if (action == plan::Action::Change)
                return changeSummary({decode(before, path), decode(after, path)});
            return valueLine(decode(after, path), kPreviewCharacters);
        };
        BackgroundTask::run(this, describe,
                            [this, index, flag = stopped_, seen = row.seen.revision](const QString& text) {
                                if (*flag || model_.plan().rows[index].seen.revision != seen) return;
                                previews_[index] = text;
                                model_.setPreviews(previews_);
                            });
    }
    model_.setPreviews(previews_);
}

} // namespace viv
