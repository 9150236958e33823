// AgeField lets the user limit a search to znodes that have or have not been modified recently. GUI thread
// only.
#pragma once

#include "queries/search.h"

#include <QWidget>

class QComboBox;
class QSpinBox;

namespace viv {

class AgeField : public QWidget {
    Q_OBJECT

  public:
    explicit AgeField(QWidget* parent);

    // Sets the query's range of modification times, relative to this computer's clock.
    void applyTo(zk::queries::Search::Query& query) const;
    // Returns true if the field restricts the search.
    bool isSet() const;

  private:
    enum Rule { AnyAge, OlderThan, NewerThan };

    QComboBox* rule_;
    QSpinBox* amount_;
    QComboBox* unit_;
};

} // namespace viv
