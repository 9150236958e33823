#include "ui/shell/views/shell_panel.h"

#include "shell/write_command.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/changes/models/download_review.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/keeps_focus.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/shell/models/folder_import_review.h"
#include "ui/shell/views/transcript.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "values/replacement.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QToolButton>
#include <QVBoxLayout>

#include <limits>

namespace viv {

namespace {
constexpr int kSlowMs = 300;
}

ShellPanel::ShellPanel(QSettings& settings, QWidget* parent)
    : QWidget(parent), history_(settings), transcript_(new Transcript(this)) {
    setObjectName(QStringLiteral("shellPanel"));
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(transcript_, 1);
    column->addWidget(makeSecretsNotice());
    column->addWidget(makeEntry());
    setProperty("panelInput", QVariant::fromValue<QWidget*>(line_)); // A click on the panel's tab focuses it.
    transcript_->installEventFilter(this);
    line_->installEventFilter(this);
    connect(line_, &QLineEdit::returnPressed, this, &ShellPanel::enter);
    connect(line_, &QLineEdit::textChanged, this, &ShellPanel::tieLineToSession);
    connect(&shell_, &Shell::printed, transcript_, &Transcript::add);
    connect(&shell_, &Shell::busyChanged, this, &ShellPanel::showBusy);
    connect(&shell_, &Shell::repetitionRequested, this, &ShellPanel::holdPastedLines);
    connect(&shell_, &Shell::completed, this, &ShellPanel::complete);
    connect(&shell_, &Shell::deleteAsked, this, &ShellPanel::askToDelete);
    connect(&shell_, &Shell::aclAsked, this, &ShellPanel::askToSetAcl);
    connect(&shell_, &Shell::writeRequested, this, &ShellPanel::previewWrite);
    connect(&shell_, &Shell::downloadRequested, this, &ShellPanel::previewDownload);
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

QWidget* ShellPanel::makeSecretsNotice() {
    auto* notice = new QWidget(this);
    auto* count = new QLabel(notice);
    count->setObjectName(QStringLiteral("maskedShellSecrets"));

    auto* row = new QHBoxLayout(notice);
    row->setContentsMargins(12, 2, 8, 0);
    row->addWidget(count);
    QPushButton* reveal = appendButton(*row, tr("Reveal secrets"), "revealShellSecrets");
    makeLink(*reveal);
    row->addStretch();

    connect(&shell_, &Shell::secretsMasked, transcript_, &Transcript::markMasked);
    connect(reveal, &QPushButton::clicked, this, [this] {
        focusLine();
        transcript_->revealSecrets();
    });
    connect(transcript_, &Transcript::maskedSecretsChanged, notice, [notice, count](int secrets) {
        count->setText(tr("%Ln secrets are masked.", nullptr, secrets));
        notice->setVisible(secrets > 0);
    });
    notice->hide();
    return notice;
}

QWidget* ShellPanel::makeEntry() {
    auto* entry = new QWidget(this);
    prompt_ = new ElidedLabel(entry);
    prompt_->setObjectName(QStringLiteral("prompt"));
    line_ = new QLineEdit(entry);
    line_->setObjectName(QStringLiteral("line"));
    line_->setFont(fixedFont());
    line_->setMaxLength(std::numeric_limits<int>::max()); // The default limit would silently cut a value.
    line_->setAccessibleName(tr("Command"));
    markAsKeepingFocus(*line_);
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
    review_ = appendButton(*row, tr("Review…"), "openReview");
    makePrimary(*review_);
    review_->hide();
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

// If a tab closes, another one comes to the front. An unfinished command must not run there.
void ShellPanel::tieLineToSession() {
    disconnect(discardOnClose_);
    if (browser_ == nullptr || browser_->session() == nullptr || line_->text().isEmpty()) return;

    discardOnClose_ = connect(browser_->session(), &QObject::destroyed, line_, [this] {
        pasted_.clear();
        line_->clear();
    });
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
    focusAtStart_ = window()->focusWidget();
    lineAtStart_ = line_->text();
    shell_.take(typed);
}

// The next pasted line may depend on a command that has not run yet, so Enter must not run it.
void ShellPanel::holdPastedLines() {
    if (lineAtStart_.isEmpty() || line_->text() != lineAtStart_) return;

    pasted_.prepend(lineAtStart_);
    line_->clear();
    transcript_->add(Shell::Kind::Note, tr("The remaining pasted lines follow your next command. Press Up to "
                                           "repeat the last one, or Esc to discard them."));
}

void ShellPanel::showBusy() {
    if (shell_.busy()) return slow_.start();
    slow_.stop();
    review_->hide();
    review_->disconnect(this);
    moving_->hide();
    stop_->hide();
}

void ShellPanel::leave() {
    pasted_.clear();
    if (!review_->isHidden()) return shell_.decided(tr("Nothing was written."));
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

// As in a terminal, Ctrl+W erases a word. It closes the connection only if the line is empty.
static bool erasesWord(const QLineEdit& line, const QKeyEvent& key) {
    const bool isCtrlW = key.keyCombination() == (Qt::ControlModifier | Qt::Key_W);
    return isCtrlW && (!line.text().isEmpty() || key.isAutoRepeat());
}

static void eraseWord(QLineEdit& line) {
    const QString before = line.text().left(line.cursorPosition());
    const qsizetype start = before.lastIndexOf(QRegularExpression(QStringLiteral("(?<!\\S)\\S+\\s*$")));
    line.cursorBackward(true, int(before.size() - std::max<qsizetype>(start, 0)));
    if (line.hasSelectedText()) line.del();
}

bool ShellPanel::eventFilter(QObject* watched, QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (watched == line_ && isKey && erasesWord(*line_, static_cast<QKeyEvent&>(*event))) {
        if (event->type() == QEvent::KeyPress) eraseWord(*line_);
        event->accept();
        return true;
    }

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

static QString shellReviewResult(const Review& review) {
    const int count = int(review.performed());
    if (review.stage() == Review::Stage::Ended) return review.status();

    const auto* download = dynamic_cast<const DownloadReview*>(&review);
    if (download != nullptr && !download->resultText().isEmpty()) return download->resultText();

    switch (review.request().kind) {
    case Review::Kind::Delete:
        return count == 0 ? ShellPanel::tr("Nothing was deleted.")
                          : ShellPanel::tr("Deleted %Ln znodes.", nullptr, count);
    case Review::Kind::SetAcl:
        return count == 0 ? ShellPanel::tr("No ACL was changed.")
                          : ShellPanel::tr("Changed the ACL of %Ln znodes.", nullptr, count);
    default:
        return count == 0 ? ShellPanel::tr("Nothing was written.")
                          : ShellPanel::tr("Applied %Ln changes.", nullptr, count);
    }
}

// A command first reads its source. If the user has moved on by then, the review must not take the keyboard.
void ShellPanel::offerReview(const std::function<ReviewDialog*()>& open) {
    const auto run = [this, open, asked = browser_] {
        review_->hide();
        if (!asked || asked != browser_)
            return shell_.decided(tr("Nothing was written, because you switched to another connection."));

        const ReviewDialog* dialog = open();
        connect(dialog, &QDialog::finished, this,
                [this, dialog] { shell_.decided(shellReviewResult(dialog->review())); });
    };

    const bool isWaiting = window()->focusWidget() == focusAtStart_ && line_->text() == lineAtStart_ &&
                           QGuiApplication::modalWindow() == nullptr;
    if (isWaiting) return run();

    transcript_->add(Shell::Kind::Note,
                     tr("The command is ready. Click Review to continue, or press Esc to cancel it."));
    connect(review_, &QPushButton::clicked, this, run);
    review_->show();
}

void ShellPanel::askToDelete(const std::vector<std::string>& paths) {
    offerReview([this, paths] { return browser_->tree().confirmDelete(paths); });
}

void ShellPanel::askToSetAcl(const std::string& path, const std::vector<zk::jute::Acl>& acl) {
    offerReview([this, path, acl] { return openReview(browser_->tree(), recursiveAclRequest(path, acl)); });
}

void ShellPanel::previewWrite(const std::shared_ptr<zk::shell::WriteCommand>& write) {
    const zk::shell::Command& command = write->command;
    ReviewRequest request = writingRequest(Review::Kind::Replace, write->targets);
    if (command.spec->verb == zk::shell::Verb::Import)
        request = writingRequest(Review::Kind::Import, write->targets, fromUtf8(command.arguments.front()));
    if (command.spec->verb == zk::shell::Verb::Cp)
        request = writingRequest(Review::Kind::Copy, write->targets,
                                 browser_->session()->describe(rootsText(write->source.roots)));

    if (command.has("delete")) request.notes += fromCore(write->request.extrasProblem);
    if (write->search) request.notes += fromCore(write->search->summary());
    if (write->search && write->search->hasOmission(zk::values::kSecretsOmission))
        request.notes += fromCore(write->search->remedy());
    request.produce = [write](auto& client, auto options, auto done) {
        plan::planWrite(client, write->request, std::move(options), std::move(done));
    };
    request.adjust = std::bind_front(zk::shell::selectRows, command);
    offerReview([this, request, write] {
        if (!write->source.isFolder) return openReview(browser_->tree(), request);
        return openReview(browser_->tree(),
                          std::make_unique<FolderImportReview>(*browser_->session(), request, *write));
    });
}

void ShellPanel::previewDownload(const std::string& root, const QString& folder, bool valuesOnly) {
    offerReview([this, root, folder, valuesOnly] {
        return openReview(browser_->tree(),
                          std::make_unique<DownloadReview>(*browser_->session(), root, folder, valuesOnly));
    });
}

} // namespace viv
