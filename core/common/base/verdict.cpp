#include "base/verdict.h"

#include "base/assert.h"

#include <algorithm>
#include <utility>

namespace zk {
namespace {

bool isInconclusive(const Verdict::Omission& omission) {
    return omission.effect == Verdict::Omission::Effect::Inconclusive;
}

// Joins two sentences, either of which may be empty.
Sentence joinSentences(const Sentence& first, const Sentence& second) {
    if (!first) return second;
    if (!second) return first;
    return Core::tr("%1 %2", first, second);
}

} // namespace

void Verdict::setFound(Sentence statement) {
    ZK_ASSERT(!statement.empty());
    found_ = std::move(statement);
}

void Verdict::setExamined(Sentence complete, Sentence partial) {
    ZK_ASSERT(!complete.empty() && !partial.empty());
    complete_ = std::move(complete);
    partial_ = std::move(partial);
}

void Verdict::omit(Omission omission) {
    ZK_ASSERT(!omission.id.empty() && !omission.reason.empty());
    if (std::ranges::find(omissions_, omission) != omissions_.end()) return;

    const auto position =
        isInconclusive(omission) ? std::ranges::find_if_not(omissions_, isInconclusive) : omissions_.end();
    omissions_.insert(position, std::move(omission));
}

Verdict::Outcome Verdict::outcome() const {
    if (found_) return Outcome::Found;
    if (!complete_ || std::ranges::any_of(omissions_, isInconclusive)) return Outcome::CannotTell;
    return Outcome::NoneFound;
}

bool Verdict::isClean() const {
    return outcome() == Outcome::NoneFound && omissions_.empty();
}

bool Verdict::hasOmission(std::string_view id) const {
    return std::ranges::find(omissions_, id, &Omission::id) != omissions_.end();
}

Sentence Verdict::headline() const {
    if (found_) return found_;
    return omissions_.empty() ? complete_ : partial_;
}

Sentence Verdict::summary() const {
    Sentence text = headline();
    for (const Omission& omission : omissions_)
        text = joinSentences(text, omission.reason);
    return text ? text : Core::tr("Nothing was examined.");
}

Sentence Verdict::remedy() const {
    Sentence text;
    for (auto each = omissions_.begin(); each != omissions_.end(); ++each) {
        const bool isRepeated =
            std::ranges::find(omissions_.begin(), each, each->remedy, &Omission::remedy) != each;
        if (!isRepeated) text = joinSentences(text, each->remedy);
    }
    return text;
}

std::string_view name(Verdict::Outcome outcome) {
    switch (outcome) {
    case Verdict::Outcome::Found: return "found";
    case Verdict::Outcome::NoneFound: return "none-found";
    case Verdict::Outcome::CannotTell: break;
    }
    return "cannot-tell";
}

} // namespace zk
