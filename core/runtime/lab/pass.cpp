#include "lab/pass.h"

#include "base/path.h"
#include "jute/archive.h"

#include <boost/property_tree/json_parser.hpp>

#include <fstream>
#include <random>
#include <sstream>

namespace zk::lab {

std::string passFile(const std::string& directory) {
    return directory + "/ensemble.json";
}

bool isForeignPassFile(const std::string& directory) {
    std::string start(256, '\0');
    std::ifstream(pathOf(passFile(directory)), std::ios::binary).read(start.data(), std::ssize(start));
    return start.front() != '\0' && start.find("\"pid\"") == std::string::npos;
}

std::string newToken() {
    constexpr std::size_t kTokenWords = 4;
    std::random_device chance;
    std::string bytes;
    jute::Writer out(bytes);
    for (std::size_t word = 0; word < kTokenWords; ++word)
        out.i32(static_cast<std::int32_t>(chance()));
    return toHex(bytes);
}

Result<void> writePass(storage::Disk& disk, const std::string& directory, const Pass& pass) {
    boost::property_tree::ptree tree;
    tree.put("pid", pass.pid);
    tree.put("port", pass.port);
    tree.put("token", pass.token);
    tree.put("controlVersion", pass.controlVersion);
    if (!pass.directory.empty()) tree.put("directory", pass.directory);
    if (pass.endsWithCommand) tree.put("endsWithCommand", true);
    if (pass.hasProcesses) tree.put("hasProcesses", true);
    if (pass.isInConsole) tree.put("isInConsole", true);
    std::ostringstream text;
    boost::property_tree::write_json(text, tree);
    return storage::replaceFile(disk, passFile(directory), text.str(),
                                {.permissions = {.isPrivate = true}, .syncs = false});
}

std::optional<Pass> readPass(storage::Disk& disk, const std::string& directory) {
    const auto text = storage::readFile(disk, passFile(directory));
    if (!text) return std::nullopt;
    try {
        std::istringstream in(*text);
        boost::property_tree::ptree tree;
        boost::property_tree::read_json(in, tree);
        return Pass{tree.get<int>("pid"),
                    tree.get<std::uint16_t>("port"),
                    tree.get<std::string>("token"),
                    tree.get<std::string>("directory", ""),
                    tree.get("endsWithCommand", false),
                    tree.get("hasProcesses", false), tree.get("controlVersion", Pass().controlVersion),
                    tree.get("isInConsole", false)};
    } catch (const boost::property_tree::ptree_error&) {
        return std::nullopt; // being written, or damaged
    }
}

} // namespace zk::lab
