// Prints past trees for inspect_tree_test.py, which would take too long with a viv process for each znode.
//
//     past_trees DIR            Reads decimal zxids from standard input, and prints the tree at each.
//     past_trees DIR ZXID NEW   Writes the tree at the zxid into the new data directory NEW.
#include "base/checksum.h"
#include "inspect/past_tree.h"

#include <iostream>

namespace {

// Prints the accuracy, a line for each znode outside /zookeeper, and an empty line.
void printPastTree(const zk::inspect::PastTree& past) {
    std::cout << name(past.accuracy()) << " " << past.caveat() << "\n";
    zk::inspect::walkSubtree(
        past.tree(), "/", [&past](const std::string& path, const zk::tree::Znode& znode) {
            if (zk::tree::isReserved(path)) return true;
            const zk::jute::Stat stat = znode.stat();
            std::cout << path << " " << (znode.data() ? std::int64_t{zk::crc32(*znode.data())} : -1);
            for (const std::int64_t field : std::initializer_list<std::int64_t>{
                     stat.czxid.value, stat.mzxid.value, stat.ctime, stat.mtime, stat.version, stat.cversion,
                     stat.aversion, stat.ephemeralOwner, stat.dataLength, stat.numChildren, stat.pzxid.value})
                std::cout << " " << field;
            for (const zk::jute::Acl& entry : past.tree().acl(znode))
                std::cout << " " << entry.perms << ":" << entry.id.scheme << ":" << entry.id.id;
            std::cout << "\n";
            return true;
        });
    std::cout << "\n";
}

} // namespace

int main(int count, char** words) {
    using namespace zk::inspect;
    std::ios::sync_with_stdio(false);
    if (count != 2 && count != 4) return 2;
    const auto directory = DataDirectory::open(findFiles({words[1]}).value()).value();
    if (count == 4) {
        PastTree::at(directory, zk::Zxid(std::stoll(words[2]))).value()->writeDataDirectory(words[3]).value();
        return 0;
    }
    for (std::int64_t zxid = 0; std::cin >> zxid;)
        printPastTree(*PastTree::at(directory, zk::Zxid(zxid)).value());
    return 0;
}
