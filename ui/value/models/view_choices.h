// ViewChoices: how somebody chose to look at values, by path pattern, from one start to the next.
//
// A pattern is a path whose runs of digits are each a star: what is chosen for /brokers/ids/3 holds for
// /brokers/ids/*, and for one lock in a line for all of them. The newest kChoicesKept are kept.
#pragma once

#include "ui/value/models/codec_rules.h"
#include "ui/value/models/value_display.h"

#include <QSettings>

#include <optional>

namespace viv {

std::string patternOf(std::string_view path);

class ViewChoices {
  public:
    static constexpr int kChoicesKept = 200;

    explicit ViewChoices(QSettings& settings);

    std::optional<ReadingChoice> choiceFor(std::string_view path) const;
    // Adds the properties in `chosen` to those that are stored for the path's pattern.
    void remember(std::string_view path, const ReadingChoice& chosen);
    void forget(std::string_view path);
    int count() const { return int(all_.size()); }
    // Returns the codec rules, which override the remembered codecs.
    CodecRules& rules() { return rules_; }
    // Returns a decoder with a copy of the choices and rules, for use on any thread.
    ValueDecoder decoder() const;

  private:
    struct Choice {
        std::string pattern;
        ReadingChoice chosen;
    };
    static std::vector<Choice> readAll(QSettings& settings);
    // Of this pattern, in what stands in the file now; null: it is forgotten.
    void change(const std::string& pattern, const ReadingChoice* added);

    QSettings& settings_;
    std::vector<Choice> all_; // the newest first
    CodecRules rules_;
};

} // namespace viv
