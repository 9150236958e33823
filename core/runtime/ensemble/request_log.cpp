#include "ensemble/request_log.h"

namespace zk::ensemble {

namespace {

template <class From, class To>
BasicRequestRecord<To> withTexts(const BasicRequestRecord<From>& from, To path, To detail) {
    return {from.type,      from.client,    from.session,    from.server,      from.receivedMs, from.instant,
            from.took,      from.zxid,      from.op,         from.result,      from.mode,       from.number,
            from.setsWatch, from.replyLost, std::move(path), std::move(detail)};
}

} // namespace

RequestLog::Text RequestLog::store(std::string_view text) {
    if (text.size() > kLongestText) return store(shortened(text, kRecordedPathBytes));

    const Text place{textEnd_ & ((std::uint64_t{1} << 52) - 1), text.size() & 0xfff};
    text.copy(&texts_[textEnd_ % kRequestPageBytes], text.size());
    textEnd_ += text.size();
    return place;
}

std::string RequestLog::load(Text text) const {
    return {&texts_[text.position % kRequestPageBytes], static_cast<std::size_t>(text.size)};
}

void RequestLog::add(const RequestRecord& record) {
    addEntry(withTexts(record, store(record.path), store(record.detail)));
}

void RequestLog::renumber(SessionId session, std::int32_t client) {
    for (std::int64_t position = records_.first(); position < records_.end(); ++position)
        if (records_[position].session == session) records_[position].client = client;
}

RequestPage RequestLog::read(RequestCursor after) const {
    constexpr std::size_t kFixedBytes = 96; // The encoded size of a record without its texts, rounded up.
    const std::int64_t oldest = std::max(after.position, records_.first());
    std::int64_t first = records_.end();
    for (std::size_t bytes = 0; first > oldest && bytes < kRequestPageBytes; --first)
        bytes += kFixedBytes + records_[first - 1].path.size + records_[first - 1].detail.size;

    RequestPage page{{}, requests_ - std::clamp<std::int64_t>(after.requests, 0, requests_), {}};
    page.next = {records_.end(), requests_};
    page.records.reserve(static_cast<std::size_t>(records_.end() - first));
    for (std::int64_t position = first; position < records_.end(); ++position) {
        const Entry& entry = records_[position];
        if (!isIntact(entry.path) || !isIntact(entry.detail)) continue;
        page.records.push_back(withTexts(entry, load(entry.path), load(entry.detail)));
        if (entry.isRequest()) --page.dropped;
    }
    return page;
}

bool changesZnodes(jute::OpCode op) {
    using enum jute::OpCode;
    constexpr jute::OpCode kWrites[] = {Create,          Create2, CreateContainer, CreateTtl, Delete,
                                        DeleteContainer, SetData, SetAcl,          Multi,     Reconfig};
    return std::ranges::count(kWrites, op) > 0;
}

} // namespace zk::ensemble
