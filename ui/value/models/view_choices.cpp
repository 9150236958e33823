#include "ui/value/models/view_choices.h"

#include "ui/bridge/text.h"
#include "ui/common/models/shared_file.h"

#include <algorithm>

namespace viv {
namespace {
const QString kKey = QStringLiteral("views");

template <class Enum>
Enum enumFrom(const QVariant& value, Enum last) {
    const int number = value.toInt();
    return number >= 0 && number <= int(last) ? static_cast<Enum>(number) : Enum();
}

// Older versions read and write only the key "packing", which is an index into this list.
constexpr std::array<std::string_view, 5> kNumberedCompressions{"", "gzip", "zlib", "snappy",
                                                                "snappy-stream"};

zk::codecs::Chain readChosenCodecs(const QSettings& settings) {
    zk::codecs::Chain chain;
    const std::size_t number = settings.value(QStringLiteral("packing")).toUInt();
    if (number < kNumberedCompressions.size())
        chain.compression = zk::codecs::findCodec(kNumberedCompressions[number]);
    for (const zk::codecs::Layer layer : zk::codecs::kLayers)
        if (const auto* codec =
                zk::codecs::findCodec(settings.value(keyOfLayer(layer)).toString().toStdString());
            codec != nullptr && codec->layer == layer)
            chain[layer] = codec;
    return chain;
}

void writeChosenCodecs(QSettings& settings, const zk::codecs::Chain& chain) {
    for (const zk::codecs::Layer layer : zk::codecs::kLayers)
        if (chain[layer] != nullptr) settings.setValue(keyOfLayer(layer), fromUtf8(chain[layer]->id));
    for (std::size_t number = 0; number < kNumberedCompressions.size(); ++number)
        if (chain.compression == zk::codecs::findCodec(kNumberedCompressions[number]))
            settings.setValue(QStringLiteral("packing"), int(number));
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
        choice.reading.codecs = readChosenCodecs(settings);
        choice.reading.face = enumFrom(settings.value(QStringLiteral("face")), Face::Java);
        choice.reading.syntax = enumFrom(settings.value(QStringLiteral("syntax")), Syntax::Properties);
        choice.reading.asStored = settings.value(QStringLiteral("asStored")).toBool();
        choice.reading.encoding = settings.value(QStringLiteral("encoding")).toString().toStdString();
        const auto& known = encodings();
        if (std::find(known.begin(), known.end(), choice.reading.encoding) == known.end())
            choice.reading.encoding = kUtf8;
        if (!choice.pattern.empty()) all.push_back(std::move(choice));
    }
    settings.endArray();
    return all;
}

std::optional<Reading> ViewChoices::choiceFor(std::string_view path) const {
    const std::string pattern = patternOf(path);
    for (const Choice& each : all_)
        if (each.pattern == pattern) return each.reading;
    return {};
}

ValueDecoder ViewChoices::decoder() const {
    return [all = all_, loaded = rules_.loaded()](const zk::Buffer& bytes, std::string_view path) {
        const auto chosen = std::ranges::find(all, patternOf(path), &Choice::pattern);
        return documentOf(bytes, path, chosen != all.end() ? std::optional(chosen->reading) : std::nullopt,
                          matchingRule(loaded, path).get());
    };
}

void ViewChoices::remember(std::string_view path, const Reading& reading) {
    change(patternOf(path), &reading);
}

void ViewChoices::forget(std::string_view path) {
    change(patternOf(path), nullptr);
}

void ViewChoices::change(const std::string& pattern, const Reading* to) {
    changeShared(settings_, [&] {
        all_ = readAll(settings_);
        std::erase_if(all_, [&](const Choice& each) { return each.pattern == pattern; });
        if (to != nullptr) all_.insert(all_.begin(), {pattern, *to});
        if (all_.size() > std::size_t(kChoicesKept)) all_.resize(std::size_t(kChoicesKept));
        settings_.remove(kKey);
        settings_.beginWriteArray(kKey, int(all_.size()));
        for (std::size_t i = 0; i < all_.size(); ++i) {
            settings_.setArrayIndex(int(i));
            settings_.setValue(QStringLiteral("pattern"), fromUtf8(all_[i].pattern));
            writeChosenCodecs(settings_, all_[i].reading.codecs);
            settings_.setValue(QStringLiteral("face"), int(all_[i].reading.face));
            settings_.setValue(QStringLiteral("syntax"), int(all_[i].reading.syntax));
            if (all_[i].reading.asStored) settings_.setValue(QStringLiteral("asStored"), true);
            settings_.setValue(QStringLiteral("encoding"), fromUtf8(all_[i].reading.encoding));
        }
        settings_.endArray();
    });
}

} // namespace viv
