#include "ui/operate/views/gaps_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

GapsDialog::GapsDialog(const std::vector<zk::health::Gap>& gaps, QWidget* parent) : QDialog(parent) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Details"));
    setMinimumWidth(620);
    QVBoxLayout* column = makeDialogColumn(*this);
    column->setSpacing(6);

    const QFont bold = inBold(font());
    const auto addText = [this, column](const zk::Sentence& text) {
        auto* label = new QLabel(fromCore(text), this);
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        column->addWidget(label);
        return label;
    };

    for (auto gap = gaps.begin(); gap != gaps.end(); ++gap) {
        addText(gap->missing)->setFont(bold);
        // Consecutive gaps with the same remedy share it.
        const auto next = std::next(gap);
        if (next != gaps.end() && next->remedy == gap->remedy && next->setting == gap->setting) continue;
        if (gap->remedy) addText(gap->remedy);
        if (!gap->setting.empty()) column->addWidget(makeSetting(fromUtf8(gap->setting)));
        column->addSpacing(10);
    }

    auto* buttons = new QDialogButtonBox(this);
    QPushButton* settings = buttons->addButton(tr("Monitoring settings…"), QDialogButtonBox::ActionRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(settings, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT settingsRequested();
    });

    column->addStretch(1);
    column->addWidget(buttons);
    ensurePolished();
    resize(minimumWidth(), heightForWidth(minimumWidth()));
}

QWidget* GapsDialog::makeSetting(const QString& setting) {
    auto* holder = new QWidget(this);
    auto* line = new QLineEdit(setting, holder);
    line->setObjectName(QStringLiteral("serverSetting"));
    line->setAccessibleName(tr("Line for the servers' configuration"));
    line->setFont(fixedFont());
    line->setReadOnly(true);
    line->setCursorPosition(0);

    auto* copy = new QPushButton(icon(QStringLiteral("copy")), tr("Copy"), holder);
    copy->setObjectName(QStringLiteral("copySetting"));
    copy->setAutoDefault(false);
    connect(copy, &QPushButton::clicked, this, [setting] { QGuiApplication::clipboard()->setText(setting); });

    auto* row = new QHBoxLayout(holder);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(line, 1);
    row->addWidget(copy);
    return holder;
}

} // namespace viv
