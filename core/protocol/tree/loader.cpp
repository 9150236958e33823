#include "base/assert.h"
#include "tree/path.h"
#include "tree/tree_state.h"

#include <span>

namespace zk::tree {

namespace {

// No path, data or ACL of a snapshot is larger.
constexpr std::int32_t kMaxField = 128 * 1024 * 1024;
constexpr std::size_t kStatSize = 60;
constexpr std::size_t kEndSize = 5; // The path "/", which ends the znodes.

// Measures a record before it is read: whether all of it is here, not yet, or never can be.
class Measure {
  public:
    explicit Measure(std::string_view bytes) : bytes_(bytes) {}
    void skip(std::size_t size) { at_ += size; }
    // Skips an int and as many bytes as it says.
    void field(bool mayBeNull) {
        const auto size = number();
        if (!size) return;
        if (*size > kMaxField || *size < (mayBeNull ? -1 : 0))
            fault_ = true;
        else
            at_ += static_cast<std::size_t>(std::max(*size, 0));
    }
    std::optional<std::int32_t> number() {
        if (fault_ || at_ + 4 > bytes_.size()) {
            at_ += 4;
            return std::nullopt;
        }
        at_ += 4;
        return loadBigEndian<std::int32_t>(bytes_.data() + at_ - 4);
    }
    void setFault() { fault_ = true; }
    bool fault() const { return fault_; }
    bool whole() const { return !fault_ && at_ <= bytes_.size(); }
    std::size_t size() const { return at_; }

  private:
    std::string_view bytes_;
    std::size_t at_ = 0;
    bool fault_ = false;
};

Measure measureAcl(std::string_view bytes) {
    Measure measure(bytes);
    measure.skip(8);
    const auto count = measure.number();
    if (count && (*count < -1 || *count > kMaxField)) measure.setFault();
    for (std::int32_t index = 0; count && index < *count && measure.whole(); ++index) {
        measure.skip(4);
        measure.field(true);
        measure.field(true);
    }
    return measure;
}

Measure measureNode(std::string_view bytes) {
    Measure measure(bytes);
    measure.field(false);
    if (measure.whole() && measure.size() == kEndSize && bytes[4] == '/') return measure;
    measure.field(true);
    measure.skip(8 + kStatSize);
    return measure;
}

// A znode record that has been decoded and validated. Its views point into the bytes of its batch.
struct DecodedZnode {
    PathKey key;
    std::optional<std::string_view> data;
    StatPersisted stat;
    std::int32_t aclId;
    std::uint32_t digest;
    std::size_t offset; // In the body.
};

struct ZnodeBatch {
    std::string bytes; // It must not be reallocated while `znodes` has entries.
    std::vector<DecodedZnode> znodes;
};

// A batch is large enough to be worth starting a thread. The pool gets enough memory in advance for two.
constexpr std::size_t kBatchBytes = 2 * 1024 * 1024, kSpareBlocks = 2 * kBatchBytes / kPageBlockBytes;

// The path table is sized for the whole snapshot once this fraction of it (1/32) has been loaded.
constexpr std::size_t kSampleFraction = 32;
// This many paths are looked up together before they are inserted, so that their cache misses overlap.
constexpr std::size_t kLookAhead = 64;

Error malformedAt(std::size_t offset, const Sentence& what) {
    return {Errc::Malformed, Core::tr("%1 (at byte %2 of the snapshot data)", what, offset)};
}

// The znodes that have been linked into the tree, but are not in the path table yet.
using PendingPaths = std::vector<std::pair<const DecodedZnode*, Znode*>>;

// Each insertion misses the cache. In a loop that does little else, these misses overlap.
Result<void> addPaths(PendingPaths& pending, PathTable& nodes) {
    for (const auto& [record, node] : pending) {
        if (nodes.find(record->key))
            return malformedAt(record->offset, Core::tr("the znode %1 appears twice", record->key.path));
        nodes.insert(node);
    }
    pending.clear();
    return {};
}

} // namespace

// Loading has two stages: decode() fills one batch while insertBatch() adds the previous one to the tree.
// Once the ACLs have been read, only the second stage uses the tree.
struct Loader::State {
    enum class Part { SessionCount, Sessions, AclCount, Acls, Nodes, End, Done };

    Result<void> decode();
    boost::system::result<std::size_t, Sentence> decodeRecord(std::string_view bytes);
    Sentence decodeZnode(jute::Reader& in);
    Result<void> submitBatch(bool inBackground);
    Result<void> insertBatch();
    void awaitJobs();

    StartJob startJob;
    std::unique_ptr<DataTree> tree;
    Part part = Part::SessionCount;
    std::int32_t left = 0;          // The number of sessions or ACLs that follow.
    std::size_t offset = 0;         // The offset in the body of the next record to decode.
    std::size_t decoded = 0;        // The offset of that record in `decoding`.
    std::uint64_t expectedSize = 0; // It is 0 if unknown, and after the path table has been sized.
    ZnodeBatch decoding, inserting;
    Result<void> inserted;
    std::vector<void*> freshBlocks;
    std::vector<std::function<void()>> jobs;
};

Loader::Loader(TreeOptions options, StartJob startJob) : state_(std::make_unique<State>()) {
    state_->startJob = std::move(startJob);
    state_->tree.reset(new DataTree(DataTree::Empty{}, options));
}

Loader::~Loader() {
    state_->jobs.clear();
    for (void* const block : state_->freshBlocks)
        freePages(block);
}

void Loader::expectSize(std::uint64_t bytes) {
    state_->expectedSize = bytes;
}

bool Loader::done() const {
    return state_->part == State::Part::Done;
}

Result<std::size_t> Loader::feed(std::string_view bytes) {
    State& state = *state_;
    if (done()) return std::size_t{0};
    std::string& buffer = state.decoding.bytes;
    if (!state.decoding.znodes.empty() && buffer.size() + bytes.size() > buffer.capacity())
        if (auto submitted = state.submitBatch(true); !submitted) return submitted.error();
    if (state.startJob && buffer.capacity() < kBatchBytes) buffer.reserve(kBatchBytes);
    buffer += bytes;
    const std::size_t start = state.offset;
    Result<void> result = state.decode();
    const bool ends = state.part == State::Part::End;
    if (result && !ends && (state.startJob || state.decoded == 0)) return bytes.size();

    // An error among the decoded znodes precedes one that stopped the decoding.
    if (auto submitted = state.submitBatch(false); !submitted) result = submitted;
    if (result && ends && !state.tree->find("/zookeeper"))
        result = malformedAt(state.offset, Core::tr("the root znode or /zookeeper is missing"));
    if (ends) state.part = result ? State::Part::Done : State::Part::Nodes;
    if (result) return ends ? bytes.size() - (buffer.size() - kEndSize) : bytes.size();
    buffer.clear();
    state.offset = start;
    return result.error();
}

// Decodes all complete records, up to the end marker.
Result<void> Loader::State::decode() {
    for (;;) {
        const auto size = decodeRecord(std::string_view(decoding.bytes).substr(decoded));
        if (!size) return malformedAt(offset, size.error());
        if (*size == 0 || part == Part::End) return {};
        decoded += *size;
        offset += *size;
    }
}

// The size of the record at the start of `bytes`, which it has read; 0 where the record is not whole yet;
// otherwise what is wrong with it.
boost::system::result<std::size_t, Sentence> Loader::State::decodeRecord(std::string_view bytes) {
    Measure size(bytes);
    if (part == Part::Sessions)
        size.skip(12);
    else if (part == Part::Acls)
        size = measureAcl(bytes);
    else if (part == Part::Nodes)
        size = measureNode(bytes);
    else
        size.skip(4);
    if (size.fault()) return Core::tr("a length field is negative or too large");
    if (!size.whole()) return std::size_t{0};
    jute::Reader in(bytes.substr(0, size.size()));
    if (part == Part::SessionCount || part == Part::AclCount) {
        left = in.i32();
        if (left < 0) return Core::tr("the number of sessions or ACLs is negative");
        part = part == Part::SessionCount ? Part::Sessions : Part::Acls;
    } else if (part == Part::Sessions) {
        const SessionId session = in.i64();
        tree->sessions_[session] = in.i32();
        --left;
    } else if (part == Part::Acls) {
        const std::int64_t id = in.i64();
        std::vector<jute::Acl> acl;
        jute::read(in, acl);
        if (id < 1 || id > INT32_MAX) return Core::tr("invalid ACL ID %1", id);
        tree->state_->acls.load(static_cast<std::int32_t>(id), std::move(acl));
        --left;
    } else if (Sentence what = decodeZnode(in); !what.empty()) {
        return what;
    }
    if (part == Part::Sessions && left == 0) part = Part::AclCount;
    if (part == Part::Acls && left == 0) part = Part::Nodes;
    return size.size();
}

// Adds a znode to the batch. Returns an empty sentence, or the reason why the record is invalid.
Sentence Loader::State::decodeZnode(jute::Reader& in) {
    const std::string_view path = in.ustring();
    if (path == "/") {
        part = Part::End;
        return {};
    }
    const auto data = in.buffer();
    const std::int64_t aclId = in.i64();
    StatPersisted stat;
    jute::read(in, stat);
    if (!in.ok()) return Core::tr("a znode record is truncated");
    if (aclId < -1 || aclId > INT32_MAX)
        return Core::tr("the znode %1 has the invalid ACL ID %2", path, aclId);
    if (!path.empty() && !isValidPath(path)) return pathFault(path);
    decoding.znodes.push_back({PathKey(path), data, stat, static_cast<std::int32_t>(aclId),
                               znodeDigest(path, contentSum(path, data), stat), offset});
    return {};
}

// Passes the decoded znodes to the second stage, and starts a new batch with the remaining bytes.
Result<void> Loader::State::submitBatch(bool inBackground) {
    awaitJobs();
    if (!inserted) return inserted;
    if (const std::size_t loaded = offset - decoded;
        expectedSize > 0 && loaded > expectedSize / kSampleFraction)
        tree->state_->nodes.resizeBy(std::exchange(expectedSize, 0) / loaded + 1);
    std::swap(decoding, inserting);
    decoding.znodes.clear();
    decoding.bytes.assign(inserting.bytes, std::exchange(decoded, 0));
    if (!inBackground) return insertBatch();
    const std::size_t spare = tree->state_->pool.spare().size();
    jobs.push_back(startJob([this] { inserted = insertBatch(); }));
    jobs.push_back(startJob([this, spare] {
        while (spare + freshBlocks.size() < kSpareBlocks)
            allocateResidentPages(freshBlocks);
    }));
    return {};
}

void Loader::State::awaitJobs() {
    for (const auto& await : std::exchange(jobs, {}))
        await();
    std::vector<void*>& spare = tree->state_->pool.spare();
    spare.insert(spare.end(), freshBlocks.begin(), freshBlocks.end());
    freshBlocks.clear();
}

Result<void> Loader::State::insertBatch() {
    DataTree& target = *tree; // The loop must not read this object, which the decoding thread keeps changing.
    PathTable& nodes = target.state_->nodes;
    AclTable& acls = target.state_->acls;
    Znode* parent = nullptr;
    std::string_view parentPath;
    const std::span<const DecodedZnode> znodes = inserting.znodes;
    PendingPaths pending;
    for (std::size_t index = 0; index < znodes.size(); ++index) {
        if (index % kLookAhead == 0) {
            if (auto added = addPaths(pending, nodes); !added) return added;
            for (const DecodedZnode& next :
                 znodes.subspan(index, std::min(kLookAhead, znodes.size() - index)))
                nodes.prefetch(next.key);
        }
        const DecodedZnode& znode = znodes[index];
        const std::string_view path = znode.key.path;
        // Siblings often follow each other.
        if (const auto above = path.substr(0, path.rfind('/')); !parent || above != parentPath) {
            if (auto added = addPaths(pending, nodes); !added) return added;
            parent = nodes.find(znode.key.parent());
            parentPath = above;
        }
        if (!path.empty() && !parent)
            return malformedAt(znode.offset, Core::tr("the znode %1 appears before its parent", path));
        // A fuzzy snapshot can use an ACL that was added after its table was written. Its ID is replaced by
        // 0, because the replay would otherwise assign the same ID to another ACL.
        const std::int32_t id =
            znode.aclId == AclTable::kOpen || acls.all().contains(znode.aclId) ? znode.aclId : 0;
        pending.emplace_back(
            &znode, &target.link(znode.key, znode.data, id, znode.stat, path.empty() ? nullptr : parent));
        target.digest_ += znode.digest;
        acls.useId(id);
    }
    return addPaths(pending, nodes);
}

std::unique_ptr<DataTree> Loader::finish(Zxid zxid) {
    ZK_ASSERT(done() && state_->tree);
    state_->tree->state_->pool.releaseSpare();
    state_->tree->state_->nodes.resizeBy(1);
    state_->tree->state_->acls.dropUnused();
    state_->tree->findQuotas();
    state_->tree->lastZxid_ = zxid;
    return std::move(state_->tree);
}

} // namespace zk::tree
