#include "ui/value/models/view_choices.h"

#include "ui/bridge/text.h"
#include "ui/common/models/shared_file.h"

#include <algorithm>

namespace viv {
namespace {
// Version 2 of the list has a key only for each property that the user chose.
const QString kKey = QStringLiteral("views2");

ReadingChoice readChoice(const QSettings& settings) {
    ReadingChoice chosen;
    for (const zk::codecs::Layer layer : zk::codecs::kLayers) {
        const QString id = settings.value(keyOfLayer(layer)).toString();
        const auto* codec = zk::codecs::findCodec(id.toStdString());
        if (id == u"none" || (codec != nullptr && codec->layer == layer))
            chosen.codecs[std::size_t(layer)] = codec;
    }

    const std::string encoding = settings.value(QStringLiteral("encoding")).toString().toStdString();
    if (std::ranges::find(encodings(), encoding) != encodings().end()) chosen.encoding = encoding;

    const int syntax = settings.value(QStringLiteral("syntax"), -1).toInt();
    if (syntax >= 0 && syntax <= int(Syntax::Properties)) chosen.syntax = static_cast<Syntax>(syntax);

    const int face = settings.value(QStringLiteral("face"), -1).toInt();
    if (face >= 0 && face <= int(Face::Java)) chosen.face = static_cast<Face>(face);

    if (settings.value(QStringLiteral("asStored")).toBool()) chosen.asStored = true;
    return chosen;
}

void writeChoice(QSettings& settings, const ReadingChoice& chosen) {
    for (const zk::codecs::Layer layer : zk::codecs::kLayers)
        if (const auto& codec = chosen.codecs[std::size_t(layer)])
            settings.setValue(keyOfLayer(layer),
                              *codec != nullptr ? fromUtf8((*codec)->id) : QStringLiteral("none"));
    if (chosen.encoding) settings.setValue(QStringLiteral("encoding"), fromUtf8(*chosen.encoding));
    if (chosen.syntax) settings.setValue(QStringLiteral("syntax"), int(*chosen.syntax));
    if (chosen.face) settings.setValue(QStringLiteral("face"), int(*chosen.face));
    if (chosen.asStored) settings.setValue(QStringLiteral("asStored"), *chosen.asStored);
}

ReadingChoice merged(ReadingChoice chosen, const ReadingChoice& added) {
    for (std::size_t layer = 0; layer < chosen.codecs.size(); ++layer)
        if (added.codecs[layer]) chosen.codecs[layer] = added.codecs[layer];
    if (added.encoding) chosen.encoding = added.encoding;
    if (added.syntax) chosen.syntax = added.syntax;
    if (added.face) chosen.face = added.face;
    if (added.asStored) chosen.asStored = added.asStored;
    return chosen;
}
} // namespace

std::string patternOf(std::string_view path) {
    std::string pattern;
    bool digits = false;
    for (const char c : path) {
        const bool digit = c >= '0' && c <= '9';
        if (!digit)
            pattern += c;
        else if (!digits)
            pattern += '*';
        digits = digit;
    }
    return pattern;
}

ViewChoices::ViewChoices(QSettings& settings)
    : settings_(settings), all_(readAll(settings)), rules_(settings) {}

std::vector<ViewChoices::Choice> ViewChoices::readAll(QSettings& settings) {
    std::vector<Choice> all;
    const int count = std::min(settings.beginReadArray(kKey), kChoicesKept);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        Choice choice;
        choice.pattern = settings.value(QStringLiteral("pattern")).toString().toStdString();
        choice.chosen = readChoice(settings);
        if (!choice.pattern.empty() && choice.chosen != ReadingChoice()) all.push_back(std::move(choice));
    }
    settings.endArray();
    return all;
}

std::optional<ReadingChoice> ViewChoices::choiceFor(std::string_view path) const {
    const std::string pattern = patternOf(path);
    for (const Choice& each : all_)
        if (each.pattern == pattern) return each.chosen;
    return {};
}

ValueDecoder ViewChoices::decoder() const {
    return [all = all_, loaded = rules_.loaded()](const zk::Buffer& bytes, std::string_view path) {
        const auto found = std::ranges::find(all, patternOf(path), &Choice::pattern);
        return documentOf(bytes, path, found != all.end() ? found->chosen : ReadingChoice(),
                          matchingRule(loaded, path).get());
    };
}

void ViewChoices::remember(std::string_view path, const ReadingChoice& chosen) {
    if (chosen != ReadingChoice()) change(patternOf(path), &chosen);
}

void ViewChoices::forget(std::string_view path) {
    change(patternOf(path), nullptr);
}

void ViewChoices::change(const std::string& pattern, const ReadingChoice* added) {
    changeShared(settings_, [&] {
        all_ = readAll(settings_);
        const auto found = std::ranges::find(all_, pattern, &Choice::pattern);
        const ReadingChoice before = found != all_.end() ? found->chosen : ReadingChoice();
        std::erase_if(all_, [&](const Choice& each) { return each.pattern == pattern; });
        if (added != nullptr) all_.insert(all_.begin(), {pattern, merged(before, *added)});
        if (all_.size() > std::size_t(kChoicesKept)) all_.resize(std::size_t(kChoicesKept));
        settings_.remove(kKey);
        settings_.beginWriteArray(kKey, int(all_.size()));
        for (std::size_t i = 0; i < all_.size(); ++i) {
            settings_.setArrayIndex(int(i));
            settings_.setValue(QStringLiteral("pattern"), fromUtf8(all_[i].pattern));
            writeChoice(settings_, all_[i].chosen);
        }
        settings_.endArray();
    });
}

} // namespace viv
