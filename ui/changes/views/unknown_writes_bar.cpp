#include "ui/changes/views/unknown_writes_bar.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {

UnknownWritesBar::UnknownWritesBar(Session& session, QWidget* parent) : QFrame(parent) {
    markAsBanner(*this);
    auto* text = new QLabel(this);
    text->setObjectName(QStringLiteral("unknownWrites"));
    text->setTextFormat(Qt::PlainText);
    text->setWordWrap(true);
    text->setMinimumWidth(200); // A long path must not widen the window.

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 6, 12, 6);
    row->addWidget(text, 1);
    QPushButton* const dismiss = appendButton(*row, tr("Dismiss warning"), "dismissUnknown");

    const auto refresh = [this, &session, text, dismiss] {
        QStringList sentences;
        if (!session.unknownWrites().empty()) sentences += unknownWritesText(session);
        if (!session.unresolvedWrites().empty())
            sentences += tr("The result of the change to %1 is still unknown after reconnecting. Check it "
                            "before you repeat the change.")
                             .arg(pathsText(session.unresolvedWrites()));

        text->setText(oneAfterTheOther(sentences));
        dismiss->setVisible(!session.unresolvedWrites().empty());
        setVisible(!sentences.isEmpty());
    };

    connect(&session, &Session::unknownWritesChanged, this, refresh);
    connect(dismiss, &QPushButton::clicked, &session, &Session::forgetUnresolvedWrites);
    refresh();
}

} // namespace viv
