#include "ui/bridge/search.h"

#include "summary/secrets.h"
#include "ui/bridge/progress.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace viv {
namespace {

constexpr qsizetype kAround = 30; // letters of an excerpt, to either side

QRegularExpression expressionOf(const Search::Query& query) {
    const QString pattern = query.isExpression ? query.text : QRegularExpression::escape(query.text);
    return QRegularExpression(pattern, query.capitalsCount ? QRegularExpression::NoPatternOption
                                                           : QRegularExpression::CaseInsensitiveOption);
}

std::optional<std::string> excerptOf(std::string_view bytes, const QRegularExpression& expression) {
    if (!expression.match(fromUtf8(bytes)).hasMatch()) return {};
    const QString text = fromUtf8(zk::summary::withoutSecrets(bytes));
    const QRegularExpressionMatch match = expression.match(text);
    if (!match.hasMatch()) return std::string(zk::summary::kMask); // The match is in a secret.
    const qsizetype from = std::max<qsizetype>(0, match.capturedStart() - kAround);
    const qsizetype length =
        std::min<qsizetype>(match.capturedLength(), 4 * kAround) + match.capturedStart() - from + kAround;
    return text.mid(from, length).simplified().toStdString();
}

} // namespace

QString Search::faultOf(const Query& query) {
    if (query.text.isEmpty()) return QCoreApplication::translate("Search", "Enter the text to search for.");
    if (!query.names && !query.values)
        return QCoreApplication::translate("Search", "Select “Names”, “Values” or both.");
    const QRegularExpression expression = expressionOf(query);
    if (expression.isValid()) return {};
    return QCoreApplication::translate("Search", "Invalid regular expression at character %2: %1.")
        .arg(expression.errorString())
        .arg(expression.patternErrorOffset() + 1);
}

QString Search::matchIn(const Query& query, const QString& text) {
    return expressionOf(query).match(text).captured();
}

Search::Search(Session& session, const Query& query, QObject* parent) : QObject(parent) {
    const zk::acts::Search::Query& where = query;
    const auto search = std::make_shared<zk::acts::Search>(
        where,
        [expression = expressionOf(query)](std::string_view text) { return excerptOf(text, expression); },
        [cancelled = cancelled_] { return cancelled->load(); });
    session.use([search](zk::client::Client& client) { search->start(client); });
    follow(
        session, this, [search] { return std::pair(search->report(), search->takeHits()); },
        [this](const auto& told) { return take(told.first, told.second); });
}

Search::~Search() {
    *cancelled_ = true;
}

QString Search::problem() const {
    return report_.problem ? failureSentence(*report_.problem) : QString();
}

// Answers that are still to come are not waited for.
void Search::cancel() {
    if (stage() != Stage::Looking) return;
    *cancelled_ = true;
    report_.stage = Stage::Cancelled;
    QMetaObject::invokeMethod(this, &Search::ended, Qt::QueuedConnection);
}

bool Search::take(const Report& report, const std::vector<Hit>& hits) {
    if (stage() != Stage::Looking) return false;
    report_ = report;
    const bool over = stage() != Stage::Looking;
    if (!hits.empty()) Q_EMIT found(hits);
    Q_EMIT progressed();
    if (over) Q_EMIT ended();
    return !over;
}

} // namespace viv
