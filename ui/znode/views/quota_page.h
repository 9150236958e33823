// QuotaPage: what may stand below the znode and what does: numbers of znodes and of bytes, soft limits, of
// which the servers warn, and hard ones, which they keep where enforceQuota is on.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/requests.h"

#include <optional>

class QLabel;
class QPushButton;
class QSpinBox;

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

  private:
    void readAnew();
    void show();
    bool edited() const;
    void written(const std::string& path, const zk::Result<void>& result);

    QPointer<Session> session_;
    std::string path_;
    Quota quota_;
    bool read_ = false;
    QLabel *what_, *count_, *bytes_;
    QSpinBox *softCount_, *hardCount_, *softBytes_, *hardBytes_;
    QPushButton *apply_, *remove_;
};

} // namespace viv
