// ForegroundCommand runs a user's command as a shell would: with this process's terminal, standard streams
// and process group. Only one object may exist at a time.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace zk::viv {

class ForegroundCommand {
  public:
    using Variables = std::map<std::string, std::string>;

    // Records the files that are open now. The command inherits those, but none that is opened later.
    ForegroundCommand();

    // Runs the command with these additional environment variables, and waits for it. From then on, signals
    // that would end this process are passed to the command instead. Returns its exit status, 128 + N if
    // signal N ended it, 127 if it was not found, or 126 if it could not be run.
    int run(const std::vector<std::string>& words, const Variables& variables) const;

  private:
    std::set<int> inherited_;
};

} // namespace zk::viv
