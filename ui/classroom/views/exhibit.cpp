#include "ui/classroom/views/exhibit.h"

#include "ui/bridge/text.h"
#include "ui/bridge/written_file.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/common/views/style.h"

#include <QBuffer>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QSvgGenerator>

#include <algorithm>
#include <iterator>

namespace viv {

namespace {
constexpr QSize kSize(1000, 560);
constexpr int kSharp = 2; // The device pixel ratio of exported PNG images.
} // namespace

Exhibit::Exhibit(StagedEnsemble& staged)
    : staged_(staged), stage_(new StageView(this)), note_(new QLabel(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    auto* votes = new VotePanel(this);
    note_->setTextFormat(Qt::PlainText); // Notes are user input.
    note_->setWordWrap(true);
    note_->setAlignment(Qt::AlignCenter);
    note_->setFont(scaled(note_->font(), 1.15));
    note_->setContentsMargins(16, 4, 16, 12);
    note_->setVisible(!staged.recording().notes().empty());
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(0);
    grid->addWidget(stage_, 0, 0);
    grid->addWidget(votes, 0, 1);
    grid->addWidget(note_, 1, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setRowStretch(0, 1);
    stage_->show(&staged);
    stage_->choose({});
    votes->show(&staged);
    setFixedSize(kSize);
    connect(&staged.playback(), &Playback::moved, this, &Exhibit::refresh);
    refresh();
    ensurePolished();
}

void Exhibit::refresh() {
    const auto& notes = staged_.recording().notes();
    const auto next = std::ranges::upper_bound(notes, staged_.playback().moment(), {}, &Recording::Note::at);
    note_->setText(next == notes.begin() ? QString() : fromUtf8(std::prev(next)->text));
}

QImage Exhibit::picture() {
    return grab().toImage().convertToFormat(QImage::Format_RGB32);
}

QString Exhibit::save(const QString& file) {
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    if (file.endsWith(QLatin1String(".svg"), Qt::CaseInsensitive)) {
        QSvgGenerator drawing;
        drawing.setOutputDevice(&bytes);
        drawing.setResolution(logicalDpiX()); // The resolution at which the fonts were measured.
        drawing.setSize(size());
        drawing.setViewBox(rect());
        drawing.setTitle(tr("ZooKeeper leader election"));
        QPainter painter(&drawing);
        render(&painter);
    } else {
        QImage sharp(size() * kSharp, QImage::Format_RGB32);
        sharp.setDevicePixelRatio(kSharp);
        render(&sharp);
        sharp.save(&bytes, "PNG");
    }
    return writeFile(file, bytes.data());
}

} // namespace viv
