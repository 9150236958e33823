#include "ui/bridge/shell_script.h"

#include "base/base64.h"
#include "base/characters.h"
#include "shell/print.h"
#include "shell/words.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {
namespace {

constexpr std::size_t kScriptBytes = 8 * 1024 * 1024; // what follows is left out

// A line for each, by `line`, which gives an empty one for what no line can hold.
template <class All, class Line>
QString scriptOf(const All& all, const Line& line) {
    std::string text;
    std::size_t left = 0;
    for (const auto& one : all) {
        const std::string next = text.size() < kScriptBytes ? line(one) : std::string();
        next.empty() ? void(++left) : void(text += next + "\n");
    }
    QString script = fromUtf8(text);
    if (left > 0)
        script += QCoreApplication::translate("Script",
                                              "(%Ln znodes are omitted from this script: they are ephemeral, "
                                              "too large, or cannot be written as a command)",
                                              nullptr, int(left)) +
                  QLatin1Char('\n');
    return script;
}

// Can stand in a line as it is; a dash at its beginning would make it an option.
bool isPlain(const std::string& value) {
    return !value.starts_with('-') && zk::isUtf8(value) &&
           std::all_of(value.begin(), value.end(),
                       [](char each) { return static_cast<unsigned char>(each) >= ' ' && each != 0x7f; });
}

// Precondition: it is plain.
std::string valueWord(const std::string& value) {
    return value.empty() ? "\"\"" : zk::shell::asWord(value);
}

std::string settingLine(const std::string& path, const std::string& value, const std::string& options = {}) {
    return "set " + options +
           (isPlain(value) ? path + " " + valueWord(value) : "-b " + path + " " + zk::base64(value));
}

std::string creationLine(const Image& image) {
    const std::string path = zk::shell::asWord(image.path), acl = shellAcl(image.acl);
    if (path.empty() || acl.empty() || isEphemeral(image.stat)) return {};
    const std::string create = "create " + path;
    const bool open = image.acl == zk::jute::openAcl();
    // Without a value it is null, and then no ACL can follow.
    if (!image.bytes) return open ? create : create + "\nsetAcl " + path + " " + acl;
    if (isPlain(*image.bytes)) return create + " " + valueWord(*image.bytes) + (open ? "" : " " + acl);
    return create + " \"\"" + (open ? "" : " " + acl) + "\n" + settingLine(path, *image.bytes);
}

std::string changeLine(const zk::client::Op& op) {
    using namespace zk::client;
    const std::string path = zk::shell::asWord(std::visit([](const auto& each) { return each.path; }, op));
    const auto version = [](std::int32_t of) { return "-v " + std::to_string(of) + " "; };
    if (const auto* create = std::get_if<CreateOp>(&op))
        return create->mode == zk::jute::CreateMode::Persistent
                   ? creationLine({create->path, create->data, create->acl, {}})
                   : std::string();
    if (path.empty()) return path;
    if (const auto* gone = std::get_if<DeleteOp>(&op)) return "delete " + version(gone->version) + path;
    const auto* set = std::get_if<SetDataOp>(&op);
    return set && set->data ? settingLine(path, *set->data, version(set->version)) : std::string();
}

} // namespace

std::string shellAcl(const std::vector<zk::jute::Acl>& acl) {
    std::string text;
    for (const zk::jute::Acl& entry : acl) {
        if (entry.id.id.find(',') != std::string::npos) return {};
        text += (text.empty() ? "" : ",") + entry.id.scheme + ":" + entry.id.id + ":" +
                zk::shell::permsText(entry.perms);
    }
    return zk::shell::asWord(text);
}

QString deletionScript(const std::vector<std::string>& roots) {
    return scriptOf(roots, [](const std::string& root) {
        const std::string path = zk::shell::asWord(root);
        return path.empty() ? path : "deleteall " + path;
    });
}

QString aclScript(const std::vector<std::string>& roots, const std::vector<zk::jute::Acl>& acl) {
    return scriptOf(roots, [word = shellAcl(acl)](const std::string& root) {
        const std::string path = zk::shell::asWord(root);
        return path.empty() || word.empty() ? std::string() : "setAcl -R " + path + " " + word;
    });
}

QString puttingBackScript(const Images& images) {
    return scriptOf(images, creationLine);
}

QString changesScript(const std::vector<zk::client::Op>& ops) {
    return scriptOf(ops, changeLine);
}

QString aclReturnScript(const Images& images) {
    return scriptOf(images, [](const Image& image) {
        const std::string path = zk::shell::asWord(image.path), acl = shellAcl(image.acl);
        return path.empty() || acl.empty()
                   ? std::string()
                   : "setAcl -v " + std::to_string(image.stat.aversion) + " " + path + " " + acl;
    });
}

} // namespace viv
