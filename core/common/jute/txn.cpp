#include "jute/txn.h"

#include <algorithm>

namespace zk::jute {

namespace {

// The body as a record of this kind: the one that is there where it is of the same.
template <class T>
T& bodyAs(TxnBody& body) {
    T* const there = std::get_if<T>(&body);
    return there ? *there : body.emplace<T>();
}

template <class T>
Result<void> readBody(Reader& in, TxnBody& body) {
    read(in, bodyAs<T>(body));
    if (!in.ok()) return malformed(T::kName, in.offset());
    return {};
}

// Apache's servers leave the body out where closeSessionTxn.enabled is false. The digest that may follow
// begins like a list of two paths, but no such list is as short.
Result<void> readCloseSession(Reader& in, TxnBody& body) {
    constexpr std::size_t kDigestBytes = 12;
    const bool isDigest =
        in.left() == kDigestBytes && loadBigEndian<std::int32_t>(in.rest().data()) == TxnDigest().version;
    if (in.left() > 0 && !isDigest) return readBody<CloseSessionTxn>(in, body);
    body.emplace<CloseSessionTxn>();
    return {};
}

Result<void> readCreate(Reader& in, TxnBody& body) {
    CreateTxn& record = bodyAs<CreateTxn>(body);
    read(in, record.path);
    read(in, record.data);
    read(in, record.acl);
    read(in, record.ephemeral);
    record.parentCversion = -1;
    if (in.ok() && in.left() > 0) read(in, record.parentCversion);
    if (!in.ok()) return malformed(CreateTxn::kName, in.offset());
    return {};
}

} // namespace

Result<void> decodeTxnBody(OpCode type, Reader& in, TxnBody& body) {
    switch (type) {
    case OpCode::Error: return readBody<ErrorTxn>(in, body);
    case OpCode::CreateSession: return readBody<CreateSessionTxn>(in, body);
    case OpCode::CloseSession: return readCloseSession(in, body);
    case OpCode::Create:
    case OpCode::Create2: return readCreate(in, body);
    case OpCode::CreateContainer: return readBody<CreateContainerTxn>(in, body);
    case OpCode::CreateTtl: return readBody<CreateTtlTxn>(in, body);
    case OpCode::Delete:
    case OpCode::DeleteContainer: return readBody<DeleteTxn>(in, body);
    case OpCode::SetData:
    case OpCode::Reconfig: return readBody<SetDataTxn>(in, body);
    case OpCode::SetAcl: return readBody<SetAclTxn>(in, body);
    case OpCode::Check: return readBody<CheckVersionTxn>(in, body);
    case OpCode::Multi: return readBody<MultiTxn>(in, body);
    default: return Error{Errc::Malformed, Core::tr("unknown transaction type %1", static_cast<int>(type))};
    }
}

Result<TxnBody> decodeTxnBody(OpCode type, Reader& in) {
    TxnBody body;
    if (const auto read = decodeTxnBody(type, in, body); !read) return read.error();
    return body;
}

Result<void> decodeTxn(std::string_view bytes, Txn& txn) {
    Reader in(bytes);
    read(in, txn.header);
    if (!in.ok()) return malformed(TxnHeader::kName, in.offset());
    if (auto body = decodeTxnBody(static_cast<OpCode>(txn.header.type), in, txn.body); !body) return body;
    txn.digest.reset();
    if (in.left() > 0) read(in, txn.digest.emplace());
    if (!in.ok()) return malformed(TxnDigest::kName, in.offset());
    return {};
}

Result<Txn> decodeTxn(std::string_view bytes) {
    Txn txn;
    if (const auto read = decodeTxn(bytes, txn); !read) return read.error();
    return txn;
}

void write(Writer& out, const TxnBody& body) {
    std::visit([&out](const auto& record) { write(out, record); }, body);
}

std::string encode(const Txn& txn) {
    std::string bytes;
    Writer out(bytes);
    write(out, txn.header);
    write(out, txn.body);
    if (txn.digest) write(out, *txn.digest);
    return bytes;
}

std::string describe(const Txn& txn) {
    std::string text = describe(txn.header) + " ";
    std::visit([&text](const auto& record) { print(text, record); }, txn.body);
    if (txn.digest) text += " " + describe(*txn.digest);
    return text;
}

} // namespace zk::jute
