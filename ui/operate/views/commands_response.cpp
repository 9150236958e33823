#include "ui/operate/views/commands_response.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"

#include <QFontMetricsF>
#include <QLabel>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QVBoxLayout>

namespace viv {

QString commandTargetText(const zk::health::MemberInfo& member) {
    const QString address = fromUtf8(zk::client::toString(member.address));
    return member.id ? ResponsePane::tr("Server %1 (%2)").arg(QString::number(*member.id), address) : address;
}

ResponsePane::ResponsePane(const zk::health::MemberInfo& member, QString request, QWidget* parent)
    : QWidget(parent), address_(member.address), request_(std::move(request)),
      title_(new ElidedLabel(commandTargetText(member), this)),
      status_(new ElidedLabel(tr("Waiting for the response\u2026"), this)), text_(new QPlainTextEdit(this)) {
    QFont bold = title_->font();
    bold.setWeight(QFont::DemiBold);
    title_->setFont(bold);
    status_->setObjectName(QStringLiteral("responseStatus"));
    makeQuiet(*status_);

    text_->setObjectName(QStringLiteral("responseText"));
    text_->setAccessibleName(tr("Response of %1").arg(title_->text()));
    text_->setReadOnly(true);
    text_->setUndoRedoEnabled(false);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    text_->setLineWrapMode(QPlainTextEdit::NoWrap);
    text_->setFont(fixedFont());
    text_->setTabStopDistance(4 * QFontMetricsF(fixedFont()).horizontalAdvance(QLatin1Char('0')));
    text_->setMinimumWidth(280);

    auto* column = makeInnerColumn(this, 4);
    column->addWidget(title_);
    column->addWidget(status_);
    column->addWidget(text_, 1);
}

void ResponsePane::setReply(zk::health::Reply reply) {
    reply_ = std::make_shared<const zk::health::Reply>(std::move(reply));
    if (!reply_->problem) return refresh();
    status_->setText(tr("%1: %2").arg(request_, tr("The command failed")));
    markAsProblem(*status_, true);
    makeQuiet(*status_); // Applies the style sheet again.
    text_->setFont(font());
    text_->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    text_->setPlainText(fromCore(reply_->problem));
}

void ResponsePane::setFilter(const QString& filter) {
    filter_ = filter.toStdString();
    refresh();
}

void ResponsePane::refresh() {
    if (!reply_ || reply_->problem || std::exchange(filtering_, true)) return;
    BackgroundTask::run(
        reply_->text.size(), this,
        [reply = reply_, filter = filter_] { return filterResponse(reply->text, filter); },
        [this, filter = filter_](ResponseLines lines) {
            filtering_ = false;
            if (filter == filter_)
                display(std::move(lines));
            else
                refresh();
        });
}

void ResponsePane::display(ResponseLines lines) {
    matching_ = std::move(lines.matching);
    text_->setPlainText(lines.shown);
    const int count = int(lines.matches);
    const QString size = lines.shownLines < lines.matches
                             ? tr("first %1 of %Ln lines", nullptr, count).arg(countText(lines.shownLines))
                         : filter_.empty() ? tr("%Ln lines", nullptr, count)
                                           : tr("%Ln matching lines", nullptr, count);
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(reply_->took);
    const QString result = tr("%1 ms, %2").arg(countText(std::size_t(took.count())), size);
    status_->setText(tr("%1: %2").arg(request_, result));
}

QString ResponsePane::asText() const {
    const QString heading = title_->text() + QLatin1Char('\n');
    if (!reply_) return heading + status_->text() + QLatin1Char('\n');
    if (reply_->problem) return heading + fromCore(reply_->problem) + QLatin1Char('\n');
    return heading + fromUtf8(matching_);
}

QScrollBar& ResponsePane::scrollBar() const {
    return *text_->verticalScrollBar();
}

} // namespace viv
