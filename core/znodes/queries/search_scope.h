// SearchScope records what a search of znodes has covered, and what it has skipped. The console's Search, the
// shell's `find` and both kinds of Replace word their result with it. It is a value that any thread may use.
#pragma once

#include "base/verdict.h"

namespace zk::queries {

struct SearchScope {
    // The IDs of the omissions that the functions of this type create.
    static constexpr std::string_view kProtected = "protected", kUnreadable = "unreadable",
                                      kStopped = "stopped", kFailed = "failed", kEphemeral = "ephemeral";

    // Counts the znodes that were skipped for one reason, and describes the first of them.
    struct Skipped {
        std::size_t count = 0;
        std::string firstPath;
        Sentence firstProblem;

        void add(const std::string& path, const Sentence& problem = {});
    };

    std::size_t searched = 0; // The number of znodes that were searched completely.
    std::size_t matches = 0;
    Skipped protectedSubtrees;  // An ACL denies reading their roots.
    Skipped unreadable;         // These could not be read, decoded or matched completely.
    std::size_t ephemerals = 0; // Replace never changes these.
    // The reasons why the search ended before it had reached every znode.
    std::vector<Verdict::Omission> endings;

    // Records that the user has stopped the search.
    void stop();
    // Records that an error has ended the search.
    void fail(const Sentence& problem);

    // Returns the result of a search that has ended. Its outcome is Found if there is a match.
    Verdict verdict() const;
};

} // namespace zk::queries
