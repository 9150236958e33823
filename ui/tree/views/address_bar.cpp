#include "ui/tree/views/address_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/tree/models/bookmarks.h"
#include "ui/tree/views/address_field.h"
#include "ui/tree/views/node_tree.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

namespace viv {

AddressBar::AddressBar(QWidget* parent)
    : QWidget(parent), chroot_(new ElidedLabel(this)), line_(new AddressField(this)),
      marks_(new QMenu(this)) {
    auto* row = makeInnerRow(this, 2);
    back_ = makeIconButton(QStringLiteral("back"), tr("Back (Alt+Left)"), this);
    forward_ = makeIconButton(QStringLiteral("forward"), tr("Forward (Alt+Right)"), this);
    star_ = makeIconButton(QStringLiteral("bookmark"), tr("Bookmark this znode (Ctrl+D)"), this);
    star_->setCheckable(true);
    chroot_->setObjectName(QStringLiteral("chroot"));
    chroot_->setFont(fixedFont());
    chroot_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeQuiet(*chroot_);
    row->addWidget(back_);
    row->addWidget(forward_);
    row->addWidget(chroot_);
    row->addWidget(line_, 1);
    row->addWidget(star_);
    connect(back_, &QToolButton::clicked, this, [this] {
        if (tree_) tree_->step(-1);
    });
    connect(forward_, &QToolButton::clicked, this, [this] {
        if (tree_) tree_->step(1);
    });
    connect(star_, &QToolButton::clicked, this, &AddressBar::bookmark);
    connect(line_, &AddressField::searchRequested, this, &AddressBar::searchRequested);
    connect(marks_, &QMenu::aboutToShow, this, [this] {
        marks_->clear();
        for (const std::string& path : bookmarks())
            marks_->addAction(withoutKeys(fromUtf8(path)), this, [this, path] { open(path); });
        if (marks_->isEmpty())
            marks_->addAction(tr("No bookmarks yet. To add one, choose Znode > More > Bookmark the znode."))
                ->setEnabled(false);
    });
    refresh();
}

QLineEdit& AddressBar::line() {
    return *line_;
}

void AddressBar::setBookmarks(Bookmarks* bookmarks) {
    bookmarks_ = bookmarks;
    if (bookmarks != nullptr) {
        connect(bookmarks, &Bookmarks::changed, this, &AddressBar::refresh);
        connect(bookmarks, &Bookmarks::changed, this, &AddressBar::bookmarksChanged);
    }
    refresh();
    Q_EMIT bookmarksChanged();
}

void AddressBar::setTree(NodeTree* tree, const QString& connection) {
    tree_ = tree;
    connection_ = connection;
    line_->setTree(tree);
    showPath(tree != nullptr ? tree->openPath() : std::string());
    Q_EMIT bookmarksChanged();
}

void AddressBar::showPath(const std::string& path) {
    path_ = path;
    line_->showPath(path);
    refresh();
}

void AddressBar::refresh() {
    const bool any = tree_ && tree_->session() != nullptr;
    line_->setEnabled(any);
    const QString chroot = any ? fromUtf8(tree_->session()->options().connect.chroot) : QString();
    chroot_->setText(chroot);
    chroot_->setToolTip(tr("The chroot of this connection. Paths are relative to it."));
    chroot_->setVisible(!chroot.isEmpty());
    back_->setEnabled(any && tree_->canStep(-1));
    forward_->setEnabled(any && tree_->canStep(1));
    star_->setEnabled(any && bookmarks_ != nullptr && !path_.empty());
    const bool set = bookmarks_ != nullptr && bookmarks_->has(connection_, path_);
    star_->setChecked(set);
    const QString text = set ? tr("Remove the bookmark (Ctrl+D)") : tr("Bookmark this znode (Ctrl+D)");
    describeButton(*star_, text);
}

std::vector<std::string> AddressBar::bookmarks() const {
    const bool any = bookmarks_ != nullptr && tree_ && tree_->session() != nullptr;
    return any ? bookmarks_->of(connection_) : std::vector<std::string>();
}

void AddressBar::bookmark() {
    if (star_->isEnabled()) bookmarks_->toggle(connection_, path_);
    refresh();
}

void AddressBar::showBookmarks() {
    if (bookmarks_ != nullptr && tree_ && tree_->session() != nullptr)
        marks_->popup(star_->mapToGlobal(QPoint(0, star_->height())));
}

void AddressBar::open(const std::string& path) {
    if (tree_) tree_->goExactly(path);
}

} // namespace viv
