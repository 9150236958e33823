#include "ui/diagram/models/diagram_clients_cards.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/diagram/models/response_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <vector>

namespace viv {

namespace {

// Longer commands, responses and values are cut before they are measured.
constexpr qsizetype kLongestCardText = 300;

class ClientCardPainter {
    Q_DECLARE_TR_FUNCTIONS(ClientCardPainter)

  public:
    ClientCardPainter(Canvas& canvas, const DiagramInput& input, const ClientCard& card)
        : canvas_(canvas), input_(input), card_(card), client_(card.client) {}
    void draw();
    static QString explanationOf(zk::lesson::SceneClient::State state);

  private:
    using State = zk::lesson::SceneClient::State;
    struct Line {
        QString text;
        TextStyle style;
    };

    double drawName();
    std::vector<Line> exchange(double width, qsizetype room) const;
    Hue hue() const;
    QString stateText() const;
    QString sessionText(bool showsState) const;
    QString responseText() const;
    QString explanation() const;

    Canvas& canvas_;
    const DiagramInput& input_;
    const ClientCard& card_;
    const zk::lesson::SceneClient& client_;
};

void ClientCardPainter::draw() {
    const QRectF& box = card_.box;
    const bool ended = client_.state == State::Closed || client_.state == State::Expired;
    canvas_.begin(FrameItem::Role::Client, QStringLiteral("client:") + fromUtf8(client_.name), explanation());
    canvas_.box(box, client_.holdsLock ? Tint{Hue::Leading, 12} : Tint{Hue::Ground},
                {{hue()}, 3, ended ? Stroke::Dash::Dashed : Stroke::Dash::Solid}, 12);
    const double left = drawName(), width = box.right() - 12 - left;
    const auto room = qsizetype((box.height() - kClientCardPadding) / kClientCardLine);

    const QString label = plainTextOf(client_.label).simplified();
    Line status{label.isEmpty() ? stateText() : label, {22, {hue() == Hue::Quiet ? Hue::Text : hue()}, true}};
    const QString session = sessionText(!label.isEmpty());
    if (box.width() < 400 || widthOfText(status.text, status.style) > width)
        status.style.size = kSmallestText;
    const double statusWidth = widthOfText(status.text, status.style);

    // The session has its own line, unless the card would be crowded and the session fits after the status.
    const bool fitsBeside = statusWidth + 12 + widthOfText(session, kQuietText) <= width;
    const bool beside = fitsBeside && double(exchange(width, room - 1).size() + 2) * 26 + 16 > box.height();
    std::vector<Line> lines{status};
    if (!beside && !session.isEmpty() && room > 1) lines.push_back({session, kQuietText});
    for (Line& line : exchange(width, room - qsizetype(lines.size())))
        lines.push_back(std::move(line));

    const double pitch = std::clamp((box.height() - 16) / double(lines.size()), kClientCardLine, 30.0);
    if (pitch < 25) lines.front().style.size = kSmallestText;
    double y = box.center().y() - pitch * double(lines.size() - 1) / 2;
    if (beside) canvas_.text(session, kQuietText, {left + width, y}, Qt::AlignRight | Qt::AlignVCenter);
    for (const Line& line : lines) {
        canvas_.text(elideText(line.text, line.style, width), line.style, {left, y});
        y += pitch;
    }

    QStringList facts{status.text, session, fromUtf8(client_.command).left(kLongestCardText), responseText()};
    facts.removeAll(QString());
    canvas_.describe(tr("Client %1: %2.").arg(clientNameText(client_.name), listed(facts)));
}

// Draws the name, on a padlock if the client holds a lock. Returns where the text starts.
double ClientCardPainter::drawName() {
    const QRectF& box = card_.box;
    const QString name = fromUtf8(client_.name);
    if (name.isEmpty()) return box.left() + 16;

    const double diameter = std::min(box.width() < 400 ? 36.0 : 54.0, box.height() - 8);
    TextStyle style{std::max(kSmallestText, int(diameter * 0.72)), {Hue::Text}, true};
    const bool isLetter = name.size() == 1;
    if (!isLetter) style.size = kSmallestText;
    const QString text = elideText(name, style, box.width() / 4);
    const double width = isLetter ? diameter : std::max(diameter, widthOfText(text, style));
    const QPointF centre(box.left() + 8 + width / 2, box.center().y());

    if (client_.holdsLock) {
        const QRectF body(centre.x() - width / 2, centre.y() - 8, width, 30);
        canvas_.box({centre.x() - 11, body.top() - 14, 22, 30}, {}, {{Hue::Leading}, 5}, 11);
        canvas_.box(isLetter ? body.adjusted(width / 8, 0, -width / 8, 0) : body, {Hue::Leading}, {}, 5);
        canvas_.text(text, {std::min(style.size, 24), {Hue::Ground}, true}, body.center(), Qt::AlignCenter);
    } else {
        canvas_.text(text, style, centre, Qt::AlignCenter);
    }

    return box.left() + width + (box.width() < 400 ? 12 : 18);
}

// Returns the command and its response in at most `room` lines. The response is the last to be dropped.
std::vector<ClientCardPainter::Line> ClientCardPainter::exchange(double width, qsizetype room) const {
    std::vector<Line> lines;
    if (client_.command.empty() || room <= 0) return lines;

    const QString command = fromUtf8(client_.command).left(kLongestCardText).simplified(),
                  response = responseText();
    TextStyle commandStyle{kSmallestText, {Hue::Text}, false, true};
    commandStyle.fixed = widthOfText(command, commandStyle) <= width; // The proportional font is narrower.

    const auto append = [&](const QString& text, const TextStyle& style, qsizetype most) {
        const QStringList wrapped = wrapText(text, style, width);
        for (qsizetype index = 0; index < std::min(most, wrapped.size()); ++index)
            lines.push_back({index + 1 < most ? wrapped[index] : wrapped.mid(index).join(u' '), style});
    };

    const QString reply = response.isEmpty() ? QString() : QStringLiteral("→\u00a0") + response;
    const qsizetype replyLines = wrapText(reply, kQuietText, width).size();
    const qsizetype commandLines = wrapText(command, commandStyle, width).size();

    // A response that fits without the command is not shortened for its sake.
    if (replyLines != room)
        append(command, commandStyle,
               std::clamp<qsizetype>(room - replyLines, room > 1, std::max<qsizetype>(commandLines, 1)));
    append(reply, kQuietText, room - qsizetype(lines.size()));
    return lines;
}

Hue ClientCardPainter::hue() const {
    switch (client_.state) {
    case State::Disconnected:
    case State::Expired: return Hue::Crashed;
    case State::Closed: return Hue::Stopped;
    case State::Connecting:
    case State::Connected: break;
    }

    if (client_.holdsLock) return Hue::Leading;
    if (card_.notified) return Hue::Looking;
    return card_.watching ? Hue::Accent : Hue::Quiet;
}

QString ClientCardPainter::stateText() const {
    if (client_.paused) return tr("frozen");
    switch (client_.state) {
    case State::Connecting: return tr("connecting");
    case State::Connected:
        if (client_.holdsLock) return tr("holds the lock");
        return card_.notified ? tr("notified") : tr("connected");
    case State::Disconnected: return tr("disconnected");
    case State::Expired: return tr("session expired");
    case State::Closed: return tr("session closed");
    }
    return {};
}

QString ClientCardPainter::sessionText(bool showsState) const {
    if (client_.state == State::Connected)
        return client_.server == 0 ? QString() : tr("on server %1").arg(client_.server);
    // The timeout runs from the last heartbeat that reached the leader, and no server reports that time.
    if (card_.mayExpire) return tr("session may expire");
    return showsState ? stateText() : QString();
}

// Returns the field of a Stat that the caption names, or else the first line unless it belongs to a Stat.
QString ClientCardPainter::responseText() const {
    if (client_.command.empty()) return {};
    if (client_.pending) return tr("waiting for the response");
    const QStringList lines = responseTextOf(client_).split(u'\n', Qt::SkipEmptyParts);
    if (lines.isEmpty()) return {};
    const auto named = std::ranges::find_if(lines, [this](const QString& line) {
        return line.contains(QLatin1String(" = ")) &&
               captionHasWord(input_.caption, line.section(u' ', 0, 0));
    });
    if (named == lines.end() && lines.front().startsWith(QLatin1String("cZxid = "))) return {};
    return (named == lines.end() ? lines.front() : *named).left(kLongestCardText).simplified();
}

QString ClientCardPainter::explanationOf(State state) {
    switch (state) {
    case State::Connecting: return tr("This client is connecting to a server, and has no session yet.");
    case State::Connected:
        return tr("This client has a session, and sends all of its requests to one server.");
    case State::Disconnected:
        return tr("This client has lost its connection. Unless it reconnects within the session timeout, its "
                  "session expires and its ephemeral znodes are deleted.");
    case State::Expired:
        return tr("This client's session has expired, so its ephemeral znodes and its watches were deleted.");
    case State::Closed:
        return tr(
            "This client has closed its session, so its ephemeral znodes and its watches were deleted.");
    }
    return {};
}

QString ClientCardPainter::explanation() const {
    QStringList lines{explanationOf(client_.state)};
    if (!client_.label.empty()) lines += plainTextOf(client_.label).left(kLongestCardText);
    if (!client_.command.empty())
        lines += tr("Command: %1").arg(fromUtf8(client_.command).left(kLongestCardText));
    if (const QString response = responseText(); !client_.pending && !response.isEmpty())
        lines += tr("Response: %1").arg(response);
    return lines.join(u'\n');
}

class ZnodeCardPainter {
    Q_DECLARE_TR_FUNCTIONS(ZnodeCardPainter)

  public:
    ZnodeCardPainter(Canvas& canvas, const ZnodeCard& card)
        : canvas_(canvas), card_(card), znode_(card.znode) {}
    void draw();

  private:
    void drawTexts(const QString& value);
    QString kindText() const;
    QString explanation() const;

    Canvas& canvas_;
    const ZnodeCard& card_;
    const zk::lesson::Znode& znode_;
};

void ZnodeCardPainter::draw() {
    const QRectF& box = card_.box;
    const QString path = fromUtf8(znode_.path);
    const QString value =
        card_.deleted ? QString() : fromUtf8(znode_.value).left(kLongestCardText).simplified();
    canvas_.describe(value.isEmpty() ? tr("Znode %1: %2.").arg(path, kindText())
                                     : tr("Znode %1: %2, value %3.").arg(path, kindText(), value));

    QStringList lines{path, explanation()};
    if (!value.isEmpty()) lines += tr("Value: %1").arg(value);
    canvas_.begin(FrameItem::Role::Znode, QStringLiteral("znode:") + path, lines.join(u'\n'));

    if (card_.heading) {
        const TextStyle style{22, {Hue::Text}, true, true};
        canvas_.text(elideText(card_.name, style, box.width(), Qt::ElideMiddle), style,
                     {box.left(), box.center().y()});
        return;
    }

    if (card_.deleted)
        canvas_.box(box, {Hue::Ground}, {{Hue::Crashed}, 2.5, Stroke::Dash::Dashed});
    else if (!znode_.exists)
        canvas_.box(box, {Hue::Ground}, {{Hue::Quiet}, 2.5, Stroke::Dash::Dotted});
    else
        canvas_.box(box, {Hue::Raised}, {{Hue::Quiet, 40}, 2.5});
    drawTexts(value.isEmpty() ? value : QStringLiteral("= ") + value);
}

void ZnodeCardPainter::drawTexts(const QString& value) {
    const QRectF inner = card_.box.adjusted(14, 0, -8, 0);
    const bool twoLines = inner.height() >= 48;
    Hue hue = znode_.exists ? Hue::Text : Hue::Quiet;
    if (card_.deleted) hue = Hue::Crashed;
    const TextStyle kindStyle{kSmallestText, {card_.deleted ? Hue::Crashed : Hue::Quiet}};
    TextStyle nameStyle{inner.height() >= 60 ? 22 : kSmallestText, {hue}, true, true};

    const auto valueStyle = [&nameStyle] { return TextStyle{nameStyle.size, {Hue::Accent}, false, true}; };
    const auto firstLineWidth = [&] {
        return widthOfText(card_.name, nameStyle) +
               (value.isEmpty() ? 0 : 10 + widthOfText(value, valueStyle()));
    };
    if (firstLineWidth() > inner.width()) nameStyle.size = kSmallestText;

    // "persistent" is the default, so it gives way to a long value.
    const bool ordinary = znode_.exists && !znode_.ephemeral && !card_.deleted && !card_.showsVersion;
    const bool valueBelow = twoLines && ordinary && !value.isEmpty() && firstLineWidth() > inner.width();
    const QString kind = kindText();
    const double kindWidth = widthOfText(kind, kindStyle);
    const double offset = twoLines ? std::min(15.0, inner.height() / 4 - 1) : 0,
                 y = inner.center().y() - offset;

    double right = inner.right();
    if (twoLines && !valueBelow) {
        canvas_.text(elideText(kind, kindStyle, inner.width()), kindStyle, {inner.left(), y + 2 * offset});
    } else if (!twoLines) {
        const double reserved = ordinary ? firstLineWidth() : widthOfText(card_.name, nameStyle);
        if (kindWidth + 12 + reserved <= inner.width())
            right = canvas_.text(kind, kindStyle, {right, y}, Qt::AlignRight | Qt::AlignVCenter).left() - 12;
    }

    const QString name = elideText(card_.name, nameStyle, right - inner.left(), Qt::ElideMiddle);
    const double nameRight = canvas_.text(name, nameStyle, {inner.left(), y}).right();
    const QPointF start = valueBelow ? QPointF(inner.left(), y + 2 * offset) : QPointF(nameRight + 10, y);
    if (right - start.x() >= std::min(44.0, widthOfText(value, valueStyle())))
        canvas_.text(elideText(value, valueStyle(), right - start.x()), valueStyle(), start);
}

QString ZnodeCardPainter::kindText() const {
    if (card_.deleted) return tr("deleted");
    if (!znode_.exists) return tr("does not exist");
    if (card_.showsVersion) return tr("version %1").arg(znode_.version);
    if (!znode_.ephemeral) return tr("persistent");
    return znode_.owner.empty() ? tr("ephemeral") : tr("ephemeral, owned by %1").arg(fromUtf8(znode_.owner));
}

QString ZnodeCardPainter::explanation() const {
    if (card_.deleted) return tr("This znode was deleted during this step.");
    if (!znode_.exists)
        return tr("This znode does not exist. A client can watch its path to learn when it is created.");
    if (znode_.ephemeral)
        return tr(
            "This ephemeral znode belongs to a client's session. It is deleted when that session ends.");
    return tr("This persistent znode remains until a client deletes it, even if its creator's session ends.");
}

} // namespace

QString clientNameText(const std::string& name) {
    return name.empty() ? ClientCardPainter::tr("(unnamed)") : fromUtf8(name);
}

QString clientExplanation(const zk::lesson::SceneClient& client) {
    return ClientCardPainter::explanationOf(client.state);
}

void drawClientCard(Canvas& canvas, const DiagramInput& input, const ClientCard& card) {
    ClientCardPainter(canvas, input, card).draw();
}

void drawZnodeCard(Canvas& canvas, const ZnodeCard& card) {
    ZnodeCardPainter(canvas, card).draw();
}

} // namespace viv
