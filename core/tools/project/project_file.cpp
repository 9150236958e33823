#include "project/project_file.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/error_message.h"
#include "base/join.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/keys.h"
#include "config/protection.h"
#include "ensemble/lab_settings.h"
#include "tree/path.h"
#include "yaml/spelling.h"
#include "yaml/yaml_errors.h"
#include "yaml/yaml_tree.h"

#include <algorithm>
#include <set>
#include <utility>

namespace zk::project {

namespace {

using yaml::YamlNode;

constexpr std::size_t kMaxReportedMistakes = 20;

std::vector<std::string_view> fileKeys() {
    std::vector<std::string_view> keys{"version", "name"};
    for (const NumberOption& option : numberOptions())
        keys.emplace_back(option.key);
    for (const SwitchOption& option : switchOptions())
        keys.emplace_back(option.key);
    keys.insert(keys.end(), {"settings", "import"});
    return keys;
}

// Such characters could add a line to zoo.cfg, shorten a path, or control the terminal.
bool hasControls(const std::string& text) {
    return std::ranges::any_of(text, [](unsigned char byte) { return byte < ' '; }) ||
           withoutControls(text) != text;
}

Sentence unknownKeyText(const std::string& key) {
    if (key == "listen")
        return Core::tr("A project's file cannot open a lab to other machines. Use the option --listen.");
    if (isSafeSetting(key)) return Core::tr("“%1” is a key of zoo.cfg. Move it below “settings:”.", key);
    if (const auto nearest = yaml::nearestWord(key, fileKeys()))
        return Core::tr("Unknown key “%1”. Did you mean “%2”?", key, *nearest);
    return Core::tr("Unknown key “%1”. The valid keys are: %2.", key, joinWith(fileKeys(), ", "));
}

Sentence refusedSettingText(const std::string& key) {
    const std::string_view plain = config::withoutPrefixInAnyCase(key);
    const auto nearest = yaml::nearestWord(plain, safeSettings());
    const bool isOtherKey = config::findKey(plain) != nullptr && !isSafeSetting(plain);
    if (nearest && !isOtherKey) return Core::tr("Unknown key “%1”. Did you mean “%2”?", key, *nearest);
    return Core::tr("A project's file cannot set “%1”. It can set only these keys: %2.", key,
                    joinWith(safeSettings(), ", "));
}

// Collects the definition and all mistakes in one file.
class FileReader {
  public:
    explicit FileReader(const std::string& directory) : directory_(pathOf(directory)) {}

    void read(YamlNode root) {
        if (!root.isNull() && !root.isMapping())
            return reject(root, Core::tr("Expected lines of the form “key: value”, such as “servers: 3”."));
        for (const auto& [key, value] : uniquePairs(root))
            readKey(key, value);

        if (definition.tickTime && definition.settings.contains("tickTime"))
            reject(tickTimeSetting_,
                   Core::tr("“%1” appears twice. Remove one of them.", tickTimeSetting_.scalar()));
    }

    Definition definition;
    std::vector<yaml::Fault> faults;

  private:
    void reject(YamlNode where, Sentence what) { faults.push_back({where.line(), std::move(what)}); }

    std::vector<std::pair<YamlNode, YamlNode>> uniquePairs(YamlNode mapping) {
        const auto pairs = mapping.pairs();
        std::set<std::string> seen;
        for (const auto& [key, value] : pairs)
            if (!seen.insert(key.scalar()).second)
                reject(key, Core::tr("“%1” appears twice. Remove one of them.", key.scalar()));
        return pairs;
    }

    void readKey(YamlNode keyNode, YamlNode value) {
        const std::string key = keyNode.scalar();
        if (key == "version") return readVersion(value);
        if (key == "name") return readName(value);
        if (key == "settings") return readSettings(value);
        if (key == "import") return readImports(value);

        for (const NumberOption& option : numberOptions())
            if (key == option.key) return readNumber(option, value);
        for (const SwitchOption& option : switchOptions())
            if (key == option.key) return readSwitch(option, value);
        reject(keyNode, unknownKeyText(key));
    }

    void readVersion(YamlNode value) {
        if (value.number() == kFormatVersion) return;
        reject(value,
               Core::tr("This version of Vivarium reads only files with “version: %1”.", kFormatVersion));
    }

    void readName(YamlNode value) {
        definition.name = value.scalar();
        if (isValidName(definition.name)) return;
        reject(value, Core::tr("“name” must start with a letter or a digit, and can have up to %1 letters, "
                               "digits, dots, underscores and hyphens.",
                               kMaxNameLength));
    }

    void readNumber(const NumberOption& option, YamlNode value) {
        const auto number = value.number();
        if (!number || *number < option.least || *number > option.most)
            return reject(value, Core::tr("“%1” must be a whole number from %2 to %3.", option.key,
                                          option.least, option.most));
        definition.*option.value = static_cast<int>(*number);
    }

    void readSwitch(const SwitchOption& option, YamlNode value) {
        const std::string word = lowered(value.scalar());
        if (word != "true" && word != "false")
            return reject(value, Core::tr("“%1” must be true or false.", option.key));
        definition.*option.value = word == "true";
    }

    void readSettings(YamlNode settings) {
        if (!settings.isNull() && !settings.isMapping())
            return reject(settings,
                          Core::tr("Expected lines of the form “key: value” below “settings:”, such "
                                   "as “maxClientCnxns: 0”."));
        for (const auto& [key, value] : uniquePairs(settings))
            readSetting(key, value);
    }

    void readSetting(YamlNode keyNode, YamlNode value) {
        const std::string key = keyNode.scalar(), text = value.scalar();
        if (!isSafeSetting(key)) return reject(keyNode, refusedSettingText(key));
        if (text.empty() || hasControls(text) || text.find('\\') != std::string::npos)
            return reject(value,
                          Core::tr("“%1” needs a single value, on one line and without backslashes.", key));
        if (const auto valid = ensemble::checkLabSetting(key, text); !valid)
            return reject(value, valid.error().sentence());

        definition.settings[key] = text;
        if (key == "tickTime") tickTimeSetting_ = keyNode;
    }

    void readImports(YamlNode list) {
        for (const YamlNode item : list.items())
            if (const auto added = addImport(item.scalar()); !added) reject(item, added.error().sentence());
    }

    Result<void> addImport(const std::string& text) {
        Error malformed =
            makeError(Core::tr("Each import must be PATH or PATH=/ZNODE, with a path that is relative to the "
                               "project, such as “zookeeper/seed=/app”."));
        if (hasControls(text) || pathOf(text).has_root_path()) return malformed;
        Import source = splitImport(text, directory_);
        if (source.path.empty() || (!source.znode.empty() && !tree::isValidPath(source.znode)))
            return malformed;

        const std::filesystem::path path = directory_ / pathOf(source.path);
        if (auto safe = checkSeedPath(path, directory_); !safe) return safe;
        source.path = pathText(path);
        source.label = "import " + text;
        definition.imports.push_back(std::move(source));
        return {};
    }

    const std::filesystem::path directory_;
    YamlNode tickTimeSetting_;
};

Error mistakesError(const std::string& file, std::string_view text, std::vector<yaml::Fault> faults) {
    // A mistyped line changes the structure of the file, so the other errors are probably its effects.
    if (auto mistyped = yaml::findMistypedLines(text, fileKeys(), true); !mistyped.empty())
        faults = std::move(mistyped);
    std::ranges::stable_sort(faults, {}, &yaml::Fault::line);
    faults.resize(std::min(faults.size(), kMaxReportedMistakes));

    std::vector<std::string> lines;
    for (const yaml::Fault& fault : faults) {
        const std::string place = fault.line == 0 ? file : file + ":" + std::to_string(fault.line);
        lines.push_back(withoutControls(place + ": " + fault.what.english()));
    }
    return makeError(Sentence::data(joinWith(lines, "\n")));
}

constexpr const char* kMisspeltProjectFile = "vivarium.yml";

bool hasEntry(const std::filesystem::path& directory, const char* name) {
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::symlink_status(directory / name, ignored));
}

} // namespace

bool isSharedDirectory(const std::filesystem::path& directory) {
    using std::filesystem::perms;
    constexpr perms kShared = perms::sticky_bit | perms::others_write;
    std::error_code error;
    const perms permissions = std::filesystem::status(directory, error).permissions();
    return !error && (permissions & kShared) == kShared;
}

std::optional<std::string> findProject(const std::string& start) {
    std::error_code ignored;
    for (auto directory = std::filesystem::canonical(pathOf(start), ignored); !directory.empty();
         directory = directory.parent_path()) {
        const bool hasFile = hasEntry(directory, kProjectFile) || hasEntry(directory, kMisspeltProjectFile);
        if (hasFile && !isSharedDirectory(directory)) return pathText(directory);
        if (directory == directory.parent_path()) break;
    }
    return std::nullopt;
}

bool isValidName(std::string_view name) {
    constexpr std::string_view kPunctuation = "._-";
    const auto isAllowed = [&](char each) {
        const bool isAscii = static_cast<unsigned char>(each) < 0x80;
        return !isAscii || (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') ||
               (each >= '0' && each <= '9') || kPunctuation.find(each) != std::string_view::npos;
    };
    if (name.empty() || !isUtf8(name) || hasControls(std::string(name))) return false;

    const auto characters = std::ranges::count_if(name, [](char each) { return (each & 0xC0) != 0x80; });
    return std::cmp_less_equal(characters, kMaxNameLength) && std::ranges::all_of(name, isAllowed) &&
           kPunctuation.find(name.front()) == std::string_view::npos;
}

Result<Definition> readProjectFile(const std::string& directory) {
    const std::string file = pathText(pathOf(directory) / kProjectFile);
    if (!hasEntry(pathOf(directory), kProjectFile) && hasEntry(pathOf(directory), kMisspeltProjectFile))
        return makeError(Core::tr("The project file must be named %1. Rename %2.", kProjectFile,
                                  withoutControls(pathText(pathOf(directory) / kMisspeltProjectFile))));

    std::error_code ignored;
    if (!isInside(pathOf(file), pathOf(directory)) ||
        !std::filesystem::is_regular_file(pathOf(file), ignored))
        return makeError(Core::tr("%1 must be a regular file inside the project.", withoutControls(file)));
    const auto text = readTextFile(file, kMaxFileBytes);
    if (!text) return text.error();

    const auto tree = yaml::YamlTree::parse(*text);
    if (const auto* const fault = std::get_if<yaml::Fault>(&tree))
        return mistakesError(file, *text, {*fault});

    // The tree holds only the first document.
    if (const auto later = yaml::findSyntaxError(*text)) return mistakesError(file, *text, {*later});
    if (const int line = yaml::lineOfSecondDocument(*text))
        return mistakesError(file, *text,
                             {{line, Core::tr("The file must contain only one YAML document.")}});

    FileReader reader(directory);
    reader.read(std::get<yaml::YamlTree>(tree).root());
    if (!reader.faults.empty()) return mistakesError(file, *text, reader.faults);
    return std::move(reader.definition);
}

} // namespace zk::project
