// YamlTree: a text in YAML as a tree of nodes that know their lines, by libyaml. YamlNode: one of them, as
// long as its tree lives; of a null one everything is empty.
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

namespace zk::lesson {

struct Fault {
    int line = 0; // from 1; 0: it is about the file as a whole
    Sentence what;
    bool operator==(const Fault&) const = default;
};

class YamlNode {
  public:
    YamlNode() = default;
    YamlNode(yaml_document_s& tree, yaml_node_s* node) : tree_(&tree), node_(node) {}

    bool isNull() const; // or nothing stands there
    bool isScalar() const;
    bool isMapping() const;
    int line() const; // from 1; 0 of a null one
    std::string scalar() const;
    std::optional<std::int64_t> number() const;
    // Of a list its items; anything else is a list of one.
    std::vector<YamlNode> items() const;
    std::vector<std::pair<YamlNode, YamlNode>> pairs() const;

  private:
    yaml_document_s* tree_ = nullptr;
    yaml_node_s* node_ = nullptr;
};

class YamlTree {
  public:
    // A fault where the text is no YAML.
    static std::variant<YamlTree, Fault> parse(std::string_view text);
    YamlNode root() const;

  private:
    explicit YamlTree(std::shared_ptr<yaml_document_s> document) : document_(std::move(document)) {}
    std::shared_ptr<yaml_document_s> document_;
};

} // namespace zk::lesson
