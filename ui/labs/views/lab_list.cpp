#include "ui/labs/views/lab_list.h"

#include "ensemble/temporary_name.h"
#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/labs/models/lab_name.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace viv {

LabList::LabList(Contents contents, QWidget* parent) : QScrollArea(parent), contents_(contents) {
    auto* content = new QWidget(this);
    content->setObjectName(QStringLiteral("cards"));
    column_ = makeInnerColumn(content, 0);
    makeSeamless(*this);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(contents == Contents::Labs ? tr("Other labs") : tr("Labs of running commands"));
    if (contents == Contents::LabsOfCommands) column_->setContentsMargins(12, 0, 12, 0);
    setWidget(content);
    followZoom(*this, [this] { refresh(); });
}

QWidget* LabList::makeListOfCommands(QWidget* parent) {
    ofCommands_ = new LabList(Contents::LabsOfCommands, parent);
    connect(ofCommands_, &LabList::showRequested, this, &LabList::showRequested);
    connect(ofCommands_, &LabList::openRequested, this, &LabList::openRequested);
    return ofCommands_;
}

void LabList::setOpenLabs(const std::vector<OpenLab*>& all, const OpenLab* shown) {
    if (ofCommands_) ofCommands_->setOpenLabs(all, shown);
    open_.assign(all.begin(), all.end());
    shown_ = shown;
    for (const OpenLab* lab : all)
        connect(lab, &OpenLab::changed, this, &LabList::refresh, Qt::UniqueConnection);
    refresh();
}

void LabList::setKnownLabs(std::vector<zk::ensemble::SavedLab> labs) {
    if (ofCommands_) ofCommands_->setKnownLabs(labs);
    known_ = std::move(labs);
    refresh();
}

bool LabList::belongsHere(const std::string& directory) const {
    return zk::ensemble::commandOfLab(directory).empty() == (contents_ == Contents::Labs);
}

// The open labs come first, and then those that other programs run.
std::vector<LabList::Entry> LabList::collect() const {
    std::vector<Entry> entries;
    std::set<std::string> directories;
    for (const QPointer<OpenLab>& lab : open_) {
        if (!lab) continue;
        directories.insert(lab->options().directory);
        directories.insert(lab->ensemble()->view().directory);
        if (lab != shown_ && belongsHere(lab->options().directory))
            entries.push_back({lab->name(), lab->summary(), tr("Show this lab"), lab, {}});
    }

    for (const bool runs : {true, false})
        for (const zk::ensemble::SavedLab& lab : known_) {
            if ((lab.process != 0) != runs || directories.contains(lab.directory) ||
                !belongsHere(lab.directory))
                continue;

            const QString name = lab.name.empty() ? unsavedLabName(lab.directory) : fromUtf8(lab.name);
            QString toolTip = tr("Start this lab");
            if (!lab.problem.empty())
                toolTip = fromCore(lab.problem);
            else if (runs)
                toolTip = tr("Show this lab, which process %1 runs").arg(lab.process);
            entries.push_back({name, runs ? tr("Running") : tr("Stopped"), toolTip, nullptr,
                               lab.name.empty() ? lab.directory : lab.name});
        }
    return entries;
}

void LabList::addRow() {
    auto* row = new QWidget(widget());
    auto* layout = makeInnerRow(row, 6);
    layout->setContentsMargins(0, 0, 8, 0);

    auto* link = new QPushButton(icon(QStringLiteral("lab")), QString(), row);
    link->setObjectName(QStringLiteral("listedLab"));
    makeLink(*link);
    link->installEventFilter(this);

    auto* state = new ElidedLabel(row);
    state->setFont(scaled(font(), 0.88));
    makeQuiet(*state);

    layout->addWidget(link);
    layout->addStretch(1);
    layout->addWidget(state);
    column_->addWidget(row);

    connect(link, &QPushButton::clicked, this, [this, index = rows_.size()] {
        if (const Entry entry = entries_.at(index); entry.open)
            Q_EMIT showRequested(entry.open);
        else if (!entry.place.empty())
            Q_EMIT openRequested(OpenLab::existingAt(entry.place));
    });
    rows_.push_back({row, link, state});
}

// A click changes the rows, so the second half of a double click would choose another lab.
bool LabList::eventFilter(QObject* watched, QEvent* event) {
    return event->type() == QEvent::MouseButtonDblClick || QScrollArea::eventFilter(watched, event);
}

void LabList::refresh() {
    constexpr double kMaxRows = 3.5; // Half a row shows that there are more.
    constexpr int kNameWidth = 110;

    entries_ = collect();
    while (rows_.size() < entries_.size())
        addRow();

    for (std::size_t index = 0; index < rows_.size(); ++index) {
        const Row& row = rows_[index];
        row.widget->setVisible(index < entries_.size());
        if (index >= entries_.size()) continue;

        const Entry& entry = entries_[index];
        row.link->setText(fontMetrics()
                              .elidedText(entry.name, Qt::ElideMiddle, zoomed(kNameWidth))
                              .replace(u'&', QStringLiteral("&&")));
        row.link->setAccessibleName(entry.name);
        row.link->setAccessibleDescription(entry.state);
        row.link->setToolTip(entry.toolTip);
        row.state->setText(entry.state);
    }

    setVisible(!entries_.empty());
    if (!entries_.empty())
        setFixedHeight(
            int(std::min(double(entries_.size()), kMaxRows) * rows_.front().link->sizeHint().height()));
}

} // namespace viv
