// Search: looks for znodes on the dialer's thread (acts/search.h), by substring or regular expression, and
// tells the GUI thread what it finds, thirty times a second at most.
#pragma once

#include <QObject>

#include "acts/search.h"
#include "ui/bridge/session.h"

#include <atomic>

namespace viv {

class Search : public QObject {
    Q_OBJECT

  public:
    using Stage = zk::acts::Search::Stage;
    using Budget = zk::acts::Search::Budget;
    using Hit = zk::acts::Search::Hit;
    struct Query : zk::acts::Search::Query {
        QString text;
        bool isExpression = false, capitalsCount = false;
    };

    // Nothing for an expression that is none: then the sentence says why.
    static QString faultOf(const Query& query);
    // Returns the first part of `text` that the query matches, or an empty string.
    static QString matchIn(const Query& query, const QString& text);

    // Starts at once. Precondition: faultOf() is empty.
    Search(Session& session, const Query& query, QObject* parent = nullptr);
    ~Search() override; // cancels

    // All as last told.
    Stage stage() const { return report_.stage; }
    Budget budget() const { return report_.budget; }
    std::size_t znodes() const { return report_.znodes; }
    std::size_t unread() const { return report_.unread; }
    std::int64_t bytes() const { return report_.bytes; }
    QString problem() const; // after Failed
    void cancel();

  Q_SIGNALS:
    void found(const std::vector<viv::Search::Hit>& hits);
    void progressed();
    void ended();

  private:
    using Report = zk::acts::Search::Report;
    bool take(const Report& report, const std::vector<Hit>& hits);

    const std::shared_ptr<std::atomic<bool>> cancelled_ = std::make_shared<std::atomic<bool>>(false);
    Report report_;
};

} // namespace viv
