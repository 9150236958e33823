#include "ui/common/views/file_field.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/file_choice.h"
#include "ui/common/views/style.h"

#include <QDir>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QToolButton>

namespace viv {

FileField::FileField(const QString& name, const QString& placeholder, const QString& filter, QWidget* parent)
    : QWidget(parent), line_(new QLineEdit(this)) {
    line_->setFont(fixedFont());
    line_->setPlaceholderText(placeholder);
    line_->setAccessibleName(name);
    setFocusProxy(line_);
    setFocusPolicy(Qt::StrongFocus); // Otherwise the access key of its label does nothing.
    auto* choose = makeIconButton(
        QStringLiteral("folder"),
        (filter.isEmpty() ? tr("Choose a directory: %1") : tr("Choose a file: %1")).arg(name), this);
    connect(line_, &QLineEdit::textChanged, this, &FileField::changed);
    connect(choose, &QToolButton::clicked, this, [this, name, filter] {
        const FileRequest request =
            filter.isEmpty()
                ? FileRequest{FileRequest::Kind::Directory, name, {}, line_->text()}
                : FileRequest{FileRequest::Kind::File, name, filter + tr(";;All files (*)"), line_->text()};
        chooseFiles(*this, request, [this](const QString& chosen) { line_->setText(chosen); });
    });
    auto* row = makeInnerRow(this, 4);
    row->addWidget(line_, 1);
    row->addWidget(choose);
}

QString FileField::path() const {
    return line_->text().trimmed();
}

QString FileField::expandedPath() const {
    QString expanded = QDir::fromNativeSeparators(path());
    if (expanded == u"~" || expanded.startsWith(u"~/")) expanded.replace(0, 1, QDir::homePath());
    return expanded;
}

void FileField::setPath(const QString& path) {
    line_->setText(path);
}

} // namespace viv
