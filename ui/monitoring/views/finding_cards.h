// FindingCards shows the findings of a health report as cards: what is wrong, the evidence and what to do. If
// there is no warning, one card shows what was measured.
#pragma once

#include <QFrame>

#include "ui/monitoring/models/health_summary.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace zk::explain {
struct Diagnosis;
struct Explanation;
} // namespace zk::explain

namespace viv {

class FindingCard : public QFrame {
    Q_OBJECT

  public:
    explicit FindingCard(QWidget* parent = nullptr);

    void setFinding(const zk::health::Finding& finding);
    // Shows a cause from logs above its related findings, with a button that reveals its lines.
    void setDiagnosis(const zk::explain::Diagnosis& diagnosis, bool showsRemedy);
    // Shows a status without any buttons, instead of a finding.
    void setStatus(HealthLevel level, const QString& title, const QString& detail);
    // Shows the verdict's headline as a status, with its omissions, their remedies and then `details`.
    void setVerdict(const zk::Verdict& verdict, HealthLevel ifFound, const QStringList& details);
    const zk::health::Finding& finding() const { return finding_; }

  Q_SIGNALS:
    // Emitted when the user wants to open the page that helps to investigate the finding.
    void pageRequested();

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    void setTexts(HealthLevel level, const QString& title, const QString& detail);

    zk::health::Finding finding_;
    HealthLevel level_ = HealthLevel::Unknown;
    QLabel *title_, *evidence_, *remedy_, *since_, *lines_, *related_;
    QPushButton *showRemedy_, *showPage_;
};

class FindingCards : public QWidget {
    Q_OBJECT

  public:
    // Findings beyond this number are shown on request, so that the table of members stays visible.
    static constexpr int kShownAtFirst = 3;

    explicit FindingCards(QWidget* parent = nullptr);

    // Shows the findings, except for the known defects. A finding that persists keeps its card, including its
    // focus and expanded remedy. If the login has failed, that is shown instead of the headline.
    void setReport(const zk::health::Report& report, bool loginFailed);
    // Shows the diagnoses of server logs.
    void setExplanation(const zk::explain::Explanation& explanation);

  Q_SIGNALS:
    void pageRequested(const zk::health::Finding& finding);

  private:
    FindingCard* takeCard(std::vector<FindingCard*>& former, const zk::health::Finding& finding);
    void arrangeCards();
    void showStatus(const zk::health::Report& report, bool loginFailed);
    void fold();

    QVBoxLayout* column_;
    FindingCard* status_;
    QPushButton* more_;
    std::vector<FindingCard*> cards_;
};

} // namespace viv
