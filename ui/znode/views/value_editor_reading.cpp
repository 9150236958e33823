// The commands of ValueEditor that choose how a value is read, and that search, format and check its text.
#include "ui/znode/views/value_editor.h"

#include "ui/bridge/text.h"
#include "ui/value/models/view_choices.h"
#include "ui/value/views/codec_rules_dialog.h"
#include "ui/value/views/find_bar.h"

#include <QActionGroup>
#include <QMenu>

namespace viv {

void ValueEditor::addReadingChoices(QMenu& menu, QAction& ruleCommand) {
    const Reading now = reading();

    const auto choices = [&](const QString& title, auto&& add) {
        auto* sub = menu.addMenu(title);
        auto* group = new QActionGroup(sub);
        add([this, sub, group](const QString& text, bool chosen, const Reading& reading,
                               const ReadingChoice& choice) {
            auto* action = sub->addAction(
                text, this, [this, reading, asText = choice.withCodec(zk::codecs::Layer::Format, nullptr)] {
                    read(reading, asText);
                });
            action->setCheckable(true);
            action->setChecked(chosen);
            group->addAction(action);
        });
    };

    choices(tr("&Syntax"), [&](auto&& choice) {
        for (const Syntax each :
             {Syntax::Plain, Syntax::Json, Syntax::Xml, Syntax::Yaml, Syntax::Properties}) {
            Reading other = now;
            other.face = Face::Text; // Choosing a syntax implies the text view.
            other.syntax = each;
            other.codecs.format = nullptr;
            choice(nameOf(each), each == now.syntax, other,
                   ReadingChoice{.syntax = each, .face = Face::Text});
        }
    });

    choices(tr("&Encoding"), [&](auto&& choice) {
        for (const std::string& each : encodings()) {
            Reading other = now;
            other.face = Face::Text;
            other.encoding = each;
            other.codecs.format = nullptr;
            choice(fromUtf8(each), each == now.encoding, other,
                   ReadingChoice{.encoding = each, .face = Face::Text});
        }
    });

    for (const zk::codecs::Layer layer : zk::codecs::kLayers)
        addCodecMenu(menu, layer);

    QAction* const base64 = menu.addAction(tr("Base&64"), this, &ValueEditor::readAsBase64);
    base64->setObjectName(QStringLiteral("base64"));
    base64->setCheckable(true);
    base64->setChecked(now.codecs.framing == zk::codecs::findCodec("base64"));

    menu.addAction(
            tr("Raw &bytes"), this,
            [this, raw = Reading{.codecs = {.messageType = now.codecs.messageType}, .face = Face::Hex}] {
                read(raw, {.codecs = {nullptr, nullptr, nullptr}, .face = Face::Hex});
            })
        ->setObjectName(QStringLiteral("rawBytes"));
    if (choices_ == nullptr || !edit_) return;

    menu.addSeparator();
    menu.addAction(&ruleCommand);
    const QString pattern = withoutKeys(fromUtf8(patternOf(edit_->path())));
    const bool remembered = choices_->choiceFor(edit_->path()).has_value();
    auto* what = menu.addAction(remembered ? tr("&Forget the settings for %1").arg(pattern)
                                           : tr("Your choice will be remembered for %1").arg(pattern),
                                this, [this] {
                                    if (edit_ && !refusesToExposeSecret()) edit_->detectReading();
                                });
    what->setEnabled(remembered);
}

void ValueEditor::addCodecMenu(QMenu& menu, zk::codecs::Layer layer) {
    QMenu* sub = menu.addMenu(CodecRulesDialog::labelOf(layer));
    auto* group = new QActionGroup(sub);

    const auto add = [&](const QString& text, const zk::codecs::Codec* codec) {
        Reading other = reading();
        other.codecs[layer] = codec;
        ReadingChoice chosen = ReadingChoice().withCodec(layer, codec);
        if (codec != nullptr && layer == zk::codecs::Layer::Format) {
            other = Reading{other.codecs};
            chosen.face = Face::Text;
        }

        QAction* action = sub->addAction(text, this, [this, other, chosen] {
            const bool needsMessageType =
                other.codecs.format != nullptr && other.codecs.format->needsMessageType;
            if (needsMessageType && !other.codecs.messageType)
                editCodecRules();
            else
                read(other, chosen);
        });

        action->setCheckable(true);
        action->setChecked(codec == reading().codecs[layer]);
        action->setEnabled(codec == nullptr || isSupported(*codec));
        group->addAction(action);
    };

    add(CodecRulesDialog::nameOf(nullptr), nullptr);
    for (const zk::codecs::Codec& codec : zk::codecs::allCodecs())
        if (codec.layer == layer) add(CodecRulesDialog::nameOf(&codec), &codec);
}

// The decoded bytes have their own encoding and syntax, which are detected.
void ValueEditor::readAsBase64(bool decodes) {
    if (!edit_) return;

    const zk::codecs::Chain codecs{reading().codecs.compression,
                                   decodes ? zk::codecs::findCodec("base64") : nullptr};
    Reading wanted = readingOf(decodeValue(document().raw().value_or(""), codecs).content, edit_->path());
    if (wanted.codecs.compression != nullptr || wanted.codecs.framing != nullptr)
        wanted = {.face = Face::Hex};
    wanted.codecs.compression = codecs.compression;
    wanted.codecs.framing = codecs.framing;
    read(wanted, ReadingChoice().withCodec(zk::codecs::Layer::Framing, codecs.framing));
}

void ValueEditor::editCodecRules() {
    if (choices_ == nullptr || !edit_) return;
    auto* dialog = new CodecRulesDialog(choices_->rules(), this);
    dialog->showRuleFor(edit_->path(), reading().codecs);
    // A view that was chosen while the value was still unreadable should not hide the rule's result.
    connect(dialog, &QDialog::accepted, this, [this] {
        if (edit_ && !modified() && choices_->choiceFor(edit_->path())) edit_->detectReading();
    });
    dialog->open();
}

void ValueEditor::find() {
    if (reading().face != Face::Text) showFace(int(Face::Text));
    if (large() && !whole_) showWhole();
    find_->open(FindBar::Mode::Find);
}

void ValueEditor::replace() {
    if (reading().face != Face::Text) showFace(int(Face::Text));
    if (large() && !whole_) showWhole();
    find_->open(FindBar::Mode::Replace);
}

void ValueEditor::closeFindBar() {
    if (find_->isHidden()) return;

    find_->hide();
    text_->highlight({});
}

void ValueEditor::showFace(int face) {
    Reading wanted = reading();
    wanted.face = static_cast<Face>(face);
    read(wanted, {.face = wanted.face});
}

void ValueEditor::layOut(Layout layout) {
    if (!edit_ || refusesToExposeSecret()) return;

    edit_->analyse(
        this,
        [document = edit_->sharedDocument(), syntax = reading().syntax, layout](const std::string& text) {
            auto laid = laidOut(text, syntax, layout);
            const std::size_t longest = laid ? longestLineOf(*laid) : 0;
            SecretRanges secrets = laid ? secretRangesOf(*document, *laid) : SecretRanges();
            return std::tuple(std::move(laid), longest, std::move(secrets));
        },
        [this](const auto& outcome) {
            const auto& [laid, longest, secrets] = outcome;
            if (!laid) return check();
            if (longest > CodeEditor::kLongestLine)
                return showMessage(
                    tr("The text was not reformatted, because the result would contain a line that is too "
                       "long to display (%1).")
                        .arg(sizeText(qint64(longest))));

            if (const auto shown = text_->conceal(*laid, revealed_ ? SecretRanges() : secrets))
                text_->replaceText(*shown);
        });
}

void ValueEditor::check() {
    if (!edit_) return;
    edit_->analyse(
        this, [as = reading()](const std::string& text) { return faultOf(text, as); },
        [this](const std::optional<Fault>& found) {
            const std::optional<Fault> fault = onScreen(found);
            const zk::codecs::Codec* format = reading().codecs.format;
            const QString name = format != nullptr ? fromCore(format->name) : nameOf(reading().syntax);
            showFault(fault, fault ? sentenceOf(*fault) : tr("No errors: this is valid %1.").arg(name));
        });
}

} // namespace viv
