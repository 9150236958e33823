#include "client/dialect_rules.h"

#include <algorithm>

namespace zk::client {

template <class Request>
static Result<void> checkAclOfRequest(std::string_view body, const jute::Dialect& dialect) {
    const auto request = jute::decode<Request>(body);
    return request ? checkAclIsStored(request->acl, dialect) : Result<void>();
}

bool isSameValue(const Buffer& one, const Buffer& other, const jute::Dialect& dialect) {
    const auto isEmpty = [](const Buffer& value) { return !value || value->empty(); };
    return one == other || (!dialect.storesNullValues && isEmpty(one) && isEmpty(other));
}

// The rules are those of fixupACL in Keeper's KeeperStorage.cpp.
Result<void> checkAclIsStored(const std::vector<jute::Acl>& acl, const jute::Dialect& dialect) {
    if (dialect.storesAclsAsSent) return {};
    const auto refused = toErrorCode(jute::ErrorCode::BadArguments);

    for (const jute::Acl& entry : acl) {
        const std::string& scheme = entry.id.scheme;
        if (scheme == "world" || scheme == "digest" || scheme == "auth") continue;
        return Error{refused, Core::tr("ClickHouse Keeper discards ACL entries with the scheme %1. Use only "
                                       "the schemes world, digest and auth.",
                                       scheme)};
    }

    // The open entry is discarded too, which is harmless only if no other entry remains.
    const auto openEntries = static_cast<std::size_t>(std::ranges::count(acl, jute::openAcl().front()));
    if (openEntries == 0 || openEntries == acl.size()) return {};
    return Error{refused,
                 Core::tr("ClickHouse Keeper may discard world:anyone:cdrwa from an ACL that has other "
                          "entries, which can lock everyone out. Remove either that entry or the others.")};
}

Result<void> checkAclsAreStored(jute::OpCode op, std::string_view body, const jute::Dialect& dialect) {
    using enum jute::OpCode;
    if (dialect.storesAclsAsSent) return {};
    if (op == Create || op == Create2) return checkAclOfRequest<jute::CreateRequest>(body, dialect);
    if (op == SetAcl) return checkAclOfRequest<jute::SetAclRequest>(body, dialect);
    if (op != Multi) return {};

    const auto operations = jute::decodeMulti(body);
    if (!operations) return {};
    for (const jute::MultiOp& each : *operations)
        if (auto stored = checkAclsAreStored(each.type, each.body, dialect); !stored) return stored;
    return {};
}

} // namespace zk::client
