#include "acts/subtree.h"

#include "acts/forecast.h"
#include "acts/natural_order.h"
#include "acts/znode_kind.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

// The number of times that a znode is read again if another client changes it while it is being read.
constexpr int kMaxRereads = 5;

void describe(Subtree::Found& one, const jute::Stat& stat) {
    one.version = stat.version;
    one.aversion = stat.aversion;
    one.bytes = one.existingBytes = stat.dataLength;
    one.czxid = stat.czxid;
    one.session = isEphemeral(stat) ? stat.ephemeralOwner : 0;
}

} // namespace

void Subtree::count(Client& client, const std::vector<std::string>& roots, std::size_t atMost, Seen seen) {
    report_.survey.znodes = roots.size();
    rootCount_ = roots.size();
    const auto self = shared_from_this();
    walk(client, roots,
         {.stopped = [self] { return self->report_.stage != Stage::Counting || self->isOver(); },
          .listed = [self, atMost, seen = std::move(seen)](
                        const std::string& path,
                        Result<client::Children>& children) { self->listed(path, children, atMost, seen); },
          .aclRead = [self](const std::vector<jute::Acl>& acl) { self->keepAcl(acl); },
          .over =
              [self](bool whole) {
                  if (self->report_.stage == Stage::Counting)
                      self->report_.stage = whole ? Stage::Counted : Stage::Cancelled;
              },
          .retries = kLossRetries});
}

void Subtree::listed(const std::string& path, Result<client::Children>& children, std::size_t atMost,
                     const Seen& seen) {
    if (report_.stage != Stage::Counting) return;
    Found one{.path = path, .isRoot = report_.inspected++ < rootCount_}; // The roots are listed first.
    if (children) {
        describe(one, children->stat);
        if (seen) seen(path, children->stat);
        std::vector<std::string>& names = children->names;
        const auto shown = static_cast<std::ptrdiff_t>(std::min(names.size(), kFirst));
        std::partial_sort(names.begin(), names.begin() + shown, names.end(), naturallyBefore);
        report_.survey.znodes += names.size();
        if (report_.survey.znodes > atMost) {
            report_.stage = Stage::TooMany;
            return names.clear();
        }
    } else if (is(children.error(), ErrorCode::NoAuth))
        one.isProtected = true;
    // A znode that was deleted in the meantime is skipped, unless it was the only one.
    else if (!is(children.error(), ErrorCode::NoNode) || report_.survey.znodes == 1)
        return fail(OperationType::List, path, children.error());
    addToSurvey(one);
    found_.push_back(std::move(one));
}

// Stores the ACL of the znode that was listed last. Consecutive znodes usually share one.
void Subtree::keepAcl(const std::vector<jute::Acl>& acl) {
    if (report_.stage != Stage::Counting) return;
    const auto previous = found_.size() > 1 ? found_[found_.size() - 2].acl : nullptr;
    found_.back().acl =
        previous && *previous == acl ? previous : std::make_shared<const std::vector<jute::Acl>>(acl);
}

void Subtree::count(Client& client, Known known) {
    known_ = std::move(known);
    for (const Image& image : *known_.images) {
        Found& one = found_.emplace_back(Found{.path = image.path});
        if (!known_.compare) describe(one, image.stat);
        one.bytes = static_cast<std::int32_t>(image.bytes ? image.bytes->size() : 0);
        one.existingBytes = -1;
    }
    report_.survey.znodes = found_.size();
    const auto self = shared_from_this();
    schedule(client, {.next = [self](BulkClient& bulk) { return self->inspectNext(bulk); },
                      .ended = [self, &client] { self->endCount(client); },
                      .retries = kLossRetries,
                      .abandoned = stopped_});
}

bool Subtree::inspectNext(BulkClient& client) {
    if (report_.stage != Stage::Counting || isOver() || next_ == found_.size()) return false;
    const std::size_t at = next_++;
    ++report_.inspected;
    if (found_[at].path != "/" && missing_.contains(tree::parentOf(found_[at].path)))
        noteMissing(at);
    else if (known_.compare)
        compareAt(client, at);
    else
        lookAt(client, at);
    return true;
}

void Subtree::endCount(Client& client) {
    missing_ = {};
    if (isOver()) report_.stage = Stage::Cancelled;
    if (report_.stage != Stage::Counting) return;
    const auto end = [self = shared_from_this()](Result<Notes> notes) {
        if (!notes) return self->fail(OperationType::ReadAcl, self->found_.front().path, notes.error());
        for (const Found& one : self->found_)
            self->addToSurvey(one);
        self->report_.survey.notes = std::move(*notes);
        self->report_.stage = Stage::Counted;
    };
    if (!known_.edit) return end(Notes());
    forecast(client, known_, found_, stopped_, end);
}

void Subtree::noteMissing(std::size_t at) {
    Found& one = found_[at];
    missing_.insert(one.path);
    if (known_.judge) one.obstacle = known_.judge((*known_.images)[at], std::nullopt);
}

void Subtree::lookAt(BulkClient& client, std::size_t at) {
    client.exists(found_[at].path, nullptr, [this, at](const Result<std::optional<jute::Stat>>& stat) {
        Found& one = found_[at];
        if (!stat && !is(stat.error(), ErrorCode::NoAuth))
            return fail(OperationType::Read, one.path, stat.error());
        if (!stat && known_.edit) one.obstacle = Obstacle::Unreadable;
        if (!stat) return;
        if (!*stat) return noteMissing(at);
        const Image& image = (*known_.images)[at];
        one.existingBytes = (*stat)->dataLength;
        one.children = (*stat)->numChildren;
        // If the image has no value, report the size of the existing znode instead.
        if (!image.bytes) one.bytes = one.existingBytes;
        one.obstacle = known_.judge(image, *stat);
    });
}

void Subtree::compareAt(BulkClient& client, std::size_t at) {
    readImageOfUnknownSize(client, found_[at].path, [this, at, &client](const Result<Image>& there) {
        Found& one = found_[at];
        // BadVersion means that the znode changed between the two requests that read it.
        if (!there && is(there.error(), ErrorCode::BadVersion) && one.rereads++ < kMaxRereads)
            return compareAt(client, at);
        if (there) {
            const std::int32_t bytes = one.bytes; // The size of the value to be written.
            describe(one, there->stat);
            one.bytes = bytes;
            one.obstacle = known_.compare((*known_.images)[at], *there);
        } else if (is(there.error(), ErrorCode::NoAuth))
            one.obstacle = Obstacle::Unreadable;
        else if (is(there.error(), ErrorCode::NoNode))
            noteMissing(at);
        else
            fail(OperationType::Read, one.path, there.error());
    });
}

void Subtree::addToSurvey(const Found& one) {
    Survey& survey = report_.survey;
    survey.bytes += one.bytes;
    survey.pathBytes += static_cast<std::int64_t>(one.path.size());
    survey.ephemerals += one.session != 0;
    survey.ofOtherSessions += one.session != 0 && one.session != session_;
    survey.protectedOnes += one.isProtected;
    survey.obstacles += one.obstacle != Obstacle::None;
    survey.differing += differs(one.obstacle);
    if (survey.first.size() < kFirst) survey.first.push_back(one);
    survey.changed += one.obstacle == Obstacle::Changed;
    survey.otherAcls += one.obstacle == Obstacle::OtherAcl || one.obstacle == Obstacle::OtherValueAndAcl;
    if (one.risk != Risk::None) ++(differs(one.obstacle) ? survey.differingAtRisk : survey.atRisk);
    std::vector<Found>& group = one.risk == Risk::None ? survey.firstUnobstructed : survey.firstAtRisk;
    if (one.obstacle == Obstacle::None && group.size() < kFirst) group.push_back(one);
    if (differs(one.obstacle) && survey.firstDiffering.size() < kFirst) survey.firstDiffering.push_back(one);
}

void Subtree::fail(OperationType operationType, const std::string& path, const Error& error) {
    if (isOver()) report_.stage = Stage::Cancelled;
    if (report_.stage != Stage::Counting) return;
    report_.problem = Failure{operationType, path, error};
    report_.stage = Stage::Failed;
}

std::vector<std::string> withoutDescendants(std::vector<std::string> paths) {
    std::ranges::sort(paths);
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    const std::unordered_set<std::string> known(paths.begin(), paths.end());
    std::erase_if(paths, [&known](const std::string& path) {
        for (std::string_view up = path; up != "/";)
            if (known.contains(std::string(up = tree::parentOf(up)))) return true;
        return false;
    });
    return paths;
}

} // namespace zk::acts
