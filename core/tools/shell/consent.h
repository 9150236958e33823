// Decides what happens to a write that is probably a mistake. The console asks about the same writes. A
// terminal asks too, and a script writes nothing and fails with the option that allows the write. Only
// zkCli.sh prints a warning and proceeds, as its scripts expect, unless Solr would erase an index.
//
// Call the functions on the client's thread. Those that take `write` either call it or end the task.
#pragma once

#include "shell/task.h"

namespace zk::shell {

// A reason not to perform a write without the user's consent.
struct Objection {
    Sentence reason;                 // One or more whole sentences. It is empty if there is no objection.
    std::string option = "no-check"; // The long option that gives consent, without its dashes.
};

// The option that allows a write which makes Solr erase indexes. Scripts that restore backups always have
// --no-check or --yes, so those options do not allow it.
inline constexpr const char* kEraseIndexesOption = "erase-indexes";

// Returns true if the command was given to zkCli.sh, and Apache's shell has it too.
bool followsZkCli(const Task& task);

// Returns the client for reads whose results the user does not see.
client::Client& checkingClientOf(const Task& task);

// Objects if the path is the server's root, which an empty variable in "/$APP" produces.
Objection objectionToWholeEnsemble(const std::string& path, const std::string& chroot);
// Returns the objection to an ACL that takes away the session's admin permission for this znode.
Objection objectionToLockout(const std::string& path);
// Returns the lines that a dry run prints instead of asking. They omit the reason if `printed` has it.
std::string dryRunNote(const Objection& objection, std::string_view printed = {});

// Calls `write` if there is no objection, or if the user overrules it.
void requireConsent(const Task& task, const Objection& objection, const std::function<void()>& write);
// Like requireConsent(), for each objection in turn.
void requireEachConsent(const Task& task, std::vector<Objection> objections,
                        const std::function<void()>& write);

// Applies plan/replica_loss.h to the deletion of these znodes.
void checkDeletion(const Task& task, const std::vector<std::string>& paths,
                   const std::function<void()>& write);

// Applies plan/replica_loss.h and values/validity.h to the value that create or set is about to write at the
// task's path.
void checkNewValue(const Task& task, const Buffer& value, const std::function<void()>& write);

// Applies values/acl_validity.h to the ACL that create or setAcl is about to write.
void checkNewAcl(const Task& task, const std::vector<jute::Acl>& acl, const std::function<void()>& write);

} // namespace zk::shell
