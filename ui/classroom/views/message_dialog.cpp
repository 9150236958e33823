#include "ui/classroom/views/message_dialog.h"

#include "election/election.h"
#include "jute/archive.h"
#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram.h"
#include "ui/replay/models/causes.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

using zk::trace::Event;
using zk::trace::PacketSent;
using zk::trace::VoteSent;

namespace {

struct Field {
    QString name, value;
    std::size_t bytes = 0; // The field's size on the wire, or 0 if it was not recorded.
};

struct Wire {
    std::vector<Field> fields; // In wire order.
    std::string bytes;
};

// The trace omits the member list at the end of a vote and the payload of a packet.
Wire wireOf(const Event& sending) {
    if (const auto* const sent = sending.as<VoteSent>()) {
        const auto& [leader, zxid, round, epoch] = sent->vote;
        return {{{MessageDialog::tr("state"), fromUtf8(name(sent->state)), 4},
                 {MessageDialog::tr("leader"), QString::number(leader), 8},
                 {MessageDialog::tr("zxid"), zxidText(zxid), 8},
                 {MessageDialog::tr("round"), QString::number(round), 8},
                 {MessageDialog::tr("epoch"), QString::number(epoch), 8},
                 {MessageDialog::tr("version"), QStringLiteral("2"), 4},
                 {MessageDialog::tr("members"), MessageDialog::tr("list of all servers"), 0}},
                zk::election::encode(zk::election::Notification{sent->state, sent->vote, 2, {}})};
    }

    const auto* const packet = sending.as<PacketSent>();
    if (packet == nullptr) return {};

    std::string bytes;
    zk::jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(packet->type));
    out.i64(packet->zxid.value);

    const bool hasZxid = packet->zxid.value >= 0; // UPTODATE does not refer to a transaction.
    return {{{MessageDialog::tr("type"), fromUtf8(name(packet->type)), 4},
             {MessageDialog::tr("zxid"), hasZxid ? zxidText(packet->zxid) : MessageDialog::tr("none"), 8},
             {MessageDialog::tr("data"), MessageDialog::tr("payload (not recorded)"), 0}},
            bytes};
}

QString titleOf(const Recording& recording, std::size_t message) {
    const Recording::Message& one = recording.messages()[message];
    return MessageDialog::tr("Server %1 to %2: %3")
        .arg(one.from)
        .arg(one.to)
        .arg(messageLabel(recording.events()[one.sending]));
}

} // namespace

MessageDialog::MessageDialog(ClassroomEnsemble& ensemble, std::size_t message, QWidget* parent)
    : QDialog(parent), ensemble_(&ensemble), title_(new QLabel(this)), whole_(new QLabel(this)),
      way_(new QLabel(this)), meaning_(new QLabel(this)), effects_(new QLabel(this)),
      toCause_(new QPushButton(this)), toEffect_(new QPushButton(this)) {
    setObjectName(QStringLiteral("letterDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Message details"));

    title_->setFont(inBold(scaled(title_->font(), 1.15)));
    makeQuiet(*way_);
    makeQuiet(*meaning_);
    makeQuiet(*effects_);
    for (QLabel* each : {whole_, meaning_, effects_})
        each->setWordWrap(true);

    auto* close = new QPushButton(tr("Close"), this);
    close->setDefault(true);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(toCause_, &QPushButton::clicked, this, [this] { go(cause_); });
    connect(toEffect_, &QPushButton::clicked, this, [this] { go(effect_); });

    auto* buttons = new QHBoxLayout;
    buttons->addWidget(toCause_);
    buttons->addWidget(toEffect_);
    buttons->addStretch(1);
    buttons->addWidget(close);

    auto* column = makeDialogColumn(*this);
    for (QWidget* each : std::initializer_list<QWidget*>{title_, whole_, way_})
        column->addWidget(each);
    column->addWidget(meaning_);
    column->addWidget(effects_);
    column->addStretch(1);
    column->addLayout(buttons);

    setMinimumWidth(480);
    read(message);
}

std::optional<MessageDialog::Place> MessageDialog::placeOf(std::optional<std::size_t> message) const {
    if (!message) return {};
    return Place{*message, ensemble_->recording().messages()[*message].sent};
}

// Opens another message, and seeks to its arrival or, if it has not arrived, to its sending.
void MessageDialog::go(const std::optional<Place>& place) {
    if (!ensemble_ || !place) return;
    const auto& messages = ensemble_->recording().messages();
    if (place->message >= messages.size() || messages[place->message].sent != place->sent) return reject();
    const Recording::Message& message = messages[place->message];
    ensemble_->playback().seek(message.receiving == Recording::kNone ? message.sent : message.received);
    read(place->message);
}

void MessageDialog::read(std::size_t message) {
    const Recording& recording = ensemble_->recording();
    const Recording::Message& one = recording.messages()[message];
    const Event& sending = recording.events()[one.sending];
    title_->setText(titleOf(recording, message));
    whole_->setText(describeMessage(sending).whole);
    const QString sent = ProtocolText::time(one.sent - recording.start());
    if (recording.isLost(one))
        way_->setText(tr("Sent at %1 and never received.").arg(sent));
    else if (one.received > ensemble_->playback().seen())
        way_->setText(tr("Sent at %1 and still in flight.").arg(sent));
    else
        way_->setText(
            tr("Sent at %1 and received %2 later.").arg(sent, ProtocolText::time(one.received - one.sent)));
    meaning_->setText(ClassroomTooltips::of(categoryOf(sending)));
    readFields(message);

    const auto cause = causeOf(recording, message);
    const std::vector<std::size_t> effects = effectsOf(recording, message);
    cause_ = placeOf(cause);
    effect_ = placeOf(effects.empty() ? std::nullopt : std::optional(effects.front()));
    toCause_->setVisible(cause.has_value());
    if (cause) toCause_->setText(tr("&Caused by: %1").arg(titleOf(recording, *cause)));
    toEffect_->setVisible(!effects.empty());
    if (!effects.empty()) toEffect_->setText(tr("&Led to: %1").arg(titleOf(recording, effects.front())));
    QStringList told;
    if (!cause)
        told += tr("This message was triggered by a timer or a client request, not by another message.");
    if (effects.size() > 1) told += tr("The receiver sent %1 messages in response.").arg(effects.size());
    effects_->setVisible(!told.isEmpty());
    effects_->setText(oneAfterTheOther(told));
}

void MessageDialog::readFields(std::size_t message) {
    const Recording& recording = ensemble_->recording();
    const auto wire = [&recording](std::size_t of) {
        return wireOf(recording.events()[recording.messages()[of].sending]);
    };
    const Wire now = wire(message);
    const auto former = previousMessageOf(recording, message);
    const Wire before = former ? wire(*former) : now;

    delete fields_;
    fields_ = new QWidget(this);
    auto* grid = new QGridLayout(fields_);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(16);

    const auto put = [&](int row, int column, const QString& text, const QFont& font, bool quiet) {
        auto* label = new QLabel(text, fields_);
        label->setFont(font);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        if (quiet) makeQuiet(*label);
        grid->addWidget(label, row, column);
    };

    std::size_t at = 0;
    for (int row = 0; row < int(now.fields.size()); ++row) {
        const auto& [name, value, size] = now.fields[std::size_t(row)];
        const QByteArray bytes(now.bytes.data() + at, qsizetype(size));
        at += size;

        put(row, 0, name, font(), true);
        put(row, 1, value, size > 0 ? fixedFont() : font(), size == 0);
        put(row, 2, size > 0 ? QString::fromLatin1(bytes.toHex(' ')) : QStringLiteral("\u2026"), fixedFont(),
            true);
        const QString& old = before.fields[std::size_t(row)].value;
        if (old != value) put(row, 3, tr("previously %1").arg(old), font(), false);
    }

    grid->setColumnStretch(3, 1);
    static_cast<QVBoxLayout*>(layout())->insertWidget(3, fields_);
}

} // namespace viv
