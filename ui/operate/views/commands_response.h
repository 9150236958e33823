// ResponsePane is one column of the Commands page: a member's name, and its response or the reason why there
// is none. A long response is filtered in the background, and only its first lines are displayed.
#pragma once

#include <QWidget>

#include "health/monitor.h"
#include "ui/operate/models/commands_catalogue.h"

class QLabel;
class QPlainTextEdit;
class QScrollBar;

namespace viv {

class ResponsePane : public QWidget {
    Q_OBJECT

  public:
    // The pane waits for a reply until setReply() is called. `request` names the command and its time.
    ResponsePane(const zk::health::MemberInfo& member, QString request, QWidget* parent = nullptr);

    const zk::client::Address& address() const { return address_; }
    bool isWaiting() const { return !reply_; }
    void setReply(zk::health::Reply reply);
    void setFilter(const QString& filter);
    // Returns the member's name, followed by the problem or by all lines that match the filter.
    QString asText() const;
    QScrollBar& scrollBar() const;

  private:
    void refresh();
    void display(ResponseLines lines);

    const zk::client::Address address_;
    const QString request_;
    std::shared_ptr<const zk::health::Reply> reply_;
    std::string filter_, matching_;
    bool filtering_ = false;
    QLabel *title_, *status_;
    QPlainTextEdit* text_;
};

// Returns a member's name, such as "Server 2 (zk2:2181)", or its address if its id is unknown.
QString commandTargetText(const zk::health::MemberInfo& member);

} // namespace viv
