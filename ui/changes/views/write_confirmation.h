// Dialog helpers that show which connection and path a write affects, and that ask for confirmation on a
// production connection. GUI thread only.
#pragma once

#include "ui/value/models/compare_text.h"

#include <QString>

#include <functional>
#include <string>
#include <string_view>

class QDialog;
class QPushButton;
class QWidget;

namespace viv {

class Session;
class WritePermit;

// Opens a small dialog with a question. Enter, or the button labelled `action`, calls `confirmed`; Escape
// cancels. The dialog deletes itself when it closes.
QDialog* openConfirmation(QWidget& parent, const QString& question, const QString& action,
                          std::function<void()> confirmed);

// Adds a heading with the connection and the path to a dialog whose layout comes from makeDialogColumn().
// Does nothing if the connection has no name.
void addWriteTarget(QDialog& dialog, const Session& session, const std::string& path);

// Adds the note from plan::followUpOf(), if there is one, above the buttons of a dialog whose layout comes
// from makeDialogColumn().
void addFollowUp(QDialog& dialog, const std::string& path, std::string_view value);

// Opens a warning about a write. The button labelled `action` calls `write`; Enter and Escape cancel.
void openWriteWarning(QWidget& parent, const Session& session, const std::string& path,
                      const QString& warning, const QString& action, std::function<void()> write);

// Returns a read-only view of the lines that differ, with secrets masked, below the number of differences.
QWidget* makeChangeView(const TextChange& change, QWidget* parent);

// Calls `write` at once, or after a confirmation that names the target if this is a production connection.
// The confirmation shows `change`.
void confirmZnodeWrite(QWidget& parent, const Session& session, const std::string& path,
                       const QString& question, const QString& action, std::function<void()> write,
                       const std::optional<TextChange>& change = {});

// Gives a button the text and the tooltip of "Unlock and apply". Enter presses it only while it has the
// focus.
void makeUnlockButton(QPushButton& button);

using PermittedWrite = std::function<void(const WritePermit& permit)>;
// Calls `write` when the dialog is accepted. If the connection is locked now, the dialog's default button
// becomes "Unlock and apply", and `write` receives a permit. Call this before the dialog is shown.
void writeWhenAccepted(QDialog& dialog, Session& session, PermittedWrite write);
// Opens a confirmation that names the target and shows `change`. See writeWhenAccepted().
void confirmPermittedWrite(QWidget& parent, Session& session, const std::string& path,
                           const QString& question, const QString& action, PermittedWrite write,
                           const TextChange& change);

} // namespace viv
