#include "shell/complete.h"

#include "shell/grammar.h"
#include "shell/words.h"

#include "admin/commands.h"
#include "base/characters.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::shell {

namespace {

// What may stand behind `before`, beside paths.
std::vector<std::string> wordsFor(const Spec& spec, const std::string& before) {
    if (spec.verb == Verb::AddWatch && before == "-m") return {"PERSISTENT", "PERSISTENT_RECURSIVE"};
    if (spec.verb == Verb::PrintWatches) return {"off", "on"};
    if (spec.verb == Verb::Export && before == "-format") return {"folder", "json", "text"};
    if (spec.verb == Verb::Admin && before == "-scheme") return {"http", "https"};
    if (before == "--prefer-acl") return {"parent", "source"};
    std::vector<std::string> words;
    if (spec.verb == Verb::Word && before == spec.name) {
        words.assign(wordShortcuts().begin(), wordShortcuts().end());
        words.emplace_back("stat");
    }
    if (spec.verb == Verb::Admin && before == spec.name)
        for (const admin::CommandRow& row : admin::commandRows())
            words.emplace_back(row.names.front());
    for (const Option& option : optionsOf(spec)) {
        const bool isLong =
            spec.usage.find("--" + option.name) != std::string_view::npos && option.name.size() > 1;
        words.push_back((isLong ? "--" : "-") + option.name);
    }
    if (isSubtreeCommand(spec.verb) && std::ranges::count(words, "-n") != 0) words.emplace_back("--dry-run");
    if (isExtension(spec.verb)) words.emplace_back("--json");
    return words;
}

// Returns true if the word after `before` can be the path of a znode, as opposed to the name of a file.
bool takesZnode(const Spec& spec, const std::vector<std::string>& before) {
    const auto isArgument = [](const std::string& word) { return word == "-" || !word.starts_with('-'); };
    if (before.back() == "-file") return false;
    if (spec.verb == Verb::Import) return std::any_of(before.begin() + 1, before.end(), isArgument);
    if (spec.verb == Verb::Export)
        return std::ranges::none_of(before, [](const std::string& word) { return word.starts_with('/'); });
    return spec.path;
}

} // namespace

CompletionQuery completionQuery(std::string_view line) {
    const Unfinished unfinished = unfinishedWord(line);
    CompletionQuery query;
    query.stem = unfinished.stem;
    const bool afterHelp = unfinished.before.size() == 1 && unfinished.before[0] == "help";
    if (unfinished.before.empty() || afterHelp) {
        for (const Spec& spec : specs())
            if (spec.name.starts_with(query.stem)) query.commands.emplace_back(spec.name);
        for (const std::string_view word : wordShortcuts())
            if (word.starts_with(query.stem)) query.commands.emplace_back(word);
        std::ranges::sort(query.commands);
        return query;
    }
    const Spec* const spec = findSpec(unfinished.before[0]);
    if (spec)
        for (const std::string& word : wordsFor(*spec, unfinished.before.back()))
            if (!word.empty() && word.starts_with(query.stem) && !(query.stem.empty() && word[0] == '-'))
                query.commands.push_back(word);
    if (spec && takesZnode(*spec, unfinished.before) && query.stem.starts_with('/')) {
        const std::size_t slash = query.stem.rfind('/');
        query.parent = slash == 0 ? "/" : query.stem.substr(0, slash);
    }
    return query;
}

std::vector<std::string> matchingPaths(const CompletionQuery& query,
                                       const std::vector<std::string>& children) {
    std::vector<std::string> paths;
    for (const std::string& child : children) {
        std::string path = tree::join(query.parent, child);
        if (path.starts_with(query.stem)) paths.push_back(std::move(path));
    }
    std::ranges::sort(paths);
    return paths;
}

std::string completedLine(std::string_view line, const std::vector<std::string>& candidates) {
    std::string common = candidates.front();
    for (const std::string& candidate : candidates) {
        const auto end = std::ranges::mismatch(common, candidate).in1;
        common.erase(end, common.end());
    }
    while (!isUtf8(common)) // Different characters can start with the same bytes.
        common.pop_back();
    const Unfinished unfinished = unfinishedWord(line);
    const bool unique = candidates.size() == 1;
    std::string word = asWord(common);
    if (word.empty() || (!unique && common.size() <= unfinished.stem.size())) return std::string(line);
    if (unique)
        word += common.starts_with('/') ? "" : " "; // A path may continue with another level.
    else if (word != common)
        word.pop_back(); // The quote stays open for the rest of the name.
    else if (line.substr(unfinished.start).find_first_of("\"'") == 0)
        word.insert(0, 1, line[unfinished.start]);
    return std::string(line.substr(0, unfinished.start)) + word;
}

} // namespace zk::shell
