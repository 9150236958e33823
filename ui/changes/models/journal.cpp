// Adds changes to the journal, and keeps its table and its files in step with the list of changes.
#include "ui/changes/models/journal.h"

#include "ui/changes/models/session_models.h"
#include "undo/reversal.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

Journal::Journal(Session& session, QObject* parent) : TableModel(ColumnCount, parent), session_(session) {
    connect(&session, &Session::renewed, this, &Journal::examineInterruption);
    connect(&session, &Session::identified, this, &Journal::examineInterruption);

    recheck_.setSingleShot(true);
    recheck_.setInterval(std::chrono::seconds(2));
    connect(&recheck_, &QTimer::timeout, this, &Journal::examineInterruption);
}

Journal& Journal::of(Session& session) {
    return SessionModels::of(session).journal();
}

void Journal::add(Change change) {
    change.atMs = QDateTime::currentMSecsSinceEpoch();
    change.name = zk::undo::uniqueName(change.atMs);

    beginInsertRows({}, 0, 0);
    const Entry& added = changes_.add(std::move(change));
    store(added);
    endInsertRows();

    Q_EMIT entered(summaryText(added));
    trim();
}

void Journal::addCreation(zk::plan::Step step, int ancestorsId) {
    const Change* const ancestors = change(ancestorsId);
    if (ancestors == nullptr || ancestors->stage != Stage::Done || !ancestors->steps)
        return add(zk::undo::changeOf(std::move(step)));

    zk::plan::Steps steps = *ancestors->steps;
    steps.push_back(std::move(step));
    Change whole = zk::undo::changeOf({Kind::Create}, ancestors->roots, std::move(steps));
    removeEntry(ancestorsId);
    add(std::move(whole));
}

std::string Journal::setOrigin(int id, zk::undo::Origin origin) {
    Entry* const entry = changes_.find(id);
    if (entry == nullptr) return {};

    entry->origin = std::move(origin);
    update(id);
    return entry->name;
}

void Journal::markAsRemoval(int id, const std::string& target, const std::string& copy) {
    Entry* const entry = changes_.find(id);
    if (entry == nullptr) return;

    entry->movedTo = target;
    entry->copy = copy;
    update(id);
}

bool Journal::isListed(int row) const {
    const Change& copy = changeAt(row);
    if (!zk::undo::isMovedCopy(copy)) return true;

    const auto newest = changes_.entries().begin();
    return std::none_of(newest, newest + row, [&](const Change& removal) {
        return removal.copy == copy.name && removal.stage == copy.stage;
    });
}

void Journal::show(int id) {
    const int row = rowOf(id);
    Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
}

// Stores and shows a change that has been modified.
void Journal::update(int id) {
    store(*changes_.find(id));
    show(id);
}

void Journal::removeEntry(int id) {
    if (folder_)
        folder_->post([history = folder_->history(key_), name = change(id)->name] { history.remove(name); });

    const int row = rowOf(id);
    beginRemoveRows({}, row, row);
    changes_.remove(id);
    endRemoveRows();
}

void Journal::trim() {
    while (changes_.entries().size() > kEntries)
        removeEntry(changes_.entries().back().id);
    for (const int id : changes_.applyBudget())
        update(id);
}

} // namespace viv
