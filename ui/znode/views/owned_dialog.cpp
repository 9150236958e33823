#include "ui/znode/views/owned_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStringListModel>
#include <QVBoxLayout>

namespace viv {
namespace {
constexpr int kListed = 10000;            // paths
constexpr std::size_t kLookedAt = 500000; // znodes
} // namespace

OwnedDialog::OwnedDialog(Session& session, std::int64_t owner, QWidget* parent)
    : QDialog(parent), owner_(owner), model_(new QStringListModel(this)), what_(new QLabel(this)),
      list_(new Table(tr("Ephemeral znodes of the session"), {0}, this)),
      stop_(new QPushButton(tr("&Stop"), this)), open_(new QPushButton(tr("&Go to znode"), this)) {
    setObjectName(QStringLiteral("ownedDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Ephemeral znodes of session %1").arg(fromUtf8(zk::hex(owner))));
    resize(480, 420);
    what_->setWordWrap(true);
    list_->setModel(model_);
    list_->header()->hide();
    open_->setDefault(true);
    makePrimary(*open_);
    connect(list_, &QTreeView::activated, this, &OwnedDialog::goThere);
    connect(open_, &QPushButton::clicked, this, &OwnedDialog::goThere);
    connect(stop_, &QPushButton::clicked, this, [this] { walk_->cancel(); });
    auto* buttons = new QHBoxLayout;
    auto* close = new QPushButton(tr("Close"), this);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    buttons->addWidget(stop_);
    buttons->addStretch(1);
    buttons->addWidget(close);
    buttons->addWidget(open_);
    setTabOrder(close, open_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(what_);
    column->addWidget(list_, 1);
    column->addLayout(buttons);
    if (session.status().session != owner)
        search(session);
    else
        askServer(session);
}

void OwnedDialog::askServer(Session& session) {
    stop_->hide();
    what_->setText(tr("This is the console's own session. Querying the server…"));
    session.use([back = guarded(this, [this, &session](const zk::Result<std::vector<std::string>>& paths) {
                     if (!paths) return search(session); // a server of before 3.6 does not know the question
                     for (const std::string& path : *paths)
                         found(path);
                     finished_ = true;
                     what_->setText(tr("This is the console's own session. It has %Ln ephemeral znodes.",
                                       nullptr, int(paths->size())));
                 })](zk::client::Client& client) { client.getEphemerals("/", back); });
}

void OwnedDialog::search(Session& session) {
    stop_->show();
    auto tell = guarded(this, [this](const std::string& path) { found(path); });
    walk_ = new Subtree(session, {"/"}, this, kLookedAt,
                        [tell, owner = owner_](const std::string& path, const zk::jute::Stat& stat) {
                            if (stat.ephemeralOwner == owner) tell(path);
                        });
    connect(walk_, &Subtree::progressed, this, &OwnedDialog::refresh);
    refresh();
}

void OwnedDialog::found(const std::string& path) {
    const int row = model_->rowCount();
    if (row >= kListed) return;
    model_->insertRow(row);
    model_->setData(model_->index(row), fromUtf8(path));
    if (!list_->currentIndex().isValid()) list_->setCurrentIndex(model_->index(0));
}

void OwnedDialog::refresh() {
    const QString looked = countText(walk_->found());
    stop_->setEnabled(!walk_->resting());
    switch (walk_->stage()) {
    case Subtree::Stage::Counting:
        what_->setText(tr("Servers cannot list the ephemeral znodes of another session, so the whole tree is "
                          "being searched. Znodes searched: %1.")
                           .arg(looked));
        break;
    case Subtree::Stage::TooMany:
        what_->setText(
            tr("The search stopped at the limit of %1 znodes. The list may be incomplete.").arg(looked));
        break;
    case Subtree::Stage::Cancelled:
        what_->setText(tr("The search was stopped. The list may be incomplete."));
        break;
    case Subtree::Stage::Failed:
        what_->setText(tr("%1 The list may be incomplete.").arg(walk_->problem()));
        break;
    default: {
        const auto hidden = walk_->survey().protectedOnes;
        what_->setText(
            hidden == 0
                ? tr("The search is complete. Znodes searched: %1.").arg(looked)
                : tr("Znodes searched: %1. Protected znodes whose children could not be searched: %2.")
                      .arg(looked)
                      .arg(hidden));
    }
    }
    finished_ = walk_->resting();
}

void OwnedDialog::goThere() {
    const QString path = list_->currentIndex().data().toString();
    if (path.isEmpty()) return;
    Q_EMIT openAsked(path.toStdString());
    accept();
}

} // namespace viv
