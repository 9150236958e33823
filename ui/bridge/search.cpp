#include "ui/bridge/search.h"

#include "acts/glob.h"
#include "formats/escapes.h"
#include "summary/secrets.h"
#include "syntax/json_text.h"
#include "ui/bridge/progress.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace viv {
namespace {

using zk::matching::Matcher;
using Excerpt = zk::queries::Search::Excerpt;

constexpr qsizetype kAround = 60; // The most characters of an excerpt on either side of its match.

// These shorten the text on one side of a match to whole words, and mark the omission.
QString shortenedStart(const QString& text) {
    if (text.size() <= kAround) return text;
    const QString rest = text.right(kAround);
    return u'…' + rest.mid(rest.indexOf(QRegularExpression(QStringLiteral("[ ,;&]"))) + 1);
}

QString shortenedEnd(const QString& text) {
    if (text.size() <= kAround) return text;
    const qsizetype separator = text.left(kAround).lastIndexOf(QRegularExpression(QStringLiteral("[ ,;&]")));
    return text.left(separator < 0 ? kAround : separator) + u'…';
}

// Returns the line of the first match, or nothing.
std::optional<std::string> excerptIn(std::string_view text, const Matcher& matcher) {
    constexpr std::size_t kAroundBytes = 4 * kAround + 7; // A character has at most four bytes.
    std::optional<std::string> excerpt;
    const auto cut = [&](std::string_view form) {
        const auto found = matcher.findAll(form, 1);
        if (!found || found->empty()) return false;

        const auto [begin, end] = found->front();
        const QString before = fromUtf8(form.substr(0, begin).substr(begin - std::min(begin, kAroundBytes)));
        const QString match = fromUtf8(form.substr(begin, std::min(end - begin, kAroundBytes)));
        const bool isCut = match.size() > kAround || match.endsWith(u'\n');
        const QString after = isCut ? QString() : fromUtf8(form.substr(end, kAroundBytes));

        const QString line = shortenedStart(before.section(u'\n', -1)) + shortenedEnd(match) +
                             shortenedEnd(after.section(u'\n', 0, 0));
        excerpt = line.simplified().toStdString();
        return true;
    };
    zk::formats::matchesValue(text, cut);
    return excerpt;
}

// Returns an excerpt from the first masked form of the value in which the match is visible.
std::string maskedExcerpt(const zk::summary::DisplayText& text, const std::string& bytes,
                          const Matcher& matcher) {
    using zk::summary::kMask;
    std::optional<std::string> excerpt = excerptIn(text.masked, matcher);
    if (!excerpt && text.masked != kMask)
        if (const auto json = zk::syntax::indentLongLine(text.revealed))
            excerpt = excerptIn(zk::summary::withoutSecrets(json->indented), matcher);
    if (!excerpt && !text.hasSecret()) excerpt = excerptIn(zk::summary::withoutSecrets(bytes), matcher);
    return excerpt.value_or(std::string(kMask));
}

Excerpt valueExcerpt(const Search::Query& query, const Matcher& matcher, const std::string& path,
                     const std::string& bytes) {
    const zk::values::TextTest matches = [&](std::string_view text) { return matcher.matches(text); };
    const auto test = [&](std::string_view text) { return zk::values::testUnescaped(text, matches); };
    const auto match = zk::values::testValue(path, bytes, test, query.decode,
                                             zk::values::displayedLayoutsFor(matcher.pattern()),
                                             zk::values::soughtBy(matcher.pattern().text));

    if (!match) return match.error();
    if (match->problem) return zk::Error{zk::Errc::Malformed, match->problem};
    if (!match->isFound) return std::optional<std::string>();
    return std::optional(maskedExcerpt(query.display(path, bytes), bytes, matcher));
}

Excerpt nameExcerpt(const Matcher& matcher, std::string_view name) {
    const zk::matching::Pattern& pattern = matcher.pattern();
    const bool isGlob = !pattern.isRegex && zk::acts::hasWildcards(pattern.text);
    const zk::Result<bool> found = zk::values::testName(name, [&](std::string_view form) -> zk::Result<bool> {
        if (isGlob && zk::acts::matchesGlob(pattern.text, form, pattern.ignoresCase)) return true;
        return matcher.matches(form);
    });

    if (!found) return found.error();
    return *found ? std::optional(std::string()) : std::nullopt;
}

QStringList wordsOfQuery(const Search::Query& query) {
    return query.text.simplified().split(u' ', Qt::SkipEmptyParts);
}

Matcher literalMatcher(const Search::Query& query, const QString& text) {
    return Matcher::compile({text.toStdString(), false, !query.capitalsCount}).value();
}

std::vector<Matcher> wordMatchersOf(const Search::Query& query) {
    std::vector<Matcher> matchers;
    for (const QString& word : wordsOfQuery(query))
        matchers.push_back(literalMatcher(query, word));
    return matchers;
}

Excerpt pathExcerptOfWords(const Matcher& phrase, const std::vector<Matcher>& words, std::string_view path) {
    const auto isInPath = [path](const Matcher& word) {
        const auto isIn = [&word](std::string_view text) {
            const Excerpt found = nameExcerpt(word, text);
            return found && *found;
        };
        // A word with wildcards can match the name without matching the whole path.
        return isIn(path) || isIn(path.substr(path.rfind('/') + 1));
    };
    if (std::ranges::all_of(words, isInPath)) return std::optional(std::string());
    return nameExcerpt(phrase, path);
}

} // namespace

bool Search::Query::matchesWords() const {
    return !isExpression && wordsOfQuery(*this).size() > 1;
}

zk::matching::Pattern Search::Query::namePattern() const {
    QStringList words = wordsOfQuery(*this);
    if (isExpression || words.empty()) return pattern();
    if (words.size() == 1) return {words.front().toStdString(), false, !capitalsCount};

    words.replaceInStrings(QRegularExpression(QStringLiteral(R"(([][\\^$.|?*+(){}]))")),
                           QStringLiteral(R"(\\1)"));
    return {words.join(u'|').toStdString(), true, !capitalsCount};
}

QString Search::faultOf(const Query& query) {
    if (query.text.isEmpty() && query.limitsAge()) return {};
    if (query.text.isEmpty()) return QCoreApplication::translate("Search", "Enter the text to search for.");
    if (!query.names && !query.values)
        return QCoreApplication::translate("Search", "Select “Names”, “Values” or both.");
    for (const zk::matching::Pattern& pattern : {query.pattern(), query.namePattern()})
        if (const auto matcher = Matcher::compile(pattern); !matcher)
            return fromCore(matcher.error().sentence());
    return {};
}

QString Search::matchIn(const zk::matching::Pattern& pattern, const QString& text) {
    const std::string utf8 = text.toStdString();
    const auto found = Matcher::compile(pattern).value().findAll(utf8, 1);
    if (!found || found->empty()) return {};
    return fromUtf8(std::string_view(utf8).substr(0, found->front().end).substr(found->front().begin));
}

Search::Search(Session& session, const Query& query, QObject* parent) : QObject(parent) {
    zk::queries::Search::Query where = static_cast<const zk::queries::Search::Query&>(query);
    where.matchValue = std::bind_front(valueExcerpt, query, Matcher::compile(query.pattern()).value());
    where.matchesPaths = query.text.contains(u'/');
    zk::queries::Search::Look look =
        std::bind_front(nameExcerpt, Matcher::compile(query.namePattern()).value());
    if (query.matchesWords()) {
        const Matcher phrase = literalMatcher(query, query.text.trimmed());
        const std::vector<Matcher> words = wordMatchersOf(query);
        look = std::bind_front(pathExcerptOfWords, phrase, words);
        where.matchesPaths = true;
    }
    if (query.text.isEmpty() &&
        query.limitsAge()) { // A search by age alone lists each znode once, and reads no values.
        where.names = true;
        where.values = false;
    }

    const auto search = std::make_shared<zk::queries::Search>(
        where, std::move(look), [cancelled = cancelled_] { return cancelled->load(); });
    session.use([search](zk::client::Client& client) { search->start(client); });
    follow(
        session, this,
        [search] { return std::tuple(search->report(), search->takeHits(), search->takeListings()); },
        [this](const auto& news) { return std::apply(std::bind_front(&Search::take, this), news); });
    // The requests belonged to the old session, so they may never be answered.
    connect(&session, &Session::renewed, this, [this] {
        *cancelled_ = true;
        Report last = report_;
        last.stage = Stage::Failed;
        take(last, {}, {});
    });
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

bool Search::take(const Report& report, const std::vector<Hit>& hits,
                  const std::vector<zk::queries::NameListing>& listings) {
    if (stage() != Stage::Looking) return false;
    report_ = report;
    const bool over = stage() != Stage::Looking;
    if (!hits.empty()) Q_EMIT found(hits);
    if (!listings.empty()) Q_EMIT listed(listings);
    Q_EMIT progressed();
    if (over) Q_EMIT ended();
    return !over;
}

} // namespace viv
