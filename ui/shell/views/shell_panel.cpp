#include "ui/shell/views/shell_panel.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/changes/views/acl_below_dialog.h"
#include "ui/changes/views/write_dialog.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/shell/views/transcript.h"
#include "ui/tree/views/node_tree.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

namespace {
constexpr int kSlowMs = 300;
}

ShellPanel::ShellPanel(QSettings& settings, QWidget* parent)
    : QWidget(parent), history_(settings), transcript_(new Transcript(this)) {
    setObjectName(QStringLiteral("shellPanel"));
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(transcript_, 1);
    column->addWidget(makeEntry());
    transcript_->installEventFilter(this);
    line_->installEventFilter(this);
    connect(line_, &QLineEdit::returnPressed, this, &ShellPanel::enter);
    connect(&shell_, &Shell::printed, transcript_, &Transcript::add);
    connect(&shell_, &Shell::busyChanged, this, &ShellPanel::showBusy);
    connect(&shell_, &Shell::completed, this, &ShellPanel::complete);
    connect(&shell_, &Shell::deleteAsked, this, &ShellPanel::askToDelete);
    connect(&shell_, &Shell::aclAsked, this, &ShellPanel::askToSetAcl);
    connect(&shell_, &Shell::writeRequested, this, &ShellPanel::previewWrite);
    connect(&shell_, &Shell::connectAsked, this, &ShellPanel::connectAsked);
    connect(&shell_, &Shell::closeAsked, this, &ShellPanel::closeAsked);
    connect(&shell_, &Shell::quitAsked, this, &ShellPanel::quitAsked);
    slow_.setSingleShot(true);
    slow_.setInterval(kSlowMs);
    connect(&slow_, &QTimer::timeout, this, [this] {
        moving_->setVisible(shell_.busy());
        stop_->setVisible(shell_.busy());
    });
    setBrowser(nullptr);
}

QWidget* ShellPanel::makeEntry() {
    auto* entry = new QWidget(this);
    prompt_ = new ElidedLabel(entry);
    prompt_->setObjectName(QStringLiteral("prompt"));
    line_ = new QLineEdit(entry);
    line_->setObjectName(QStringLiteral("line"));
    line_->setFont(fixedFont());
    line_->setAccessibleName(tr("Command"));
    moving_ = new MovingBar(entry);
    moving_->setRange(0, 0);
    moving_->setTextVisible(false);
    moving_->setFixedWidth(80);
    moving_->setAccessibleName(tr("In progress"));
    const auto button = [entry](const char* name, const QString& tip) {
        auto* made = makeIconButton(QString::fromLatin1(name), tip, entry);
        made->setObjectName(QString::fromLatin1(name) + QStringLiteral("Shell"));
        return made;
    };
    stop_ = button("stop", tr("Cancel the command (Esc)"));
    QToolButton* copy = button("copy", tr("Copy the selection, or all output if nothing is selected"));
    QToolButton* clear = button("trash", tr("Clear the output"));
    connect(stop_, &QToolButton::clicked, this, &ShellPanel::leave);
    connect(copy, &QToolButton::clicked, transcript_, &Transcript::copyText);
    connect(clear, &QToolButton::clicked, transcript_, &QPlainTextEdit::clear);
    auto* row = new QHBoxLayout(entry);
    row->setContentsMargins(12, 4, 8, 6);
    row->setSpacing(8);
    row->addWidget(prompt_);
    row->addWidget(line_, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{moving_, stop_, copy, clear})
        row->addWidget(each);
    moving_->hide();
    stop_->hide();
    return entry;
}

void ShellPanel::setBrowser(Browser* browser) {
    browser_ = browser;
    Session* session = browser != nullptr ? browser->session() : nullptr;
    if (session != nullptr)
        connect(session, &Session::lockChanged, this, &ShellPanel::showPrompt, Qt::UniqueConnection);
    showPrompt();
}

void ShellPanel::showPrompt() {
    Session* session = browser_ != nullptr ? browser_->session() : nullptr;
    const bool production = session != nullptr && browser_->isProduction();
    const QString name = session != nullptr ? browser_->name() : QString();
    shell_.setSession(session, name, session != nullptr && browser_->tree().isCareful());
    prompt_->setText(session == nullptr    ? tr("No connection ›")
                     : session->readOnly() ? tr("%1, read-only ›").arg(name)
                     : production          ? tr("PRODUCTION · %1 ›").arg(name)
                                           : tr("%1 ›").arg(name));
    markAsProblem(*prompt_, production);
    line_->setPlaceholderText(session == nullptr ? tr("Type connect HOST:PORT to connect")
                                                 : tr("Type a command, such as ls /"));
}

void ShellPanel::focusLine() {
    line_->setFocus(Qt::ShortcutFocusReason);
}

void ShellPanel::enter() {
    const QString typed = line_->text();
    if (shell_.busy() || typed.trimmed().isEmpty()) return;
    setBrowser(browser_); // when a deletion is asked about may have been chosen anew
    history_.add(typed);
    line_->setText(pasted_.isEmpty() ? QString() : pasted_.takeFirst());
    shell_.take(typed);
}

void ShellPanel::showBusy() {
    if (shell_.busy()) return slow_.start();
    slow_.stop();
    moving_->hide();
    stop_->hide();
}

void ShellPanel::leave() {
    pasted_.clear();
    shell_.giveUp();
}

// Several lines come one after the other, each with its own Enter: nothing runs that nobody has seen.
bool ShellPanel::paste() {
    QStringList lines = QGuiApplication::clipboard()->text().split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    if (lines.size() < 2) return false;
    for (QString& line : lines)
        line.remove(QLatin1Char('\r'));
    line_->insert(lines.takeFirst());
    pasted_ = lines;
    transcript_->add(
        Shell::Kind::Note,
        tr("Pasted lines remaining: %1. Press Enter to run them one at a time, or Esc to discard them.")
            .arg(lines.size()));
    return true;
}

void ShellPanel::recall(const QString& line) {
    if (!line.isNull()) line_->setText(line);
}

// True: the key has done its work here.
bool ShellPanel::press(const QKeyEvent& event) {
    const bool copies = event.matches(QKeySequence::Copy);
    if (event.key() == Qt::Key_Escape || (copies && shell_.busy() && !line_->hasSelectedText()))
        return leave(), true;
    if (event.matches(QKeySequence::Paste)) return paste();
    if (event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::ShiftModifier)) return false;
    switch (event.key()) {
    case Qt::Key_Up: return recall(history_.back(line_->text())), true;
    case Qt::Key_Down: return recall(history_.forward()), true;
    case Qt::Key_Tab:
        if (line_->text().isEmpty()) return false; // on to the next control
        return shell_.complete(line_->text().left(line_->cursorPosition())), true;
    default: return false;
    }
}

bool ShellPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);
    auto& key = static_cast<QKeyEvent&>(*event);
    if (watched == line_) return press(key);
    // Whoever types while reading means the line.
    const bool letter = !key.text().isEmpty() && key.text()[0].isPrint() &&
                        !(key.modifiers() & (Qt::ControlModifier | Qt::AltModifier));
    if (key.key() == Qt::Key_Escape) return leave(), true;
    if (!letter) return QWidget::eventFilter(watched, event);
    line_->setFocus();
    line_->insert(key.text());
    return true;
}

void ShellPanel::complete(const QString& line, const QString& replacement, const QStringList& ways) {
    if (line_->text().left(line_->cursorPosition()) != line) return; // it was written on meanwhile
    if (replacement.isEmpty()) return transcript_->add(Shell::Kind::Note, ways.join(QStringLiteral("   ")));
    line_->setSelection(0, int(line.size()));
    line_->insert(replacement);
}

void ShellPanel::askToDelete(const std::vector<std::string>& paths) {
    const PreviewDialog* dialog = browser_->tree().confirmDelete(paths);
    connect(dialog, &QDialog::finished, this, [this, dialog] {
        const auto count = dialog->performed();
        shell_.decided(count == 0 ? tr("Nothing was deleted.")
                                  : tr("Deleted %Ln znodes.", nullptr, int(count)));
    });
}

void ShellPanel::askToSetAcl(const std::string& path, const std::vector<zk::jute::Acl>& acl) {
    auto* dialog = new AclBelowDialog(*browser_->session(), path, acl, browser_);
    connect(dialog, &QDialog::finished, this, [this, dialog] {
        const auto count = dialog->performed();
        shell_.decided(count == 0 ? tr("No ACL was changed.")
                                  : tr("Changed the ACL of %Ln znodes.", nullptr, int(count)));
    });
    dialog->open();
}

void ShellPanel::previewWrite(zk::shell::WritePlan& given) {
    Session& session = *browser_->session();
    WriteDialog::Plan plan{given.imports ? WriteDialog::Kind::Import : WriteDialog::Kind::Copy,
                           std::move(given.source), given.targets};
    plan.requiresTypedName = browser_->tree().isCareful();
    plan.exists = [](const std::string&) { return false; }; // The preview finds the ancestors that exist.
    plan.warning = fromCore(given.warning);
    plan.sameConnection = !given.imports;
    if (!given.imports) plan.source = session.describe(rootsText(plan.branch.roots));
    const std::size_t total = plan.branch.znodes.size();
    auto* dialog = new WriteDialog(session, std::move(plan), browser_);
    dialog->findChild<QCheckBox*>(QStringLiteral("overwrite"))->setChecked(given.overwrites);
    dialog->setAdvancesCounters(given.advancesCounters);
    connect(dialog, &QDialog::finished, this, [this, dialog, total] {
        shell_.decided(dialog->performed() == 0
                           ? tr("Nothing was written.")
                           : tr("Znodes that now match the source: %1 of %2.")
                                 .arg(countText(dialog->copiedZnodes().size()), countText(total)));
    });
    dialog->open();
}

} // namespace viv
