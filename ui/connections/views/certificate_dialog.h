// CertificateDialog: a chain of certificates, the first one's own first; what each says of itself.
#pragma once

#include "base/certificate.h"

#include <QDialog>

#include <vector>

class QListWidget;
class QStandardItemModel;

namespace viv {

class CertificateDialog : public QDialog {
    Q_OBJECT

  public:
    // Precondition: at least one.
    CertificateDialog(std::vector<zk::CertificateInfo> chain, QWidget* parent);

    // What is shown of the current one: names and values, in rows.
    const QStandardItemModel& details() const { return *details_; }

  private:
    void showAt(int row);

    const std::vector<zk::CertificateInfo> chain_;
    QListWidget* list_;
    QStandardItemModel* details_;
};

} // namespace viv
