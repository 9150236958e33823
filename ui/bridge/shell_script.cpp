#include "ui/bridge/shell_script.h"

#include "base/base64.h"
#include "plan/plan.h"
#include "shell/portable_word.h"
#include "shell/print.h"
#include "shell/words.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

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

std::string settingLine(const std::string& path, const std::string& value, const std::string& options = {}) {
    const std::string word = zk::shell::portableValueWord(value);
    return "set " + options + (word.empty() ? "-b " + path + " " + zk::base64(value) : path + " " + word);
}

// If only viv can read a path, Apache's shell reads a mangled one, and rejects the line because no such znode
// exists.
std::string pathWord(const std::string& path) {
    const std::string word = zk::shell::portableWord(path);
    return word.empty() ? zk::shell::asWord(path) : word;
}

std::string creationLine(const Image& image, bool hasProtectedParent) {
    const std::string path = pathWord(image.path), acl = shellAcl(image.acl);
    if (path.empty() || acl.empty()) return {};

    // Apache's shell must not create a mangled path, and it rejects `create -b`.
    const bool isPortable = !zk::shell::portableWord(image.path).empty();

    // It must be one command, because a second one would change a znode that exists already. An ACL can only
    // follow a value, so a null value becomes an empty one.
    const bool open = image.acl == zk::jute::openAcl() && !hasProtectedParent;
    if (!image.bytes && open) return (isPortable ? "create " : "create -b ") + path;

    const std::string value = image.bytes.value_or(""), ending = open ? "" : " " + acl;
    if (const std::string word = zk::shell::portableValueWord(value); isPortable && !word.empty())
        return "create " + path + " " + word + ending;
    return "create -b " + path + " " + zk::shell::portableWord(zk::base64(value)) + ending;
}

// Lets viv shell write a value whose warning the user has accepted in the review.
std::string withConsent(std::string line, const zk::plan::Row& row) {
    if (row.hasInvalidValue && !line.empty()) line.insert(line.find(' '), " --no-check");
    return line;
}

std::string rowLines(const zk::plan::Plan& plan, std::size_t index) {
    const zk::plan::Row& row = plan.rows[index];
    if (row.action == zk::plan::Action::Create) {
        const bool isPersistent =
            plan.transaction.empty()
                ? row.wanted->lifetime.mode != zk::jute::CreateMode::Ephemeral
                : std::get<zk::client::CreateOp>(plan.transaction[index]).mode == zk::jute::CreateMode::Persistent;
        // Without an ACL, viv shell gives the znode its parent's.
        const auto* above = row.parent == zk::plan::Row::kNoParent ? nullptr : &plan.rows[row.parent];
        const bool isGuarded = above != nullptr && (!above->acl || *above->acl != zk::jute::openAcl());
        if (!isPersistent || row.acl == nullptr) return {};
        return withConsent(creationLine({row.path, row.value(), *row.acl, {}}, isGuarded), row);
    }

    const std::string path = pathWord(row.path);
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
    // Apache's shell rejects --no-check, and would then give the old value the new ACL.
    if (!row.setsAcl()) return withConsent(set, row);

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
    return zk::shell::portableWord(text);
}

QString deletionScript(const std::vector<std::string>& roots) {
    return scriptOf(roots, [](const std::string& root) {
        const std::string path = pathWord(root);
        return path.empty() ? path : "deleteall " + path;
    });
}

QString aclScript(const std::vector<std::string>& roots, const std::vector<zk::jute::Acl>& acl) {
    return scriptOf(roots, [word = shellAcl(acl)](const std::string& root) {
        const std::string path = pathWord(root);
        return path.empty() || word.empty() ? std::string() : "setAcl -R " + path + " " + word;
    });
}

QString planScript(const zk::plan::Plan& plan) {
    QString script =
        scriptOf(appliedRowsInOrder(plan), [&](std::size_t index) { return rowLines(plan, index); });

    // Apache's shell continues after an error, so a later line could open the ACL of a value that was not
    // replaced.
    static const QRegularExpression vivLine(QStringLiteral(R"(^(create|set( -v -?\d+)?) (-b|--no-check) )"),
                                            QRegularExpression::MultilineOption);
    if (!script.contains(vivLine)) return script;
    return QStringLiteral("# %1\n%2")
        .arg(QCoreApplication::translate("Script",
                                         "Run this script with viv shell. Apache's zkCli.sh may reject "
                                         "the lines with -b or --no-check, and would still run the others."),
             script);
}

} // namespace viv
