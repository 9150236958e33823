#include "ui/window/views/welcome.h"

#include "ensemble/ensemble.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connections.h"
#include "ui/labs/models/lab_name.h"

#include <QCoreApplication>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

static constexpr int kWelcomeWidth = 840, kRecentColumns = 3, kRecentShown = 6;

static void clearWelcomeGrid(QGridLayout& grid) {
    while (const QLayoutItem* item = grid.takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
}

Welcome::Welcome(QWidget* parent)
    : QWidget(parent), recentTitle_(new QLabel(tr("RECENT CONNECTIONS"), this)), recentGrid_(new QGridLayout),
      labWords_(new QLabel(this)), runningTitle_(new QLabel(tr("RUNNING LABS"), this)),
      runningGrid_(new QGridLayout) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    auto* title = new QLabel(tr("Vivarium"), this);
    title->setFont(inBold(scaled(title->font(), 2)));
    auto* words = new QLabel(tr("A ZooKeeper console with a built-in server."), this);
    makeQuiet(*words);
    makeCaption(*recentTitle_);
    makeCaption(*runningTitle_);
    runningTitle_->hide();

    auto* cards = new QHBoxLayout;
    cards->setSpacing(16);
    cards->addWidget(makeCard("welcome-lab", labWords_, {tr("Start a &lab"), &Welcome::startLabAsked},
                              {{tr("&New lab\u2026"), &Welcome::newLabAsked},
                               {tr("&Saved labs\u2026"), &Welcome::labsAsked}}),
                     1);
    lab_ = findChild<QPushButton*>();
    cards->addWidget(makeCard("welcome-connect",
                              new QLabel(tr("Browse, edit and monitor an existing ZooKeeper ensemble.")),
                              {tr("&Connect\u2026"), &Welcome::connectAsked},
                              {{tr("Open &data directory\u2026"), &Welcome::directoryRequested}}),
                     1);
    cards->addWidget(makeCard("welcome-lesson",
                              new QLabel(tr("Watch simulated servers elect a leader, one vote at a time.")),
                              {tr("Take a lesson"), &Welcome::classroomAsked},
                              {{tr("&Open a recording\u2026"), &Welcome::openRecordingAsked}}),
                     1);
    CommandSet{*this, MenuSection::FileOpen, CommandContext::Page}.add(
        "lesson.first", tr("Take a lesson"), nullptr, "Alt+W", [this] { Q_EMIT classroomAsked(); });
    showLastLab({});
    for (QGridLayout* grid : {runningGrid_, recentGrid_}) {
        grid->setHorizontalSpacing(16);
        for (int each = 0; each < kRecentColumns; ++each)
            grid->setColumnStretch(each, 1);
    }

    auto* content = new QWidget(this);
    followZoom(*content, [content] { content->setMaximumWidth(zoomed(kWelcomeWidth)); });
    auto* column = makeInnerColumn(content, 6);
    column->addStretch(2);
    auto* heading = new QHBoxLayout;
    heading->addWidget(title, 1);
    reopen_ = appendButton(*heading, {}, "reopenTabs");
    column->addLayout(heading);
    makePrimary(*reopen_);
    reopen_->hide();
    connect(reopen_, &QPushButton::clicked, this, &Welcome::previousTabsRequested);
    column->addWidget(words);
    column->addSpacing(12);
    column->addLayout(cards);
    column->addSpacing(12);
    column->addWidget(runningTitle_);
    column->addLayout(runningGrid_);
    column->addWidget(recentTitle_);
    column->addLayout(recentGrid_);
    column->addStretch(3);
    (new QHBoxLayout(this))->addWidget(content);
}

QWidget* Welcome::makeCard(const char* picture, QLabel* sentence, const Choice& main,
                           const QList<Choice>& others) {
    auto* card = new QFrame(this);
    card->setObjectName(QStringLiteral("card"));
    auto* image = new QLabel(card);
    image->setPixmap(icon(QLatin1String(picture)).pixmap(200, 100));
    sentence->setWordWrap(true);
    sentence->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    auto* button = new QPushButton(main.text, card);
    button->setAccessibleDescription(sentence->text());
    makePrimary(*button);
    connect(button, &QPushButton::clicked, this, main.signal);
    auto* links = new QHBoxLayout;
    for (const Choice& other : others) {
        auto* link = new QPushButton(other.text, card);
        makeLink(*link);
        connect(link, &QPushButton::clicked, this, other.signal);
        links->addWidget(link);
    }
    auto* column = makeInnerColumn(card, 8);
    column->setContentsMargins(16, 16, 16, 8);
    column->addWidget(image, 0, Qt::AlignHCenter);
    column->addWidget(sentence, 1);
    column->addWidget(button);
    column->addLayout(links);
    return card;
}

void Welcome::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    QPushButton* const first = reopen_->isHidden() ? lab_ : reopen_;
    if (window()->focusWidget() == nullptr) first->setFocus();
}

void Welcome::offerTabs(const QStringList& names) {
    reopen_->setText(tr("Reopen %Ln previous tabs", nullptr, int(names.size())));
    reopen_->setToolTip(names.join(u'\n'));
    reopen_->setAccessibleDescription(listed(names));
    reopen_->setVisible(!names.isEmpty());
}

void Welcome::follow(const Connections& saved) {
    saved_ = &saved;
    connect(&saved, &Connections::changed, this, &Welcome::fill);
    fill();
}

void Welcome::setRecent(const QStringList& connectStrings) {
    recent_ = connectStrings;
    fill();
}

void Welcome::fill() {
    clearWelcomeGrid(*recentGrid_);
    std::vector<Connection> all;
    for (int row = 0; saved_ != nullptr && row < saved_->rowCount(); ++row)
        all.push_back(saved_->at(row));
    for (const QString& hosts : std::as_const(recent_))
        if (std::ranges::find(all, hosts, &Connection::hosts) == all.end()) all.emplace_back().hosts = hosts;
    std::ranges::stable_sort(all, {}, [this](const Connection& one) {
        return recent_.contains(one.hosts) ? recent_.indexOf(one.hosts) : recent_.size();
    });
    recentTitle_->setVisible(!all.empty());
    for (int place = 0; place < std::min(int(all.size()), kRecentShown); ++place) {
        const Connection& one = all[std::size_t(place)];
        const QString name = withoutKeys(
            fontMetrics().elidedText(one.name.isEmpty() ? one.hosts : one.name, Qt::ElideMiddle, 150));
        auto* button = new QPushButton(
            icon(QStringLiteral("connect")),
            one.kind == Connection::Kind::Production ? tr("%1 (production)").arg(name) : name, this);
        button->setObjectName(QStringLiteral("openSaved"));
        button->setToolTip(one.hosts);
        button->setAccessibleDescription(one.hosts);
        connect(button, &QPushButton::clicked, this,
                [this, one] { one.name.isEmpty() ? Q_EMIT dialogRequested(one) : Q_EMIT openAsked(one); });
        recentGrid_->addWidget(button, place / kRecentColumns, place % kRecentColumns);
    }
    if (const int more = int(std::count_if(all.begin() + recentGrid_->count(), all.end(),
                                           [](const Connection& one) { return !one.name.isEmpty(); }));
        more > 0) {
        auto* label = new QLabel(tr("and %1 more (use “Search commands” to find them)").arg(more), this);
        makeQuiet(*label);
        recentGrid_->addWidget(label, kRecentShown / kRecentColumns, 0, 1, -1);
    }
}

void Welcome::setKnownLabs(const std::vector<zk::ensemble::SavedLab>& labs) {
    std::vector<std::string> places;
    QStringList names;
    for (const zk::ensemble::SavedLab& lab : labs) {
        const bool runsElsewhere = lab.process != 0 && lab.process != QCoreApplication::applicationPid();
        if (!runsElsewhere || !zk::ensemble::commandOfLab(lab.directory).empty()) continue;
        places.push_back(lab.name.empty() ? lab.directory : lab.name);
        names += lab.name.empty() ? unsavedLabName(lab.directory) : fromUtf8(lab.name);
    }
    if (std::exchange(runningPlaces_, places) == places) return; // New buttons would lose the focus.

    clearWelcomeGrid(*runningGrid_);
    runningTitle_->setVisible(!places.empty());
    for (int index = 0; index < names.size(); ++index) {
        const QString name = fontMetrics().elidedText(names[index], Qt::ElideMiddle, zoomed(150));
        auto* button = new QPushButton(icon(QStringLiteral("lab")), withoutKeys(name), this);
        button->setObjectName(QStringLiteral("openRunningLab"));
        button->setToolTip(tr("Open the lab “%1”").arg(names[index]));
        connect(button, &QPushButton::clicked, this,
                [this, place = places[std::size_t(index)]] { Q_EMIT runningLabRequested(place); });
        runningGrid_->addWidget(button, index / kRecentColumns, index % kRecentColumns);
    }
}

void Welcome::showLastLab(const QString& name) {
    labWords_->setText(name.isEmpty() ? tr("Run three real servers on this machine, and crash them safely.")
                                      : tr("Reopen your last lab, “%1”.").arg(name));
    lab_->setAccessibleDescription(labWords_->text());
}

} // namespace viv
