// Carries one command of the shell out on a Client, and says what it prints. Knows no sockets and no
// terminal.
#pragma once

#include "shell/grammar.h"

#include "base/exit_status.h"
#include "subtrees/subtree_contents.h"
#include "subtrees/walk.h"

#include <boost/json/object.hpp>

#include <chrono>

namespace zk::shell {

// diff uses the statuses of diff(1).
inline constexpr int kStatusDifferent = 1, kStatusNotCompared = 2;

struct WriteCommand; // See write_command.h.

// What a command prints, and its exit status.
struct Outcome {
    int status = kStatusOk;
    std::string out, err;
    // Set if the console must preview and perform this write. See Environment::console.
    std::shared_ptr<WriteCommand> plan = nullptr;
    bool reportsWrites = false; // True if the output states what a command on many znodes has written.
    // If set, it passes a long output to `print` in pieces, and `out` is empty. See Environment::streams.
    using Stream = std::function<void(const std::function<bool(std::string_view piece)>& print)>;
    Stream stream = {};
    // In the console, these are the paths and the values that `out` shows. The console masks their secrets.
    std::vector<std::pair<std::string, std::string>> values = {};
    Sentence objection = {}; // If set, the write lacked the user's consent for this reason. See consent.h.
    std::vector<jute::Acl> subtreeAcl = {}; // Like `plan`, for setAcl -R.
};
using Finish = std::function<void(Outcome)>;

// Returns the text that `get --decode` prints for a value. It may block.
using Decode = std::function<Result<std::string>(const std::string& path, const std::string& bytes)>;
// Returns the bytes that store an edited result of Decode in the same form as `bytes`. It may block.
using Encode = std::function<Result<std::string>(const std::string& path, const std::string& bytes,
                                                 const std::string& text)>;
// Asks the user a question, and returns true for yes. It may block.
using Confirm = std::function<bool(const std::string& question)>;

// What the subtree commands and `get --decode` need from the program that runs them.
struct Environment {
    // Runs `work` on a thread that may block. It then runs `then` on the client's thread, unless the client
    // has been destroyed. If this is null, no subtree command reads or writes a file.
    std::function<void(std::function<void()> work, std::function<void()> then)> background = {};
    bool readOnly = false; // True if the connection is locked against writes.
    // If true, cp, import, replace and setAcl -R return their request instead of writing, and no command
    // waits for a pipe.
    bool console = false;
    // Returns the current time. If this is null, summary prints dates instead of ages.
    std::function<WallTime()> now = {};
    // Serves `get --decode` and `find`. If it is null, only gzip, zlib and Snappy are decoded.
    Decode decode = {};
    bool streams = false; // True if the program prints Outcome::stream.
    Encode encode = {};   // Serves `replace`, together with `decode`. It may be null.
    // The session's credentials, with which the commands predict what the ACLs will allow.
    std::vector<client::Identity> identities = {};
    // It is called through `background`. If it is null, as for a script, a command that would ask fails.
    Confirm confirm = {};
    // Shows a line that replaces the previous one, on the client's thread. It may be null.
    std::function<void(const std::string& line)> showProgress = {};
    Sentence overruled = {}; // An Outcome::objection that the user has overruled by repeating the command.
    // If set, the checks read through this client. The console treats the runner's reads as seen by the user.
    client::Client* checkingClient = nullptr;
    bool isZkCli = false; // If true, Apache's commands keep the defaults of its zkCli.sh.
    // The directory in which export and import remember folders (server_changes.h). It may be empty.
    std::string folderRecords = {};
};

struct Runner {
    client::Client& client;
    bool json = false;
    client::Watcher watched;    // for -w; may be called long after the command
    scheduling::Stopped stopped = {}; // for those that send many requests
    Environment environment = {};

    // Verbs of the interactive shell (history, connect, ...) are not for this function. Every callback of the
    // command is the client's; this may be gone by then.
    void run(const Command& command, Finish finish) const;
};

// How long a command waits for a server before it is given up, and what is said then. `why`: why the last
// connection ended, where that is known.
inline constexpr std::chrono::seconds kConnectPatience{10};
Outcome notConnected(const client::ConnectString& connect, const Sentence& why, bool json);
Outcome notConnected(const Sentence& sentence, bool json);
// What is said where the chroot of the session, which every path begins with, is not there.
Outcome noChroot(const client::ConnectString& connect, bool json);
// What is done, as text or as a line of JSON.
Outcome done(const std::string& text, const boost::json::object& value, bool json);
// The outcome of a line that was not understood.
Outcome misunderstood(const Error& error, bool json);
// Returns the outcome of a command whose request for `path` has failed.
Outcome requestFailed(const Error& error, const std::string& path, bool json);
// Returns the outcome of a command that the user has interrupted.
Outcome interrupted(bool json);
// help, and help COMMAND.
Outcome help(const Command& command, bool json);
Outcome version(bool json);

} // namespace zk::shell
