#include "subtrees/subtree_reading.h"

#include "acts/znode_kind.h"
#include "scheduling/job_queue.h"
#include "subtrees/quota.h"
#include "subtrees/root_index.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <set>
#include <unordered_map>

namespace zk::subtrees {
namespace {

using client::is;
using jute::ErrorCode;

struct SubtreeLister {
    ZnodeListing listing;
    bool skipsReserved = false;
    std::size_t known = 0; // The number of roots, plus the names that have been received.
    std::optional<acts::Failure> failure = {};

    void receive(const std::string& path, Result<client::Children>& children) {
        if (failure) return;
        if (!children && is(children.error(), ErrorCode::NoAuth)) return listing.found(path, std::nullopt);
        if (!children) {
            const bool hasVanished = is(children.error(), ErrorCode::NoNode) && known > 1;
            if (!hasVanished) failure = {acts::OperationType::List, path, children.error()};
            return;
        }

        if (!listing.recursive) children->names.clear();
        if (skipsReserved && path == "/") std::erase(children->names, "zookeeper");
        std::ranges::sort(children->names); // Servers return the names in no particular order.
        known += children->names.size();
        if (known <= listing.maxZnodes) return listing.found(path, children->stat);

        children->names.clear();
        failure = {acts::OperationType::List, path,
                   acts::tooLarge(Core::tr("The subtree has more than %1 znodes. Choose a smaller subtree.",
                                           listing.maxZnodes))};
    }
};

// A listing is limited by round trips, so the link has room for small values in the meantime. Values up to
// this size cannot add up to more than kMaxReadBytes.
constexpr std::int64_t kMaxEarlyValueBytes = kMaxReadBytes / static_cast<std::int64_t>(kMaxReadZnodes);

// Lists the znodes first, so that the limits and the sizes of the responses are known, and then reads what
// remains.
class ContentsReader : public std::enable_shared_from_this<ContentsReader> {
  public:
    ContentsReader(client::Client& client, SubtreeReading options, acts::OnFinished<SubtreeContents> done)
        : client_(client), chroot_(client.status().chroot), options_(std::move(options)),
          done_(std::move(done)) {}

    void start(std::vector<std::string> roots) {
        contents_.roots = withoutDescendants(roots);
        contents_.valuesOnly = options_.valuesOnly;
        contents_.chroot = chroot_;
        if (options_.recursive) roots = contents_.roots;

        const auto self = shared_from_this();
        findQuotas(client_, contents_.roots, [self](const Quotas& quotas) { self->noteQuotas(quotas); });

        ZnodeListing listing{.stopped = options_.stopped, .recursive = options_.recursive};
        listing.found = [this](const std::string& path, const auto& stat) { add(path, stat); };
        if (!options_.valuesOnly) listing.aclRead = [this](const auto& acl) { addAcl(acl); };
        listing.wantsValue = [this](const std::string& path) { return wantsEarlyValue(path); };
        listing.valueRead = [this](const std::string& path, const Result<client::Data>& value) {
            if (value) earlyValues_[path] = *value; // Otherwise it is requested again after the listing.
        };
        listZnodes(client_, roots, std::move(listing),
                   [self](const acts::OrFailure<void>& listed) { self->readValues(listed); });
    }

  private:
    struct Listed {
        std::string path;
        writes::Revision revision = {};
        std::int32_t bytes = -1; // It is -1 if the ACL denies reading.
        bool ephemeral = false;
        const std::vector<jute::Acl>* acl = nullptr;
    };

    void noteQuotas(const Quotas& quotas) {
        const RootIndex roots(contents_.roots);
        for (const auto& [path, quota] : quotas)
            for (const std::size_t index : roots.containing(path))
                if (options_.recursive || path == contents_.roots[index]) contents_.quotas.push_back(path);
        endPart();
    }

    void add(const std::string& path, const std::optional<jute::Stat>& stat) {
        listed_.push_back(
            stat ? Listed{path, writes::revisionOf(*stat), stat->dataLength, acts::isEphemeral(*stat)}
                 : Listed{path});
        if (stat) bytes_ += stat->dataLength;
        if (options_.valuesOnly) planEarlyValue(listed_.back());
        if (options_.progressed) options_.progressed(listed_.size(), 0);
    }

    void addAcl(const std::vector<jute::Acl>& acl) {
        listed_.back().acl = &*acls_.insert(acl).first;
        planEarlyValue(listed_.back());
    }

    // Call this when only the value of the znode is missing.
    void planEarlyValue(const Listed& znode) {
        const bool isCopied = znode.bytes >= 0 && !znode.ephemeral && !acts::isReserved(chroot_, znode.path);
        if (isCopied && znode.bytes <= kMaxEarlyValueBytes) earlyValues_.try_emplace(znode.path);
    }

    bool wantsEarlyValue(const std::string& path) const {
        return earlyValues_.contains(path) && !scheduling::isStopped(options_.stopped);
    }

    void readValues(const acts::OrFailure<void>& listed) {
        if (!listed) return done_(listed.error());
        if (bytes_ > kMaxReadBytes)
            return done_(
                acts::Failure{acts::OperationType::Read, contents_.roots.front(),
                              acts::tooLarge(Core::tr(
                                  "The subtree has more than %1 MiB of values. Choose a smaller subtree.",
                                  kMaxReadBytes >> 20))});

        contents_.znodes.reserve(listed_.size());
        scheduling::schedule(client_,
                             {.next = [this](scheduling::BulkClient& bulk) { return readNext(bulk); },
                              .ended = [self = shared_from_this()] { self->endPart(); },
                              .retries = scheduling::kLossRetries,
                              .abandoned = options_.stopped});
    }

    bool readNext(scheduling::BulkClient& bulk) {
        if (failure_ || next_ == listed_.size() || scheduling::isStopped(options_.stopped)) return false;
        const Listed& znode = listed_[next_++];
        if (options_.progressed) options_.progressed(listed_.size(), next_);
        if (acts::isReserved(chroot_, znode.path)) return true;

        if (znode.ephemeral)
            omitEphemeral(znode.path);
        else if (znode.bytes < 0)
            omit(znode.path, acts::refusal(ErrorCode::NoAuth,
                                           Core::tr("its ACL does not allow this connection to list its "
                                                    "children. Authenticate as another user.")));
        else
            read(bulk, znode, [this, &bulk, &znode](Result<acts::Image> image) {
                if (!image) return omit(znode.path, image.error());
                keep(bulk, std::move(*image));
            });
        return true;
    }

    // The ACL is not requested if the one from the listing is still current.
    void read(scheduling::BulkClient& bulk, const Listed& znode, const client::Callback<acts::Image>& done) {
        if (znode.acl == nullptr && !options_.valuesOnly) {
            bulk.expectValue(znode.path, znode.bytes);
            acts::readImage(bulk, znode.path, done);
            return bulk.expectValue(znode.path, -1);
        }

        const auto received = [&bulk, &znode, done](Result<client::Data> value) {
            if (!value) return done(value.error());
            const jute::Stat& stat = value->stat;
            if (znode.acl == nullptr) return done(acts::Image{znode.path, std::move(value->bytes), {}, stat});
            if (stat.czxid != znode.revision.czxid || stat.aversion != znode.revision.aversion)
                return acts::readImage(bulk, znode.path, done);
            done(acts::Image{znode.path, std::move(value->bytes), *znode.acl, stat});
        };

        const auto early = earlyValues_.extract(znode.path);
        if (early && early.mapped()) return received(std::move(*early.mapped()));
        bulk.getValue(znode.path, znode.bytes, received);
    }

    void keep(scheduling::BulkClient& bulk, acts::Image image) {
        if (acts::isEphemeral(image.stat)) return omitEphemeral(image.path);
        if (acts::hidesAcl(image) && !options_.keepsHiddenAcls) {
            contents_.hasHiddenAcls = true;
            return omit(image.path,
                        acts::refusal(ErrorCode::NoAuth,
                                      Core::tr("the server hides part of its ACL from this connection. "
                                               "Authenticate as a user with the admin permission.")));
        }

        const std::size_t index = contents_.znodes.size();
        const std::string& path = contents_.znodes.emplace_back(std::move(image)).path;

        // The parent of a root is not copied, so a root that may be sequential records its parent's counter.
        if (sequenceOf(path) < 0 || !std::ranges::binary_search(contents_.roots, path)) return;
        bulk.exists(std::string(tree::parentOf(path)), nullptr, [this, index](const auto& parent) {
            if (parent && *parent)
                contents_.znodes[index].parentCounter = static_cast<std::int32_t>(counterOf(**parent));
        });
    }

    void omitEphemeral(const std::string& path) {
        ++contents_.ephemerals;
        contents_.omissions.push_back({path, Core::tr("it is an ephemeral znode."), true});
        absent_.insert(path);
    }

    void omit(const std::string& path, const Error& error) {
        const bool hasVanished = is(error, ErrorCode::NoNode);
        const bool isOnlyRoot = contents_.roots.size() == 1 && contents_.roots.front() == path;
        if (scheduling::isInterruption(error) || (hasVanished && isOnlyRoot)) {
            failure_ = {acts::OperationType::Read, path, error};
        } else if (hasVanished) {
            absent_.insert(path);
        } else {
            unreadable_.insert(path);
            contents_.unread.push_back({acts::OperationType::Read, path, error});
            contents_.omissions.push_back({path, error.sentence()});
            ++contents_.leftOut;
        }
    }

    void endPart() {
        if (--parts_ > 0) return;
        if (scheduling::isStopped(options_.stopped)) return done_(acts::cancellation());
        if (failure_) return done_(*failure_);

        contents_.dialect = client_.status().dialect;
        listed_ = std::vector<Listed>();
        std::erase_if(contents_.znodes, [this](const acts::Image& image) {
            if (!containsAncestor(unreadable_, image.path)) return containsAncestor(absent_, image.path);
            contents_.omissions.push_back({image.path, Core::tr("its parent is skipped.")});
            ++contents_.leftOut;
            return true;
        });

        acts::sortParentsFirst(contents_.znodes);
        std::ranges::sort(contents_.unread, tree::inTreeOrder, &acts::Failure::path);
        std::ranges::sort(contents_.omissions, tree::inTreeOrder, &Omission::path);
        done_(std::move(contents_));
    }

    client::Client& client_;
    const std::string chroot_;
    const SubtreeReading options_;
    const acts::OnFinished<SubtreeContents> done_;
    int parts_ = 2; // The znodes and the quotas are read at the same time.
    std::vector<Listed> listed_;
    std::set<std::vector<jute::Acl>> acls_;
    // The small values that are read during the listing, by path. Each is empty until it has been received.
    std::unordered_map<std::string, std::optional<client::Data>> earlyValues_;
    std::int64_t bytes_ = 0;
    std::size_t next_ = 0;
    SubtreeContents contents_;
    PathSet unreadable_, absent_;
    std::optional<acts::Failure> failure_;
};

} // namespace

void listZnodes(client::Client& client, const std::vector<std::string>& roots, ZnodeListing listing,
                acts::OnFinished<void> done) {
    const bool skipsReserved = !listing.includesReserved && client.status().chroot.empty();
    const auto lister =
        std::make_shared<SubtreeLister>(SubtreeLister{std::move(listing), skipsReserved, roots.size()});

    Walk traversal;
    traversal.retries = scheduling::kLossRetries;
    traversal.stopped = [lister] {
        return lister->failure || scheduling::isStopped(lister->listing.stopped);
    };
    traversal.listed = [lister](const std::string& path, auto& children) { lister->receive(path, children); };
    if (lister->listing.aclRead)
        traversal.aclRead = [lister](const auto& acl) {
            if (!lister->failure) lister->listing.aclRead(acl);
        };
    if (lister->listing.wantsValue)
        traversal.wantsValue = [lister](const std::string& path) {
            return !lister->failure && lister->listing.wantsValue(path);
        };
    traversal.valueRead = lister->listing.valueRead;
    traversal.over = [lister, done = std::move(done)](bool) {
        if (scheduling::isStopped(lister->listing.stopped)) return done(acts::cancellation());
        if (lister->failure) return done(*lister->failure);
        done({});
    };
    walk(client, roots, std::move(traversal));
}

void readSubtrees(client::Client& client, std::vector<std::string> roots, SubtreeReading reading,
                  acts::OnFinished<SubtreeContents> done) {
    std::make_shared<ContentsReader>(client, std::move(reading), std::move(done))->start(std::move(roots));
}

void findPublicZnodes(client::Client& client, std::vector<std::string> paths,
                      std::function<void(PathSet)> done) {
    if (paths.empty()) return done({});

    const auto found = std::make_shared<PathSet>();
    const auto readAcl = [found](client::Client& bulk, const std::string& path,
                                 const client::Callback<void>& next) {
        bulk.getAcl(path, [found, path, next](const Result<client::AclAndStat>& read) {
            if (read && acts::letsEveryoneRead(read->acl)) found->insert(path);
            next({});
        });
    };
    forEach(client, std::move(paths), {}, readAcl,
            [found, done = std::move(done)](const Result<bool>&) { done(std::move(*found)); });
}

void readImageOfUnknownSize(scheduling::BulkClient& client, const std::string& path,
                            client::Callback<acts::Image> done) {
    client.getAcl(path, [&client, path, done = std::move(done)](const Result<client::AclAndStat>& acl) {
        if (!acl) return done(acl.error());
        client.getValue(path, acl->stat.dataLength, [path, acl, done](Result<client::Data> value) {
            done(acts::imageFrom(path, std::move(value), acl));
        });
    });
}

} // namespace zk::subtrees
