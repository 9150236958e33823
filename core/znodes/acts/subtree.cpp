#include "acts/subtree.h"

#include "acts/forecast.h"
#include "acts/natural_order.h"
#include "acts/znode_kind.h"
#include "base/assert.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::acts {

using client::Client;
using client::is;
using jute::ErrorCode;

namespace {

void describe(Subtree::Found& one, const jute::Stat& stat) {
    one.version = stat.version;
    one.aversion = stat.aversion;
    one.bytes = stat.dataLength;
    one.czxid = stat.czxid;
    one.session = isEphemeral(stat) ? stat.ephemeralOwner : 0;
}

} // namespace

void Subtree::count(Client& client, const std::vector<std::string>& roots, std::size_t atMost, Seen seen) {
    report_.survey.znodes = roots.size();
    const auto self = shared_from_this();
    walk(client, roots,
         {.window = kMaxInFlight,
          .stopped = [self] { return self->report_.stage != Stage::Counting || self->isOver(); },
          .listed = [self, atMost, seen = std::move(seen)](
                        const std::string& path,
                        Result<client::Children>& children) { self->listed(path, children, atMost, seen); },
          .over =
              [self](bool whole) {
                  if (self->report_.stage == Stage::Counting)
                      self->report_.stage = whole ? Stage::Counted : Stage::Cancelled;
              },
          .retries = kRetries});
}

void Subtree::listed(const std::string& path, Result<client::Children>& children, std::size_t atMost,
                     const Seen& seen) {
    if (report_.stage != Stage::Counting) return;
    Found one{.path = path};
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
        return fail(Deed::List, path, children.error());
    took(one);
    found_.push_back(std::move(one));
}

void Subtree::count(Client& client, Known known) {
    known_ = std::move(known);
    for (const Image& image : *known_.images) {
        Found& one = found_.emplace_back(Found{.path = image.path});
        describe(one, image.stat);
        one.bytes = static_cast<std::int32_t>(image.bytes ? image.bytes->size() : 0);
    }
    report_.survey.znodes = found_.size();
    look(client);
}

void Subtree::look(Client& client) {
    const bool idle = window_.fill([&] {
        if (report_.stage != Stage::Counting || isOver() || next_ == found_.size()) return false;
        known_.compare ? compareAt(client, next_++) : lookAt(client, next_++);
        return true;
    });
    if (!idle || report_.stage != Stage::Counting) return;
    if (next_ == found_.size()) return endCount(client);
    report_.stage = Stage::Cancelled;
}

void Subtree::endCount(Client& client) {
    const auto end = [self = shared_from_this()](Result<Notes> notes) {
        if (!notes && self->isOver()) return void(self->report_.stage = Stage::Cancelled);
        if (!notes) return self->fail(Deed::ReadAcl, self->found_.front().path, notes.error());
        for (const Found& one : self->found_)
            self->took(one);
        self->report_.survey.notes = std::move(*notes);
        self->report_.stage = Stage::Counted;
    };
    known_.edit ? forecast(client, known_, found_, stopped_, end) : end(Notes());
}

bool Subtree::countsAgain(std::size_t at, const Error& error) {
    // BadVersion means that the znode changed between the two requests that read it.
    const bool temporary = is(error, ErrorCode::ConnectionLoss) || is(error, ErrorCode::BadVersion);
    return temporary && !isOver() && found_[at].losses++ < kRetries;
}

void Subtree::lookAt(Client& client, std::size_t at) {
    client.exists(found_[at].path, nullptr, [self = shared_from_this(), at, &client](const auto& stat) {
        if (!stat && self->countsAgain(at, stat.error())) return self->lookAt(client, at);
        self->window_.answered();
        Found& one = self->found_[at];
        const Image& image = (*self->known_.images)[at];
        // If the image has no value, report the size of the existing znode instead.
        if (stat && *stat && !image.bytes) one.bytes = (*stat)->dataLength;
        if (stat)
            one.obstacle = self->known_.judge(image, *stat);
        else if (!is(stat.error(), ErrorCode::NoAuth))
            self->fail(Deed::Read, one.path, stat.error());
        else if (self->known_.edit)
            one.obstacle = Obstacle::Unreadable;
        self->look(client);
    });
}

void Subtree::compareAt(Client& client, std::size_t at) {
    readImage(client, found_[at].path, [self = shared_from_this(), at, &client](const Result<Image>& there) {
        if (!there && self->countsAgain(at, there.error())) return self->compareAt(client, at);
        self->window_.answered();
        Found& one = self->found_[at];
        one.version = one.aversion = -1;
        one.czxid = {};
        one.session = 0;
        if (there) {
            const std::int32_t bytes = one.bytes; // The size of the value to be written.
            describe(one, there->stat);
            one.bytes = bytes;
            one.obstacle = self->known_.compare((*self->known_.images)[at], *there);
        } else if (is(there.error(), ErrorCode::NoAuth))
            one.obstacle = Obstacle::Unreadable;
        else if (!is(there.error(), ErrorCode::NoNode))
            self->fail(Deed::Read, one.path, there.error());
        else if (self->known_.judge)
            one.obstacle = self->known_.judge((*self->known_.images)[at], std::nullopt);
        self->look(client);
    });
}

void Subtree::took(const Found& one) {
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

void Subtree::fail(Deed deed, const std::string& path, const Error& error) {
    if (report_.stage != Stage::Counting) return;
    report_.problem = Failure{deed, path, error};
    report_.stage = Stage::Failed;
}

void Subtree::perform(Client& client, Act act) {
    ZK_ASSERT(report_.stage == Stage::Counted);
    report_.stage = Stage::Working;
    act_ = std::move(act);
    next_ = 0;
    for (Found& one : found_)
        one.losses = 0;
    connection_ = client.subscribe([weak = weak_from_this(), &client](const client::Status& status) {
        const auto self = weak.lock();
        if (!self || status.state == client::SessionState::Connecting) return;
        if (std::exchange(self->report_.waiting, false)) self->work(client);
    });
    work(client);
}

void Subtree::work(Client& client) {
    if (report_.stage != Stage::Working) return;
    const bool idle = window_.fill([&] {
        if (isOver() || report_.waiting) return false;
        // Retries run one at a time. That keeps their order, and isolates a request that itself ends the
        // connection.
        if (inFlight_ > 0 && (retrying_ || !retries_.empty())) return false;
        retrying_ = !retries_.empty();
        if (!retrying_ && !findNext()) return false;
        attempt(client, retrying_ ? retries_.extract(retries_.begin()).key() : next_++);
        return true;
    });
    if (!idle) return;
    if (retries_.empty() && !findNext()) {
        report_.stage = Stage::Finished;
    } else if (isOver()) {
        for (const auto& [turn, error] : std::exchange(retries_, {}))
            if (const Found& one = found_[placeOf(turn)]; !one.failed) worked(one, error);
        for (const Found& one : found_)
            report_.unfinished += one.grantee && one.obstacle == Obstacle::None &&
                                  (one.resumes || (one.passes & Main) == 0) && (one.passes & Late) != 0;
        report_.stage = Stage::Cancelled;
    }
}

bool Subtree::findNext() {
    for (;; pass_ = static_cast<Pass>(pass_ * 2), next_ = 0) {
        while (next_ < found_.size() && (found_[placeOf(next_)].passes & pass_) == 0)
            ++next_;
        if (next_ < found_.size()) return true;
        if (inFlight_ > 0 || pass_ == Late) return false;
    }
}

void Subtree::attempt(Client& client, std::size_t turn) {
    const std::size_t at = placeOf(turn);
    ++inFlight_;
    found_[at].pass = pass_;
    act_.run(client, found_[at], at,
             [self = shared_from_this(), turn, at, &client](const Result<void>& result) {
                 self->window_.answered();
                 --self->inFlight_;
                 if (result || !self->queueRetry(turn, result.error()))
                     self->passed(self->found_[at], result);
                 self->work(client);
             });
}

bool Subtree::queueRetry(std::size_t turn, const Error& error) {
    const bool lost = is(error, ErrorCode::ConnectionLoss);
    // Send nothing until the client reconnects, because requests queued in the client cannot be cancelled.
    if (lost) report_.waiting = true;
    // A request that was sent on the new connection has overtaken the one that it depends on.
    const bool overtook = !retries_.empty() && retries_.begin()->first < turn &&
                          (is(error, ErrorCode::NoNode) || is(error, ErrorCode::NotEmpty));
    if (!overtook && (!lost || found_[placeOf(turn)].losses++ >= kRetries)) return false;
    retries_.emplace(turn, error);
    return true;
}

void Subtree::passed(Found& one, const Result<void>& result) {
    one.losses = 0;
    one.passes &= static_cast<std::uint8_t>(~pass_);
    if (!result && pass_ != Counter) one.passes &= Counter; // Its siblings need the counter in any case.
    if (!one.failed && (!result || one.passes == 0)) worked(one, result);
    one.failed = one.failed || !result;
}

void Subtree::worked(const Found& one, const Result<void>& result) {
    if (result) return void(++report_.done);
    if (is(result.error(), ErrorCode::NotEmpty) && above_.contains(one.path)) return void(++report_.kept);
    if (is(result.error(), ErrorCode::SessionExpired)) sessionOver_ = true;
    for (std::string_view up = tree::parentOf(one.path); up.size() > 1; up = tree::parentOf(up))
        if (!above_.insert(std::string(up)).second) break;
    ++report_.failed;
    if (report_.failures.size() < kFailuresKept)
        report_.failures.push_back({act_.deed, one.path, result.error()});
}

std::vector<std::string> withoutThoseBelowOthers(std::vector<std::string> paths) {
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
