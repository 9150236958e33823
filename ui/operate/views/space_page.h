// The Space page of Operate: the largest subtrees, values and child lists, as a table and a treemap.
#pragma once

#include <QWidget>

#include "ui/operate/models/ensemble_health.h"

namespace viv {

class SpacePage : public QWidget {
    Q_OBJECT

  public:
    explicit SpacePage(EnsembleHealth& health, QWidget* parent = nullptr);

    // Shows this znode in the latest scan. If no scan covers it, it is scanned.
    void showPath(const std::string& path);

  Q_SIGNALS:
    // Emitted when the user wants to open a znode in Browse.
    void znodeRequested(const std::string& path);
};

} // namespace viv
