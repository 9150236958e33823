// MessageDialog shows the details of one message between two servers: its fields, their bytes on the wire,
// the differences from the previous message, and its cause and effects.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QDialog>
#include <QPointer>

class QGridLayout;
class QLabel;
class QPushButton;

namespace viv {

class MessageDialog : public QDialog {
    Q_OBJECT

  public:
    // `message` is an index into Recording::messages().
    MessageDialog(ClassroomEnsemble& ensemble, std::size_t message, QWidget* parent = nullptr);

  private:
    // A reference to a message. It is valid only while the message at that index still has this send time.
    struct Place {
        std::size_t message = 0;
        Instant sent{};
    };
    void read(std::size_t message);
    void readFields(std::size_t message);
    void go(const std::optional<Place>& place);
    std::optional<Place> placeOf(std::optional<std::size_t> message) const;

    QPointer<ClassroomEnsemble> ensemble_;
    std::optional<Place> cause_, effect_;
    QLabel *title_, *whole_, *way_, *meaning_, *effects_;
    QWidget* fields_ = nullptr;
    QPushButton *toCause_, *toEffect_;
};

} // namespace viv
