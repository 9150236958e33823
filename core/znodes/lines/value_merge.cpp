#include "lines/value_merge.h"

#include "syntax/json_text.h"

#include <algorithm>

namespace zk::lines {

using formats::JsonSide;

ValueMerge::ValueMerge(std::string base, std::string mine, std::string theirs)
    : base_(std::move(base)), mine_(std::move(mine)), theirs_(std::move(theirs)),
      json_(formats::mergeJson(base_, mine_, theirs_)) {
    if (json_)
        choices_.assign(json_->collisions.size(), JsonSide::Mine);
    else
        lines_.emplace(base_, mine_, theirs_);
}

void ValueMerge::choose(std::size_t conflict, Side side) {
    if (lines_) return lines_->choose(conflict, side);

    if (side == Side::Base)
        choices_[conflict] = JsonSide::Base;
    else if (side == Side::Theirs)
        choices_[conflict] = JsonSide::Theirs;
    else
        choices_[conflict] = JsonSide::Mine;
    json_ = formats::mergeJson(base_, mine_, theirs_, choices_);
}

std::string ValueMerge::displayed(const std::string& text) const {
    return json_ ? walkJson(text, syntax::Layout::Indented).out : text;
}

std::vector<int> ValueMerge::linesChangedBy(const std::vector<JsonSide>& choices) const {
    const std::string now = displayed(json_.value().text);
    const std::string other = displayed(formats::mergeJson(base_, mine_, theirs_, choices).value().text);
    std::vector<int> lines;
    for (const Change& change : changesBetween(linesOf(other), linesOf(now)))
        for (std::size_t line = change.bFrom; line < std::max(change.bTo, change.bFrom + 1); ++line)
            lines.push_back(int(line));
    return lines;
}

static JsonSide oppositeSide(JsonSide side) {
    return side == JsonSide::Mine ? JsonSide::Theirs : JsonSide::Mine;
}

std::vector<int> ValueMerge::conflictLines() const {
    if (conflicts() == 0) return {};
    if (lines_) return lines_->conflictLines();

    std::vector<JsonSide> opposite = choices_;
    std::ranges::transform(opposite, opposite.begin(), oppositeSide);
    return linesChangedBy(opposite);
}

int ValueMerge::lineOf(std::size_t conflict) const {
    if (lines_) return lines_->lineOf(conflict);
    std::vector<JsonSide> choices = choices_;
    choices[conflict] = oppositeSide(choices[conflict]);
    const std::vector<int> lines = linesChangedBy(choices);
    return lines.empty() ? 0 : lines.front();
}

} // namespace zk::lines
