#include "ui/znode/views/value_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/znode/views/value_editor.h"

#include <QButtonGroup>
#include <QFrame>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

namespace viv {

static QString viewCommandId(int face) {
    return QStringLiteral("value.view%1").arg(face + 1);
}

ValueBar::ValueBar(ValueEditor& editor, QWidget* parent)
    : QWidget(parent), views_(new QButtonGroup(this)), viewSwitch_(makeViewSwitch()),
      reading_(new QToolButton(this)), secrets_(new QToolButton(this)),
      format_(new QMenu(tr("For&mat"), this)) {
    reading_->setObjectName(QStringLiteral("reading"));
    reading_->setToolTip(tr("Read as: choose the view, syntax, encoding and codecs (Alt+R)"));
    reading_->setAccessibleName(tr("Syntax, encoding and codecs"));
    reading_->setPopupMode(QToolButton::InstantPopup);
    reading_->setMenu(new QMenu(reading_));
    connect(reading_->menu(), &QMenu::aboutToShow, this, &ValueBar::fillMenu);

    secrets_->setObjectName(QStringLiteral("revealSecrets"));
    secrets_->setIcon(icon(QStringLiteral("observer")));
    secrets_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(secrets_, &QToolButton::clicked, this, [this] {
        if (editor_->showsSecrets())
            editor_->hideSecrets();
        else
            editor_->revealSecrets();
        editor_->focusValue();
    });

    makeFormatMenu();
    const CommandSet set{*this, MenuSection::EditValue, CommandContext::Visible, tr("Value")};
    set.addButton(*reading_, "value.readAs", tr("Read as"), "Alt+R");
    set.add(
        "value.format", tr("Format"), nullptr, "Alt+F",
        [this] { format_->popup(reading_->mapToGlobal(reading_->rect().bottomLeft())); },
        [this] { return format_->menuAction()->isEnabled(); });
    set.add("value.codecRule", tr("Codec &rule for this path…"), nullptr, {},
            [this] { editor_->editCodecRules(); });
    CommandSet{*this, MenuSection::None, set.context, set.group}.addButton(*secrets_, "value.secrets",
                                                                           tr("Reveal or hide the secrets"));

    auto* row = makeInnerRow(this, 4);
    row->addWidget(viewSwitch_);
    row->addWidget(reading_);
    row->addWidget(secrets_);
    setEditor(editor);
}

// The frame marks the buttons as one choice, unlike the menu next to them.
QWidget* ValueBar::makeViewSwitch() {
    auto* frame = new QFrame(this);
    frame->setObjectName(QStringLiteral("viewModes"));
    frame->setStyleSheet(
        QStringLiteral("#viewModes { border: 1px solid palette(mid); border-radius: 7px; }"));
    frame->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* row = makeInnerRow(frame, 0);

    for (const auto& [face, name] : {std::pair(Face::Text, tr("Text")),
                                     {Face::Hex, tr("Hex")},
                                     {Face::Image, tr("Image")},
                                     {Face::Java, tr("Java")}}) {
        auto* button = new QToolButton(frame);
        button->setText(name);
        button->setAccessibleName(name);
        button->setCheckable(true);
        views_->addButton(button, int(face));
        row->addWidget(button);
    }
    connect(views_, &QButtonGroup::idClicked, this, &ValueBar::showView);
    return frame;
}

void ValueBar::addViewCommands(QWidget& owner) {
    for (QAbstractButton* button : views_->buttons()) {
        const int face = views_->id(button);
        addCommand(owner, {.id = viewCommandId(face),
                           .text = button->text(),
                           .keys = QStringLiteral("Alt+%1").arg(face + 1),
                           .section = MenuSection::EditValue,
                           .group = tr("Value"),
                           .context = CommandContext::Visible,
                           .enabled = [button] { return !button->isHidden(); },
                           .run = [this, face] { showView(face); }});
    }
}

void ValueBar::makeFormatMenu() {
    format_->setObjectName(QStringLiteral("format"));
    CommandSet set{*format_, MenuSection::EditValue, CommandContext::Visible, tr("Value")};
    const auto add = [&set](const char* name, const QString& text, std::function<void()> run) {
        QAction* const action = set.add(std::string("value.") + name, text, nullptr, {}, std::move(run));
        action->setObjectName(QLatin1String(name));
        return action;
    };

    add("indent", tr("&Indent"), [this] { editor_->layOut(Layout::Indented); });
    add("compact", tr("&Compact"), [this] { editor_->layOut(Layout::Compact); });
    add("check", tr("C&heck for errors"), [this] { editor_->check(); });
    add("fold", tr("&Fold or unfold this block"), [this] { editor_->edit().toggleFold(); });
    set.section = MenuSection::None; // The menu bar has no room for it.
    add("foldAll", tr("Fold or unfold &all blocks"), [this] { editor_->edit().toggleAllFolds(); });

    format_->addSeparator();
    set.section = MenuSection::EditValue;
    add("asStored", tr("Show as &stored"), [this] {
        Reading wanted = editor_->reading();
        wanted.asStored = !wanted.asStored;
        editor_->read(wanted, {.asStored = wanted.asStored});
    })->setCheckable(true);
}

void ValueBar::fillMenu() {
    QMenu& menu = *reading_->menu();
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));

    for (QAbstractButton* button : views_->buttons()) {
        if (button->isHidden()) continue;

        const int face = views_->id(button);
        const CommandAction* const command = findCommand(*editor_, viewCommandId(face));
        const QString hint = command != nullptr ? u'\t' + command->shortcutHint() : QString();
        QAction* const action = menu.addAction(button->text() + hint, this, [this, face] { showView(face); });
        action->setCheckable(true);
        action->setChecked(button->isChecked());
    }

    menu.addSeparator();
    menu.addMenu(format_);
    editor_->addReadingChoices(menu, *findCommand(*this, "value.codecRule"));
}

void ValueBar::showView(int face) {
    // Decoding the value again would clear the undo steps.
    if (face != int(editor_->reading().face)) editor_->showFace(face);
    editor_->focusValue();
}

void ValueBar::setEditor(ValueEditor& editor) {
    if (editor_ == &editor) return;

    if (editor_) editor_->disconnect(this);
    editor_ = &editor;
    connect(&editor, &ValueEditor::stateChanged, this, &ValueBar::refresh);
    refresh();
}

void ValueBar::refresh() {
    constexpr int kWidestFormatName = 150;
    const ValueDocument& document = editor_->document();
    const Reading& reading = document.reading();

    const bool isOrdinaryText = reading.face == Face::Text && !document.isImage() && !document.isJava();
    views_->button(int(reading.face))->setChecked(true);
    views_->button(int(Face::Image))->setVisible(reading.face == Face::Image || document.isImage());
    views_->button(int(Face::Java))->setVisible(reading.face == Face::Java || document.isJava());
    viewSwitch_->setVisible(!isOrdinaryText);

    const QString name = document.words().isEmpty() ? tr("Read as") : document.words();
    reading_->setText(
        withoutKeys(fontMetrics().elidedText(name, Qt::ElideMiddle, zoomed(kWidestFormatName))) +
        QStringLiteral(" \u25be"));
    reading_->setAccessibleDescription(name);

    const bool hasFormat =
        reading.face == Face::Text && (reading.syntax != Syntax::Plain || reading.codecs.format != nullptr);
    const bool mayLayOut =
        !document.isLaidOut() && hasLayout(reading.syntax) && !editor_->edit().isReadOnly();
    format_->menuAction()->setEnabled(hasFormat);
    for (QAction* action : format_->actions()) {
        const QString id = action->objectName();
        if (id == u"asStored") {
            action->setChecked(reading.asStored);
            action->setEnabled(hasFormat && reading.syntax == Syntax::Json);
        } else if (id.startsWith(u"fold")) {
            action->setEnabled(hasFormat && reading.syntax != Syntax::Properties);
        } else {
            action->setEnabled(hasFormat && (id == u"check" || mayLayOut));
        }
    }

    const bool showsSecrets = editor_->showsSecrets();
    const int masked = editor_->maskedSecrets();
    const QString action = showsSecrets ? tr("Hide secrets") : tr("Reveal secrets");
    secrets_->setText(showsSecrets ? action : tr("%Ln secrets", nullptr, masked));
    secrets_->setToolTip(action);
    secrets_->setAccessibleName(action);
    secrets_->setVisible(showsSecrets || masked > 0);
}

} // namespace viv
