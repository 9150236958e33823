// Bulk acts: what can be done to the znodes of a Subtree, and to one of them alone: deleting, giving ACLs,
// and undoing both. Each keeps, where it is asked to, what undoing it takes.
//
// A deletion that keeps deletes nothing that it has not read just before, in the version that the count has
// met; what cannot be read, or not be put back as it was, stays and is reported. ZooKeeper's delete compares
// the version of the value and nothing else: an ACL that somebody changes between the reading and the
// deletion, or a znode of version 0 that is made anew there, goes unnoticed.
#pragma once

#include "acts/subtree.h"

#include <limits>
#include <map>

namespace zk::acts {

// What an act has changed so far, each znode as it was before, with the stat that it has now; of a deletion
// with the stat that it had, of a return without what was not there. Written on the client's thread, to be
// read once the act rests.
struct Kept {
    explicit Kept(std::size_t most = std::numeric_limits<std::size_t>::max()) : atMost(most) {}

    const std::size_t atMost; // bytes of memory; what finds no room is not changed
    std::size_t bytes = 0;
    Images images; // in the order in which they were changed

    // If set, it is called before each request that changes a znode, with the znode as it is then. The image
    // is absent for a creation, and has `deleted` set for a deletion.
    std::function<void(const Image& before)> beforeChange;

    void announce(const Image& before) const {
        if (beforeChange) beforeChange(before);
    }
    // Adds an image. `inDoubt` means that the result of the write is unknown, or that the znode has a
    // temporary ACL. If such an image of the same znode was added before, that one is kept, because it shows
    // the original state, and only its stat is updated.
    void add(Image image, bool inDoubt = false);
    // Returns a znode's image if it is in doubt or the znode still has a temporary ACL, and otherwise null.
    const Image* pending(const std::string& path) const;

  private:
    std::map<std::string, std::size_t> doubtful_; // The indices of the pending images.
};

// Runs the current pass of a znode's creation, and adds the znode to `kept` as one that was absent.
void createKept(client::Client& client, const Image& wanted, const Subtree::Found& one,
                const std::shared_ptr<Kept>& kept, const client::Callback<void>& done);

// A znode as it is now. An error where it is not the one that was counted, in that
// version, or where it could not be put back as it was.
void readBefore(client::Client& client, const Subtree::Found& one, client::Callback<Image> done);

// `kept` may be null: nothing is kept. Deletes each in the version that was counted: what somebody has
// changed since then is reported, not deleted.
Subtree::Act deletion(std::shared_ptr<Kept> kept = nullptr);
Subtree::Act givingAcl(std::vector<jute::Acl> acl, std::shared_ptr<Kept> kept);

// Puts deleted znodes back; what exists again stays as it is. `session`: ours, whose ephemerals can be made
// again.
Subtree::Act puttingBack(std::shared_ptr<const Images> images, std::int64_t session,
                         std::shared_ptr<Kept> kept);
Subtree::Known asDeleted(std::shared_ptr<const Images> images, std::int64_t session);
// Gives each its former ACL where nobody has changed the present one.
Subtree::Act returningAcls(std::shared_ptr<const Images> images, std::shared_ptr<Kept> kept);
Subtree::Known withAclsGiven(std::shared_ptr<const Images> images);

} // namespace zk::acts
