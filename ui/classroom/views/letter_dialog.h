// LetterDialog: one message between two servers, opened: its fields, the bytes of each as they go over the
// wire, what differs from the one before, and which message it answers.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

#include <QDialog>
#include <QPointer>

class QGridLayout;
class QLabel;
class QPushButton;

namespace viv {

class LetterDialog : public QDialog {
    Q_OBJECT

  public:
    // `message`: its place in the recording.
    LetterDialog(StagedEnsemble& staged, std::size_t message, QWidget* parent = nullptr);

  private:
    // A message that is there as long as the recording has it where it was.
    struct Place {
        std::size_t message = 0;
        Instant sent{};
    };
    void read(std::size_t message);
    void readFields(std::size_t message);
    void go(const std::optional<Place>& place);
    std::optional<Place> placeOf(std::optional<std::size_t> message) const;

    QPointer<StagedEnsemble> staged_;
    std::optional<Place> cause_, effect_;
    QLabel *title_, *whole_, *way_, *meaning_, *effects_;
    QWidget* fields_ = nullptr;
    QPushButton *toCause_, *toEffect_;
};

} // namespace viv
