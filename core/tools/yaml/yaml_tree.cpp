#include "yaml/yaml_tree.h"

#include "base/parse.h"
#include "yaml/yaml_errors.h"

#include <yaml.h>

#include <algorithm>

namespace zk::yaml {

namespace {

// The time that libyaml takes is quadratic in the depth of nested brackets.
constexpr std::ptrdiff_t kMostBrackets = 10'000;

// Returns true if the document uses an alias ("*name"), that is, if a node is referenced more than once.
// Nested aliases let a small file expand until memory is exhausted.
bool repeatsParts(const yaml_document_t& document) {
    std::ptrdiff_t places = 0;
    for (const yaml_node_t* node = document.nodes.start; node != document.nodes.top; ++node) {
        if (node->type == YAML_SEQUENCE_NODE)
            places += node->data.sequence.items.top - node->data.sequence.items.start;
        if (node->type == YAML_MAPPING_NODE)
            places += 2 * (node->data.mapping.pairs.top - node->data.mapping.pairs.start);
    }
    // Without aliases, every node except the root is referenced exactly once.
    return places > 0 && places >= document.nodes.top - document.nodes.start;
}

// Returns the line of the first alias, counted from 1.
int lineOfFirstAlias(std::string_view text) {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return 0;
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
    int line = 0;
    yaml_token_t token;
    for (bool ended = false; !ended && line == 0 && yaml_parser_scan(&parser, &token) != 0;) {
        if (token.type == YAML_ALIAS_TOKEN) line = static_cast<int>(token.start_mark.line) + 1;
        ended = token.type == YAML_STREAM_END_TOKEN;
        yaml_token_delete(&token);
    }
    yaml_parser_delete(&parser);
    return line;
}

} // namespace

bool YamlNode::isNull() const {
    return node_ == nullptr || (isScalar() && node_->data.scalar.length == 0);
}

bool YamlNode::isScalar() const {
    return node_ != nullptr && node_->type == YAML_SCALAR_NODE;
}

bool YamlNode::isMapping() const {
    return node_ != nullptr && node_->type == YAML_MAPPING_NODE;
}

bool YamlNode::isList() const {
    return node_ != nullptr && node_->type == YAML_SEQUENCE_NODE;
}

bool YamlNode::isFlow() const {
    return (isMapping() && node_->data.mapping.style == YAML_FLOW_MAPPING_STYLE) ||
           (isList() && node_->data.sequence.style == YAML_FLOW_SEQUENCE_STYLE);
}

bool YamlNode::isPlain() const {
    return isScalar() && node_->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
}

bool YamlNode::spansLines() const {
    return node_ != nullptr && node_->end_mark.line > node_->start_mark.line;
}

int YamlNode::line() const {
    return node_ == nullptr ? 0 : static_cast<int>(node_->start_mark.line) + 1;
}

std::string YamlNode::scalar() const {
    if (!isScalar()) return {};
    return {reinterpret_cast<const char*>(node_->data.scalar.value), node_->data.scalar.length};
}

std::optional<std::int64_t> YamlNode::number() const {
    return parseInteger(scalar());
}

std::vector<YamlNode> YamlNode::items() const {
    if (isNull()) return {};
    if (node_->type != YAML_SEQUENCE_NODE) return {*this};
    std::vector<YamlNode> all;
    for (const auto* item = node_->data.sequence.items.start; item != node_->data.sequence.items.top; ++item)
        all.emplace_back(*tree_, yaml_document_get_node(tree_, *item));
    return all;
}

std::vector<std::pair<YamlNode, YamlNode>> YamlNode::pairs() const {
    std::vector<std::pair<YamlNode, YamlNode>> all;
    if (!isMapping()) return all;
    for (const auto* pair = node_->data.mapping.pairs.start; pair != node_->data.mapping.pairs.top; ++pair)
        all.emplace_back(YamlNode(*tree_, yaml_document_get_node(tree_, pair->key)),
                         YamlNode(*tree_, yaml_document_get_node(tree_, pair->value)));
    return all;
}

std::variant<YamlTree, Fault> YamlTree::parse(std::string_view text) {
    if (std::ranges::count_if(text, [](char each) { return each == '[' || each == '{'; }) > kMostBrackets)
        return Fault{0, Core::tr("The file contains too many brackets. The limit is %1.", kMostBrackets)};

    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0)
        return Fault{0, Core::tr("There is not enough memory to read the file.")};
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());

    yaml_document_t document;
    const bool good = yaml_parser_load(&parser, &document) != 0;
    yaml_parser_delete(&parser);
    if (!good)
        return findSyntaxError(text).value_or(
            Fault{0, Core::tr("There is not enough memory to read the file.")});

    YamlTree tree(std::shared_ptr<yaml_document_t>(new yaml_document_t(document), [](yaml_document_t* each) {
        yaml_document_delete(each);
        delete each;
    }));
    if (repeatsParts(*tree.document_))
        return Fault{lineOfFirstAlias(text),
                     Core::tr("YAML anchors and aliases are not supported. Write out the repeated content.")};
    return tree;
}

YamlNode YamlTree::root() const {
    return {*document_, yaml_document_get_root_node(document_.get())};
}

std::vector<Fault> YamlTree::findTruncatedTexts(std::string_view text) const {
    std::vector<std::size_t> offsets; // libyaml counts characters, not bytes.
    for (std::size_t at = 0; at < text.size(); ++at)
        if ((text[at] & 0xC0) != 0x80) offsets.push_back(at);

    std::vector<Fault> warnings;
    for (yaml_node_t* each = document_->nodes.start; each != document_->nodes.top; ++each) {
        const YamlNode node(*document_, each);
        if (!node.isPlain() || node.number() || each->end_mark.index >= offsets.size()) continue;
        std::string_view rest = text.substr(offsets[each->end_mark.index]);
        if (!rest.starts_with(" #")) continue;
        const std::string_view comment = trimmed(takeLine(rest));
        if (comment.size() == 1 || comment[1] == ' ') continue;

        warnings.push_back({static_cast<int>(each->end_mark.line) + 1,
                            Core::tr("“%1” is ignored, because “#” starts a comment. To keep it, put the "
                                     "whole value in quotation marks. For a comment, add a space after “#”.",
                                     comment)});
    }
    return warnings;
}

} // namespace zk::yaml
