#include "server/logged_event.h"

#include "base/bytes.h"
#include "jute/failed_multi.h"
#include "jute/txn.h"

#include <string>
#include <variant>

namespace zk::server {

namespace {

std::string pathOfOperation(const jute::TxnBody& body) {
    return std::visit(
        [](const auto& record) -> std::string {
            if constexpr (requires { record.path; })
                return record.path;
            else
                return {};
        },
        body);
}

std::string pathOfTransaction(const jute::TxnBody& body) {
    const auto* const multi = std::get_if<jute::MultiTxn>(&body);
    if (multi == nullptr) return pathOfOperation(body);
    if (jute::isFailedMulti(body)) return {};
    for (const jute::SubTxn& operation : multi->txns) {
        if (!operation.body) continue;
        jute::Reader in(*operation.body);
        const auto decoded = jute::decodeTxnBody(static_cast<jute::OpCode>(operation.type), in);
        if (!decoded) continue;
        if (std::string path = pathOfOperation(*decoded); !path.empty()) return path;
    }
    return {};
}

} // namespace

trace::Logged loggedEvent(Zxid zxid, std::string_view txn) {
    trace::Logged event;
    event.zxid = zxid;
    const auto decoded = jute::decodeTxn(txn);
    if (!decoded) return event;
    const auto operation = static_cast<jute::OpCode>(decoded->header.type);
    // The only difference between create and create2 is the response.
    event.operation = jute::name(operation == jute::OpCode::Create2 ? jute::OpCode::Create : operation);
    event.path = pathOfTransaction(decoded->body);
    if (event.path.size() > trace::kForeignLimit) // Leave room for the note that shortened() appends.
        event.path = shortened(event.path, trace::kForeignLimit * 2 / 3);
    event.session = decoded->header.clientId;
    return event;
}

} // namespace zk::server
