#include "ui/connections/views/connections_panel.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/connection_list_view.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

ConnectionsPanel::ConnectionsPanel(Connections& saved, QSettings& settings, QWidget* parent)
    : QFrame(parent),
      list_(new ConnectionListView(saved, settings, ConnectionListView::Layout::Compact, this)) {
    setObjectName(QStringLiteral("sidebar"));
    setAccessibleName(tr("Connections"));
    list_->setObjectName(QStringLiteral("savedConnections"));

    auto* title = new QLabel(tr("CONNECTIONS"), this);
    makeCaption(*title);
    auto* add = makeIconButton(QStringLiteral("add"), tr("Add a connection"), this);
    connect(add, &QToolButton::clicked, this, &ConnectionsPanel::addRequested);
    auto* hint = new QLabel(tr("Connections that you save appear here."), this);
    hint->setWordWrap(true);
    hint->setContentsMargins(12, 0, 12, 12);
    makeQuiet(*hint);

    auto* head = new QHBoxLayout;
    head->setContentsMargins(12, 8, 12, 4);
    head->addWidget(title, 1);
    head->addWidget(add);
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(head);
    column->addWidget(hint);
    column->addWidget(list_, 1);
    column->addStretch();

    const auto showListOrHint = [this, hint, &saved] {
        hint->setVisible(saved.rowCount() == 0);
        // An empty list keeps the focus, so that Undo still restores the last removed connection.
        list_->setVisible(saved.rowCount() > 0 || list_->hasFocus());
    };
    connect(&saved, &Connections::changed, this, showListOrHint);
    showListOrHint();
}

} // namespace viv
