// QuotaPage: what may stand below the znode and what does: numbers of znodes and of bytes, soft limits, of
// which the servers warn, and hard ones, which they keep where enforceQuota is on.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "ui/bridge/requests.h"

#include <optional>

class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class QuotaPage : public QWidget {
    Q_OBJECT

  public:
    explicit QuotaPage(QWidget* parent = nullptr);

    void setSession(Session* session);
    // Reads it, unless limits have been typed for it that are not applied yet.
    void open(const std::string& path);
    const Quota& quota() const { return quota_; }

  public Q_SLOTS:
    void apply();
    void remove();

  Q_SIGNALS:
    void said(const QString& sentence);

  protected:
    // The usage is read once a second while the page is visible.
    void showEvent(QShowEvent*) override { poll_.start(); }
    void hideEvent(QHideEvent*) override { poll_.stop(); }

  private:
    QGridLayout* makeGrid();
    void readAnew();
    void pollUsage();
    void showUsage();
    void show();
    bool edited() const;
    // Returns the limits in the fields. If a field is invalid, reports and selects it, and returns nothing.
    std::optional<QuotaLimits> checkedLimits();
    void written(const std::string& path, const zk::Result<void>& result);

    QPointer<Session> session_;
    std::string path_;
    Quota quota_;
    bool read_ = false;
    bool polling_ = false; // A request of pollUsage() is in flight.
    QTimer poll_;
    QLabel *what_, *count_, *bytes_, *excess_;
    QLineEdit *softCount_, *hardCount_, *softBytes_, *hardBytes_;
    QPushButton *apply_, *remove_;
};

} // namespace viv
