// RandomUser works in the console without waiting for responses, while another client changes the same znodes
// and the link fails. The seed determines everything that happens.
#pragma once

#include "tests/ui/seeded/audit.h"

namespace viv::test {

class RandomUser {
  public:
    explicit RandomUser(std::uint64_t seed);

    // Performs the actions, ends the faults, and checks the final state. Throws a Violation on a failure.
    void run(int actions);
    Desktop& desktop() { return desktop_; }

  private:
    template <class Choices>
    auto oneOf(const Choices& choices) {
        return *std::next(std::begin(choices), std::ptrdiff_t(random_.below(std::size(choices))));
    }
    Audit& audit() { return audits_[desktop_.tab()]; }
    std::string randomPath() { return oneOf(desktop_.server().tree()).first; }
    // Returns the znode that the path bar shows.
    std::string shownPath() { return desktop_.textOf("address"); }
    std::string editedPath();
    std::vector<std::string> selectedPaths();

    void performAction();
    void disturb(const std::string& path);
    void goSomewhere();
    void copyAndPaste();
    void clickInTree();
    void markRows();
    void deleteAndWait();
    void editValue();
    void editChild();
    std::string typeLetters(const std::string& path);
    void search();
    void runAnyCommand();
    void runCommand(const std::string& id);
    void recordRequest(const std::string& id);
    void recordUndo();
    void recordConfirmation();
    void answerDialog();
    void fillCreateDialog();
    void confirmDialog();
    void closeDialogs();
    void finishTab();
    void undoEverything();

    zk::Rng random_;
    const int roundTripMs_;
    Desktop desktop_;
    Audit audits_[2];
    std::string letters_ = "zyxwvutsrqponmlkjihgfedcbaZYXWVUTSRQPONMLKJIHGFEDCBA"; // Those not typed yet.
    std::string commandPath_; // The znode that was shown when the last command was started.
    int serial_ = 0;
};

} // namespace viv::test
