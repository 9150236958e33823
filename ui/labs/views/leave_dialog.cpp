#include "ui/labs/views/leave_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

LeaveDialog::LeaveDialog(const QStringList& kept, const QStringList& lost, bool canRunOn, QWidget* parent)
    : QDialog(parent) {
    setWindowTitle(tr("Labs are running"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(540);
    auto* heading = new QLabel(listed(kept + lost), this);
    heading->setFont(scaled(heading->font(), 1.2));
    heading->setWordWrap(true);
    auto* column = makeDialogColumn(*this);
    column->addWidget(heading);
    const auto say = [&](const QString& sentence) {
        auto* words = new QLabel(sentence, this);
        words->setWordWrap(true);
        column->addWidget(words);
    };
    if (!kept.isEmpty()) {
        say(tr("If you stop them, their data is kept, and programs that use them are disconnected."));
        say(canRunOn
                ? tr("If you leave them running, each lab moves into a process of its own. Its servers "
                     "restart at the same ports, so programs reconnect by themselves and keep their "
                     "sessions. Vivarium shows the labs again at its next start.")
                : tr("They cannot be left running: this needs the program viv, which is not installed."));
    }
    if (!lost.isEmpty())
        say(tr("These end in any case, and their data is lost: %1.").arg(lost.join(QStringLiteral(", "))));
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch(1);
    const auto button = [&](const char* name, const QString& text) {
        auto* made = new QPushButton(text, this);
        made->setObjectName(QString::fromLatin1(name));
        made->setAutoDefault(false);
        buttons->addWidget(made);
        return made;
    };
    const auto choose = [this](bool runOn) {
        accept();
        Q_EMIT chosen(runOn);
    };
    connect(button("stay", tr("Cancel")), &QPushButton::clicked, this, &QDialog::reject);
    QPushButton* runOn = button("runOn", tr("&Leave them running"));
    runOn->setVisible(canRunOn && !kept.isEmpty());
    connect(runOn, &QPushButton::clicked, this, [choose] { choose(true); });
    QPushButton* stop = button("stopLabs", tr("&Stop them"));
    connect(stop, &QPushButton::clicked, this, [choose] { choose(false); });
    stop->setDefault(true);
    makePrimary(*stop);
    column->addLayout(buttons);
}

} // namespace viv
