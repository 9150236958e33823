// EnsembleList is the sidebar of Operate: the connections, labs and data directories, each with its status.
#pragma once

#include <QListWidget>

#include "ui/monitoring/models/health_summary.h"

#include <functional>

namespace viv {

class EnsembleList : public QListWidget {
    Q_OBJECT

  public:
    struct Row {
        // The arrow keys choose an Open row at once. A Closed row needs a click or Enter, because choosing it
        // connects to its servers. An Action row, which has only a name, also needs a click or Enter.
        enum class Kind { Heading, Group, Open, Closed, Action };
        Kind kind = Kind::Heading;
        QString name{}, status{};
        HealthLevel level = HealthLevel::Unknown;
        bool inFront = false;
        std::function<void()> choose{};
        bool isProduction = false;
    };

    explicit EnsembleList(QWidget* parent = nullptr);

    void setRows(std::vector<Row> rows);
    const std::vector<Row>& rows() const { return rows_; }

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    void choose(int row);

    std::vector<Row> rows_;
    int front_ = -1;
    bool updating_ = false;
};

} // namespace viv
