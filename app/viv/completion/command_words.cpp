#include "viv/completion/command_words.h"

#include "base/parse.h"
#include "base/path.h"
#include "config/environment.h"
#include "shell/complete.h"
#include "shell/grammar.h"
#include "shell/words.h"

#include <filesystem>
#include <set>

namespace zk::viv {

std::vector<Candidate> programNames(const std::string& typed) {
    namespace fs = std::filesystem;
    const std::string path = config::processVariable("PATH");
    std::set<std::string> names;
    for (const std::string_view folder : listItems(path, fs::path::preferred_separator == '/' ? ':' : ';')) {
        std::error_code error, ignored;
        for (fs::directory_iterator each(pathOf(std::string(folder)), error), end; !error && each != end;
             each.increment(error)) {
            const std::string name = each->path().filename().string();
            if (!name.starts_with(typed) || !each->is_regular_file(ignored)) continue;
            if ((each->status(ignored).permissions() & fs::perms::owner_exec) != fs::perms::none)
                names.insert(name);
        }
    }

    std::vector<Candidate> programs;
    programs.reserve(names.size());
    for (const std::string& name : names)
        programs.push_back({name, {}});
    return programs;
}

Completions shellCommandWords(const std::vector<std::string>& words) {
    std::string line;
    for (std::size_t index = 0; index + 1 < words.size(); ++index)
        line += shell::asWord(words[index]) + " ";

    Completions found;
    for (const std::string& word : shell::completionQuery(line + words.back()).commands)
        found.candidates.push_back({word, {}});

    // If a path that is typed here would be a znode, a local file does not fit. diff accepts both.
    const bool isZnode = !shell::completionQuery(line + "/").parent.empty();
    const shell::Spec* const spec = shell::findSpec(words.front());
    found.acceptsFile = spec != nullptr && (!isZnode || spec->verb == shell::Verb::Diff);
    return found;
}

} // namespace zk::viv
