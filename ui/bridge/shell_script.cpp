#include "ui/bridge/shell_script.h"

#include "base/base64.h"
#include "base/characters.h"
#include "plan/plan.h"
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
        script += QStringLiteral("# ") +
                  QCoreApplication::translate("Script",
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
    if (path.empty() || acl.empty()) return {};

    // It must be one command, because a second one would change a znode that exists already. An ACL can only
    // follow a value, so a null value becomes an empty one.
    const bool open = image.acl == zk::jute::openAcl();
    if (!image.bytes && open) return "create " + path;

    const std::string value = image.bytes.value_or(""), ending = open ? "" : " " + acl;
    if (isPlain(value)) return "create " + path + " " + valueWord(value) + ending;
    return "create -b " + path + " " + zk::base64(value) + ending;
}

std::string rowLines(const zk::plan::Plan& plan, std::size_t index) {
    const zk::plan::Row& row = plan.rows[index];
    if (row.action == zk::plan::Action::Create) {
        const bool isPersistent =
            plan.transaction.empty()
                ? row.wanted->lifetime.mode != zk::jute::CreateMode::Ephemeral
                : std::get<zk::client::CreateOp>(plan.transaction[index]).mode == zk::jute::CreateMode::Persistent;
        return isPersistent && row.acl != nullptr ? creationLine({row.path, row.value(), *row.acl, {}})
                                                  : std::string();
    }

    const std::string path = zk::shell::asWord(row.path);
    const auto condition = [&](std::int32_t version) {
        return plan.choices.evenIfChanged ? std::string() : "-v " + std::to_string(version) + " ";
    };
    if (path.empty()) return {};
    if (row.action == zk::plan::Action::Delete)
        return "delete " + condition(row.seen.revision.version) + path;

    const std::string acl = row.setsAcl() ? shellAcl(*row.acl) : std::string();
    if ((row.seen.valueDiffers && !row.value()) || (row.setsAcl() && acl.empty())) return {};

    const std::string setAcl = "setAcl " + condition(row.seen.revision.aversion) + path + " " + acl;
    if (!row.seen.valueDiffers) return setAcl;
    const std::string set = settingLine(path, *row.value(), condition(row.seen.revision.version));
    if (!row.setsAcl()) return set;

    // The new value must not be readable under the old ACL, nor the old value under the new one.
    if (row.seen.acl == nullptr) return {};
    const bool losesReaders = zk::plan::grantsMore(*row.seen.acl, *row.acl, zk::jute::kPermRead);
    if (!losesReaders) return set + "\n" + setAcl;
    const bool gainsReaders = zk::plan::grantsMore(*row.acl, *row.seen.acl, zk::jute::kPermRead);
    return gainsReaders ? std::string() : setAcl + "\n" + set;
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

QString planScript(const zk::plan::Plan& plan) {
    return scriptOf(appliedRowsInOrder(plan), [&](std::size_t index) { return rowLines(plan, index); });
}

} // namespace viv
