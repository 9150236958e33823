#include "ui/tree/models/znode_finder.h"

#include "base/characters.h"
#include "subtrees/subtree_contents.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/tree/models/tree_model.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace viv {
namespace {

constexpr qint64 kListingLifetimeMs = 10 * 60'000;

std::string caseFoldedName(std::string_view name) {
    const bool isAscii = std::ranges::all_of(name, [](unsigned char byte) { return byte < 0x80; });
    return isAscii ? zk::lowered(name) : fromUtf8(name).toCaseFolded().toStdString();
}

bool mayChangeNames(Journal::Kind kind) {
    return kind != Journal::Kind::SetValue && kind != Journal::Kind::SetAcl &&
           kind != Journal::Kind::SetQuota;
}

} // namespace

ZnodeFinder::ZnodeFinder(Session& session, const TreeModel& tree, QObject* parent)
    : QObject(parent), session_(&session), tree_(tree), index_(caseFoldedName),
      openedMs_(QDateTime::currentMSecsSinceEpoch()) {
    connect(&session, &Session::renewed, this, &ZnodeFinder::reset);
    connect(&session, &Session::identified, this, [this] { isOutdated_ = true; });
    connect(&tree, &TreeModel::dataChanged, this, &ZnodeFinder::changed); // It follows each listing.
}

// A new session may see other data with the same zxids, as after a lab has been reset.
void ZnodeFinder::reset() {
    delete std::exchange(listing_, nullptr);
    delete std::exchange(update_, nullptr);
    index_ = zk::queries::NameIndex(caseFoldedName);
    completedParent_.clear();
    copiedLevels_.clear();
    Q_EMIT changed();
}

void ZnodeFinder::begin() {
    completedParent_.clear();
    if (state() != State::Listed) return;

    const bool isOld = QDateTime::currentMSecsSinceEpoch() - listedMs_ > kListingLifetimeMs;
    if (isOld || listing_->stage() == Search::Stage::Failed) isOutdated_ = true;
}

ZnodeFinder::State ZnodeFinder::state() const {
    if (listing_ == nullptr) return State::Unlisted;
    return listing_->stage() == Search::Stage::Looking ? State::Listing : State::Listed;
}

ZnodeFinder::Matches ZnodeFinder::find(const QString& text) {
    const std::string typed = text.toStdString();
    copyLoadedLevels();
    Matches matches = index_.find(typed, kMaxMatches);
    if (!session_ || !session_->connected()) return matches;

    // A path that can be completed does not need the whole tree.
    const bool isPath = typed.starts_with('/');
    if (isPath) listParentOf(typed);
    const bool isCompleted = !matches.best.empty() && matches.best.front().isCompletion;
    const bool needsAll = !isPath || (!isCompleted && !isCompleting_);
    if (needsAll && !session_->isProduction() && (listing_ == nullptr || isOutdated_)) listAll();

    readOwnChanges();
    return matches;
}

void ZnodeFinder::toggleListing() {
    if (state() == State::Listing)
        listing_->cancel();
    else if (session_)
        listAll();
    Q_EMIT changed();
}

Search* ZnodeFinder::startListing(std::vector<std::string> subtrees) {
    Search::Query query;
    query.names = false;
    query.reportsListings = true;
    query.subtrees = std::move(subtrees);

    auto* search = new Search(*session_, query, this);
    connect(search, &Search::listed, this, [this](const std::vector<NameListing>& listings) {
        for (const NameListing& listing : listings)
            index_.update(listing);
        Q_EMIT changed();
    });
    connect(search, &Search::ended, this, &ZnodeFinder::changed);
    return search;
}

void ZnodeFinder::listAll() {
    delete listing_;
    listing_ = startListing({});
    listedMs_ = QDateTime::currentMSecsSinceEpoch();
    lastChange_ = Journal::of(*session_).lastId();
    isOutdated_ = false;
}

void ZnodeFinder::copyLoadedLevels() {
    const std::size_t limit = Search::Query().mostZnodes;
    tree_.forEachLoadedLevel([&](const std::string& path, const TreeLevel& level) {
        const auto [copied, isNew] = copiedLevels_.try_emplace(path, level.pzxid);
        if (!isNew && std::exchange(copied->second, level.pzxid) == level.pzxid) return;

        const TreeRows& rows = *level.all;
        NameListing listing{path, {}, level.pzxid};
        if (rows.size() > limit) listing.kind = NameListing::Kind::Partial;
        for (std::size_t row = 0; row < std::min(rows.size(), limit); ++row)
            listing.names.push_back(rows[row]->name);
        index_.update(std::move(listing));
    });
}

void ZnodeFinder::readOwnChanges() {
    const Journal& journal = Journal::of(*session_);
    if (update_ != nullptr || journal.lastId() == lastChange_) return;

    std::vector<std::string> roots;
    for (int row = 0; row < journal.rowCount(); ++row) {
        const zk::undo::Change& change = journal.changeAt(row);
        if (journal.idAt(row) > lastChange_ && change.atMs >= openedMs_ && mayChangeNames(change.origin.kind))
            roots.insert(roots.end(), change.roots.begin(), change.roots.end());
    }
    lastChange_ = journal.lastId();
    if (roots.empty()) return;

    update_ = startListing(zk::subtrees::withoutDescendants(std::move(roots)));
    connect(update_, &Search::ended, this, [this] {
        if (update_->stage() == Search::Stage::Failed) isOutdated_ = true;
        std::exchange(update_, nullptr)->deleteLater();
    });
}

void ZnodeFinder::listParentOf(const std::string& path) {
    const std::string parent = path.substr(0, std::max<std::size_t>(1, path.rfind('/')));
    if (std::exchange(completedParent_, parent) == parent) return;
    isCompleting_ = zk::tree::isValidPath(parent);
    if (!isCompleting_) return;

    const auto finish = [this, parent] {
        if (parent == completedParent_) isCompleting_ = false;
        Q_EMIT changed();
    };
    session_->stat(parent, this, [this, parent, finish](const auto& stat) {
        const bool isListable = stat && *stat && (*stat)->numChildren <= kMaxCompletions;
        if (!isListable || !session_ || parent != completedParent_) return finish();

        session_->children(parent, false, this, [this, parent, finish](auto children) {
            if (children) index_.update({parent, std::move(children->names), children->stat.pzxid});
            finish();
        });
    });
}

QString ZnodeFinder::describe(const Matches& matches) const {
    const int count = int(matches.count);
    const QString names = countText(matches.names);
    if (state() == State::Unlisted)
        return tr("%Ln matches in %1 loaded names. The other names have not been listed.", nullptr, count)
            .arg(names);
    if (state() == State::Listing)
        return tr("%Ln matches in %1 names so far. Listing the names…", nullptr, count).arg(names);

    const QString age = ageText(QDateTime::currentMSecsSinceEpoch() - listedMs_);
    QStringList sentences{tr("%Ln matches in %1 names, listed %2.", nullptr, count).arg(names, age)};
    const zk::Verdict verdict = listing_->verdict();
    for (const zk::Verdict::Omission& omission : verdict.omissions())
        sentences += fromCore(omission.reason);
    return oneAfterTheOther(sentences);
}

} // namespace viv
