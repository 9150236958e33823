// ValueMerge: the three-way merge of a value. JSON is merged by key, and any other text by line. The class
// has no shared state, so an object may be created and used on any thread.
#pragma once

#include "formats/json_merge.h"
#include "lines/line_merge.h"

namespace zk::lines {

class ValueMerge {
  public:
    // Merges `mine` and `theirs`, which were both derived from `base`. Each conflict is resolved in favour of
    // `mine` until choose() is called for it.
    ValueMerge(std::string base, std::string mine, std::string theirs);

    // Returns true if the texts are JSON and were merged by key.
    bool isByKey() const { return json_.has_value(); }
    // Returns the number of keys, or groups of lines, that both sides changed differently.
    std::size_t conflicts() const { return json_ ? json_->collisions.size() : lines_.value().conflicts(); }
    // Returns the key of a conflict, as "db.pool". Requires isByKey().
    const std::string& keyOf(std::size_t conflict) const { return json_.value().collisions[conflict]; }
    // Resolves a conflict. Side::MineThenTheirs is not available for keys.
    void choose(std::size_t conflict, Side side);
    // Returns the merged text as it is to be saved.
    std::string text() const { return json_ ? json_->text : lines_.value().text(); }

    // Returns a text as it is displayed: JSON is indented, so that every key has its own line.
    std::string displayed(const std::string& text) const;
    // Returns the lines of displayed(text()) that belong to a conflict, counted from 0.
    std::vector<int> conflictLines() const;
    // Returns the line of displayed(text()) on which a conflict starts, counted from 0.
    int lineOf(std::size_t conflict) const;

  private:
    std::vector<int> linesChangedBy(const std::vector<formats::JsonSide>& choices) const;

    std::string base_, mine_, theirs_;
    std::optional<formats::JsonMerge> json_;
    std::vector<formats::JsonSide> choices_;
    std::optional<LineMerge> lines_; // Exactly one of json_ and lines_ is set.
};

} // namespace zk::lines
