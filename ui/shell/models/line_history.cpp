#include "ui/shell/models/line_history.h"

#include "shell/grammar.h"
#include "shell/words.h"
#include "ui/common/models/shared_file.h"

#include <utility>

namespace viv {

namespace {
QString key() {
    return QStringLiteral("shell/lines");
}
QString withoutValues(const QString& line) {
    return QString::fromStdString(zk::shell::withoutValues(line.toStdString()));
}
void put(QStringList& lines, const QString& line) {
    lines.removeAll(line);
    lines += line;
    if (lines.size() > LineHistory::kAtMost) lines.removeFirst();
}
QStringList savedLines(const QSettings& settings) {
    QStringList saved;
    for (const QString& line : settings.value(key()).toStringList())
        if (const QString kept = withoutValues(line); !kept.isEmpty()) saved += kept;
    return saved;
}
// The shell can ask the user to enter such a line again. An unknown command may be a misspelt addauth.
bool mayNeedRepeating(const QString& line) {
    const auto* spec = zk::shell::findSpec(line.simplified().section(u' ', 0, 0).toStdString());
    return spec != nullptr && spec->verb != zk::shell::Verb::AddAuth;
}
} // namespace

LineHistory::LineHistory(QSettings& settings)
    : settings_(settings), lines_(savedLines(settings)), at_(lines_.size()) {}

void LineHistory::add(const QString& line) {
    if (std::exchange(isLastLineTemporary_, false)) lines_.removeLast();
    if (line.size() <= kLetters && zk::shell::mayBeKept(line.toStdString())) {
        put(lines_, line);
        changeShared(settings_, [&] { // another window's lines stay
            QStringList saved = savedLines(settings_);
            if (const QString kept = withoutValues(line); !kept.isEmpty()) put(saved, kept);
            settings_.setValue(key(), saved);
        });
    } else if (mayNeedRepeating(line)) {
        lines_ += line;
        isLastLineTemporary_ = true;
    }
    at_ = lines_.size();
    written_.clear();
}

QString LineHistory::back(const QString& written) {
    if (at_ == 0) return {};
    if (at_ == lines_.size()) written_ = written;
    return lines_[--at_];
}

QString LineHistory::forward() {
    if (at_ == lines_.size()) return {};
    return ++at_ == lines_.size() ? QStringLiteral("") + written_ : lines_[at_];
}

} // namespace viv
