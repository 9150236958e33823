// MovingBar: a progress bar that tells by moving that something is under way whose end is not known. Where
// nothing is to move by itself it stands there filled.
#pragma once

#include "ui/common/views/style.h"

#include <QProgressBar>
#include <QStyleOptionProgressBar>

namespace viv {

class MovingBar : public QProgressBar {
  public:
    using QProgressBar::QProgressBar;

  protected:
    void initStyleOption(QStyleOptionProgressBar* option) const override {
        QProgressBar::initStyleOption(option);
        if (option->minimum == 0 && option->maximum == 0 && !moves(*this))
            option->maximum = option->progress = 1;
    }
};

} // namespace viv
