// The report of a move that left znodes at its source: how many remain, and which of them are missing or
// outdated at the destination.
#pragma once

#include <QDialog>

#include "acts/source_changes.h"

namespace viv {

class RemainderDialog : public QDialog {
    Q_OBJECT

  public:
    // `source` names the connection and the path. `problem` describes a failed deletion, and may be empty.
    RemainderDialog(const QString& source, const zk::acts::Remainder& remainder, const QString& problem,
                    QWidget* parent);
};

} // namespace viv
