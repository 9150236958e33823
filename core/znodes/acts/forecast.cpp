#include "acts/forecast.h"

#include "acts/compare_reader.h"
#include "acts/overwrite.h"
#include "acts/request_limit.h"
#include "acts/sequence_counter.h"
#include "acts/temporary_acl.h"
#include "acts/znode_kind.h"
#include "tree/acl.h"
#include "tree/path.h"

#include <algorithm>
#include <unordered_map>

namespace zk::acts {
namespace {

using AclEntries = std::vector<jute::Acl>;
using Edit = Subtree::Edit;
using Risk = Subtree::Risk;
using jute::kPermAdmin;
using jute::kPermCreate;
using jute::kPermDelete;
using jute::kPermRead;

// What a connection may do, according to whoAmI. If the server lacks that request, there are no identities.
struct Access {
    std::vector<jute::Id> identities;

    // Returns false only if the ACL certainly grants none of the permissions.
    bool mayHave(const AclEntries& acl, std::int32_t perms) const {
        return tree::permits(acl, perms, identities) || std::ranges::any_of(acl, [&](const jute::Acl& entry) {
                   return (entry.perms & perms) != 0 && (identities.empty() || mayMatch(entry));
               });
    }
    // Like mayHave(), but it does not rely on the user name of a digest, whose password may differ.
    bool has(const AclEntries& acl, std::int32_t perms) const {
        return identities.empty() ? mayHave(acl, perms) : tree::permits(acl, perms, identities);
    }
    // The identity for a temporary ACL entry. Apache ZooKeeper rejects entries with an IPv6 address.
    jute::Id grantee() const {
        if (isAuthenticated()) return {"auth", ""};
        const auto address = std::ranges::find(identities, "ip", &jute::Id::scheme);
        const bool usable = address != identities.end() && address->id.find(':') == std::string::npos;
        return usable ? *address : jute::openAcl().front().id;
    }

  private:
    bool isAuthenticated() const {
        return std::ranges::any_of(identities, [](const jute::Id& each) { return each.scheme != "ip"; });
    }
    bool mayMatch(const jute::Acl& entry) const {
        if (entry.id.scheme != "digest") return entry.id.scheme == "auth" && isAuthenticated();
        // The server hides the hash only from clients that lack the admin permission.
        if (entry.id.id.ends_with(":x") && (entry.perms & kPermAdmin) != 0) return false;
        return std::ranges::count(identities, jute::Id{"digest", tree::userName(entry.id)}) > 0;
    }
};

class Forecast : public std::enable_shared_from_this<Forecast> {
  public:
    Forecast(client::Client& client, const Subtree::Known& known, std::vector<Subtree::Found>& found,
             Stopped stopped, client::Callback<Subtree::Notes> done)
        : client_(client), known_(known), images_(*known.images), found_(found), stopped_(std::move(stopped)),
          done_(std::move(done)) {}

    void start() {
        for (std::size_t at = 0; at < found_.size(); ++at) {
            const Edit edit = editOf(at);
            const std::string& path = found_[at].path;
            if (edit == Edit::Overwrite || edit == Edit::Delete || mayResume(at)) places_[path];
            if (path != "/" && (edit == Edit::Create || edit == Edit::Delete || isSequential(at)))
                parentOf(at).needs |= edit == Edit::Delete ? kPermDelete : kPermCreate;
        }
        for (std::size_t at = 0; at < found_.size(); ++at)
            if (const auto place = places_.find(found_[at].path); place != places_.end())
                place->second.at = at;
        for (auto& [path, place] : places_)
            if (isNew(place))
                place.now.acl = images_[*place.at].acl;
            else if (!recall(place))
                unread_.push_back(path);
        read();
    }

  private:
    // A znode whose ACL or counter matters.
    struct Place {
        ZnodeReply now;                        // For a znode that is to be created, only the ACL is set.
        std::optional<std::size_t> at;         // Its index, if the operation includes it.
        std::int32_t needs = 0;                // The permissions that the edits of its children need.
        std::int64_t creates = 0, deletes = 0; // The edits of its children that are expected to succeed.
        std::optional<std::size_t> last;       // The child beyond whose number the counter is advanced.
        bool stuck = false;                    // True if a child's number is out of the counter's reach.

        std::int64_t counter() const { return counterOf(now.stat) + creates; }
    };

    Edit editOf(std::size_t at) const {
        const Subtree::Obstacle obstacle = found_[at].obstacle;
        if (obstacle == Subtree::Obstacle::None) return known_.edit(images_[at]);
        return Subtree::differs(obstacle) ? Edit::Overwrite : Edit::None;
    }
    // Returns true if the operation would create the znode if it were missing.
    bool recreates(std::size_t at) const {
        return known_.edit(images_[at]) == Edit::Create && found_[at].obstacle != Subtree::Obstacle::Itself &&
               found_[at].obstacle != Subtree::Obstacle::OfAnotherSession;
    }
    bool isSequential(std::size_t at) const { return recreates(at) && sequenceOf(found_[at].path) >= 0; }
    bool mayResume(std::size_t at) const {
        return recreates(at) && editOf(at) != Edit::Create &&
               found_[at].obstacle != Subtree::Obstacle::Same && !isOpen(images_[at].acl);
    }
    bool isNew(const Place& place) const { return place.at && editOf(*place.at) == Edit::Create; }
    Place& parentOf(std::size_t at) { return places_[tree::parentOf(found_[at].path)]; }
    bool isOpen(const AclEntries& acl) const { return acl.empty() || std::ranges::count(acl, open_) > 0; }

    // Completes the place from its image, if count() has found the znode unchanged. Returns true if it has.
    bool recall(Place& place) const {
        if (!place.at || editOf(*place.at) != Edit::Delete) return false;
        const Image& image = images_[*place.at];
        if (image.acl.empty() || found_[*place.at].children < 0) return false;
        place.now = {ZnodeReply::Status::Present, image.stat, image.acl, {}, {}};
        place.now.stat.numChildren = found_[*place.at].children;
        return true;
    }

    void read() {
        ZnodeQueries queries;
        for (const std::string_view path : unread_)
            queries.push_back({std::string(path), ZnodeQuery::Property::Acl});
        const auto answered = [self = shared_from_this()](Result<ZnodeReplies> replies) {
            if (!replies) return self->done_(replies.error());
            for (std::size_t index = 0; index < replies->size(); ++index)
                self->places_.at(self->unread_[index]).now = std::move((*replies)[index]);
            self->identify(0);
        };
        queryServer(client_, std::move(queries), answered, stopped_);
    }

    // Servers before 3.7 close the connection when they receive whoAmI, so it is sent only if it matters.
    void identify(int losses) {
        if (std::ranges::all_of(places_, [this](const auto& each) {
                const Place& place = each.second;
                return isOpen(place.now.acl) && (!place.at || isOpen(images_[*place.at].acl));
            }))
            return predict();
        client_.whoAmI([self = shared_from_this(), losses](const auto& told) {
            if (!told && isInDoubt(told.error()) && losses < kLossRetries) return self->identify(losses + 1);
            if (told)
                for (const jute::ClientInfo& info : *told)
                    self->access_.identities.push_back({info.authScheme, info.user});
            else
                self->notes_.details.push_back(
                    Core::tr("The server does not report this connection's identities, so the preview cannot "
                             "predict every failure that an ACL may cause."));
            self->predict();
        });
    }

    void predict() {
        grantee_ = std::make_shared<const jute::Id>(access_.grantee());
        for (std::size_t at = 0; at < found_.size(); ++at)
            predictEdit(at);
        for (std::size_t at = found_.size(); at-- > 0;) {
            if (isSequential(at) && found_[at].risk == Risk::None) planCounter(at);
            if (editOf(at) != Edit::Delete || found_[at].risk != Risk::None) continue;
            const Place& place = places_.at(found_[at].path);
            if (place.now.stat.numChildren > place.deletes)
                found_[at].risk = Risk::ChildRemains;
            else
                ++parentOf(at).deletes;
        }
        planParents();
        noteOversizedValues();
        done_(std::move(notes_));
    }

    void predictEdit(std::size_t at) {
        Subtree::Found& one = found_[at];
        if (mayResume(at))
            if (const ZnodeReply& now = places_.at(one.path).now;
                isUnfinished(images_[at], now.acl, now.stat)) {
                one.obstacle = Subtree::Obstacle::None;
                one.resumes = true;
                return grantTemporarily(one);
            }
        const Edit edit = editOf(at);
        if (edit == Edit::Create) one.risk = riskFromParent(parentOf(at), kPermCreate);
        if (edit == Edit::Create && one.risk == Risk::None) ++parentOf(at).creates;
        if (edit != Edit::Overwrite && edit != Edit::Delete) return;
        Place& place = places_.at(one.path);
        if (place.now.status == ZnodeReply::Status::Denied || !access_.mayHave(place.now.acl, kPermRead))
            one.risk = Risk::Denied; // The previous state must be read for undo.
        else if (edit == Edit::Delete)
            one.risk = riskFromParent(parentOf(at), kPermDelete);
        else
            planOverwrite(one, images_[at].acl, place);
    }

    Risk riskFromParent(const Place& parent, std::int32_t permission) const {
        if (isNew(parent)) return found_[*parent.at].risk == Risk::None ? Risk::None : Risk::NoParent;
        if (parent.now.status == ZnodeReply::Status::Missing) return Risk::NoParent;
        if (parent.now.status == ZnodeReply::Status::Denied) return Risk::ParentUnreadable;
        if (isEphemeral(parent.now.stat)) return Risk::ParentEphemeral;
        return access_.mayHave(parent.now.acl, permission) ? Risk::None : Risk::ParentDenies;
    }

    void planOverwrite(Subtree::Found& one, const AclEntries& wanted, Place& place) {
        const AclEntries& acl = place.now.acl;
        const bool writable = access_.mayHave(acl, jute::kPermWrite);
        const bool setsAcl = one.obstacle != Subtree::Obstacle::OtherValue && changesAcl(acl, wanted);
        if (setsAcl ? !access_.mayHave(acl, kPermAdmin) : !writable) one.risk = Risk::Denied;
        if (!setsAcl || one.risk != Risk::None) return;
        const bool losesReader = std::ranges::any_of(acl, [&](const jute::Acl& entry) {
            return (entry.perms & kPermRead) != 0 && !tree::permits(wanted, kPermRead, {entry.id});
        });
        if (losesReader || !writable) one.grantee = grantee_;
        if (place.needs == 0) return;
        // The children can rely on the new ACL only if overwriting is not optional.
        const bool early = one.obstacle == Subtree::Obstacle::None && !access_.mayHave(acl, place.needs);
        one.passes = early ? Subtree::Early : Subtree::Late;
        if (early) place.now.acl = wanted;
    }

    // This is a note and not a risk, because the servers may have a higher limit.
    void noteOversizedValues() {
        constexpr std::size_t kListed = 3;
        std::size_t count = 0;
        for (std::size_t at = 0; at < found_.size(); ++at) {
            const Image& image = images_[at];
            const bool writes = editOf(at) == Edit::Create || editOf(at) == Edit::Overwrite;
            const bool oversized =
                writes && image.bytes && exceedsDefaultLimit(image.path, image.bytes->size());
            if (oversized && ++count <= kListed)
                notes_.details.push_back(Core::tr("Writing %1 will probably fail: %2", image.path,
                                                  oversizedValueText(image.bytes->size())));
        }
        if (count > kListed) notes_.details.push_back(Core::tr("Values that exceed this limit: %1.", count));
    }

    // Returns the counter that the znode's parent had at the source, or -1 if it is unknown, as for a file.
    std::int64_t sourceCounter(std::size_t at, const Place& parent) const {
        if (parent.at && images_[*parent.at].stat.czxid != Zxid()) return counterOf(images_[*parent.at].stat);
        // The parent has survived the change that is undone, so its counter is still right.
        if (known_.undoes) return counterOf(parent.now.stat);
        return images_[at].parentCounter;
    }

    void planCounter(std::size_t at) {
        Place& parent = parentOf(at);
        const std::string& path = found_[at].path;
        const std::int64_t number = sequenceOf(path);
        if (number < parent.counter()) return;
        // If the source's counter never reached the number, the name only looks sequential.
        if (const std::int64_t source = sourceCounter(at, parent); source >= 0 && number >= source) return;
        const bool tooFar = number - parent.counter() >= kMaxCounterSteps;
        // More than ten digits, as in a timestamp in milliseconds, are unlikely to end in a sequence number.
        if (tooFar && path.size() - path.find_last_not_of("0123456789") > 11) return;
        if (tooFar || riskFromParent(parent, kPermCreate) != Risk::None ||
            riskFromParent(parent, kPermDelete) != Risk::None)
            parent.stuck = true;
        else if (!parent.last || number > sequenceOf(found_[*parent.last].path))
            parent.last = at;
    }

    void grantTemporarily(Subtree::Found& one) {
        one.grantee = grantee_;
        one.passes |= Subtree::Late;
    }

    void planParents() {
        std::int64_t permanent = 0, temporary = 0;
        std::vector<std::string_view> stuck;
        for (const auto& [path, place] : places_) {
            const AclEntries& acl = isNew(place) ? images_[*place.at].acl : place.now.acl;
            const bool mayCount = access_.has(acl, kPermDelete) && access_.has(acl, kPermRead | kPermAdmin);
            if (isNew(place) && place.creates > 0 &&
                (!access_.has(acl, kPermCreate) || (place.last && !mayCount))) {
                grantTemporarily(found_[*place.at]);
                ++temporary;
            }
            if (!access_.mayHave(acl, kPermDelete)) permanent += place.creates;
            if (place.stuck) stuck.push_back(path);
            if (!place.last) continue;
            found_[*place.last].passes |= Subtree::Counter;
            notes_.counterSteps += sequenceOf(found_[*place.last].path) + 1 - place.counter();
            ++notes_.counters;
        }
        addNotes(permanent, temporary);
        if (!stuck.empty())
            notes_.warning = Core::tr("The sequence counter of %1 stays below the numbers of its children, "
                                      "because it is more than %2 "
                                      "behind or the ACL does not allow advancing it. New sequential znodes "
                                      "there will sort before the "
                                      "existing ones, and can fail with NodeExists. Parents affected: %3.",
                                      std::ranges::min(stuck), kMaxCounterSteps, stuck.size());
    }

    void addNotes(std::int64_t permanent, std::int64_t temporary) {
        std::vector<Sentence>& details = notes_.details;
        if (temporary > 0)
            details.push_back(Core::tr("%2 {parent gets|parents get} a temporary ACL entry (%1, without read "
                                       "permission) until the children have been created.",
                                       grantee_->scheme + (grantee_->id.empty() ? "" : ":") + grantee_->id,
                                       temporary));
        if (permanent > 0)
            details.push_back(Core::tr("This connection will not be able to delete %1 new {znode|znodes}, "
                                       "because of {its|their} parent's ACL.",
                                       permanent));
    }

    client::Client& client_;
    const Subtree::Known& known_;
    const Images& images_;
    std::vector<Subtree::Found>& found_;
    const Stopped stopped_;
    const client::Callback<Subtree::Notes> done_;
    const jute::Acl open_ = jute::openAcl().front();
    std::unordered_map<std::string_view, Place> places_; // The keys point into `found_`.
    std::vector<std::string_view> unread_;
    Access access_;
    std::shared_ptr<const jute::Id> grantee_;
    Subtree::Notes notes_;
};

} // namespace

void forecast(client::Client& client, const Subtree::Known& known, std::vector<Subtree::Found>& found,
              Stopped stopped, client::Callback<Subtree::Notes> done) {
    std::make_shared<Forecast>(client, known, found, std::move(stopped), std::move(done))->start();
}

Error expectedError(Subtree::Risk risk) {
    using enum jute::ErrorCode;
    switch (risk) {
    case Risk::NoParent: return refusal(NoNode, Core::tr("its parent will not exist"));
    case Risk::ParentEphemeral: return refusal(NoChildrenForEphemerals, Core::tr("its parent is ephemeral"));
    case Risk::ParentDenies: return refusal(NoAuth, Core::tr("its parent's ACL denies this"));
    case Risk::ParentUnreadable: return refusal(NoAuth, Core::tr("its parent's ACL denies even reading"));
    case Risk::ChildRemains: return refusal(NotEmpty, Core::tr("a child will remain"));
    default: return refusal(NoAuth, Core::tr("its ACL denies this"));
    }
}

Sentence unfinishedWarning(std::size_t count) {
    return Core::tr("Znodes that still have a temporary ACL entry and may lack their value: %1. Repeat the "
                    "operation to finish them.",
                    count);
}

Sentence skippedCountersWarning(std::size_t count) {
    return Core::tr("Sequence counters that are not advanced: %1. New sequential znodes below those parents "
                    "will sort before the existing ones, and can fail with NodeExists.",
                    count);
}

} // namespace zk::acts
