// The toolbar of the value editor: the view modes, the "Read as" menu and the "Format" menu.
#include "ui/znode/views/value_editor.h"

#include "ui/bridge/text.h"
#include "ui/common/views/command.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/style.h"
#include "ui/value/models/timestamp_text.h"
#include "ui/value/models/view_choices.h"
#include "ui/value/views/codec_rules_dialog.h"
#include "ui/value/views/find_bar.h"
#include "ui/value/views/hex_view.h"

#include <QActionGroup>
#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace viv {

// The frame marks the buttons as one choice, unlike the menus next to them.
QWidget* ValueEditor::makeViewModes() {
    auto* frame = new QFrame(bar_);
    frame->setObjectName(QStringLiteral("viewModes"));
    frame->setStyleSheet(
        QStringLiteral("#viewModes { border: 1px solid palette(mid); border-radius: 7px; }"));
    auto* row = makeInnerRow(frame, 0);

    const std::tuple<Face, QString, QString> faces[] = {
        {Face::Text, tr("Text"), tr("Show the value as text (Alt+1)")},
        {Face::Hex, tr("Hex"), tr("Show the value's bytes in hex (Alt+2)")},
        {Face::Image, tr("Image"), tr("Show the value as an image (Alt+3)")},
        {Face::Java, tr("Java"), tr("Show the Java objects in the value (Alt+4)")}};

    const CommandSet set{*this, MenuSection::EditValue, CommandContext::Visible, tr("Value")};
    for (const auto& [face, name, tip] : faces) {
        auto* button = new QToolButton(frame);
        button->setText(name);
        button->setToolTip(tip);
        button->setAccessibleName(name);
        button->setCheckable(true);
        set.addButton(*button, QStringLiteral("value.view%1").arg(int(face) + 1), name,
                      QStringLiteral("Alt+%1").arg(int(face) + 1));
        faces_->addButton(button, int(face));
        row->addWidget(button);
    }
    return frame;
}

void ValueEditor::makeBar() {
    const QString arrow = QStringLiteral(" \u25be");
    auto* row = new PageRow(PageRow::Last::AtRightEdge, bar_);
    row->setSpacing(4);
    row->addWidget(makeViewModes());

    reading_->setObjectName(QStringLiteral("reading"));
    reading_->setText(tr("Read as") + arrow);
    reading_->setToolTip(tr("Choose the syntax, encoding and codecs of the value (Alt+R)"));
    reading_->setAccessibleName(tr("Syntax, encoding and codecs"));
    reading_->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(reading_);
    reading_->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, &ValueEditor::fillReadingMenu);

    format_->setObjectName(QStringLiteral("format"));
    format_->setText(tr("Format") + arrow);
    format_->setToolTip(tr("Format the text or check its syntax (Alt+F)"));
    format_->setAccessibleName(tr("Format the text or check its syntax"));
    format_->setPopupMode(QToolButton::InstantPopup);

    auto* layouts = new QMenu(format_);
    const CommandSet set{*layouts, MenuSection::EditValue, CommandContext::Visible, tr("Value")};
    set.add("value.indent", tr("&Indent"), nullptr, {}, [this] { layOut(Layout::Indented); })
        ->setObjectName(QStringLiteral("indent"));
    set.add("value.compact", tr("&Compact"), nullptr, {}, [this] { layOut(Layout::Compact); })
        ->setObjectName(QStringLiteral("compact"));
    set.add("value.check", tr("C&heck for errors"), nullptr, {}, [this] { check(); })
        ->setObjectName(QStringLiteral("check"));

    set.add("value.fold", tr("&Fold or unfold this block"), nullptr, {}, [this] { text_->toggleFold(); })
        ->setObjectName(QStringLiteral("fold"));

    layouts->addSeparator();
    auto* asStored = set.add("value.asStored", tr("Show as &stored"), nullptr, {}, nullptr);
    asStored->setObjectName(QStringLiteral("asStored"));
    asStored->setCheckable(true);
    connect(asStored, &QAction::triggered, this, [this](bool on) {
        Reading wanted = reading();
        wanted.asStored = on;
        read(wanted, {.asStored = on});
    });

    format_->setMenu(layouts);
    row->addWidget(reading_);
    row->addWidget(format_);
    set.addButton(*reading_, "value.readAs", tr("Read as"), "Alt+R");
    set.addButton(*format_, "value.format", tr("Format"), "Alt+F");
    CommandSet{*this, set.section, set.context, set.group}.add(
        "value.codecRule", tr("Codec &rule for this path…"), nullptr, {}, [this] { editCodecRules(); });

    auto* actions = new QWidget(bar_);
    actions_ = makeInnerRow(actions, 4);
    row->addWidget(actions);
    connect(faces_, &QButtonGroup::idClicked, this, [this](int face) {
        if (face != int(reading().face)) showFace(face); // Decoding again would clear the undo history.
        focusValue();
    });
}

void ValueEditor::addToBar(QWidget* widget) {
    actions_->addWidget(widget);
}

void ValueEditor::fillReadingMenu() {
    QMenu* menu = reading_->menu();
    menu->clear();
    const Reading now = reading();

    const auto choices = [&](const QString& title, auto&& add) {
        auto* sub = menu->addMenu(title);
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
        addCodecMenu(*menu, layer);

    QAction* const base64 = menu->addAction(tr("Base&64"), this, &ValueEditor::readAsBase64);
    base64->setObjectName(QStringLiteral("base64"));
    base64->setCheckable(true);
    base64->setChecked(now.codecs.framing == zk::codecs::findCodec("base64"));

    menu->addAction(
            tr("Raw &bytes"), this,
            [this, raw = Reading{.codecs = {.messageType = now.codecs.messageType}, .face = Face::Hex}] {
                read(raw, {.codecs = {nullptr, nullptr, nullptr}, .face = Face::Hex});
            })
        ->setObjectName(QStringLiteral("rawBytes"));
    if (choices_ == nullptr || !edit_) return;

    menu->addSeparator();
    menu->addAction(findCommand(*this, "value.codecRule"));
    const QString pattern = withoutKeys(fromUtf8(patternOf(edit_->path())));
    const bool remembered = choices_->choiceFor(edit_->path()).has_value();
    auto* what = menu->addAction(remembered ? tr("&Forget the settings for %1").arg(pattern)
                                            : tr("Your choice will be remembered for %1").arg(pattern),
                                 edit_.data(), [this] { edit_->detectReading(); });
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

void ValueEditor::refresh() {
    const bool textFace = reading().face == Face::Text;
    format_->setEnabled(textFace &&
                        (reading().syntax != Syntax::Plain || reading().codecs.format != nullptr));

    for (QAction* action : format_->menu()->actions()) {
        const QString name = action->objectName();
        if (name == QLatin1String("asStored")) {
            action->setChecked(reading().asStored);
            action->setEnabled(reading().syntax == Syntax::Json);
        } else if (name == QLatin1String("check")) {
            action->setEnabled(true);
        } else if (name == QLatin1String("fold")) {
            action->setEnabled(reading().syntax != Syntax::Properties);
        } else {
            action->setEnabled(!document().isLaidOut() && hasLayout(reading().syntax) &&
                               !text_->isReadOnly());
        }
    }

    reveal_->setVisible(isMasked_);
    showWhole_->setVisible(textFace && large() && !whole_ && !unbroken());

    QString note = said_.isEmpty() ? lockedBecause() : said_;
    if (reading().face == Face::Hex && note.isEmpty()) note = hex_->place();
    if (reading().face == Face::Hex && said_.isEmpty() && document().isDecoded())
        for (const zk::codecs::Codec* codec : {reading().codecs.framing, reading().codecs.compression})
            if (codec != nullptr)
                note += QStringLiteral(" \u00b7 ") + tr("Decoded from %1").arg(fromCore(codec->name));
    const auto number = reading().face == Face::Hex ? integerTextOf(hex_->bytes()) : std::nullopt;
    hex_->setToolTip(number ? timestampText(*number, 0) : QString());
    if (number) note += QStringLiteral(" \u00b7 ") + tr("Big-endian integer: %1").arg(fromUtf8(*number));
    if (said_.isEmpty() && !document().notice().isEmpty())
        note = note.isEmpty() ? document().notice() : document().notice() + QLatin1Char('\n') + note;

    if (const bool problem = !said_.isEmpty() && saidIsProblem_;
        problem != note_->property("problem").toBool()) {
        note_->setProperty("quiet", !problem);
        markAsProblem(*note_, problem);
    }

    note_->setText(note);
    note_->setVisible(!note.isEmpty());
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

void ValueEditor::showFace(int face) {
    Reading wanted = reading();
    wanted.face = static_cast<Face>(face);
    read(wanted, {.face = wanted.face});
}

void ValueEditor::layOut(Layout layout) {
    if (!edit_) return;
    edit_->analyse(
        this,
        [syntax = reading().syntax, layout](const std::string& text) {
            auto laid = laidOut(text, syntax, layout);
            const std::size_t longest = laid ? longestLineOf(*laid) : 0;
            return std::pair(std::move(laid), longest);
        },
        [this](const auto& outcome) {
            const auto& [laid, longest] = outcome;
            if (!laid) return check();
            if (longest <= CodeEditor::kLongestLine) return text_->replaceText(*laid);

            said_ = tr("The text was not reformatted, because the result would contain a line that is too "
                       "long to display (%1).")
                        .arg(sizeText(qint64(longest)));
            saidIsProblem_ = true;
            refresh();
        });
}

void ValueEditor::check() {
    if (!edit_) return;
    edit_->analyse(
        this, [as = reading()](const std::string& text) { return faultOf(text, as); },
        [this](const std::optional<Fault>& fault) {
            const zk::codecs::Codec* format = reading().codecs.format;
            const QString name = format != nullptr ? fromCore(format->name) : nameOf(reading().syntax);
            showFault(fault, fault ? sentenceOf(*fault) : tr("No errors: this is valid %1.").arg(name));
        });
}

} // namespace viv
