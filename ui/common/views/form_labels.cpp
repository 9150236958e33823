#include "ui/common/views/form_labels.h"

#include <QApplication>
#include <QFormLayout>
#include <QLabel>

namespace viv {
namespace {

// Returns the field that `label` describes, or null if it is not the label of a form row.
QLayoutItem* formFieldOf(QLabel& label) {
    QLayout* const top = label.parentWidget() != nullptr ? label.parentWidget()->layout() : nullptr;
    if (top == nullptr) return nullptr;
    QList<QFormLayout*> forms = top->findChildren<QFormLayout*>();
    if (auto* form = qobject_cast<QFormLayout*>(top)) forms += form;
    for (const QFormLayout* form : std::as_const(forms)) {
        int row = -1;
        QFormLayout::ItemRole role = QFormLayout::FieldRole;
        form->getWidgetPosition(&label, &row, &role);
        if (row >= 0 && role == QFormLayout::LabelRole) return form->itemAt(row, QFormLayout::FieldRole);
    }
    return nullptr;
}

class FormLabelAligner : public QObject {
  public:
    using QObject::QObject;

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        constexpr int kFieldPadding = 20; // A field that is higher than one line plus this has several lines.
        auto* label = event->type() == QEvent::Show ? qobject_cast<QLabel*>(watched) : nullptr;
        if (const QLayoutItem* field = label != nullptr ? formFieldOf(*label) : nullptr) {
            // If a hidden row is shown, its field is still hidden here, and the layout item then has no size.
            const QSize size = field->widget() != nullptr && field->isEmpty() ? field->widget()->sizeHint()
                                                                              : field->sizeHint();
            const int own = label->sizeHint().height(), wanted = size.height();
            if (wanted > own && wanted <= own + kFieldPadding) label->setMinimumHeight(wanted);
        }
        return QObject::eventFilter(watched, event);
    }
};

} // namespace

void alignFormLabels(QApplication& application) {
    const QString name = QStringLiteral("formLabelAligner");
    if (application.findChild<QObject*>(name, Qt::FindDirectChildrenOnly) != nullptr) return;
    auto* filter = new FormLabelAligner(&application);
    filter->setObjectName(name);
    application.installEventFilter(filter);
}

} // namespace viv
