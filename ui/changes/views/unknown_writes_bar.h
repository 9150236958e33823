// UnknownWritesBar names the writes of a session whose result is unknown. Unlike a notice, it is not replaced
// by later messages. It remains until the writes have been checked, or until the user dismisses those that
// could not be. GUI thread only.
#pragma once

#include <QFrame>

namespace viv {

class Session;

class UnknownWritesBar : public QFrame {
    Q_OBJECT

  public:
    UnknownWritesBar(Session& session, QWidget* parent);
};

} // namespace viv
