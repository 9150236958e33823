#include "ui/browser/views/compare_ends.h"

#include "client/typed_input.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connection_text.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QCompleter>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace viv {

// The data of the entries in the list of sources.
enum CompareSourceKind { kSessionSource, kFileSource, kFolderSource, kSavedSource };
static constexpr int kSavedIdRole = Qt::UserRole + 1;

// Typing lists the entries that contain the text, and Enter chooses the first of them. Otherwise the box
// returns to its current entry, so it never shows another name than that of the compared end.
static QComboBox* makeFilterableBox(const QString& name, QWidget* parent) {
    // Qt's tab order requires that the line edit is created directly after its box.
    QComboBox& box = *new QComboBox(parent);
    box.setAccessibleName(name);
    box.setEditable(true);
    box.setInsertPolicy(QComboBox::NoInsert);
    box.completer()->setCompletionMode(QCompleter::PopupCompletion);
    box.completer()->setFilterMode(Qt::MatchContains);

    QLineEdit* const line = box.lineEdit();
    line->setAccessibleName(name);
    QObject::connect(line, &QLineEdit::returnPressed, &box, [&box] {
        const QString typed = box.currentText();
        const int found = box.findText(typed, Qt::MatchContains);
        if (!typed.isEmpty() && box.findText(typed, Qt::MatchFixedString) < 0 && found >= 0)
            box.setCurrentIndex(found);
    });
    QObject::connect(line, &QLineEdit::editingFinished, &box,
                     [&box] { box.setEditText(box.itemText(box.currentIndex())); });
    QObject::connect(line, &QLineEdit::textChanged, line, [line] {
        if (!line->isModified()) line->setCursorPosition(0); // The start of a long name is the most useful.
    });
    return &box;
}

CompareEnds::CompareEnds(ConnectionTabs& tabs, QWidget* parent)
    : QWidget(parent), tabs_(tabs), from_(makeFilterableBox(tr("Source"), this)),
      to_(makeFilterableBox(tr("Destination"), this)),
      file_(new FileField(tr("Export file"), tr("Export file"), tr("Exported subtrees (*.txt *.json *.gz)"),
                          this)),
      folder_(new FileField(tr("Folder"), tr("Folder"), {}, this)), fromPath_(new QLineEdit(this)),
      toPath_(new QLineEdit(this)),
      swap_(makeIconButton(QStringLiteral("compare"), tr("Swap the source and the destination"), this)),
      compare_(makeIconButton(QStringLiteral("refresh"), tr("Compare again"), this)) {
    const std::pair<QWidget*, const char*> names[] = {
        {from_, "compareFrom"},  {to_, "compareTo"},  {file_, "compareFile"}, {folder_, "compareFolder"},
        {fromPath_, "fromPath"}, {toPath_, "toPath"}, {swap_, "swapEnds"},    {compare_, "runComparison"}};
    for (const auto& [widget, name] : names)
        widget->setObjectName(QLatin1String(name));

    fromPath_->setAccessibleName(tr("Source path"));
    toPath_->setAccessibleName(tr("Destination path"));
    makeLayout();
    connectFields();
}

void CompareEnds::makeLayout() {
    auto* row = makeInnerRow(this, 6);
    const auto addEnd = [this, row](const QString& text, QComboBox* box) {
        auto* label = new QLabel(text, this);
        label->setBuddy(box);
        // Qt measures "To" with kerning, but draws the underlined letter without it.
        label->setMinimumWidth(label->sizeHint().width() + label->fontMetrics().averageCharWidth() / 2);
        row->addWidget(label);
        row->addWidget(box);
    };

    addEnd(tr("&From"), from_);
    for (QWidget* field : std::initializer_list<QWidget*>{file_, folder_, fromPath_})
        row->addWidget(field, 3);
    row->addWidget(swap_);
    addEnd(tr("T&o"), to_);
    row->addWidget(toPath_, 3);
    row->addWidget(compare_);

    fromPath_->setFont(fixedFont());
    toPath_->setFont(fixedFont());
    chainTabOrder({from_, file_, folder_, fromPath_, swap_, to_, toPath_, compare_});
}

// Typing does not start a comparison, because the beginning of a path may name a huge subtree.
void CompareEnds::connectFields() {
    for (QLineEdit* line : findChildren<QLineEdit*>()) {
        if (line == from_->lineEdit() || line == to_->lineEdit()) continue;
        connect(line, &QLineEdit::textEdited, this, &CompareEnds::edited);
        connect(line, &QLineEdit::returnPressed, this, &CompareEnds::compareRequested);
    }

    // While two trees are compared at the same path, editing the source's path edits both.
    connect(fromPath_, &QLineEdit::textEdited, this, [this](const QString& path) {
        const bool isBetweenTrees = sessionIn(*from_) != nullptr && sessionIn(*from_) != destination();
        const Session *const from = sessionIn(*from_), *const to = destination();
        const bool wereSame = toPath_->text() == counterpartOf(previousFromPath_, from, to);
        if (wereSame && isBetweenTrees) toPath_->setText(counterpartOf(path, from, to));
    });
    connect(fromPath_, &QLineEdit::textChanged, this,
            [this](const QString& path) { previousFromPath_ = path; });

    for (FileField* field : {file_, folder_})
        connect(field, &FileField::changed, this, [this, line = field->findChild<QLineEdit*>()] {
            const bool wasTyped = line->isModified();
            if (!wasTyped) Q_EMIT compareRequested();
        });

    connect(from_, &QComboBox::currentIndexChanged, this, [this] {
        if (openIfSaved(*from_)) return;
        if (sessionIn(*from_) == nullptr)
            fromPath_->clear();
        else if (fromPath_->text().isEmpty())
            fromPath_->setText(toPath_->text());
        updateDestinationPath();
        showSourceKind();
        Q_EMIT compareRequested();
    });
    connect(to_, &QComboBox::currentIndexChanged, this, [this] {
        if (openIfSaved(*to_)) return;
        updateDestinationPath();
        showSourceKind();
        Q_EMIT compareRequested();
    });
    connect(compare_, &QToolButton::clicked, this, &CompareEnds::compareRequested);
    connect(swap_, &QToolButton::clicked, this, &CompareEnds::swapEnds);
    connect(&tabs_, &ConnectionTabs::currentChanged, this, &CompareEnds::updateSessions,
            Qt::QueuedConnection);
}

void CompareEnds::startFrom(const ComparisonSource& source) {
    const bool isPast = !tabs_.hasTab(source.session);
    if (isPast) {
        past_ = source.session;
        pastWarning_ = source.warning;
    }

    const Session* to = isPast ? tabs_.current().session() : tabs_.lastUsedExcept(source.session);
    if (to == nullptr && !isPast) to = source.session;

    listSessions(source.session, to);
    QString path = fromUtf8(source.path);
    if (to != nullptr && counterpartOf(path, source.session, to).isEmpty())
        path = fromUtf8(to->options().connect.chroot);

    fromPath_->setText(path);
    toPath_->setText(counterpartOf(path, source.session, to));
    showSourceKind();
}

// Returns the path on `to` that corresponds to `path` on `from`. Either session may be null.
QString CompareEnds::counterpartOf(const QString& path, const Session* from, const Session* to) const {
    const bool isFromPast = from != nullptr && from == past_;
    return isFromPast && to != nullptr ? pastPathOn(*to, path.toStdString()) : path;
}

// After another end has been chosen, paths that corresponded to each other still do.
void CompareEnds::updateDestinationPath() {
    const Session* const from = sessionIn(*from_);
    if (from == nullptr || from != past_) return;

    const QString path = fromPath_->text();
    if (toPath_->text() == counterpartOf(path, sessionAt(fromIndex_), sessionAt(toIndex_)))
        toPath_->setText(counterpartOf(path, from, destination()));
}

void CompareEnds::focusDestination() {
    toPath_->setFocus();
    toPath_->selectAll();
}

// If one of the two sessions is not listed, its list has no current entry.
void CompareEnds::listSessions(const Session* from, const Session* to) {
    const QSignalBlocker fromBlocker(from_), toBlocker(to_);
    from_->clear();
    to_->clear();
    sessions_.clear();

    for (const Browser* browser : tabs_.browsers()) {
        Session* const session = browser->session();
        sessions_.emplace_back(session);

        // The paths are relative to the chroot, which the title has only if the connection has no name.
        QString title = tabs_.titleOf(session);
        const QString chroot = fromUtf8(session->options().connect.chroot);
        if (!chroot.isEmpty() && browser->name() != browser->connection().hosts)
            title = tr("%1 (chroot %2)").arg(title, chroot);
        for (QComboBox* box : {from_, to_})
            box->addItem(title, kSessionSource);
    }
    if (past_) {
        sessions_.push_back(past_);
        from_->addItem(past_->name(), kSessionSource);
    }
    from_->addItem(tr("Export file"), kFileSource);
    from_->addItem(tr("Folder"), kFolderSource);
    listSavedConnections();

    for (const QComboBox* box : {from_, to_})
        box->view()->setMinimumWidth(box->view()->sizeHintForColumn(0) + zoomed(24));

    from_->setCurrentIndex(-1);
    to_->setCurrentIndex(-1);
    for (int index = 0; const QPointer<Session>& session : sessions_) {
        if (session == from) from_->setCurrentIndex(index);
        if (session == to) to_->setCurrentIndex(index);
        ++index;

        // The same slot is connected only once, however often the sessions are listed.
        connect(session, &QObject::destroyed, this, &CompareEnds::updateSessions,
                Qt::ConnectionType(Qt::QueuedConnection | Qt::UniqueConnection));
    }
}

void CompareEnds::listSavedConnections() {
    const Connections* const saved = tabs_.saved();
    for (int row = 0; saved != nullptr && row < saved->rowCount(); ++row) {
        const Connection& connection = saved->at(row);
        if (!tabs_.sessionsOf(connection).empty()) continue;

        for (QComboBox* box : {from_, to_}) {
            box->addItem(tr("%1 (not open)").arg(qualifiedName(connection)), kSavedSource);
            box->setItemData(box->count() - 1, connection.id, kSavedIdRole);
        }
    }
}

// Returns true if the current entry is a saved connection, and requests its tab. The user may cancel a
// password prompt, so the list returns to its previous entry until the tab exists.
bool CompareEnds::openIfSaved(QComboBox& box) {
    awaitedId_ = box.currentData(kSavedIdRole).toString();
    if (awaitedId_.isEmpty()) return false;

    awaitingBox_ = &box;
    const QSignalBlocker blocker(box);
    box.setCurrentIndex(&box == from_ ? fromIndex_ : toIndex_);
    Q_EMIT tabs_.savedRequested(awaitedId_);
    return true;
}

void CompareEnds::chooseAwaited() {
    const auto found = std::ranges::find_if(sessions_, [this](const Session* session) {
        return !awaitedId_.isEmpty() && tabs_.connectionOf(session).id == awaitedId_;
    });
    if (found == sessions_.end()) return;

    awaitedId_.clear();
    if (!isEnabled()) return; // Changes are being applied.

    Session* const session = *found;
    awaitingBox_->setCurrentIndex(int(found - sessions_.begin()));
    disconnect(firstConnection_);
    if (session->connected()) return;

    firstConnection_ = connect(session, &Session::statusChanged, this, [this, session] {
        if (!session->connected()) return;
        disconnect(firstConnection_);
        const bool isChosen = sessionIn(*from_) == session || destination() == session;
        if (isChosen && isEnabled()) Q_EMIT compareRequested();
    });
}

void CompareEnds::updateSessions() {
    const bool hadSource = from_->currentIndex() >= 0;
    const int kind = from_->currentData().toInt();
    listSessions(sessionIn(*from_), sessionIn(*to_));

    if (kind != kSessionSource) {
        const QSignalBlocker blocker(from_);
        from_->setCurrentIndex(from_->findData(kind));
    }
    showSourceKind();
    if (hadSource && from_->currentIndex() < 0) Q_EMIT sourceClosed();
    chooseAwaited();
}

void CompareEnds::showSourceKind() {
    fromIndex_ = from_->currentIndex();
    toIndex_ = to_->currentIndex();

    // A box is only as wide as its current entry, so that the paths get the rest.
    for (QComboBox* box : {from_, to_}) {
        const int name = box->fontMetrics().horizontalAdvance(box->itemText(box->currentIndex()));
        box->setFixedWidth(std::clamp(name + zoomed(52), zoomed(100), zoomed(300)));
    }

    const int kind = from_->currentData().toInt();
    file_->setVisible(kind == kFileSource);
    folder_->setVisible(kind == kFolderSource);
    fromPath_->setVisible(kind != kFolderSource);
    fromPath_->setPlaceholderText(kind == kFileSource ? tr("Path in the file (optional)") : QString());

    // Only a connection can be changed.
    swap_->setEnabled(sessionIn(*from_) != nullptr && sessionIn(*from_) != past_);
}

void CompareEnds::swapEnds() {
    if (destination() == nullptr) return;
    listSessions(sessionIn(*to_), sessionIn(*from_));
    showSourceKind();

    const QString path = fromPath_->text();
    fromPath_->setText(toPath_->text());
    toPath_->setText(path);
    Q_EMIT compareRequested();
}

Session* CompareEnds::sessionAt(int index) const {
    return std::size_t(index) < sessions_.size() ? sessions_[std::size_t(index)].data() : nullptr;
}

Session* CompareEnds::sessionIn(const QComboBox& box) const {
    return sessionAt(box.currentIndex());
}

std::optional<ComparisonSource> CompareEnds::source() const {
    const std::string path = zk::client::withoutTrailingSlash(fromPath_->text().toStdString());
    const int kind = from_->currentData().toInt();
    if (kind == kFileSource) return ComparisonSource{.file = file_->expandedPath(), .path = path};
    if (kind == kFolderSource) return ComparisonSource{.file = folder_->expandedPath()};

    Session* const session = sessionIn(*from_);
    if (session == nullptr) return {};
    return ComparisonSource{
        .session = session, .path = path, .warning = session == past_ ? pastWarning_ : QString()};
}

Session* CompareEnds::destination() const {
    return sessionIn(*to_);
}

std::string CompareEnds::destinationPath() const {
    return zk::client::withoutTrailingSlash(toPath_->text().toStdString());
}

} // namespace viv
