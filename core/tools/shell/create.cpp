// create: creates one znode and, with -p, its missing ancestors.
#include "base/base64.h"
#include "formats/subtree_file.h"
#include "shell/decoding.h"
#include "shell/print.h"
#include "shell/task.h"
#include "tree/path.h"

#include <boost/json/array.hpp>

#include <algorithm>

namespace zk::shell {

namespace {

using CreatedPaths = std::vector<std::string>;

// Creates the missing ancestors of `path`, and appends them to `created`. It searches upwards first, because
// the user may have no permission to create the ancestors that already exist.
void createAncestors(client::Client& client, const std::string& path,
                     const std::shared_ptr<CreatedPaths>& created, const client::Callback<void>& done) {
    const std::string parent(tree::parentOf(path));
    if (parent == "/") return done({});

    const auto createParent = [&client, parent, created, done](const Result<void>& above) {
        if (!above) return done(above);
        client.create(parent, {}, jute::openAcl(), jute::CreateMode::Persistent,
                      [parent, created, done](const Result<client::Created>& result) {
                          if (!result && !client::is(result.error(), jute::ErrorCode::NodeExists))
                              return done(result.error());
                          if (result) created->push_back(parent);
                          done({});
                      });
    };

    client.exists(parent, nullptr, [=, &client](const Result<std::optional<jute::Stat>>& stat) {
        if (!stat && !client::is(stat.error(), jute::ErrorCode::NoAuth)) return done(stat.error());
        if (!stat || *stat) return done({});
        createAncestors(client, parent, created, createParent);
    });
}

void createZnode(const Task& task, const std::vector<jute::Acl>& acl, const CreatedPaths& parents) {
    using jute::CreateMode;
    const Command& command = task.command;
    Buffer data;
    if (command.arguments.size() > 1) data = command.arguments[1];

    auto done =
        task.answer<client::Created>([parents, data](const Task& then, const client::Created& created) {
            boost::json::object out{{"path", created.path}, {"stat", statJson(created.stat)}};
            if (then.command.has("p")) out["parents"] = boost::json::array(parents.begin(), parents.end());

            Outcome outcome = shell::done("Created " + created.path + "\n", out, then.json);
            outcome.err = warningForWrite(then.environment, created.path, nullptr, data);
            then.finish(std::move(outcome));
        });

    if (command.has("t"))
        return task.client.createTtl(task.path, std::move(data), acl,
                                     command.has("s") ? CreateMode::TtlSequential : CreateMode::Ttl,
                                     std::chrono::milliseconds(command.number("t", 0)), std::move(done));
    const auto plain = static_cast<CreateMode>((command.has("e") ? 1 : 0) + (command.has("s") ? 2 : 0));
    task.client.create(task.path, std::move(data), acl, command.has("c") ? CreateMode::Container : plain,
                       std::move(done));
}

void createWithAncestors(Task task, const std::vector<jute::Acl>& acl) {
    if (static_cast<std::size_t>(std::ranges::count(task.path, '/')) > formats::kMaxImportDepth)
        return task.misuse(Core::tr("-p supports paths of at most %1 levels.", formats::kMaxImportDepth));

    const auto parents = std::make_shared<CreatedPaths>();
    // The parents remain if a later step fails, so they are reported in any case.
    task.finish = [parents, json = task.json, finish = task.finish](Outcome outcome) {
        std::string lines;
        for (const std::string& parent : *parents)
            lines += "Created " + parent + "\n";
        if (!json)
            outcome.out.insert(0, lines);
        else if (outcome.status != kStatusOk)
            outcome.err += lines;
        finish(std::move(outcome));
    };

    createAncestors(task.client, task.path, parents, task.answer<void>([acl, parents](const Task& then) {
        createZnode(then, acl, *parents);
    }));
}

} // namespace

void Task::create() const {
    if (command.has("b") && command.arguments.size() > 1) {
        const std::optional<std::string> bytes = fromBase64(command.arguments[1]);
        if (!bytes) return misuse(Core::tr("\"%1\" is not valid Base64", command.arguments[1]));

        Task decoded = *this;
        decoded.command.arguments[1] = *bytes;
        decoded.command.options.erase("b");
        return decoded.create();
    }

    const bool sequential = command.has("s"), ephemeral = command.has("e"), container = command.has("c"),
               lifetime = command.has("t");
    if (container && (sequential || ephemeral))
        return misuse(
            Core::tr("-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential."));
    if (lifetime && ephemeral) return misuse(Core::tr("TTLs cannot be used with Ephemeral znodes"));
    if (lifetime && container) return misuse(Core::tr("TTLs cannot be used with Container znodes"));

    std::vector<jute::Acl> acl = jute::openAcl();
    if (command.arguments.size() > 2) {
        auto parsed = parseAcl(command.arguments[2]);
        if (!parsed && command.arguments[2].find(':') == std::string::npos)
            return misuse(Core::tr("%1\nThe word after the data is the ACL. Put data that contains spaces in "
                                   "straight quotes, and a comment on its own line.",
                                   parsed.error()));
        if (!parsed) return finish(misunderstood(parsed.error(), json));
        acl = std::move(*parsed);
    }

    if (command.has("p")) return createWithAncestors(*this, acl);
    createZnode(*this, acl, {});
}

} // namespace zk::shell
