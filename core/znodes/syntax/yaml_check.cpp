#include "syntax/yaml_check.h"

#include <yaml.h>

#include <set>

namespace zk::syntax {
namespace {

Fault faultAtMark(const yaml_mark_t& mark, Sentence what, bool stopsParser) {
    return {static_cast<int>(mark.line) + 1, static_cast<int>(mark.column) + 1, std::move(what), stopsParser};
}

std::string_view yamlString(const yaml_char_t* text) {
    return text != nullptr ? reinterpret_cast<const char*>(text) : "";
}

// Follows the events of a parser, and collects what a loader would reject or misread.
class YamlStructure {
  public:
    std::size_t depth() const { return open_.size(); }
    std::vector<Fault> takeFaults() { return std::move(faults_); }

    void read(const yaml_event_t& event) {
        switch (event.type) {
        case YAML_DOCUMENT_START_EVENT: return anchors_.clear();
        case YAML_SCALAR_EVENT: return readScalar(event);
        case YAML_ALIAS_EVENT: return readAlias(event);
        case YAML_MAPPING_START_EVENT: return openCollection(event, event.data.mapping_start.anchor);
        case YAML_SEQUENCE_START_EVENT: return openCollection(event, event.data.sequence_start.anchor);
        case YAML_MAPPING_END_EVENT:
        case YAML_SEQUENCE_END_EVENT: return open_.pop_back();
        default: return;
        }
    }

  private:
    struct Collection {
        bool isMapping;
        std::size_t nodes = 0;
        std::set<std::pair<std::string, bool>> keys = {}; // The flag is true for a number, as 1 is not "1".
    };

    // Counts a node of the innermost collection, and returns true if it is a key.
    bool countNode() { return !open_.empty() && open_.back().nodes++ % 2 == 0 && open_.back().isMapping; }

    void report(const yaml_event_t& event, Sentence what) {
        if (faults_.size() < kMaxFaults)
            faults_.push_back(faultAtMark(event.start_mark, std::move(what), false));
    }

    void openCollection(const yaml_event_t& event, const yaml_char_t* anchor) {
        if (countNode())
            report(event,
                   Core::tr("A mapping or a list is used as a key. Put a value such as {{name}} in quotes."));
        if (anchor != nullptr) anchors_.emplace(yamlString(anchor));
        open_.push_back({event.type == YAML_MAPPING_START_EVENT});
    }

    void readAlias(const yaml_event_t& event) {
        countNode();
        if (!anchors_.contains(yamlString(event.data.alias.anchor)))
            report(event, Core::tr("This alias has no anchor. Put a value that starts with * in quotes."));
    }

    void readScalar(const yaml_event_t& event) {
        const auto& scalar = event.data.scalar;
        const std::string_view text(reinterpret_cast<const char*>(scalar.value), scalar.length);
        const bool isPlain = scalar.style == YAML_PLAIN_SCALAR_STYLE;
        if (scalar.anchor != nullptr) anchors_.emplace(yamlString(scalar.anchor));

        const bool hasOnlyPrefix =
            text.empty() && (scalar.anchor != nullptr || yamlString(scalar.tag).starts_with('!'));
        if (isPlain && hasOnlyPrefix)
            report(
                event,
                Core::tr("This is read as an empty value. Put a value that starts with ! or & in quotes."));
        if (isPlain && open_.empty() && event.end_mark.line > event.start_mark.line && !text.empty())
            report(event,
                   Core::tr("All of these lines are read as one string. Put a space after each colon."));
        if (countNode()) readKey(event, text, isPlain);
    }

    void readKey(const yaml_event_t& event, std::string_view key, bool isPlain) {
        if (isPlain && key == "<<") return; // Loaders accept several merge keys.
        if (isPlain && (key.starts_with("\xC2\xA0") || key.starts_with("\xE3\x80\x80")))
            report(event,
                   Core::tr("A no-break or full-width space is not indentation. Use ordinary spaces."));

        const bool isNumber = isPlain && key.find_first_not_of("0123456789") == std::string_view::npos;
        if (!open_.back().keys.emplace(key, isNumber).second) report(event, duplicateKey(key));
    }

    std::vector<Collection> open_;
    std::set<std::string, std::less<>> anchors_;
    std::vector<Fault> faults_;
};

Fault faultOfParser(const yaml_parser_t& parser, std::string_view text) {
    const Sentence what =
        Core::tr("The parser reports: %1.", std::string(parser.problem ? parser.problem : "?"));
    if (parser.error == YAML_READER_ERROR) return faultAt(text, parser.problem_offset, what);

    // libyaml places the end of the input on a new line, which the text does not have.
    const Fault atEnd = faultAt(text, text.find_last_not_of("\r\n") + 1, what); // npos + 1 is 0.
    const Fault reported = faultAtMark(parser.problem_mark, what, true);
    return reported.line > atEnd.line && reported.column == 1 ? atEnd : reported;
}

} // namespace

std::vector<Fault> faultsOfYaml(std::string_view text) {
    if (text.empty()) return {};

    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) throw std::bad_alloc();
    const std::unique_ptr<yaml_parser_t, void (*)(yaml_parser_t*)> ownedParser(&parser, yaml_parser_delete);
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());

    YamlStructure structure;
    for (yaml_event_t event; yaml_parser_parse(&parser, &event) != 0;) {
        const std::unique_ptr<yaml_event_t, void (*)(yaml_event_t*)> ownedEvent(&event, yaml_event_delete);
        if (event.type == YAML_STREAM_END_EVENT) return structure.takeFaults();

        // The time that libyaml takes is quadratic in the depth of nested brackets.
        structure.read(event);
        if (structure.depth() > kDeepest)
            return {faultAtMark(event.start_mark, Core::tr("The value is nested too deeply."), true)};
    }
    return {faultOfParser(parser, text)};
}

} // namespace zk::syntax
