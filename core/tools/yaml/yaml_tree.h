// YamlTree parses YAML with libyaml into a tree of nodes that have line numbers. A YamlNode is valid for as
// long as its tree exists. The accessors of a null node return empty values.
#pragma once

#include "base/result.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

struct yaml_document_s; // NOLINT(readability-identifier-naming): declared by libyaml
struct yaml_node_s;     // NOLINT(readability-identifier-naming): declared by libyaml

namespace zk::yaml {

struct Fault {
    int line = 0; // Lines count from 1. The line is 0 if the fault concerns the whole file.
    Sentence what;
    bool operator==(const Fault&) const = default;
};

class YamlNode {
  public:
    YamlNode() = default;
    YamlNode(yaml_document_s& tree, yaml_node_s* node) : tree_(&tree), node_(node) {}

    bool isNull() const; // An empty scalar also counts as null.
    bool isScalar() const;
    bool isMapping() const;
    bool isList() const;
    bool isFlow() const;  // Returns true for a mapping in braces or a list in brackets.
    bool isPlain() const; // Returns true for an unquoted scalar that is not a block of text.
    int line() const;     // Returns the line, counted from 1, or 0 if there is no node.
    bool spansLines() const;
    std::string scalar() const;
    std::optional<std::int64_t> number() const;
    // Returns the items of a list. Any other non-null node is treated as a list of one item.
    std::vector<YamlNode> items() const;
    std::vector<std::pair<YamlNode, YamlNode>> pairs() const;

  private:
    yaml_document_s* tree_ = nullptr;
    yaml_node_s* node_ = nullptr;
};

class YamlTree {
  public:
    // Returns a Fault if the text is not valid YAML.
    static std::variant<YamlTree, Fault> parse(std::string_view text);
    YamlNode root() const;
    // Returns a warning for each unquoted text that a comment seems to cut short, as in "Server #3 starts".
    // `text` is the text that was parsed.
    std::vector<Fault> findTruncatedTexts(std::string_view text) const;

  private:
    explicit YamlTree(std::shared_ptr<yaml_document_s> document) : document_(std::move(document)) {}
    std::shared_ptr<yaml_document_s> document_;
};

} // namespace zk::yaml
