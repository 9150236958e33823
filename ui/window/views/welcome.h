// Welcome: what stands in the window while there is neither a lab nor a connection: the saved connections
// first, then the doors to labs and to other ensembles.
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace viv {

class Connections;
struct Connection;

class Welcome : public QWidget {
    Q_OBJECT

  public:
    explicit Welcome(QWidget* parent = nullptr);

    // Which lab the first door leads to; empty: a first one, which is made.
    void showLastLab(const QString& name);

    // A button for each of the first ones, as they are now and later.
    void follow(const Connections& saved);

  Q_SIGNALS:
    void openAsked(const viv::Connection& connection);
    void startLabAsked();
    void newLabAsked();
    void labsAsked();
    void connectAsked();
    void classroomAsked();
    void openRecordingAsked();
    void directoryRequested();

  private:
    void fill(const Connections& saved);

    QVBoxLayout* saved_;
    QPushButton* lab_;
    QLabel* labWords_;
};

} // namespace viv
