// PasswordEdits reports that passwords of a saved connection were replaced in the keychain, which
// Connections::changed() does not cover. GUI thread only.
#pragma once

#include "ui/connections/models/connections.h"
#include "ui/connections/models/secrets.h"

#include <QObject>

namespace viv {

class PasswordEdits : public QObject {
    Q_OBJECT

  public:
    // Returns the object that belongs to these connections, and creates it on first use.
    static PasswordEdits& of(Connections& saved);

  Q_SIGNALS:
    void stored(const QString& id, const viv::Secrets& secrets);

  private:
    explicit PasswordEdits(QObject* parent) : QObject(parent) {}
};

} // namespace viv
