#include "ensemble/group.h"

#include "base/error_message.h"

#include <algorithm>

namespace zk::ensemble {

using server::AtRest;

namespace {

// Collects the outcomes of several requests, and reports them as one.
class Outcomes {
  public:
    Outcomes(std::size_t count, std::function<void(Sentence)> done) : left_(count), done_(std::move(done)) {}

    void add(const Sentence& problem) {
        {
            const std::lock_guard lock(mutex_);
            problems_ = joined(problems_, problem);
            if (--left_ > 0) return;
        }
        done_(problems_);
    }

  private:
    std::mutex mutex_;
    std::size_t left_;
    Sentence problems_;
    std::function<void(Sentence)> done_;
};

Member::Done afterAll(std::size_t count, std::function<void(Sentence)> done) {
    return [outcomes = std::make_shared<Outcomes>(count, std::move(done))](const Sentence& problem) {
        outcomes->add(problem);
    };
}

void dispatchVerb(Member& member, Verb verb, Member::Done done) {
    switch (verb) {
    case Verb::Restart:
        member.act(Verb::Stop, [](const Sentence&) {});
        return member.act(Verb::Start, std::move(done));
    case Verb::Crash: {
        if (!isRunning(member.view().state)) return member.act(verb, std::move(done));
        // Only the disk shows which of the last transactions have survived. If it cannot be read, the next
        // start reports that.
        const Member::Done each = afterAll(2, std::move(done));
        member.act(verb, each);
        return member.workAtRest(AtRest::Inspect, [each](const Sentence&) { each({}); });
    }
    case Verb::Wipe: return member.workAtRest(AtRest::Wipe, std::move(done));
    case Verb::Advance: return member.workAtRest(AtRest::Advance, std::move(done));
    default: return member.act(verb, std::move(done));
    }
}

// Returns true if actOnAll() applies the verb to a server in this state.
bool applies(Verb verb, ServerState state) {
    const auto appliesTo = findLabCommand(verb)->appliesTo;
    return verb == Verb::Restart || (appliesTo != nullptr && appliesTo(state));
}

} // namespace

Sentence joined(const Sentence& problems, const Sentence& problem) {
    if (!problems || !problem) return problems ? problems : problem;
    return Core::tr("%1\n%2", problems, problem);
}

Result<void> joined(const Result<void>& first, const Result<void>& second) {
    if (first) return second;
    return Error{first.error().code, joined(errorMessage(first), errorMessage(second))};
}

Result<void> checkNextZxid(const std::vector<ServerView>& servers, Sid sid) {
    const ServerView& self = *std::ranges::find(servers, sid, &ServerView::sid);
    for (const ServerView& other : servers) {
        if (other.zxid > self.zxid)
            return makeError(Core::tr(
                "Server %1 has a higher zxid than server %2, so the next zxid of server %2 is already in "
                "use. Advance server %1 instead, or start server %2 and let it catch up.",
                other.sid, sid));

        const bool mayLead = other.state == ServerState::Leading || other.state == ServerState::Standalone ||
                             other.state == ServerState::Paused;
        if (mayLead && other.epoch == self.epoch)
            return makeError(
                Core::tr("Cannot add a transaction to the log of server %2, because server %1 may still "
                         "use the same zxid. Stop server %1 first.",
                         other.sid, sid));
    }
    return {};
}

EnsembleView Group::view() const {
    EnsembleView view;
    view.name = name_;
    view.directory = directory_;
    const std::lock_guard lock(mutex_);
    for (const auto& member : members_) {
        const ServerView& one = view.servers.emplace_back(member->view());
        if (!view.connectString.empty()) view.connectString += ',';
        view.connectString += client::toString(client::Address{one.host, one.clientPort});
    }
    view.cuts = cuts_;
    return view;
}

std::shared_ptr<Member> Group::find(Sid sid) const {
    const std::lock_guard lock(mutex_);
    const auto found = std::ranges::find(members_, sid, [](const auto& member) { return member->sid(); });
    return found == members_.end() ? nullptr : *found;
}

void Group::forEachMember(const std::function<void(const Member&)>& visit) const {
    const std::lock_guard lock(mutex_);
    for (const auto& member : members_)
        visit(*member);
}

void Group::act(Verb verb, std::int64_t operand, std::function<void(Sentence)> done) {
    if (findLabCommand(verb)->changesLab) return changeLab(verb, operand, std::move(done));
    const Sid sid = operand;
    const auto member = find(sid);
    if (!member)
        return post([sid, done = std::move(done)] { done(Core::tr("There is no server %1.", sid)); });
    if (verb == Verb::Advance && !isRunning(member->view().state)) return advance(sid, std::move(done));
    dispatchVerb(*member, verb, std::move(done));
}

void Group::advance(Sid sid, std::function<void(Sentence)> done) {
    Members resting;
    {
        const std::lock_guard lock(mutex_);
        std::ranges::copy_if(members_, std::back_inserter(resting), [sid](const auto& member) {
            // Always include server `sid`, even if it has just started.
            return member->sid() == sid || !isRunning(member->view().state);
        });
    }

    const Member::Done each = afterAll(resting.size(), [this, sid, done = std::move(done)](Sentence problem) {
        // Leave the member's thread, because a member must not be destroyed on its own thread.
        post([this, sid, done, problem = std::move(problem)] {
            const auto member = find(sid);
            if (problem || !member) return done(problem);
            if (const auto unused = checkNextZxid(view().servers, sid); !unused)
                return done(unused.error().sentence());
            dispatchVerb(*member, Verb::Advance, done);
        });
    });
    for (const auto& member : resting)
        member->workAtRest(AtRest::Inspect, each);
}

void Group::actOnAll(Verb verb, std::function<void(Sentence)> done) {
    Members chosen;
    {
        const std::lock_guard lock(mutex_);
        std::ranges::copy_if(members_, std::back_inserter(chosen),
                             [&](const auto& member) { return applies(verb, member->view().state); });
    }
    if (chosen.empty()) return post([done = std::move(done)] { done({}); });
    const Member::Done each = afterAll(chosen.size(), std::move(done));
    for (const auto& member : chosen)
        dispatchVerb(*member, verb, each);
}

void Group::actOnLink(LinkVerb verb, Sid from, Sid to, std::function<void(Sentence)> done) {
    const auto sender = find(from), receiver = find(to);
    if (!sender || !receiver || from == to)
        return post([from, to, done = std::move(done)] {
            done(Core::tr("There is no link from server %1 to server %2. Specify two different servers.",
                          from, to));
        });

    const Member::Done each = afterAll(2, std::move(done));
    {
        const std::lock_guard lock(mutex_); // Both ends must see changes in the same order.
        if (verb == LinkVerb::Cut)
            cuts_.insert({from, to});
        else
            cuts_.erase({from, to});
        sender->cut(cuts_, each);
        receiver->cut(cuts_, each);
    }
    observers_.changed();
}

void Group::status(Sid sid, std::function<void(std::optional<admin::NodeStatus>)> done) {
    if (const auto member = find(sid)) return member->status(std::move(done));
    post([done = std::move(done)] { done(std::nullopt); });
}

void Group::setMembers(Members members) {
    const std::lock_guard lock(mutex_);
    members_.swap(members);
    const auto isMember = [this](Sid sid) {
        return std::ranges::any_of(members_, [sid](const auto& member) { return member->sid() == sid; });
    };
    // Forget the cuts of removed servers, so that a new server with the same id starts connected.
    if (std::erase_if(cuts_, [&](const Link& link) { return !isMember(link.from) || !isMember(link.to); }) >
        0)
        for (const auto& member : members_)
            member->cut(cuts_, [](const Sentence&) {});
}

void Group::showCuts(Links cuts) {
    const std::lock_guard lock(mutex_);
    cuts_ = std::move(cuts);
}

void Group::end() {
    Members members;
    {
        const std::lock_guard lock(mutex_);
        members.swap(members_);
    }
    for (const auto& member : members)
        member->act(Verb::Stop, [](const Sentence&) {});
    members.clear(); // Each destructor waits until its server has stopped.
}

} // namespace zk::ensemble
