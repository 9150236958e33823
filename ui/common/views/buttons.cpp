#include "ui/common/views/buttons.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"

#include <QDialogButtonBox>
#include <QLayout>
#include <QPushButton>
#include <QRegularExpression>
#include <QToolButton>

namespace viv {

void describeButton(QToolButton& button, QString label) {
    static const QRegularExpression kShortcut(QStringLiteral(R"( ?\((Del|F\d+|(\w+\+)+\w+)\))"));
    button.setToolTip(label);
    button.setAccessibleName(label.remove(kShortcut));
}

QToolButton* makeIconButton(const QString& iconName, const QString& label, QWidget* parent) {
    auto* button = new QToolButton(parent);
    button->setIcon(icon(iconName));
    describeButton(*button, label);
    return button;
}

QPushButton* appendButton(QLayout& layout, const QString& text, const char* name) {
    auto* button = new QPushButton(text);
    button->setObjectName(QString::fromLatin1(name));
    button->setAutoDefault(false);
    layout.addWidget(button);
    return button;
}

void makeMenuButton(QPushButton& button) {
    button.setStyleSheet(QStringLiteral("QPushButton { padding-right: 24px; } QPushButton::menu-indicator { "
                                        "subcontrol-position: right center; right: 8px; }"));
}

QPushButton* addAcceptButton(QDialogButtonBox& box, const QString& text, const char* name) {
    QPushButton* button = box.addButton(text, QDialogButtonBox::AcceptRole);
    button->setObjectName(QString::fromLatin1(name));
    button->setDefault(true);
    makePrimary(*button);
    return button;
}

} // namespace viv
