// A Verdict is the result of a tool that looks for something: a fault, a difference or a match.
//
// A clean result needs proof. A new Verdict is therefore CannotTell, and the tool records what it found, what
// it examined, and each limit, skip or missing input at the place where it occurs. The order of these calls
// does not matter. Show a reassuring sentence only by passing it to setExamined(), which withholds it if
// anything was omitted.
//
//     verdict.setExamined(Core::tr("No znode matches."), Core::tr("No match in %1 {znode|znodes}.", count));
//     verdict.omit({"protected", Core::tr("%1 was not searched.", path), Core::tr("Authenticate.")});
//     verdict.summary(); // "No match in 180 znodes. /app was not searched."
//
// A Verdict is a value, and may be copied to any thread. base/verdict_json.h converts it to JSON.
#pragma once

#include "base/sentence.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk {

class Verdict {
  public:
    enum class Outcome {
        Found,      // The tool found a problem, a difference or a match. Omitted parts may contain more.
        NoneFound,  // The tool found none, and examined enough to answer the user's question.
        CannotTell, // The tool found none, but the answer may be in a part that it did not examine.
    };

    // A part that was not examined. Merge similar parts into one omission, because summary() lists them all.
    struct Omission {
        enum class Effect {
            Inconclusive, // Without this part, the outcome cannot be NoneFound.
            NarrowsScope, // The part is often unavailable in a healthy system, and the rest is still useful.
        };

        // The stable name of the cause in JSON output, such as "no-logs". Views use it to offer an action.
        std::string id;
        Sentence reason;      // States what was not examined, and why, in one short sentence.
        Sentence remedy = {}; // States how to examine it, in whole sentences. It is empty if there is no way.
        Effect effect = Effect::Inconclusive;

        bool operator==(const Omission&) const = default;
    };

    // Records that the tool found something. `statement` is a whole sentence, and replaces an earlier one.
    void setFound(Sentence statement);
    // Records that the tool examined something, and gives the two ways to report that it found nothing.
    // `complete` is used only if there is no omission. `partial` must claim no more than was examined, as in
    // "The logs agree." Do not call this function if the tool examined nothing.
    void setExamined(Sentence complete, Sentence partial);
    // Records a part that was not examined. An omission that equals an earlier one is ignored.
    void omit(Omission omission);

    Outcome outcome() const;
    // Returns true if the outcome is NoneFound and nothing was omitted.
    bool isClean() const;
    // Returns the omissions. The inconclusive ones come first, and otherwise the order is that of omit().
    const std::vector<Omission>& omissions() const { return omissions_; }
    // Returns true if an omission has this ID.
    bool hasOmission(std::string_view id) const;

    // Returns the statement that fits the outcome. It is empty if nothing was found or examined. A view that
    // uses it instead of summary() must also show the omissions.
    Sentence headline() const;
    // Returns the headline, followed by the reason for each omission. The result is never empty.
    Sentence summary() const;
    // Returns the distinct remedies of the omissions, in their order. The result may be empty.
    Sentence remedy() const;

    bool operator==(const Verdict&) const = default;

  private:
    Sentence found_, complete_, partial_;
    std::vector<Omission> omissions_;
};

// Returns the name that JSON output uses: "found", "none-found" or "cannot-tell".
std::string_view name(Verdict::Outcome outcome);

} // namespace zk
