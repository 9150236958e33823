// Search: looks for znodes on the dialer's thread (queries/search.h), by substring or regular expression, and
// tells the GUI thread what it finds, thirty times a second at most.
#pragma once

#include <QObject>

#include "queries/search.h"
#include "summary/secrets.h"
#include "ui/bridge/session.h"
#include "values/value_search.h"

#include <atomic>

namespace viv {

class Search : public QObject {
    Q_OBJECT

  public:
    using Stage = zk::queries::Search::Stage;
    using Budget = zk::queries::Search::Budget;
    using Hit = zk::queries::Search::Hit;
    struct Query : zk::queries::Search::Query {
        QString text;
        bool isExpression = false, capitalsCount = false;
        // Returns a value as the views display it. It runs on the dialer's thread.
        std::function<zk::summary::DisplayText(const std::string& path, const std::string& bytes)> display =
            [](const std::string&, const std::string& bytes) { return bytes; };
        zk::values::Decode decode = {}; // It runs on the dialer's thread, and may be null.

        // Returns true if `text` has several words and is not a regular expression. A path then matches if it
        // contains every word. A value always has to contain `text` as it was typed.
        bool matchesWords() const;
        // Returns the pattern for values.
        zk::matching::Pattern pattern() const { return {text.toStdString(), isExpression, !capitalsCount}; }
        // Returns the pattern for names. If matchesWords() is true, it matches any one of the words.
        zk::matching::Pattern namePattern() const;
    };

    // Nothing for an expression that is none: then the sentence says why.
    static QString faultOf(const Query& query);
    // Returns the first part of `text` that a pattern of a valid query matches, or an empty string.
    static QString matchIn(const zk::matching::Pattern& pattern, const QString& text);

    // Starts at once. Precondition: faultOf() is empty, or the query only reports listings.
    Search(Session& session, const Query& query, QObject* parent = nullptr);
    ~Search() override; // cancels

    // All as last told.
    Stage stage() const { return report_.stage; }
    Budget budget() const { return report_.budget; }
    std::size_t znodes() const { return report_.znodes; }
    const zk::queries::SearchScope& scope() const { return report_.scope; }
    std::int64_t bytes() const { return report_.bytes; }
    QString problem() const; // after Failed
    // Returns the result of a search that has ended, with everything that it has not searched.
    zk::Verdict verdict() const { return report_.verdict(); }
    void cancel();

  Q_SIGNALS:
    void found(const std::vector<viv::Search::Hit>& hits);
    // Emitted only if the query has `reportsListings`.
    void listed(const std::vector<zk::queries::NameListing>& listings);
    void progressed();
    void ended();

  private:
    using Report = zk::queries::Search::Report;
    bool take(const Report& report, const std::vector<Hit>& hits,
              const std::vector<zk::queries::NameListing>& listings);

    const std::shared_ptr<std::atomic<bool>> cancelled_ = std::make_shared<std::atomic<bool>>(false);
    Report report_;
};

} // namespace viv
