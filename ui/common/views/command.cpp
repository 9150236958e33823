#include "ui/common/views/command.h"

#include "ui/common/views/icons.h"

#include <QAbstractButton>
#include <QMenu>

namespace viv {

CommandAction::CommandAction(QWidget& owner, const CommandDefinition& definition)
    : QAction(definition.text, &owner), enabled_(definition.enabled), checked_(definition.checked) {
    setObjectName(definition.id.toString());
    if (definition.icon != nullptr) setIcon(viv::icon(QString::fromLatin1(definition.icon)));
    setShortcuts(QKeySequence::listFromString(definition.keys.toString()));
    if (definition.context == CommandContext::Focus) setShortcutContext(Qt::WidgetWithChildrenShortcut);
    setCheckable(bool(checked_));
    if (definition.run) connect(this, &QAction::triggered, &owner, definition.run);
    owner.addAction(this);
}

void CommandAction::refresh() {
    if (enabled_) setEnabled(enabled_());
    if (checked_) setChecked(checked_());
}

CommandAction* addCommand(QWidget& owner, const CommandDefinition& definition) {
    return new CommandAction(owner, definition);
}

CommandAction* addButtonCommand(QAbstractButton& button, CommandDefinition definition) {
    if (definition.text.isEmpty()) definition.text = button.text();
    definition.enabled = [&button] { return button.isEnabled() && !button.isHidden(); };
    definition.run = [&button] { button.click(); };
    return addCommand(button, definition);
}

void refreshOnShow(QMenu& menu) {
    QObject::connect(&menu, &QMenu::aboutToShow, &menu, [&menu] {
        for (QAction* action : menu.actions())
            if (auto* command = qobject_cast<CommandAction*>(action)) command->refresh();
    });
}

} // namespace viv
