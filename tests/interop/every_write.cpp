// Sends every kind of write that Client has, each alone and within a multi, for releases_test.py:
//
//     every_write HOST:PORT/CHROOT
//
// It prints one line for each result: "PATH stat FIELD...", "PATH deleted" or "PATH error CODE". It then
// prints "done", and keeps its session open until the input ends.
#include "client/create.h"
#include "net/dialer.h"

#include <future>
#include <iostream>

namespace {

using namespace zk;
using namespace zk::client;

void printResult(const std::string& path, const Result<jute::Stat>& stat) {
    if (!stat) {
        std::cout << path << " error " << static_cast<int>(toErrorCode(stat.error())) << '\n';
        return;
    }

    std::cout << path << " stat";
    for (const std::int64_t field : std::initializer_list<std::int64_t>{
             stat->czxid.value, stat->mzxid.value, stat->ctime, stat->mtime, stat->version, stat->cversion,
             stat->aversion, stat->ephemeralOwner, stat->dataLength, stat->numChildren, stat->pzxid.value})
        std::cout << ' ' << field;
    std::cout << '\n';
}

struct WriteSession {
    template <class T, class Request>
    Result<T> wait(Request request) {
        const auto promise = std::make_shared<std::promise<Result<T>>>();
        auto future = promise->get_future();
        connection->use([=](Client& client) {
            request(client, [promise](Result<T> result) { promise->set_value(std::move(result)); });
        });
        return future.get();
    }

    void create(const CreateOp& op) {
        const auto created =
            wait<Created>([=](Client& client, auto done) { client::create(client, op, done); });
        if (!created) return printResult(op.path, created.error());
        printResult(created->path, created->stat);
    }

    void multi(const std::vector<Op>& ops) {
        const auto pathOf = [&](std::size_t index) {
            return std::visit([](const auto& op) { return op.path; }, ops[index]);
        };
        const auto outcomes =
            wait<std::vector<OpOutcome>>([=](Client& client, auto done) { client.multi(ops, done); });
        if (!outcomes) return printResult(pathOf(0), outcomes.error());
        for (const OpOutcome& outcome : *outcomes)
            if (outcome.err != jute::ErrorCode::Ok)
                return printResult(pathOf(0), Error{toErrorCode(outcome.err), {}});

        for (std::size_t index = 0; index < ops.size(); ++index) {
            const OpOutcome& outcome = (*outcomes)[index];
            if (std::holds_alternative<CreateOp>(ops[index])) printResult(outcome.path, outcome.stat);
            if (std::holds_alternative<SetDataOp>(ops[index])) printResult(pathOf(index), outcome.stat);
            if (std::holds_alternative<DeleteOp>(ops[index])) std::cout << pathOf(index) << " deleted\n";
        }
    }

    std::shared_ptr<ensemble::Dialer::Connection> connection;
};

CreateOp creation(const std::string& path, int mode = 0) {
    return {path, "value", jute::openAcl(), static_cast<jute::CreateMode>(mode), std::chrono::hours(1)};
}

void sendEveryWrite(WriteSession& session) {
    static_assert(std::variant_size_v<Op> == 4, "Send the new operation here too.");
    for (int mode = 0; mode <= static_cast<int>(jute::CreateMode::TtlSequential); ++mode) {
        session.multi({creation("/multi" + std::to_string(mode), mode)});
        session.create(creation("/single" + std::to_string(mode), mode));
    }

    session.multi({creation("/set"), creation("/acl"), creation("/delete"), creation("/multi-set"),
                   creation("/multi-delete"), CreateOp{"/null", {}, jute::openAcl()}});
    printResult("/set", session.wait<jute::Stat>(
                            [](Client& client, auto done) { client.setData("/set", "changed", 0, done); }));
    printResult("/acl", session.wait<jute::Stat>([](Client& client, auto done) {
        client.setAcl("/acl", {{jute::kPermRead, {"world", "anyone"}}}, 0, done);
    }));
    session.wait<void>([](Client& client, auto done) { client.remove("/delete", 0, done); }).value();
    std::cout << "/delete deleted\n";

    session.multi({CheckOp{"/set", 1}, creation("/mixed"), SetDataOp{"/multi-set", "changed", 0},
                   DeleteOp{"/multi-delete", 0}});
    session.multi({creation("/lasting"), creation("/transient"), DeleteOp{"/transient"}});
    session.multi({creation("/rolled-back"), CheckOp{"/set", 0}});
}

} // namespace

int main(int argc, char** argv) {
    if (argc != 2) return 2;
    Options options;
    options.connect = parseConnectString(argv[1]).value();
    const auto dialer = net::makeDialer();
    WriteSession session{dialer->dial(options, [](const Status&) {})};

    sendEveryWrite(session);
    std::cout << "done" << std::endl;
    std::cin.get();
    return 0;
}
