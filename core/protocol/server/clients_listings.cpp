// Listings: the answers that are too long to be written in one turn. The length of the whole is known at its
// start, so its head goes out at once; the names follow as the client takes them, a bounded number in a turn.
#include "server/clients.h"

namespace zk::server {

using jute::ErrorCode;

// Writes the head of the answer, and leaves the rest to continueListings().
void Clients::beginListing(Connection& connection, Reply& reply, const tree::Znode& znode, bool withStat) {
    auto listing = std::make_unique<Listing>();
    listing->tree = history_.sharedTree();
    listing->walk = listing->tree->walkChildren(znode);
    constexpr std::size_t lengthSize = 4, statSize = 68;
    const std::size_t count = listing->walk->count();
    const std::size_t names = listing->walk->nameBytes() + count * lengthSize;
    if (names > kLargestListing) {
        reply.fail(ErrorCode::MarshallingError);
        countResponse(reply.finish());
        return;
    }
    if (withStat) listing->stat = znode.stat();
    jute::Writer(connection.link.out).i32(static_cast<std::int32_t>(count));
    countResponse(reply.finish(names + (withStat ? statSize : 0)));
    connection.listing = std::move(listing);
    awaitOutput(connection);
    common_.ready.wakeAt = common_.now;
}

// Writes a piece more wherever the client has taken the one before.
void Clients::continueListings() {
    const std::vector<std::uint64_t> all = std::exchange(listings_, {});
    for (const std::uint64_t id : all) {
        Connection* const connection = find(id);
        if (connection == nullptr || !connection->link.listing) continue;
        ClientLink& link = connection->link;
        if (!connection->listing) { // Its reads are waiting for room in the output.
            link.listing = link.out.size() >= common_.config.buffers.clientOutput;
            link.listing ? listings_.push_back(id) : drain(*connection);
            continue;
        }
        if (link.out.size() < kListingOutput) {
            markDirty(link);
            if (!connection->listing->walk->next(link.out, kListedInATurn)) {
                endListing(*connection);
                continue;
            }
            common_.ready.wakeAt = common_.now;
        }
        if (connection->listing->behind.size() > common_.config.buffers.clientUnread) {
            refuse(*connection, Core::tr("the client is not reading its responses"));
            continue;
        }
        listings_.push_back(id);
    }
}

void Clients::endListing(Connection& connection) {
    const std::unique_ptr<Listing> done = std::move(connection.listing);
    std::string& out = connection.link.out;
    jute::Writer writer(out);
    if (done->stat) jute::write(writer, *done->stat);
    out += done->behind;
    connection.link.listing = false;
    drain(connection);
}

} // namespace zk::server
