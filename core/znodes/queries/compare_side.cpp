#include "queries/compare_side.h"

#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::queries {
namespace {

void storeResponse(ComparedZnode& znode, client::AclAndStat response) {
    znode.stat = response.stat;
    znode.acl = std::move(response.acl);
}

void storeResponse(ComparedZnode& znode, client::Data response) {
    znode.value = std::move(response.bytes);
}

void storeResponse(ComparedZnode& znode, client::Children response) {
    // No correct server sends such a name, and following it could lead back to the parent.
    std::erase_if(response.names, [](const std::string& name) {
        return name.empty() || name.find('/') != std::string::npos;
    });
    std::ranges::sort(response.names);

    std::size_t size = 0;
    for (const std::string& name : response.names)
        size += name.size() + 1;
    znode.children.reserve(size);
    for (const std::string& name : response.names)
        znode.children.append(name).push_back('/');
}

Result<void> storeError(ComparedZnode& znode, const Error& error) {
    switch (client::toErrorCode(error)) {
    case jute::ErrorCode::NoNode: znode.status = ComparedZnode::Status::Missing; break;
    case jute::ErrorCode::NoAuth: znode.status = ComparedZnode::Status::Denied; break;
    case jute::ErrorCode::MarshallingError: znode.status = ComparedZnode::Status::TooLarge; break;
    default: return error;
    }
    return {};
}

// Returns the znodes of the file that are at or below the path. They are adjacent in tree order.
std::ranges::subrange<acts::Images::const_iterator> subtreeInFile(const subtrees::SubtreeContents& file,
                                                                  const std::string& path) {
    const auto first = std::ranges::lower_bound(file.znodes, path, tree::inTreeOrder, &acts::Image::path);
    return {first, std::partition_point(first, file.znodes.end(), [&path](const acts::Image& image) {
                return tree::isAtOrBelow(image.path, path);
            })};
}

void readFromFile(const subtrees::SubtreeContents& file, const std::string& path, ComparedZnode::Part part,
                  ComparedZnode& znode) {
    auto znodes = subtreeInFile(file, path);
    if (znodes.empty()) return;

    znode.status = ComparedZnode::Status::Implied;
    if (const acts::Image& image = znodes.front(); image.path == path) {
        znode.status = ComparedZnode::Status::Present;
        znode.stat.ephemeralOwner = image.stat.ephemeralOwner;
        znode.stat.dataLength = static_cast<std::int32_t>(image.bytes ? image.bytes->size() : 0);
        znode.counter = subtrees::recordedCounter(image);
        if (part == ComparedZnode::Part::Acl) znode.acl = image.acl;
        if (part == ComparedZnode::Part::Value) znode.value = image.bytes;
        znodes.advance(1);
    }
    znode.stat.numChildren = znodes.empty() ? 0 : 1;
    if (part != ComparedZnode::Part::Children) return;

    const std::size_t start = path == "/" ? 1 : path.size() + 1;
    std::string_view previous;
    for (const acts::Image& descendant : znodes) {
        const std::string_view rest = std::string_view(descendant.path).substr(start);
        const std::string_view name = rest.substr(0, rest.find('/'));
        if (name != std::exchange(previous, name)) znode.children.append(name).push_back('/');
    }
}

} // namespace

std::string CompareSide::pathOf(std::string_view relative) const {
    return relative.empty() ? root : tree::join(root, relative.substr(1));
}

void CompareSide::read(scheduling::BulkClient& client, std::string_view relative, ComparedZnode::Part part,
                       ComparedZnode& znode, const client::Callback<void>& done) const {
    std::string path = pathOf(relative);
    if (file) {
        readFromFile(*file, path, part, znode);
        return done({});
    }

    const auto received = [&znode, done, path, part](auto response) {
        if (!response) return done(storeError(znode, response.error()));
        znode.status = ComparedZnode::Status::Present;
        storeResponse(znode, std::move(*response));
        if (part == ComparedZnode::Part::Acl) znode.counter = subtrees::counterOf(path, znode.stat);
        done({});
    };
    switch (part) {
    case ComparedZnode::Part::Acl: return client.getAcl(std::move(path), received);
    case ComparedZnode::Part::Value: return client.getValue(std::move(path), znode.stat.dataLength, received);
    case ComparedZnode::Part::Children: return client.getChildren(std::move(path), nullptr, received);
    }
}

} // namespace zk::queries
