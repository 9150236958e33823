#include "inspect/operations.h"

#include "acts/names.h"
#include "inspect/txn_index.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::inspect {

namespace {

Operation operationOfPart(const jute::TxnHeader& header, const TxnPart& part) {
    Operation operation{header.zxid,
                        {TxnIndex::plausibleTime(header.timeMs)},
                        header.clientId,
                        opKindName(part.kind),
                        std::string(part.path),
                        static_cast<jute::OpCode>(header.type),
                        {},
                        part.rolledBack};
    appendPartDetails(operation.details, part);
    return operation;
}

// Applies a Filter in two steps: first to the index, and only then, if necessary, to the transaction itself.
class OperationMatcher {
  public:
    explicit OperationMatcher(const Filter& filter) : filter_(filter) {
        const auto& [from, to] = filter.range;
        if (from && from->zxid) fromZxid_ = *from->zxid;
        if (from && !from->zxid) fromMs_ = from->first.ms;
        if (to && to->zxid) toZxid_ = *to->zxid;
        if (to && !to->zxid) toMs_ = to->last.ms;
        for (std::size_t kind = 0; kind < kOpKindNames.size(); ++kind)
            kinds_[kind] = filter.ops.empty() || contains(filter.ops, kOpKindNames[kind]);
        for (const SessionId session : filter.sessions)
            sessions_.push_back(TxnIndex::hashOfSession(session));
    }

    bool mayMatch(const TxnIndex::Block& block) const {
        return block.latestMs >= fromMs_ && block.earliestMs <= toMs_ && block.zxid <= toZxid_ &&
               block.zxidAt(block.end - 1) >= fromZxid_;
    }
    bool mayMatch(const TxnIndex::Block& block, Position position, const TxnIndex::Entry& entry) const {
        const std::int64_t timeMs = block.timeOf(entry);
        const Zxid zxid = block.zxidAt(position);
        return timeMs >= fromMs_ && timeMs <= toMs_ && zxid >= fromZxid_ && zxid <= toZxid_ &&
               (sessions_.empty() || contains(sessions_, entry.session));
    }
    bool mayMatch(const TxnIndex::Entry& entry, OpKind kind) const {
        const bool inMulti = static_cast<jute::OpCode>(entry.type) == jute::OpCode::Multi;
        return kinds_[static_cast<std::size_t>(kind)] ||
               (inMulti && kinds_[static_cast<std::size_t>(OpKind::Multi)]);
    }

    // Returns true if the functions above are not enough, and matches() must be called too.
    bool needsTxn() const {
        return !filter_.subtrees.empty() || !filter_.words.empty() || !sessions_.empty();
    }
    bool matches(const jute::TxnHeader& header, std::string_view path) const {
        const auto isRoot = [path](const std::string& root) {
            return !path.empty() && tree::isAtOrBelow(path, root);
        };
        const auto occurs = [path](const std::string& word) {
            const auto lower = [](char letter) {
                return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
            };
            const auto same = [&lower](char left, char right) { return lower(left) == lower(right); };
            return word.empty() || acts::matchesName(path, [&](std::string_view form) {
                       return std::search(form.begin(), form.end(), word.begin(), word.end(), same) !=
                              form.end();
                   });
        };

        if (!filter_.sessions.empty() && !contains(filter_.sessions, header.clientId)) return false;
        if (!filter_.subtrees.empty() &&
            std::none_of(filter_.subtrees.begin(), filter_.subtrees.end(), isRoot))
            return false;
        return std::all_of(filter_.words.begin(), filter_.words.end(), occurs);
    }

  private:
    template <class Values, class Value>
    static bool contains(const Values& values, const Value& value) {
        return std::find(values.begin(), values.end(), value) != values.end();
    }

    const Filter& filter_;
    std::int64_t fromMs_ = INT64_MIN, toMs_ = INT64_MAX;
    Zxid fromZxid_{INT64_MIN}, toZxid_{INT64_MAX};
    std::array<bool, kOpKindNames.size()> kinds_{};
    std::vector<std::uint16_t> sessions_;
};

// Marks the operations of one block that match, and returns their number.
Result<std::size_t> selectInBlock(const TxnIndex& index, const TxnIndex::Block& block,
                                  const OperationMatcher& matcher, TxnCursor& cursor,
                                  std::vector<bool>& selected) {
    std::size_t rows = 0;
    auto end = static_cast<std::size_t>(block.operationsBefore);
    for (Position position = block.first; position < block.end; ++position) {
        const TxnIndex::Entry& entry = index[position];
        const bool possible = matcher.mayMatch(block, position, entry);
        const std::size_t rowsBefore = rows;
        std::size_t operation = end;
        index.forEachKey(entry, [&](TxnIndex::Key key) {
            if (possible && matcher.mayMatch(entry, key.kind)) {
                selected[end] = true;
                ++rows;
            }
            ++end;
        });
        if (rows == rowsBefore || !matcher.needsTxn()) continue;

        const auto txn = cursor.read(position);
        if (!txn) return txn.error();
        cursor.decoder().forEachPart(**txn, [&](const TxnPart& part) {
            if (operation < end && selected[operation] && !matcher.matches((*txn)->header, part.path)) {
                selected[operation] = false;
                --rows;
            }
            ++operation;
        });
    }
    return rows;
}

} // namespace

std::vector<Operation> operationsOf(const jute::Txn& txn) {
    std::vector<Operation> operations;
    TxnDecoder().forEachPart(
        txn, [&](const TxnPart& part) { operations.push_back(operationOfPart(txn.header, part)); });
    return operations;
}

Result<std::shared_ptr<const Selection>> Selection::of(std::shared_ptr<const DataDirectory> directory,
                                                       const Filter& filter, const OnProgress& progress) {
    Selection selection(std::move(directory));
    if (auto done = selection.select(filter, progress); !done) return done.error();
    return std::make_shared<const Selection>(std::move(selection));
}

Result<void> Selection::select(const Filter& filter, const OnProgress& progress) {
    const TxnIndex& index = directory_->index();
    rowsBefore_.reserve(index.blocks().size() + 1);
    if (filter.empty()) {
        for (const TxnIndex::Block& block : index.blocks())
            rowsBefore_.push_back(static_cast<std::size_t>(block.operationsBefore));
        rowsBefore_.push_back(static_cast<std::size_t>(index.operations()));
        return {};
    }

    const OperationMatcher matcher(filter);
    const Sentence stage = Core::tr("Filtering transactions");
    TxnCursor cursor(index);
    selected_.resize(static_cast<std::size_t>(index.operations()));
    rowsBefore_.push_back(0);

    for (const TxnIndex::Block& block : index.blocks()) {
        if (progress && !progress({stage, block.first, index.size()})) return cancelled();
        rowsBefore_.push_back(rowsBefore_.back());
        if (!matcher.mayMatch(block)) continue;

        const auto rows = selectInBlock(index, block, matcher, cursor, selected_);
        if (!rows) return rows.error();
        rowsBefore_.back() += *rows;
    }
    return {};
}

std::size_t Selection::size() const {
    return rowsBefore_.back();
}

std::size_t Selection::countSelected(std::uint64_t first, std::size_t count) const {
    if (selected_.empty()) return count;
    std::size_t found = 0;
    for (std::size_t at = 0; at < count; ++at)
        found += selected_[static_cast<std::size_t>(first) + at] ? 1 : 0;
    return found;
}

Result<void> Selection::visit(std::size_t first, const TakeRow& take) const {
    const TxnIndex& index = directory_->index();
    TxnCursor cursor(index);
    bool wanted = true;

    const auto after = std::upper_bound(rowsBefore_.begin(), rowsBefore_.end(), first);
    for (auto at = static_cast<std::size_t>(after - rowsBefore_.begin()) - 1;
         at < index.blocks().size() && wanted; ++at) {
        const TxnIndex::Block& block = index.blocks()[at];
        std::size_t row = rowsBefore_[at];
        std::uint64_t end = block.operationsBefore;
        for (Position position = block.first; position < block.end && row < rowsBefore_[at + 1] && wanted;
             ++position) {
            std::uint64_t operation = end;
            const std::uint32_t operations = index.countOperations(index[position]);
            end += operations;
            if (const std::size_t rows = countSelected(operation, operations);
                rows == 0 || row + rows <= first) {
                row += rows;
                continue;
            }

            const auto txn = cursor.read(position);
            if (!txn) return txn.error();
            cursor.decoder().forEachPart(**txn, [&](const TxnPart& part) {
                if (wanted && operation < end && countSelected(operation++, 1) == 1 && row++ >= first)
                    wanted = take((*txn)->header, part);
            });
        }
    }
    return {};
}

Result<std::vector<Operation>> Selection::rows(std::size_t first, std::size_t count) const {
    std::vector<Operation> found;
    if (count == 0) return found;
    const auto done = visit(first, [&](const jute::TxnHeader& header, const TxnPart& part) {
        found.push_back(operationOfPart(header, part));
        return found.size() < count;
    });
    if (!done) return done.error();
    return found;
}

std::size_t Selection::rowOf(Zxid zxid) const {
    const TxnIndex& index = directory_->index();
    const Position position = zxid.value > 0 ? index.countUpTo(Zxid(zxid.value - 1)) : 0;
    if (position == index.size()) return size();
    const TxnIndex::Block& block = index.blockOf(position);
    std::size_t operations = 0;
    for (Position earlier = block.first; earlier < position; ++earlier)
        operations += index.countOperations(index[earlier]);
    return rowsBefore_[static_cast<std::size_t>(&block - index.blocks().data())] +
           countSelected(block.operationsBefore, operations);
}

} // namespace zk::inspect
