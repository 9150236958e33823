#include "ui/window/views/welcome.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connections.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace viv {

static constexpr int kDoorWidth = 320, kSavedAtMost = 6;

Welcome::Welcome(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    auto* sign = new QLabel(this);
    sign->setPixmap(applicationIcon().pixmap(56, 56));
    auto* title = new QLabel(tr("Vivarium"), this);
    title->setFont(inBold(scaled(title->font(), 2)));
    auto* words = new QLabel(tr("A ZooKeeper console with a built-in server."), this);
    makeQuiet(*words);

    auto* column = new QVBoxLayout;
    column->setSpacing(8);
    column->addWidget(sign, 0, Qt::AlignHCenter);
    column->addWidget(title, 0, Qt::AlignHCenter);
    column->addWidget(words, 0, Qt::AlignHCenter);
    column->addSpacing(16);
    saved_ = new QVBoxLayout;
    saved_->setSpacing(4);
    column->addLayout(saved_);
    const auto choice = [&](const QString& name, const QString& text, const QString& what, auto signal) {
        auto* button = new QPushButton(icon(name), text, this);
        button->setMinimumWidth(kDoorWidth);
        button->setMinimumHeight(34);
        button->setAccessibleDescription(what);
        connect(button, &QPushButton::clicked, this, signal);
        auto* explained = new QLabel(what, this);
        makeQuiet(*explained);
        column->addWidget(button, 0, Qt::AlignHCenter);
        column->addWidget(explained, 0, Qt::AlignHCenter);
        column->addSpacing(8);
        return std::pair(button, explained);
    };
    std::tie(lab_, labWords_) =
        choice(QStringLiteral("lab"), tr("Start a &lab"), QString(), &Welcome::startLabAsked);
    lab_->setIcon(icon(QStringLiteral("lab"), themeOf(*this).onAccent));
    makePrimary(*lab_);
    showLastLab({});
    using Others = std::initializer_list<std::pair<QString, void (Welcome::*)()>>;
    const auto others = [&](const Others& all) {
        auto* more = new QHBoxLayout;
        more->setSpacing(8);
        for (const auto& [text, signal] : all) {
            auto* button = new QPushButton(text, this);
            button->setMinimumWidth(156);
            connect(button, &QPushButton::clicked, this, signal);
            more->addWidget(button);
        }
        column->addLayout(more);
        column->setAlignment(more, Qt::AlignHCenter);
        column->addSpacing(8);
    };
    others({{tr("&New lab\u2026"), &Welcome::newLabAsked}, {tr("&Saved labs\u2026"), &Welcome::labsAsked}});
    choice(QStringLiteral("connect"), tr("&Connect\u2026"),
           tr("Browse and edit an existing ZooKeeper ensemble"), &Welcome::connectAsked);
    choice(QStringLiteral("present"), tr("&Watch an election"),
           tr("Start the first lesson, on simulated servers"), &Welcome::classroomAsked);
    others({{tr("&Open a recording\u2026"), &Welcome::openRecordingAsked},
            {tr("Open &data directory\u2026"), &Welcome::directoryRequested}});

    auto* whole = makeInnerColumn(this, 0);
    whole->addStretch(2);
    whole->addLayout(column);
    whole->addStretch(3);
}

void Welcome::follow(const Connections& saved) {
    connect(&saved, &Connections::changed, this, [this, &saved] { fill(saved); });
    fill(saved);
}

void Welcome::fill(const Connections& saved) {
    while (const QLayoutItem* item = saved_->takeAt(0)) {
        if (item->widget() != nullptr) item->widget()->deleteLater();
        delete item;
    }
    for (int row = 0; row < std::min(saved.rowCount(), kSavedAtMost); ++row) {
        const Connection one = saved.at(row);
        const QString kind = one.kind == Connection::Kind::Production
                                 ? tr("%1 (production)").arg(withoutKeys(one.name))
                                 : withoutKeys(one.name);
        auto* button = new QPushButton(icon(QStringLiteral("connect")), kind, this);
        button->setObjectName(QStringLiteral("openSaved"));
        button->setMinimumWidth(kDoorWidth);
        button->setToolTip(one.hosts);
        button->setAccessibleDescription(one.hosts);
        connect(button, &QPushButton::clicked, this, [this, one] { Q_EMIT openAsked(one); });
        saved_->addWidget(button, 0, Qt::AlignHCenter);
    }
    if (saved.rowCount() > kSavedAtMost) {
        auto* more =
            new QLabel(tr("and %1 more (press Ctrl+K to search)").arg(saved.rowCount() - kSavedAtMost), this);
        makeQuiet(*more);
        saved_->addWidget(more, 0, Qt::AlignHCenter);
    }
    if (saved.rowCount() > 0) saved_->addSpacing(12);
}

void Welcome::showLastLab(const QString& name) {
    labWords_->setText(name.isEmpty() ? tr("Three servers on this machine, on ports 2181, 2182 and 2183")
                                      : tr("Reopen your last lab, “%1”").arg(name));
    lab_->setAccessibleDescription(labWords_->text());
}

} // namespace viv
