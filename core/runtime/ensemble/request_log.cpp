#include "ensemble/request_log.h"

namespace zk::ensemble {

void RequestLog::renumber(SessionId session, std::int32_t client) {
    for (std::int64_t position = records_.first(); position < records_.end(); ++position)
        if (records_[position].session == session) records_[position].client = client;
}

RequestPage RequestLog::read(RequestCursor after) const {
    constexpr std::size_t kFixedBytes = 96; // The encoded size of a record without its texts, rounded up.
    const std::int64_t oldest = std::max(after.position, records_.first());
    std::int64_t first = records_.end();
    for (std::size_t bytes = 0; first > oldest && bytes < kRequestPageBytes; --first)
        bytes += kFixedBytes + records_[first - 1].path.size() + records_[first - 1].detail.size();

    RequestPage page{{}, requests_ - std::clamp<std::int64_t>(after.requests, 0, requests_), {}};
    page.next = {records_.end(), requests_};
    page.records.reserve(static_cast<std::size_t>(records_.end() - first));
    for (std::int64_t position = first; position < records_.end(); ++position)
        if (page.records.emplace_back(records_[position]).isRequest()) --page.dropped;
    return page;
}

bool changesZnodes(jute::OpCode op) {
    using enum jute::OpCode;
    constexpr jute::OpCode kWrites[] = {Create,          Create2, CreateContainer, CreateTtl, Delete,
                                        DeleteContainer, SetData, SetAcl,          Multi,     Reconfig};
    return std::ranges::count(kWrites, op) > 0;
}

} // namespace zk::ensemble
