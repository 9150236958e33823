// Draws the Logs panel: the end of every server's transaction log.
#include "ui/diagram/models/diagram_logs_columns.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <map>

namespace viv {

namespace {

class LogsPanel {
    Q_DECLARE_TR_FUNCTIONS(LogsPanel)

  public:
    LogsPanel(Canvas& canvas, const DiagramInput& input, const QRectF& area)
        : canvas_(canvas), input_(input), area_(area), grid_(logGridOf(input)) {}
    void draw();

  private:
    using Mark = LogCell::Mark;
    using Method = zk::jute::PacketType;
    using Role = FrameItem::Role;

    static constexpr double kGap = 12, kDotsWidth = 20, kPadding = 8, kWidestLabel = 230;
    static constexpr double kTwoLines = 50, kNoteHeight = 26;

    // The columns from `first` to `last`. Several columns are drawn as an ellipsis.
    struct Slot {
        std::size_t first = 0, last = 0;
        bool ellipsis = false;
        double left = 0, width = 0;
    };
    struct Label {
        QString text;
        TextStyle style;
    };

    void layOutRows();
    void layOutColumns();
    std::vector<Slot> slotsFor(const std::vector<bool>& shown, const std::vector<double>& widths) const;
    std::vector<LegendEntry> legend() const;
    void drawRow(const LogRow& row, double top);
    void drawServer(const LogRow& row, double middle);
    void drawCell(const LogRow& row, const LogCell& cell, const QRectF& box);
    void drawSnapshot(const LogRow& row, zk::Zxid last, const QRectF& box);
    void drawEllipsis(const LogRow& row, const Slot& slot, double middle);
    void drawNotes(const LogRow& row, const std::map<Mark, QRectF>& marked, double y);
    void describe(const LogRow& row);

    bool hasTwoLines() const { return cellHeight_ >= kTwoLines; }
    TextStyle zxidStyle() const {
        int size = hasTwoLines() ? 20 : 18;
        if (cellHeight_ >= 70) size = 24;
        return {size, {Hue::Text}, true, true};
    }
    double widthOf(const LogCell& cell) const;
    QString clientOf(zk::SessionId session) const;
    Label labelOf(const zk::ensemble::LogEntry& entry) const;
    QString explanationOf(const LogRow& row, const LogCell& cell) const;
    static QString noteOf(const LogRow& row, Mark mark);
    Hue hueOfEpoch(std::int64_t epoch) const;

    Canvas& canvas_;
    const DiagramInput& input_;
    const QRectF area_;
    mutable std::map<std::int64_t, Hue> epochHues_;
    const LogGrid grid_;
    double pitch_ = 0, rowMargin_ = 0, cellHeight_ = 0, idWidth_ = 0, cellsLeft_ = 0;
    bool hasNotes_ =
        false; // There is room for a note under each row. Otherwise the legend explains the marks.
    std::vector<Slot> slots_;
};

void LogsPanel::draw() {
    const bool reported = !std::ranges::all_of(grid_.rows, &LogRow::polled);
    const QString note = grid_.isIncomplete ? tr("some logs are longer") : tr("zxid = epoch·counter");
    drawPanelHeading(canvas_, tr("Transaction logs"), area_, reported ? note : QString());
    if (!reported) {
        drawEmptyPanel(
            canvas_,
            tr("These servers do not report their logs. To see logs, choose a simulated ensemble or "
               "a lab."),
            area_.adjusted(0, kPanelHeadingHeight, 0, 0));
        return;
    }

    layOutRows();
    layOutColumns();
    // Rows that have more height than they need are centred in it.
    rowMargin_ = hasNotes_ ? (pitch_ - cellHeight_ - kNoteHeight - 4) / 2 : 0;

    double top = area_.top() + kPanelHeadingHeight;
    for (const LogRow& row : grid_.rows) {
        drawRow(row, top + rowMargin_);
        describe(row);
        top += pitch_;
    }

    const std::vector<LegendEntry> entries = legend();
    const bool aligned =
        legendHeight(entries, area_.right() - cellsLeft_) <= legendHeight(entries, area_.width());
    canvas_.legend(entries,
                   QRectF(QPointF(aligned ? cellsLeft_ : area_.left(), top + 4), area_.bottomRight()));
}

// --- Layout ---

void LogsPanel::layOutRows() {
    const auto pitchAbove = [this](double legendSpace) {
        return std::min(140.0,
                        (area_.height() - kPanelHeadingHeight - legendSpace - 4) / double(grid_.rows.size()));
    };
    hasNotes_ = true;
    const double oneLegendRow = legendHeight({legend().front()}, area_.width());
    pitch_ = pitchAbove(legendHeight(legend(), area_.width()));
    hasNotes_ = pitch_ >= kTwoLines + kNoteHeight + 4;
    // A second row of the legend is reserved, so that the logs do not move when it appears.
    if (!hasNotes_) pitch_ = pitchAbove(std::max(2 * oneLegendRow, legendHeight(legend(), area_.width())));
    cellHeight_ = hasNotes_ ? std::min(84.0, pitch_ - kNoteHeight - 4) : pitch_ - (pitch_ >= 32 ? 6 : 3.5);
    if (!hasTwoLines()) cellHeight_ = std::min(cellHeight_, 38.0);

    double epochWidth = 0;
    for (const LogRow& row : grid_.rows) {
        idWidth_ = std::max(idWidth_, widthOfText(input_.nameOf(row.key), {zxidStyle().size + 2, {}, true}));
        epochWidth = std::max(epochWidth, widthOfText(tr("epoch %1").arg(row.epoch), kQuietText));
    }
    idWidth_ += 30;
    cellsLeft_ =
        area_.left() + (hasTwoLines() ? 16 + std::max(idWidth_, epochWidth) : 18 + idWidth_ + epochWidth);
}

std::vector<LogsPanel::Slot> LogsPanel::slotsFor(const std::vector<bool>& shown,
                                                 const std::vector<double>& widths) const {
    std::vector<Slot> all;
    const bool hasEarlier = std::ranges::any_of(grid_.rows, &LogRow::hasEarlier);
    // An ellipsis before the first column covers no column, so its range is empty.
    if (hasEarlier && (shown.empty() || shown.front())) all.push_back({1, 0, true, 0, kDotsWidth});
    for (std::size_t column = 0; column < shown.size(); ++column) {
        if (shown[column])
            all.push_back({column, column, false, 0, widths[column]});
        else if (!all.empty() && all.back().ellipsis)
            all.back().last = column;
        else
            all.push_back({column, column, true, 0, kDotsWidth});
    }
    return all;
}

void LogsPanel::layOutColumns() {
    const double room = area_.right() - 2 - cellsLeft_;
    std::vector<double> widths(grid_.columns, 72);
    for (const LogRow& row : grid_.rows)
        for (const LogCell& cell : row.cells)
            widths[cell.column] = std::max(widths[cell.column], widthOf(cell));
    const auto spareRoom = [room](const std::vector<Slot>& all) {
        double spare = room + kGap;
        for (const Slot& slot : all)
            spare -= slot.width + kGap;
        return spare;
    };
    std::vector<bool> shown(grid_.columns, false);
    for (const std::size_t column : logColumnsByImportance(grid_, input_.caption)) {
        shown[column] = true;
        if (spareRoom(slotsFor(shown, widths)) >= 0) continue;
        shown[column] = false;
        break;
    }
    slots_ = slotsFor(shown, widths);

    // The narrow columns share the spare room, so that all columns have the same width if possible.
    for (int width = 160; width > 72; width -= 4) {
        std::vector<Slot> wider = slots_;
        for (Slot& slot : wider)
            if (!slot.ellipsis) slot.width = std::max<double>(slot.width, width);
        if (spareRoom(wider) < 0) continue;
        slots_ = std::move(wider);
        break;
    }
    double left = cellsLeft_;
    for (Slot& slot : slots_) {
        slot.left = left;
        left += slot.width + kGap;
    }
}

double LogsPanel::widthOf(const LogCell& cell) const {
    const Label label = labelOf(cell.entry);
    const double zxid = widthOfText(zxidText(cell.entry.zxid), zxidStyle());
    const double text = widthOfText(label.text, label.style);
    return 2 * kPadding + (hasTwoLines() || label.text.isEmpty() ? std::max(zxid, text) : zxid + 8 + text);
}

// --- Drawing ---

Hue LogsPanel::hueOfEpoch(std::int64_t epoch) const {
    if (!epochHues_.contains(epoch)) epochHues_[epoch] = viv::hueOfEpoch(input_.recording, epoch);
    return epochHues_.at(epoch);
}

std::vector<LegendEntry> LogsPanel::legend() const {
    using Dash = Stroke::Dash;
    constexpr Shape::Kind kBox = Shape::Kind::Box;
    // Each epoch has its leader's colour. The legend has that of the newest committed entry.
    std::int64_t epoch = 1;
    bool hasUnknown = false;
    for (const LogRow& row : grid_.rows)
        for (const LogCell& cell : row.cells) {
            if (cell.entry.committed) epoch = std::max(epoch, cell.entry.zxid.epoch());
            hasUnknown |= !cell.entry.committed && !cell.isUncommitted && !cell.isDiscarded();
        }

    std::vector<LegendEntry> entries{
        {kBox, {hueOfEpoch(epoch), 14}, {{hueOfEpoch(epoch)}, 2}, tr("committed")},
        {kBox,
         {Hue::Ground},
         {{Hue::Quiet}, 2, Dash::Dashed},
         hasUnknown ? tr("commit unknown") : tr("logged, not committed")}};
    if (hasNotes_) return entries;

    std::map<Mark, QString> notes;
    for (const LogRow& row : grid_.rows)
        for (const LogCell& cell : row.cells)
            if (cell.mark != Mark::None) notes.try_emplace(cell.mark, noteOf(row, cell.mark));

    if (notes.contains(Mark::Added) || notes.contains(Mark::FromSnapshot)) {
        const bool both = notes.contains(Mark::Added) && notes.contains(Mark::FromSnapshot);
        entries.push_back(
            {kBox, {}, {{Hue::Quiet}, 4}, both ? tr("added by DIFF or SNAP") : notes.begin()->second});
    }

    if (notes.contains(Mark::ToBeRemoved))
        entries.push_back({kBox, {}, {{Hue::Crashed}, 2, Dash::Dashed}, tr("to be removed")});
    if (notes.contains(Mark::Removed))
        entries.push_back({kBox, {}, {{Hue::Crashed}, 2, Dash::Dotted}, tr("removed")});
    return entries;
}

void LogsPanel::drawRow(const LogRow& row, double top) {
    const double cellTop = top + 2, middle = cellTop + cellHeight_ / 2;
    if (input_.selected == row.key) {
        canvas_.begin(Role::Background, QStringLiteral("log:selected"));
        canvas_.box(QRectF(area_.left(), top, area_.width(), cellHeight_ + 4), {Hue::Accent, 8});
    }
    drawServer(row, middle);

    std::map<Mark, QRectF> marked;
    QRectF snapshot;
    for (const Slot& slot : slots_) {
        if (slot.ellipsis) {
            drawEllipsis(row, slot, middle);
            continue;
        }

        const auto cell = std::ranges::find(row.cells, slot.first, &LogCell::column);
        if (cell == row.cells.end()) continue;
        const QRectF box(slot.left, cellTop, slot.width, cellHeight_);
        if (row.snapshot && cell->entry.zxid <= *row.snapshot && !cell->isDiscarded())
            snapshot |= box;
        else
            drawCell(row, *cell, box);
        if (cell->mark != Mark::None) marked[cell->mark] |= box;

        const bool isFirstDiscarded = cell == std::ranges::find_if(row.cells, &LogCell::isDiscarded);
        if (!isFirstDiscarded || row.sync.value().method != Method::Trunc) continue;
        canvas_.begin(Role::Link, QStringLiteral("log:%1:cut").arg(input_.nameOf(row.key)),
                      tr("TRUNC %1: the leader instructs this server to remove every entry after zxid %1.")
                          .arg(zxidText(row.sync.value().zxid)));
        const double overhang = rowMargin_ >= 8 ? 8 : 2;
        canvas_.box(QRectF(box.left() - kGap / 2 - 2, cellTop - overhang, 4, cellHeight_ + 2 * overhang),
                    {Hue::Crashed}, {}, 0);
    }

    if (!snapshot.isNull()) drawSnapshot(row, row.snapshot.value(), snapshot);
    if (row.cells.empty() && !row.hasEarlier) {
        canvas_.begin(Role::Label, QStringLiteral("log:%1:empty").arg(input_.nameOf(row.key)));
        canvas_.text(row.polled ? tr("log not reported") : tr("empty log"), kQuietText,
                     {cellsLeft_ + kPadding, middle});
    }
    if (hasNotes_)
        drawNotes(row, marked, cellTop + cellHeight_ + 2 + std::min(rowMargin_, 8.0) + kNoteHeight / 2);
}

void LogsPanel::drawServer(const LogRow& row, double middle) {
    const QString epoch =
        tr("The current epoch of server %1 is %2. It is the epoch of the last leader that the "
           "server synchronised with, and can be larger than the epoch in its last zxid.")
            .arg(input_.nameOf(row.key))
            .arg(row.epoch);
    canvas_
        .begin(Role::Label, QStringLiteral("log:%1").arg(input_.nameOf(row.key)),
               row.polled ? tr("log not reported") : ClassroomTooltips::of(row.state) + u'\n' + epoch)
        .server = row.key;

    const double left = area_.left() + 4, y = hasTwoLines() ? middle - 12 : middle;
    if (!row.polled) canvas_.stateIcon(row.state, QRectF(left, y - 10, 20, 20));
    canvas_.text(input_.nameOf(row.key), {zxidStyle().size + (hasTwoLines() ? 2 : 0), {Hue::Text}, true},
                 {left + 30, y});

    if (row.polled) return;
    canvas_.text(tr("epoch %1").arg(row.epoch), kQuietText,
                 hasTwoLines() ? QPointF(left, middle + 15) : QPointF(left + idWidth_ + 4, middle));
}

void LogsPanel::drawCell(const LogRow& row, const LogCell& cell, const QRectF& box) {
    const zk::ensemble::LogEntry& entry = cell.entry;
    const Hue hue = cell.isDiscarded() ? Hue::Crashed : hueOfEpoch(entry.zxid.epoch());
    const bool solid = entry.committed && !cell.isDiscarded();
    const bool received = cell.mark == Mark::Added || cell.mark == Mark::FromSnapshot;
    Stroke stroke{
        {hue}, received || cell.fresh ? 4.0 : 2.0, solid ? Stroke::Dash::Solid : Stroke::Dash::Dashed};
    if (cell.mark == Mark::Removed) stroke.dash = Stroke::Dash::Dotted;
    canvas_.begin(Role::Entry,
                  QStringLiteral("entry:%1:%2").arg(input_.nameOf(row.key)).arg(entry.zxid.value),
                  explanationOf(row, cell));
    const double inset = stroke.width / 2 - 1; // A thick outline grows inwards.
    canvas_.box(box.adjusted(inset, inset, -inset, -inset), solid ? Tint{hue, 14} : Tint{Hue::Ground},
                stroke);

    Label zxid{zxidText(entry.zxid), zxidStyle()}, label = labelOf(entry);
    if (cell.isDiscarded()) zxid.style.tint = label.style.tint = {Hue::Crashed};
    const QPointF centre = box.center();
    QRectF extent;
    if (label.text.isEmpty()) {
        extent = canvas_.text(zxid.text, zxid.style, centre, Qt::AlignCenter);
    } else if (hasTwoLines()) {
        const double spacing = cellHeight_ >= 70 ? 3 : 0.2;
        const QPointF between = centre + QPointF(0, (zxid.style.size - label.style.size) * 0.6);
        extent = canvas_.text(zxid.text, zxid.style, between - QPointF(0, spacing),
                              Qt::AlignHCenter | Qt::AlignBottom);
        canvas_.text(label.text, label.style, between + QPointF(0, spacing), Qt::AlignHCenter | Qt::AlignTop);
    } else {
        extent = canvas_.text(zxid.text, zxid.style, {box.left() + kPadding, centre.y()});
        canvas_.text(label.text, label.style, {extent.right() + 8, centre.y()});
    }
    if (cell.mark != Mark::Removed) return;
    const double y = extent.center().y();
    canvas_.line(QPolygonF({QPointF(extent.left() - 4, y), QPointF(extent.right() + 4, y)}),
                 {{Hue::Crashed}, 2});
}

// A snapshot has the result of its transactions, but the server's log does not have them.
void LogsPanel::drawSnapshot(const LogRow& row, zk::Zxid last, const QRectF& box) {
    canvas_.begin(
        Role::Entry, QStringLiteral("entry:%1:%2").arg(input_.nameOf(row.key)).arg(last.value),
        tr("The server received a snapshot of the leader's data up to zxid %1 (SNAP), instead of the "
           "individual transactions.")
            .arg(zxidText(last)));
    canvas_.box(box, {Hue::Quiet, 14}, {{Hue::Quiet}, 2});

    const TextStyle style{.bold = true};
    QString text = tr("snapshot up to %1").arg(zxidText(last));
    if (widthOfText(text, style) > box.width() - kPadding) text = QStringLiteral("SNAP ") + zxidText(last);
    if (widthOfText(text, style) > box.width() - kPadding) text = zxidText(last);
    canvas_.text(text, style, box.center(), Qt::AlignCenter);
}

// The dots are shapes, because an ellipsis character is too small on a projector.
void LogsPanel::drawEllipsis(const LogRow& row, const Slot& slot, double middle) {
    const auto isHidden = [&slot](const LogCell& cell) {
        return slot.first <= cell.column && cell.column <= slot.last;
    };
    const bool isFirst = &slot == &slots_.front();
    if (!(isFirst && row.hasEarlier) && std::ranges::none_of(row.cells, isHidden)) return;
    canvas_.begin(Role::Label,
                  QStringLiteral("log:%1:more:%2").arg(input_.nameOf(row.key)).arg(&slot - slots_.data()),
                  tr("The log has more entries here, which are not shown."));
    for (const double x : {0.0, 8.0, 16.0})
        canvas_.ellipse(QRectF(slot.left + x, middle - 2, 4, 4), {Hue::Quiet});
}

// Centres each note under its entries, and moves the notes apart if they would overlap.
void LogsPanel::drawNotes(const LogRow& row, const std::map<Mark, QRectF>& marked, double y) {
    struct Note {
        Label label;
        double left = 0, width = 0;
    };

    std::vector<Note> notes;
    const auto add = [&notes](const QString& text, Hue hue, double centre) {
        const TextStyle style{kSmallestText, {hue}, true};
        const double width = widthOfText(text, style);
        notes.push_back({{text, style}, centre - width / 2, width});
    };

    for (const auto& [mark, box] : marked)
        add(noteOf(row, mark), mark >= Mark::ToBeRemoved ? Hue::Crashed : Hue::Text, box.center().x());
    if (notes.empty() && row.sync && row.sync->method == Method::Snap)
        add(row.sync->applied == zk::kNever ? tr("to be replaced by SNAP") : tr("replaced by SNAP"),
            Hue::Text, cellsLeft_);

    std::ranges::sort(notes, {}, [](const Note& note) { return note.left + note.width / 2; });
    double left = cellsLeft_, right = area_.right();
    for (Note& note : notes) {
        note.left = std::max(note.left, left);
        left = note.left + note.width + 16;
    }

    for (auto note = notes.rbegin(); note != notes.rend(); ++note) {
        note->left = std::min(note->left, right - note->width);
        if (note->left < area_.left()) break;
        right = note->left - 16;
        canvas_.begin(Role::Label,
                      QStringLiteral("log:%1:note:%2").arg(input_.nameOf(row.key)).arg(notes.rend() - note));
        canvas_.text(note->label.text, note->label.style, {note->left, y});
    }
}

// --- Texts ---

QString LogsPanel::clientOf(zk::SessionId session) const {
    const auto& clients = input_.clients.clients;
    const auto client = std::ranges::find(clients, session, &zk::lesson::SceneClient::session);
    return session == 0 || client == clients.end() ? QString() : fromUtf8(client->name);
}

LogsPanel::Label LogsPanel::labelOf(const zk::ensemble::LogEntry& entry) const {
    const std::string& operation = entry.operation;
    const QString client = clientOf(entry.session), path = fromUtf8(entry.path);
    Label label{fromUtf8(operation), kQuietText};

    if (operation == "createSession") {
        label.text = client.isEmpty() ? tr("session") : tr("session %1").arg(client);
    } else if (operation == "closeSession") {
        label.text = client.isEmpty() ? tr("session ends") : tr("session %1 ends").arg(client);
    } else if (operation == "error") {
        label.text = tr("failed write");
    } else if (!path.isEmpty()) {
        // Most entries create a znode, so they show only its path. The others start with the shell's command.
        QString verb;
        if (operation == "setData")
            verb = QStringLiteral("set ");
        else if (!operation.starts_with("create"))
            verb = label.text + u' ';

        label.style.fixed = true;
        label.text = verb + path;
        if (widthOfText(label.text, label.style) > kWidestLabel) label.text = verb + path.section(u'/', -1);
    }

    label.text = elideText(label.text, label.style, kWidestLabel, Qt::ElideMiddle);
    return label;
}

QString LogsPanel::noteOf(const LogRow& row, Mark mark) {
    const Method method = row.sync ? row.sync->method : Method::Diff;
    switch (mark) {
    case Mark::None: break;
    case Mark::Added: return method == Method::Diff ? tr("added by DIFF") : tr("added");
    case Mark::FromSnapshot: return tr("replaced by SNAP");
    case Mark::ToBeRemoved: return tr("to be removed");
    case Mark::Removed: return tr("removed");
    }
    return {};
}

QString LogsPanel::explanationOf(const LogRow& row, const LogCell& cell) const {
    const zk::ensemble::LogEntry& entry = cell.entry;
    QStringList lines{tr("Zxid %1 (%2) is transaction %3 of epoch %4. Each epoch has its leader's colour.")
                          .arg(zxidText(entry.zxid), fromUtf8(zk::hex(entry.zxid)))
                          .arg(entry.zxid.counter())
                          .arg(entry.zxid.epoch())};
    if (!entry.operation.empty())
        lines += tr("Operation: %1").arg((fromUtf8(entry.operation) + u' ' + fromUtf8(entry.path)).trimmed());
    if (const QString client = clientOf(entry.session); !client.isEmpty())
        lines += tr("Client: %1").arg(client);

    if (cell.mark == Mark::ToBeRemoved)
        lines += tr("The leader does not have this entry, so server %1 must remove it.")
                     .arg(input_.nameOf(row.key));
    else if (cell.mark == Mark::Removed)
        lines += tr("The leader does not have this entry, so server %1 has removed it.")
                     .arg(input_.nameOf(row.key));
    else if (entry.committed)
        lines += tr("This entry is committed: a quorum has logged it, so every later leader will have it.");
    else
        lines +=
            tr("Server %1 has logged this entry, but does not know whether a quorum has logged it too. If "
               "the leader changes, the entry survives only if the new leader has it.")
                .arg(input_.nameOf(row.key));

    if (cell.mark == Mark::Added)
        lines +=
            tr("The server was missing this entry, and received it from the leader during synchronisation.");
    if (cell.mark == Mark::FromSnapshot)
        lines += tr(
            "The server received the result of this transaction in a snapshot of the leader's data (SNAP).");
    return lines.join(u'\n');
}

void LogsPanel::describe(const LogRow& row) {
    constexpr std::size_t kMaxDescribed = 6;
    QStringList entries;
    for (std::size_t index = row.cells.size() - std::min(row.cells.size(), kMaxDescribed);
         index < row.cells.size(); ++index) {
        const LogCell& cell = row.cells[index];
        QStringList facts;
        const QString pending = cell.isUncommitted ? tr("logged, not committed") : tr("commit unknown");
        if (!cell.isDiscarded()) facts += cell.entry.committed ? tr("committed") : pending;
        if (cell.mark != Mark::None) facts += noteOf(row, cell.mark);
        entries += QStringLiteral("%1 %2 (%3)")
                       .arg(zxidText(cell.entry.zxid), labelOf(cell.entry).text, listed(facts))
                       .simplified();
    }

    if (!entries.isEmpty())
        canvas_.describe(
            tr("The log of server %1 ends with %2.").arg(input_.nameOf(row.key), listed(entries)));
    else if (!row.polled && !row.hasEarlier)
        canvas_.describe(tr("The log of server %1 is empty.").arg(input_.nameOf(row.key)));
}

} // namespace

QSizeF minimumLogsSize(const DiagramInput& input) {
    const auto rows = double(input.recording.sceneAt(input.moment).servers.size());
    return {440, 100 + 26 * rows};
}

void drawLogs(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    LogsPanel(canvas, input, area).draw();
}

} // namespace viv
