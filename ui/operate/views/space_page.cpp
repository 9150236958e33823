#include "ui/operate/views/space_page.h"

#include "ui/bridge/space_scanner.h"
#include "ui/bridge/text.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/operate/models/space_scans.h"
#include "ui/operate/views/space_results.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

SpacePage::SpacePage(EnsembleHealth& health, QWidget* parent) : SpacePage(health.session(), parent) {
    health_ = &health;
    connect(health_, &EnsembleHealth::updated, this, &SpacePage::refresh); // The packet limit may be new.
}

SpacePage::SpacePage(Session& session, QWidget* parent) : QWidget(parent), session_(session) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addLayout(makeScanBar());

    const auto label = [this](const char* name) {
        auto* made = new QLabel(this);
        made->setObjectName(QString::fromLatin1(name));
        made->setTextFormat(Qt::PlainText);
        made->setWordWrap(true);
        return made;
    };
    status_ = label("spaceStatus");
    makeQuiet(*status_);
    progress_ = new MovingBar(this);
    progress_->setAccessibleName(tr("Scan progress"));
    progress_->setTextVisible(false);
    progress_->setFixedWidth(200);
    progress_->hide();
    auto* statusRow = new QHBoxLayout;
    statusRow->addWidget(status_, 1);
    statusRow->addWidget(progress_);
    column->addLayout(statusRow);
    problem_ = label("spaceProblem");
    markAsProblem(*problem_, true);
    problem_->hide();
    column->addWidget(problem_);

    introduction_ = label("spaceIntroduction");
    introduction_->setAlignment(Qt::AlignCenter);
    introduction_->setText(tr("Enter a path and click Scan to find the largest subtrees, values and child "
                              "lists, and their distance to the packet limit.\nA scan sends one read "
                              "request per znode. It does not read values or change anything."));
    makeQuiet(*introduction_);
    column->addWidget(introduction_, 1);
    results_ = new SpaceResults(this);
    results_->hide();
    column->addWidget(results_, 1);

    connect(results_, &SpaceResults::znodeRequested, this, &SpacePage::znodeRequested);
    connect(results_, &SpaceResults::scanRequested, this, &SpacePage::start);
}

QLayout* SpacePage::makeScanBar() {
    root_ = new QComboBox(this);
    root_->setObjectName(QStringLiteral("spaceRoot"));
    root_->setAccessibleName(tr("Path to scan"));
    root_->setEditable(true);
    root_->setCompleter(nullptr);
    root_->setInsertPolicy(QComboBox::NoInsert);
    root_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    root_->setMinimumContentsLength(12);
    root_->setFont(fixedFont());
    root_->setEditText(QStringLiteral("/"));
    const auto startTyped = [this] {
        QString path = root_->currentText().trimmed();
        if (path.size() > 1 && path.endsWith(QLatin1Char('/'))) path.chop(1);
        start(path.toStdString());
    };
    connect(root_->lineEdit(), &QLineEdit::returnPressed, this, startTyped);
    connect(root_, &QComboBox::textActivated, this,
            [this](const QString& root) { scans().selectRoot(root.toStdString()); });

    scan_ = new QPushButton(tr("&Scan"), this);
    scan_->setObjectName(QStringLiteral("spaceScan"));
    makePrimary(*scan_);
    connect(scan_, &QPushButton::clicked, this, [this, startTyped] {
        if (scans().running() != nullptr)
            scans().cancel();
        else
            startTyped();
    });

    rate_ = new QComboBox(this);
    rate_->setObjectName(QStringLiteral("spaceRate"));
    rate_->setAccessibleName(tr("Rate limit of the scan"));
    for (const int rate : {100, 500, SpaceScans::kProductionRate, 10'000, 50'000})
        rate_->addItem(tr("%1 znodes/s").arg(countText(static_cast<std::size_t>(rate))), rate);
    rate_->addItem(tr("No limit"), 0);
    connect(rate_, &QComboBox::activated, this, [this] { scans().setRate(rate_->currentData().toInt()); });

    const auto labelFor = [this](const QString& text, QWidget* buddy) {
        auto* label = new QLabel(text, this);
        label->setBuddy(buddy);
        return label;
    };
    auto* bar = new QHBoxLayout;
    bar->setSpacing(8);
    bar->addWidget(labelFor(tr("&Path"), root_));
    bar->addWidget(root_, 1);
    bar->addWidget(scan_);
    bar->addSpacing(16);
    bar->addWidget(labelFor(tr("&Rate limit"), rate_));
    bar->addWidget(rate_);
    return bar;
}

SpaceScans& SpacePage::scans() {
    if (scans_ != nullptr) return *scans_;
    scans_ = health_ != nullptr ? &SpaceScans::of(*health_) : new SpaceScans(session_, this);
    connect(scans_, &SpaceScans::changed, this, &SpacePage::refresh);
    connect(scans_, &SpaceScans::progressed, this, &SpacePage::updateStatus);
    return *scans_;
}

void SpacePage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void SpacePage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && scans().running() != nullptr)
        scans().cancel();
    else
        QWidget::keyPressEvent(event);
}

void SpacePage::start(const std::string& root) {
    if (scans().running() == nullptr) root_->setEditText(fromUtf8(root));
    scans().start(root);
}

void SpacePage::showPath(const std::string& path) {
    requestedPath_ = path;
    scannedRequested_ = false;
    refresh();
}

// The request waits for the saved scans to be read and, if none of them has the znode, for a new scan.
void SpacePage::showRequestedPath() {
    if (requestedPath_.empty() || !scans().isLoaded()) return;
    const std::string path = std::exchange(requestedPath_, {}); // The following calls can re-enter refresh().
    if (scans().selectContaining(path)) return results_->reveal(path);
    if (scans().running() == nullptr) {
        if (std::exchange(scannedRequested_, true)) return; // The scan failed or was cancelled.
        start(path);
    }
    requestedPath_ = path;
}

void SpacePage::refresh() {
    if (!isVisible()) return;
    const SpaceScanResult scan = scans().current();
    results_->setScan(scan, scans().earlier(),
                      health_ != nullptr ? health_->options().packetLimit : zk::health::kDefaultPacketLimit);
    results_->setVisible(scan != nullptr);
    introduction_->setVisible(scan == nullptr);
    listRoots();
    rate_->setCurrentIndex(rate_->findData(scans().rate()));
    scan_->setText(scans().running() != nullptr ? tr("Cancel &scan") : tr("&Scan"));
    problem_->setText(scans().problem());
    problem_->setVisible(!scans().problem().isEmpty());
    updateStatus();
    showRequestedPath();
}

void SpacePage::listRoots() {
    QStringList wanted, present;
    for (const std::string& root : scans().roots())
        wanted += fromUtf8(root);
    for (int item = 0; item < root_->count(); ++item)
        present += root_->itemText(item);
    if (wanted != present) {
        const QString typed = root_->currentText();
        root_->clear();
        root_->addItems(wanted);
        root_->setEditText(typed);
    }
    const SpaceScanResult& scan = scans().current();
    if (scan && std::exchange(shownRoot_, scan->root) != scan->root) root_->setEditText(fromUtf8(scan->root));
}

void SpacePage::updateStatus() {
    if (!isVisible()) return;
    const SpaceScanner* running = scans().running();
    progress_->setVisible(running != nullptr);
    if (running == nullptr) return status_->setText(summaryText());

    // The estimate may be out of date. Once it has been exceeded, the end is unknown.
    const std::int64_t measured = running->measured(), expected = scans().expectedZnodes();
    const bool estimated = expected > measured;
    progress_->setRange(0, estimated ? 1000 : 0);
    if (estimated) progress_->setValue(static_cast<int>(1000 * measured / expected));
    const QString root = fromUtf8(running->root()), count = countText(static_cast<std::size_t>(measured));
    if (!session_.connected())
        status_->setText(
            tr("The scan of %1 is waiting for the connection. Znodes measured: %2.").arg(root, count));
    else if (estimated)
        status_->setText(tr("Scanning %1. Znodes measured: %2 of about %3.")
                             .arg(root, count, countText(static_cast<std::size_t>(expected))));
    else
        status_->setText(tr("Scanning %1. Znodes measured: %2.").arg(root, count));
}

QString SpacePage::summaryText() const {
    const SpaceScanResult& scan = scans_->current();
    if (!scan) return scans_->isLoaded() ? QString() : tr("Reading the saved scans…");
    const zk::queries::SubtreeSize& total = scan->znodes.front().subtree;
    const QString heading = scan->complete ? tr("Scan of %1 from %2.")
                                           : tr("Partial scan of %1 from %2: the real totals may be larger.");
    QStringList sentences{
        heading.arg(fromUtf8(scan->root), dateTimeText(scan->time)),
        tr("Znodes: %1. Total size of the values: %2.")
            .arg(countText(static_cast<std::size_t>(total.znodes)), sizeText(total.valueBytes))};
    if (scan->unreadable > 0)
        sentences += tr("The children of %Ln znodes could not be listed, so the totals are incomplete.",
                        nullptr, static_cast<int>(std::min<std::int64_t>(scan->unreadable, 2'000'000'000)));
    return oneAfterTheOther(sentences);
}

} // namespace viv
