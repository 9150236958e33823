// The Health page of Operate: an ensemble's findings, members, charts and events, and what its servers do not
// report. It does no work while it is hidden.
#pragma once

#include <QWidget>

#include "ensemble/reconfiguration.h"
#include "ui/monitoring/models/ensemble_health.h"

class QLabel;

namespace viv {

class EventsTable;
class FindingCards;
class HistoryCharts;
class MembersTable;

class HealthPage : public QWidget {
    Q_OBJECT

  public:
    static constexpr std::size_t kMostEvents = 200;

    explicit HealthPage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Sets how far back the charts and the events reach. The default is one hour.
    void setRange(std::chrono::seconds range);
    HistoryCharts& charts() { return *charts_; }

  Q_SIGNALS:
    // Emitted when the user wants to open the page that helps to investigate a finding.
    void pageRequested(const zk::health::Finding& finding);
    void settingsRequested();
    // Emitted when the user has changed the members, with a message that describes the result.
    void membersChanged(const QString& message);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    QWidget* makeContent(QWidget* parent);
    QLayout* makeMembersHead(QWidget* parent);
    void changeMembers(zk::ensemble::MemberEdit::Kind kind);
    QWidget* makeHistory(QWidget* parent);
    QWidget* makeFooter();
    QString sourcesText() const;
    void refresh();

    EnsembleHealth& health_;
    std::chrono::seconds range_ = std::chrono::hours(1);
    FindingCards* findings_ = nullptr;
    MembersTable* members_ = nullptr;
    HistoryCharts* charts_ = nullptr;
    EventsTable* events_ = nullptr;
    QLabel *sources_ = nullptr, *gaps_ = nullptr;
    QWidget *footer_ = nullptr, *changeRole_ = nullptr;
};

} // namespace viv
