// FaultBar lists the active faults of all open labs, and lets the user end one or all of them. It is hidden
// while there are none.
#pragma once

#include <QFrame>
#include <QPointer>

#include <functional>
#include <vector>

class QLabel;
class QMenu;

namespace viv {

class OpenLab;

class FaultBar : public QFrame {
    Q_OBJECT

  public:
    // The bar and its menu list at most this many faults. The count includes all of them.
    static constexpr int kMaxListed = 20;

    explicit FaultBar(QWidget* parent = nullptr);

    void setLabs(const std::vector<OpenLab*>& labs);

  Q_SIGNALS:
    // These forward the signals of the labs' LabFaults.
    void succeeded(const QString& message);
    void failed(const QString& message);

  private:
    struct Entry {
        QString text;
        std::function<void()> end;
    };
    std::vector<Entry> entries() const;
    void fillMenu(QMenu& menu);
    void refresh();

    std::vector<QPointer<OpenLab>> labs_;
    QLabel *count_, *list_;
};

} // namespace viv
