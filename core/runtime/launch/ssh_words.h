// What the system's ssh prints, read: its questions, and why it ended. OpenSSH's words, in English, as it has
// no others.
#pragma once

#include "base/sentence.h"
#include "base/tunnel_options.h"

#include <string>
#include <string_view>

namespace zk::launch {

// Returns the version in the output of "ssh -V" as 100 * major + minor, or 0 if it is not OpenSSH.
int sshVersionOf(const std::string& printed);

// Returns the question behind a prompt that ssh gives to its askpass program. `host` is the destination; the
// question names the jump host instead if the prompt does. `version` is from sshVersionOf().
TunnelQuestion questionOf(const std::string& prompt, const std::string& host, int version);

struct Ending {
    enum class Kind {
        Name,
        Refused,
        Unreachable,
        UnknownKey,
        ChangedKey,
        Authentication,
        Port,
        Other
    };
    Kind kind = Kind::Other;
    Sentence sentence; // what happened and what to do
    // Trying again gives the same until a person has done something.
    bool isFinal() const {
        return kind == Kind::UnknownKey || kind == Kind::ChangedKey || kind == Kind::Authentication;
    }
};
// Why ssh ended, by what it has printed to its standard error.
Ending endingOf(const std::string& printed, const TunnelOptions& options);

// Returns true if the standard error of an ssh that has ended proves that a host was not reached, so that no
// login can have failed.
bool failedBeforeLogin(const std::string& printed);

// Of a line that ssh prints while the tunnel stands: why a connection through it was refused. Empty: it is
// none of those.
Sentence refusedForward(std::string_view line, const TunnelOptions& options);

// "jo@jump.example"
std::string destination(const TunnelOptions& options);

} // namespace zk::launch
