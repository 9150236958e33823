#include "ui/znode/views/owned_dialog.h"

#include "subtrees/subtree_reading.h"
#include "ui/bridge/progress.h"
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
    connect(stop_, &QPushButton::clicked, this, [this] { *stopped_ = true; });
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

    // The counters belong to the session's thread until the listing has ended.
    const auto searched = std::make_shared<std::size_t>(0), hidden = std::make_shared<std::size_t>(0);
    ZnodeListing listing{[flag = stopped_] { return flag->load(); }, kLookedAt};
    listing.includesReserved = true;
    listing.found = [=, owner = owner_](const std::string& path, const std::optional<zk::jute::Stat>& stat) {
        ++*searched;
        if (!stat) ++*hidden;
        if (stat && stat->ephemeralOwner == owner) tell(path);
    };
    const auto ended =
        guarded(this, [=, this](const OrFailure<void>& result) { showResult(result, *searched, *hidden); });
    session.use([listing, ended](zk::client::Client& client) { listZnodes(client, {"/"}, listing, ended); });

    const auto showProgress = [this](std::size_t count) {
        if (finished_) return false;
        what_->setText(tr("Servers cannot list the ephemeral znodes of another session, so the whole tree is "
                          "being searched. Znodes searched: %1.")
                           .arg(countText(count)));
        return true;
    };
    showProgress(0);
    follow(session, this, [searched] { return *searched; }, showProgress);
}

void OwnedDialog::found(const std::string& path) {
    const int row = model_->rowCount();
    if (row >= kListed) return;
    model_->insertRow(row);
    model_->setData(model_->index(row), fromUtf8(path));
    if (!list_->currentIndex().isValid()) list_->setCurrentIndex(model_->index(0));
}

void OwnedDialog::showResult(const OrFailure<void>& result, std::size_t searched, std::size_t hidden) {
    finished_ = true;
    stop_->setEnabled(false);

    const QString looked = countText(searched);
    if (result && hidden == 0)
        what_->setText(tr("The search is complete. Znodes searched: %1.").arg(looked));
    else if (result)
        what_->setText(tr("Znodes searched: %1. Protected znodes whose children could not be searched: %2.")
                           .arg(looked)
                           .arg(hidden));
    else if (isTooLarge(result.error().error))
        what_->setText(
            tr("The search stopped at the limit of %1 znodes. The list may be incomplete.").arg(looked));
    else if (isCancelled(result.error().error))
        what_->setText(tr("The search was stopped. The list may be incomplete."));
    else
        what_->setText(tr("%1 The list may be incomplete.").arg(failureSentence(result.error())));
}

void OwnedDialog::goThere() {
    const QString path = list_->currentIndex().data().toString();
    if (path.isEmpty()) return;
    Q_EMIT openAsked(path.toStdString());
    accept();
}

} // namespace viv
