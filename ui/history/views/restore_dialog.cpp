#include "ui/history/views/restore_dialog.h"

#include "subtrees/subtree_reading.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/compare_review.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/lock_button.h"
#include "ui/history/models/directory_text.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace viv {

// Copies the subtree for a plan, within the limits of a copy between connections.
static zk::Result<SubtreeContents> subtreeToRestore(const zk::inspect::PastTree& tree,
                                                    const std::string& path,
                                                    const zk::inspect::OnProgress& report) {
    auto branch = tree.subtree(path, report);
    if (!branch) return branch;

    std::size_t bytes = 0;
    for (const Image& znode : branch->znodes)
        bytes += znode.bytes ? znode.bytes->size() : 0;

    const auto code = make_error_code(boost::system::errc::invalid_argument);
    if (branch->znodes.empty())
        return zk::Error{code,
                         zk::Core::tr("There is nothing to restore at %1. Ephemeral znodes and the znodes "
                                      "below /zookeeper are never restored.",
                                      path)};
    if (branch->znodes.size() > kMaxReadZnodes || bytes > std::size_t(kMaxReadBytes))
        return zk::Error{code,
                         zk::Core::tr("The subtree has more than %1 znodes or %2 MB of values. Restore its "
                                      "children separately.",
                                      kMaxReadZnodes, kMaxReadBytes >> 20)};
    return branch;
}

RestoreDialog::RestoreDialog(std::shared_ptr<const zk::inspect::PastTree> tree, std::string path,
                             ConnectionTabs& tabs, const Connections& saved, Restored restored,
                             QWidget* parent)
    : DirectoryForm(tr("Restore a subtree"),
                    oneAfterTheOther(
                        {tr("Restore %1 as it was at %2.").arg(fromUtf8(path), pastMomentText(*tree)),
                         tr("Nothing is written until you confirm the preview."), inexactTreeWarning(*tree)}),
                    inexactTreeWarning(*tree).isEmpty() ? tr("&Show preview") : tr("&Show preview anyway"),
                    parent),
      tree_(std::move(tree)), path_(std::move(path)), tabs_(tabs), saved_(saved),
      restored_(std::move(restored)) {
    auto* chooser = new QWidget(this);
    connection_ = new QComboBox(chooser);
    connection_->setObjectName(QStringLiteral("restoreConnection"));
    connection_->setAccessibleName(tr("Connection"));
    connection_->setPlaceholderText(tr("Choose a connection"));
    connection_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    lock_ = new LockButton(chooser);
    auto* another = new QPushButton(tr("Co&nnect…"), chooser);
    another->setAutoDefault(false);
    auto* row = new QHBoxLayout(chooser);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(connection_, 1);
    row->addWidget(lock_);
    row->addWidget(another);
    chooser->setFocusProxy(connection_);
    chooser->setFocusPolicy(Qt::StrongFocus);
    target_ = new QLineEdit(fromUtf8(path_), this);
    target_->setObjectName(QStringLiteral("restoreTarget"));
    target_->setFont(fixedFont());
    form().addRow(tr("&Connection"), chooser);
    connectionNote_ = addNote();
    form().addRow(tr("Destination &path"), target_);
    targetNote_ = addNote();
    addMissingZnodesRow();

    connect(another, &QPushButton::clicked, this, &RestoreDialog::connectRequested);
    connect(connection_, &QComboBox::currentIndexChanged, this, &RestoreDialog::showConnection);
    connect(connection_, &QComboBox::activated, this, [this](int index) {
        if (std::size_t(index) >= open_.size())
            Q_EMIT openRequested(Connection(closed_[std::size_t(index) - open_.size()]));
    });
    connect(target_, &QLineEdit::textChanged, this, &RestoreDialog::validate);
    connect(&tabs_, &ConnectionTabs::currentChanged, this, &RestoreDialog::listConnections);

    completenessCheck_.start(
        [past = tree_, root = path_](const zk::inspect::OnProgress& report) {
            return findFullerTree(*past, root, report);
        },
        [this](const zk::Result<std::optional<zk::inspect::FullerTree>>& fuller) {
            if (!fuller) showProblem(fromCore(fuller.error().sentence()));
            if (fuller && *fuller) offerFullerTree(**fuller);
            validate();
        });
    listConnections();
}

// The hidden widgets are created with the others, so that they have their place in the tab order.
void RestoreDialog::addMissingZnodesRow() {
    missing_ = new QLabel(this);
    missing_->setObjectName(QStringLiteral("missingZnodes"));
    missing_->setTextFormat(Qt::PlainText);
    makeProblemText(*missing_);
    earlier_ = new QPushButton(tr("Show the &earlier tree"), this);
    earlier_->setObjectName(QStringLiteral("showEarlierTree"));
    earlier_->setAutoDefault(false);
    earlier_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);

    // In a nested layout, the form would not give the wrapped text the height that it needs.
    form().addRow(missing_);
    form().addRow(earlier_);
    missing_->hide();
    earlier_->hide();
}

void RestoreDialog::offerFullerTree(const zk::inspect::FullerTree& fuller) {
    setNote(*missing_, fromCore(missingZnodesWarning(fuller, path_)));
    earlier_->show();
    connect(earlier_, &QPushButton::clicked, this, [this, zxid = fuller.zxid] {
        reject();
        Q_EMIT treeRequested(zxid);
    });
}

RestoreDialog::~RestoreDialog() {
    BackgroundTask::release(std::move(tree_));
}

void RestoreDialog::listConnections() {
    if (result() == Accepted) return;
    task().cancel(); // The user has not chosen the connection that is now in front.

    const QSignalBlocker blocker(connection_);
    connection_->clear();
    open_.clear();
    closed_.clear();

    int front = -1;
    for (Browser* browser : tabs_.browsers()) {
        if (browser == &tabs_.current()) front = connection_->count();
        open_.emplace_back(browser);
        connection_->addItem(tabs_.titleOf(browser->session()));
        connect(browser->session(), &Session::lockChanged, this, &RestoreDialog::validate,
                Qt::UniqueConnection);
    }

    for (int index = 0; index < saved_.rowCount(); ++index) {
        if (!tabs_.sessionsOf(saved_.at(index)).empty()) continue;
        closed_.push_back(saved_.at(index));
        connection_->addItem(tr("%1 (not connected)").arg(saved_.at(index).name));
    }

    connection_->setCurrentIndex(front);
    showConnection();
}

Browser* RestoreDialog::chosenBrowser() const {
    const auto index = std::size_t(connection_->currentIndex());
    return index < open_.size() && open_[index] && open_[index]->session() != nullptr ? open_[index].data()
                                                                                      : nullptr;
}

void RestoreDialog::showConnection() {
    Session* const session = chosenBrowser() != nullptr ? chosenBrowser()->session() : nullptr;
    lock_->setSession(session);
    if (session != nullptr && !target_->isModified()) target_->setText(pastPathOn(*session, path_));
    validate();
}

void RestoreDialog::validate() {
    const Session* const session = chosenBrowser() != nullptr ? chosenBrowser()->session() : nullptr;
    QString obstacle;
    if (session == nullptr) obstacle = tr("Choose or open the connection to restore to.");
    setNote(*connectionNote_, obstacle);

    const std::string target = target_->text().toStdString();
    QString fault = fromCore(zk::tree::pathFault(target));
    if (fault.isEmpty() && session != nullptr && isReserved(session->options().connect.chroot, target))
        fault = tr("This path is reserved for ZooKeeper.");

    const bool hasChroot = session != nullptr && !session->options().connect.chroot.empty();
    setNote(
        *targetNote_,
        fault.isEmpty() && hasChroot
            ? tr("The path is relative to the chroot %1.").arg(fromUtf8(session->options().connect.chroot))
            : fault);

    setReady(obstacle.isEmpty() && fault.isEmpty() && !completenessCheck_.isRunning());
}

void RestoreDialog::submit() {
    task().start([tree = tree_, path = path_](
                     const zk::inspect::OnProgress& report) { return subtreeToRestore(*tree, path, report); },
                 [this](zk::Result<SubtreeContents> branch) {
                     if (!branch) return showProblem(fromCore(branch.error().sentence()));
                     showPlanFor(std::move(*branch));
                 });
}

void RestoreDialog::showPlanFor(SubtreeContents branch) {
    Browser* const browser = chosenBrowser();
    if (browser == nullptr) return validate();
    const std::string target = target_->text().toStdString();
    plan::WriteRequest write = plan::requestToWrite(std::move(branch), {target});
    write.choices.acls = plan::AclRule::Reproduce;
    write.findsExtras = true;

    ReviewRequest request = writingRequest(Review::Kind::Restore, {target});
    request.produce = producerOf(std::move(write));
    request.source =
        tr("%1 at %2: %3")
            .arg(fromUtf8(tree_->directory()->files().name), zxidText(tree_->zxid()), fromUtf8(path_));
    request.notes = {inexactTreeWarning(*tree_), missing_->text()};

    accept();
    tabs_.bringToFront(browser->session()); // The window offers to undo only the changes of that connection.
    const Review* review =
        &openWritingReview(browser->tree(), std::make_unique<Review>(*browser->session(), std::move(request)))
             ->review();
    connect(review, &Review::worked, browser, [restored = restored_, review, target] {
        if (review->performed() > 0) restored(review->session(), target);
    });
}

} // namespace viv
