#include "ui/common/views/secret_field.h"

#include <QAccessibleWidget>
#include <QLineEdit>

namespace viv {

namespace {

// Qt forwards changes of text only for an interface that also implements QAccessibleTextInterface.
class AccessibleSecretField : public QAccessibleWidget {
  public:
    explicit AccessibleSecretField(QLineEdit& field) : QAccessibleWidget(&field, QAccessible::EditableText) {}

    static QAccessibleInterface* create(const QString& /*className*/, QObject* object) {
        auto* const field = qobject_cast<QLineEdit*>(object);
        const bool isSecret = field != nullptr && field->echoMode() == QLineEdit::Password;
        return isSecret ? new AccessibleSecretField(*field) : nullptr;
    }

    QAccessible::State state() const override {
        QAccessible::State result = QAccessibleWidget::state();
        result.editable = result.passwordEdit = true;
        return result;
    }
    QString text(QAccessible::Text kind) const override {
        if (kind == QAccessible::Value) return qobject_cast<QLineEdit*>(object())->displayText();
        return QAccessibleWidget::text(kind);
    }
};

} // namespace

void setSecret(QLineEdit& field, bool isSecret) {
    const QLineEdit::EchoMode mode = isSecret ? QLineEdit::Password : QLineEdit::Normal;
    if (field.echoMode() == mode) return;

    QAccessible::installFactory(&AccessibleSecretField::create); // Qt ignores a repeated installation.
    QAccessible::deleteAccessibleInterface(
        QAccessible::uniqueId(QAccessible::queryAccessibleInterface(&field)));
    field.setEchoMode(mode);
}

} // namespace viv
