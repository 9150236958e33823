#include "subtrees/protection.h"

#include "subtrees/walk.h"

#include <algorithm>
#include <set>

namespace zk::subtrees {

Protection protectionOf(const acts::Images& images) {
    const std::vector<jute::Acl> open = jute::openAcl();
    Protection protection;
    for (const acts::Image& image : images) {
        if (image.isAbsent() || image.acl == open) continue;
        ++protection.restricted;
        protection.unreadable += !acts::letsEveryoneRead(image.acl);
        protection.withDigests += std::ranges::any_of(
            image.acl, [](const jute::Acl& entry) { return entry.id.scheme == "digest"; });
    }
    return protection;
}

void findExposedFiles(client::Client& client, std::vector<SharedFile> files,
                      std::function<void(std::vector<SharedFile>)> done) {
    if (files.empty()) return done({});

    std::vector<std::string> paths;
    std::ranges::transform(files, std::back_inserter(paths), &SharedFile::znode);
    const auto publicZnodes = std::make_shared<std::set<std::string>>();
    const auto readAcl = [publicZnodes](client::Client& bulk, const std::string& path,
                                        const client::Callback<void>& next) {
        bulk.getAcl(path, [publicZnodes, path, next](const Result<client::AclAndStat>& read) {
            if (read && acts::letsEveryoneRead(read->acl)) publicZnodes->insert(path);
            next({});
        });
    };

    auto report = [publicZnodes, files = std::move(files),
                   done = std::move(done)](const Result<bool>&) mutable {
        std::erase_if(files, [&](const SharedFile& each) { return publicZnodes->contains(each.znode); });
        done(std::move(files));
    };
    forEach(client, std::move(paths), {}, readAcl, std::move(report));
}

Sentence exposedFileWarning(const std::string& file) {
    return Core::tr("Warning: %1 keeps its owner and mode, which let other users read the protected data in "
                    "it. If that is not intended, restrict the file's permissions.",
                    file);
}

} // namespace zk::subtrees
