#include "ui/monitoring/views/finding_cards.h"

#include "explain/explain.h"
#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/monitoring/models/lab_findings.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPainterPath>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace viv {
namespace {

QString findingButtonText(const zk::health::Finding& finding) {
    if (const auto verb = labRemedyOf(finding))
        return verb == zk::ensemble::Verb::Start ? FindingCard::tr("Start server")
                                                 : FindingCard::tr("Resume server");

    switch (finding.page) {
    case zk::health::Finding::Page::Sessions: return FindingCard::tr("Show sessions");
    case zk::health::Finding::Page::Activity: return FindingCard::tr("Show activity");
    case zk::health::Finding::Page::Space: return FindingCard::tr("Show in Space");
    case zk::health::Finding::Page::Commands: return FindingCard::tr("Send a command");
    case zk::health::Finding::Page::Logs: return FindingCard::tr("Explain logs");
    case zk::health::Finding::Page::None: break;
    }
    return {};
}

// The page's footer leads to the omissions, so only those that leave the result open are repeated here.
QString scopeText(const zk::health::Report& report) {
    QStringList sentences{FindingCards::tr("Last checked at %1.").arg(momentText(report.time))};
    const zk::Verdict verdict = report.verdict();
    for (const zk::Verdict::Omission& omission : verdict.omissions())
        if (omission.effect == zk::Verdict::Omission::Effect::Inconclusive)
            sentences += fromCore(omission.reason);
    return oneAfterTheOther(sentences);
}

} // namespace

FindingCard::FindingCard(QWidget* parent)
    : QFrame(parent), title_(new QLabel(this)), evidence_(new QLabel(this)), remedy_(new QLabel(this)),
      since_(new QLabel(this)), lines_(new QLabel(this)), related_(new QLabel(this)),
      showRemedy_(new QPushButton(tr("What to do"), this)), showPage_(new QPushButton(this)) {
    setObjectName(QStringLiteral("card"));
    title_->setFont(inBold(scaled(font(), 1.06)));
    title_->setObjectName(QStringLiteral("findingTitle"));
    remedy_->setObjectName(QStringLiteral("remedy"));
    remedy_->setContentsMargins(0, 4, 0, 0);
    remedy_->hide();
    lines_->setObjectName(QStringLiteral("sourceLines"));
    lines_->setFont(fixedFont());
    lines_->hide();
    related_->setObjectName(QStringLiteral("relatedFindings"));
    related_->hide();
    makeQuiet(*related_);
    makeQuiet(*evidence_);
    makeQuiet(*since_);

    auto* texts = new QVBoxLayout;
    texts->setSpacing(3);
    for (QLabel* label : {title_, evidence_, remedy_, related_, lines_}) {
        label->setWordWrap(true);
        label->setMinimumWidth(160); // A long path must not widen the page.
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        texts->addWidget(label);
    }

    showRemedy_->setObjectName(QStringLiteral("showRemedy"));
    showRemedy_->setCheckable(true);
    makeLink(*showRemedy_);
    showPage_->setObjectName(QStringLiteral("showPage"));
    connect(showRemedy_, &QPushButton::toggled, remedy_, &QWidget::setVisible);
    connect(showPage_, &QPushButton::toggled, lines_, &QWidget::setVisible);
    connect(showPage_, &QPushButton::clicked, this, &FindingCard::pageRequested);

    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(0, 2, 0, 0);
    buttons->setSpacing(8);
    buttons->addWidget(since_);
    buttons->addWidget(showRemedy_);
    buttons->addWidget(showPage_);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(46, 9, 12, 9);
    row->setSpacing(16);
    row->addLayout(texts, 1);
    row->addLayout(buttons);
    row->setAlignment(buttons, Qt::AlignTop);
}

void FindingCard::setTexts(HealthLevel level, const QString& title, const QString& detail) {
    level_ = level;
    title_->setText(title);
    evidence_->setText(detail);
    evidence_->setVisible(!detail.isEmpty());
    setAccessibleName(title);
    setAccessibleDescription(detail);
    update();
}

void FindingCard::setFinding(const zk::health::Finding& finding) {
    finding_ = finding;
    setTexts(healthLevelOf(finding.severity), fromCore(finding.title), fromCore(finding.evidence));
    setAccessibleName(tr("%1: %2").arg(severityText(finding.severity), title_->text()));
    remedy_->setText(fromCore(finding.remedy));
    since_->setText(tr("seen since %1").arg(momentText(finding.since).chopped(3))); // Without the seconds.
    since_->setVisible(finding.since.ms != 0);
    showRemedy_->setVisible(!finding.remedy.empty());
    showRemedy_->setAccessibleDescription(oneAfterTheOther({accessibleName(), remedy_->text()}));
    showPage_->setText(findingButtonText(finding));
    showPage_->setVisible(!showPage_->text().isEmpty());
    showPage_->setAccessibleDescription(title_->text());
}

void FindingCard::setDiagnosis(const zk::explain::Diagnosis& diagnosis, bool showsRemedy) {
    const auto titleOf = [](const zk::explain::Finding& each) {
        return each.extent ? tr("%1 (%2)").arg(fromCore(each.title), fromCore(each.extent))
                           : fromCore(each.title);
    };
    const zk::explain::Finding& finding = diagnosis.cause;
    setFinding(finding);
    since_->hide();
    showRemedy_->setChecked(showsRemedy);
    title_->setText(finding.clearing ? tr("Past: %1").arg(titleOf(finding)) : titleOf(finding));

    QStringList related;
    for (const zk::explain::Finding& each : diagnosis.related)
        related += tr("Related: %1").arg(titleOf(each));
    related_->setText(related.join(u'\n'));
    related_->setVisible(!related.isEmpty());

    QStringList lines;
    for (const zk::explain::SourceLine& line : finding.lines)
        lines += QStringLiteral("%1:%2: %3")
                     .arg(fromUtf8(*line.source).section(u'/', -2), QString::number(line.number),
                          fromUtf8(line.text));
    lines_->setText(lines.join(u'\n'));

    makeLink(*showPage_);
    showPage_->setText(tr("Show lines"));
    showPage_->setCheckable(true);
    showPage_->setChecked(finding.id == "fatal-error" ||
                          finding.id == "other-error"); // Only lines state the cause.
    showPage_->setVisible(!lines.isEmpty());
}

void FindingCard::setStatus(HealthLevel level, const QString& title, const QString& detail) {
    setTexts(level, title, detail);
    since_->hide();
    showRemedy_->hide();
    showPage_->hide();
}

void FindingCard::setVerdict(const zk::Verdict& verdict, HealthLevel ifFound, const QStringList& details) {
    const zk::Sentence headline = verdict.headline();
    QStringList sentences;
    if (headline)
        for (const zk::Verdict::Omission& omission : verdict.omissions())
            sentences += fromCore(omission.reason);
    sentences += fromCore(verdict.remedy());

    setStatus(healthLevelOf(verdict, ifFound), fromCore(headline ? headline : verdict.summary()),
              oneAfterTheOther(sentences + details));
}

void FindingCard::paintEvent(QPaintEvent* event) {
    QFrame::paintEvent(event);
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    paintHealthLevel(painter, QRectF(16, 10, 20, 20), level_, theme);
    QPainterPath outline;
    outline.addRoundedRect(QRectF(rect()), 6, 6);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(0, 0, 4, height());
    painter.fillPath(outline, healthColour(level_, theme));
}

FindingCards::FindingCards(QWidget* parent)
    : QWidget(parent), column_(new QVBoxLayout(this)), status_(new FindingCard(this)),
      more_(new QPushButton(this)) {
    setAccessibleName(tr("Findings"));
    more_->setObjectName(QStringLiteral("moreFindings"));
    more_->setCheckable(true);
    makeLink(*more_);
    connect(more_, &QPushButton::toggled, this, &FindingCards::fold);
    column_->setContentsMargins(0, 0, 0, 0);
    column_->setSpacing(8);
    column_->addWidget(status_);
    column_->addWidget(more_, 0, Qt::AlignLeft);
}

// Removes the finding's card from `former` and returns it, or returns a new card.
FindingCard* FindingCards::takeCard(std::vector<FindingCard*>& former, const zk::health::Finding& finding) {
    const auto same = std::ranges::find_if(former, [&finding](const FindingCard* card) {
        const zk::health::Finding& shown = card->finding();
        return shown.id == finding.id && shown.member == finding.member && shown.path == finding.path &&
               shown.client == finding.client;
    });
    if (same != former.end()) {
        FindingCard* const card = *same;
        former.erase(same);
        return card;
    }
    auto* card = new FindingCard(this);
    connect(card, &FindingCard::pageRequested, this, [this, card] { Q_EMIT pageRequested(card->finding()); });
    return card;
}

void FindingCards::setReport(const zk::health::Report& report, bool loginFailed) {
    std::vector<FindingCard*> former = std::exchange(cards_, {});
    for (const zk::health::Finding& finding : report.findings)
        if (finding.id != zk::health::kKnownDefects)
            cards_.emplace_back(takeCard(former, finding))->setFinding(finding);
    qDeleteAll(former);

    showStatus(report, loginFailed);
    arrangeCards();
}

void FindingCards::setExplanation(const zk::explain::Explanation& explanation) {
    qDeleteAll(std::exchange(cards_, {}));
    for (const zk::explain::Diagnosis& diagnosis : explanation.diagnoses) {
        const bool isMainProblem = cards_.empty() && !diagnosis.cause.clearing;
        cards_.emplace_back(new FindingCard(this))->setDiagnosis(diagnosis, isMainProblem);
    }

    status_->hide();
    arrangeCards();
}

void FindingCards::arrangeCards() {
    QWidget* previous = status_->findChildren<QPushButton*>().back();
    int place = 0;
    for (FindingCard* const card : cards_) {
        if (column_->indexOf(card) != ++place) {
            column_->removeWidget(card);
            column_->insertWidget(place, card);
        }
        // New buttons would otherwise come last in the window's tab order.
        for (QPushButton* button : card->findChildren<QPushButton*>())
            setTabOrder(std::exchange(previous, button), button);
    }
    fold();
}

// The status card is shown unless a warning or a critical finding takes its place.
void FindingCards::showStatus(const zk::health::Report& report, bool loginFailed) {
    const HealthSummary summary = summarizeHealth(report);
    status_->setVisible(summary.problems == 0);

    if (loginFailed && summary.level != HealthLevel::Warning)
        status_->setStatus(
            HealthLevel::Unknown, tr("The checks are incomplete because the login failed"),
            tr("Without a session, the console cannot check the znodes or the configuration."));
    else if (summary.level == HealthLevel::Warning)
        status_->setStatus(summary.level, tr("Not all servers are serving clients"),
                           tr("If this lasts, the cause and the remedy appear here."));
    else if (report.rounds == 0)
        status_->setStatus(summary.level, tr("Checking the servers…"),
                           tr("Problems appear here with their causes and remedies."));
    else
        status_->setStatus(summary.level == HealthLevel::Healthy ? HealthLevel::Info : summary.level,
                           fromCore(report.headline()), scopeText(report));
}

void FindingCards::fold() {
    const int further = int(cards_.size()) - kShownAtFirst;
    for (int index = 0; index < int(cards_.size()); ++index)
        cards_[std::size_t(index)]->setVisible(index < kShownAtFirst || more_->isChecked());
    more_->setVisible(further > 0);
    more_->setText(more_->isChecked() ? tr("Show fewer findings")
                                      : tr("Show %Ln more findings", nullptr, std::max(further, 0)));
}

} // namespace viv
