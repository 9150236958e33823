// Changes the console's language by recreating its window. Connections, labs and operations in progress do
// not belong to the window, so they continue. Each tab keeps its selected znode and page.
#include "vivarium/console.h"

#include "ui/connections/views/connection_tabs.h"
#include "ui/window/views/settings_dialog.h"

namespace viv {

void Console::recreateWindow() {
    if (closing_) return;
    bool choosing = false;
    for (QDialog* dialog : window_->findChildren<QDialog*>()) {
        if (!dialog->isVisible() || !dialog->isModal()) continue;
        if (qobject_cast<SettingsDialog*>(dialog) == nullptr) { // Wait until the user closes this dialog.
            connect(dialog, &QDialog::finished, this, &Console::recreateWindow,
                    Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
            return;
        }
        choosing = true;
    }
    const QString former = language_.name();
    language_.speak(settings_.value(Choice::Language).toString());
    if (language_.name() == former) return;

    keepLayout();
    movingTabs_ = true;
    window_->connections().disconnect(this); // The sessions leave the window but stay open.
    const auto restore = window_->takeState();
    const std::unique_ptr<ConsoleWindow> before = std::move(window_);
    makeWindow();
    restore(*window_);
    movingTabs_ = false;
    showFront();
    if (!before->isVisible()) return;
    window_->show();
    if (choosing) window_->showSettings();
}

} // namespace viv
