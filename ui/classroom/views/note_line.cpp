#include "ui/classroom/views/note_line.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/replay/models/protocol_text.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>
#include <iterator>
#include <utility>

namespace viv {

namespace {
constexpr int kMaxNoteLength = 300; // Keeps notes short enough to read at a glance.
}

NoteLine::NoteLine(QWidget* parent) : QWidget(parent), time_(new QLabel(this)), text_(new QLineEdit(this)) {
    auto* row = makeInnerRow(this, 4);
    const auto button = [&](const QString& name, const QString& text, auto act) {
        auto* made = makeIconButton(name, text, this);
        made->setIconSize({20, 20});
        made->setFocusPolicy(Qt::TabFocus);
        connect(made, &QToolButton::clicked, this, act);
        row->addWidget(made);
    };

    button(QStringLiteral("back"), tr("Previous note (Alt+PgUp)"), [this] { go(false); });
    button(QStringLiteral("forward"), tr("Next note (Alt+PgDown)"), [this] { go(true); });

    time_->setFont(fixedFont());
    makeQuiet(*time_);
    row->addSpacing(8);
    row->addWidget(time_);

    text_->setAccessibleName(tr("Note"));
    text_->setPlaceholderText(tr("Describe what happens at this point"));
    text_->setMaxLength(kMaxNoteLength);
    text_->installEventFilter(this);
    row->addWidget(text_, 1);
    button(QStringLiteral("trash"), tr("Delete this note"), [this] { remove(); });

    // Stores the note on every keystroke, so that saving or closing during an edit loses nothing.
    connect(text_, &QLineEdit::textEdited, this, [this](const QString& text) {
        if (ensemble_ && of_) ensemble_->note(*of_, text.trimmed().toStdString());
    });
    connect(text_, &QLineEdit::editingFinished, this, &NoteLine::end);
    refresh();
}

void NoteLine::show(ClassroomEnsemble* ensemble) {
    if (ensemble_) {
        ensemble_->playback().disconnect(this);
        ensemble_->disconnect(this);
    }
    ensemble_ = ensemble;
    if (ensemble != nullptr) {
        connect(&ensemble->playback(), &Playback::moved, this, &NoteLine::refresh);
        connect(ensemble, &ClassroomEnsemble::endingChanged, this, &NoteLine::end);
    }
    end();
}

void NoteLine::refresh() {
    if (text_->hasFocus() && of_) return; // The user is editing.

    const auto* const notes = ensemble_ ? &ensemble_->recording().notes() : nullptr;
    setVisible(notes != nullptr && !notes->empty());
    const auto* const now = [&]() -> const Recording::Note* {
        if (notes == nullptr) return nullptr;
        const auto next =
            std::ranges::upper_bound(*notes, ensemble_->playback().moment(), {}, &Recording::Note::at);
        return next == notes->begin() ? nullptr : &*std::prev(next);
    }();

    of_ = now == nullptr ? std::optional<Instant>() : now->at;
    before_ = now == nullptr ? std::string() : now->text;
    const QString text = fromUtf8(before_);
    if (text_->text() != text) text_->setText(text);
    text_->setEnabled(now != nullptr);
    time_->setText(now == nullptr ? QString() : ProtocolText::time(now->at - ensemble_->recording().start()));
}

void NoteLine::write() {
    if (!ensemble_) return;

    ensemble_->playback().pause();
    if (!text_->hasFocus()) from_ = window()->focusWidget();
    end();

    const auto& notes = ensemble_->recording().notes();
    const Instant moment = ensemble_->playback().moment();
    if (!std::ranges::binary_search(notes, moment, {}, &Recording::Note::at)) {
        of_ = moment;
        before_.clear();
        text_->clear();
        time_->setText(ProtocolText::time(moment - ensemble_->recording().start()));
    }

    text_->setEnabled(true);
    setVisible(true);
    text_->setFocus(Qt::ShortcutFocusReason);
    text_->selectAll();
}

// Ends editing.
void NoteLine::end() {
    of_.reset();
    refresh();
}

void NoteLine::leave() {
    text_->clearFocus();
    if (from_) from_->setFocus();
    refresh();
}

void NoteLine::remove() {
    if (!ensemble_ || !of_) return;
    const auto& notes = ensemble_->recording().notes();
    const auto found = std::ranges::find(notes, std::exchange(of_, {}).value(), &Recording::Note::at);
    if (found == notes.end()) return refresh();
    const Recording::Note gone = *found;
    ensemble_->note(gone.at, {});
    Q_EMIT removed([ensemble = ensemble_, gone, ending = ensemble_->endings().current().number] {
        if (ensemble && ensemble->endings().current().number == ending) ensemble->note(gone.at, gone.text);
    });
}

void NoteLine::go(bool forwards) {
    if (!ensemble_) return;
    const auto& notes = ensemble_->recording().notes();
    const Instant moment = ensemble_->playback().moment();
    const auto next = forwards ? std::ranges::upper_bound(notes, moment, {}, &Recording::Note::at)
                               : std::ranges::lower_bound(notes, moment, {}, &Recording::Note::at);
    if (next == (forwards ? notes.end() : notes.begin())) return;
    ensemble_->playback().pause();
    ensemble_->playback().seek(forwards ? next->at : std::prev(next)->at);
}

bool NoteLine::eventFilter(QObject* watched, QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const int key = isKey ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key == Qt::Key_Escape || key == Qt::Key_Return || key == Qt::Key_Enter) {
        event->accept();
        if (event->type() == QEvent::ShortcutOverride) return true;
        const std::optional<Instant> of = std::exchange(of_, {});
        if (key == Qt::Key_Escape && ensemble_ && of) ensemble_->note(*of, before_);
        leave();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace viv
