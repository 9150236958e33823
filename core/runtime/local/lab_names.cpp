#include "local/lab_names.h"

#include "base/path.h"
#include "ensemble/lab_clients.h"
#include "lab/layout.h"
#include "lab/saved_labs.h"
#include "lab/temporary.h"
#include "net/sockets.h"
#include "tree/path.h"

#include <filesystem>
#include <vector>

namespace zk::local {

namespace {

Sentence absentLabText(const std::string& directory) {
    const std::string word = labWord(directory);
    if (hasLabFiles(directory))
        return Core::tr("Lab \"%1\" is not running. To start it, run: viv ensemble up --detach --lab %2",
                        word, ensemble::commandWord(word));
    if (isLabDirectoryWord(word))
        return Core::tr("There is no lab in %1. To list the labs, run: viv ensemble list --all", word);

    if (hasLabFiles("./" + word))
        return Core::tr("There is no lab named \"%1\". To use the lab in that directory, specify --lab %2",
                        word, ensemble::commandWord("./" + word));
    return Core::tr("There is no lab named \"%1\" in %2. To list the labs, run: viv ensemble list --all",
                    word, storage::parentOf(directory));
}

// Returns the words that select the running saved and temporary labs.
std::vector<std::string> runningLabWords() {
    std::vector<std::string> words;
    if (const auto saved = lab::SavedLabs(net::portIsFree).list())
        for (const ensemble::SavedLab& other : *saved)
            if (other.process != 0) words.push_back(other.name);
    for (std::string& directory : lab::runningTemporaries(*storage::privateDisk()))
        words.push_back(std::move(directory));
    return words;
}

} // namespace

bool isLabDirectoryWord(std::string_view word) {
    return word.starts_with('.') || word.find_first_of("/\\") != std::string_view::npos;
}

std::string labWord(const std::string& directory) {
    const lab::SavedLabs saved(net::portIsFree);
    const auto place = saved.placeOf(directory);
    if (!place) return directory;

    std::string name(tree::nameOf(*place));
    const auto placeOfName = saved.placeOf({}, name);
    return placeOfName && *placeOfName == *place ? name : *place;
}

bool hasLabFiles(const std::string& directory) {
    const auto place = lab::SavedLabs(net::portIsFree).placeOf(directory);
    std::error_code ignored;
    if (!place || !std::filesystem::is_directory(pathOf(*place), ignored)) return false;

    const auto servers = lab::readLayout(*storage::systemDisk(), *place);
    return !servers || !servers->empty();
}

Error notRunningError(const std::string& directory) {
    const auto place = lab::SavedLabs(net::portIsFree).placeOf(directory);
    if (!place) return place.error();
    Sentence problem = absentLabText(*place);
    if (!directory.empty()) return {storage::Errc::Missing, problem};

    // They are only named, because a command such as "down" must not reach the lab of another program.
    for (const std::string& word : runningLabWords())
        problem = Core::tr("%1\nAnother lab is running. To use it, add --lab %2", problem,
                           ensemble::commandWord(word));
    return {storage::Errc::Missing, problem};
}

} // namespace zk::local
