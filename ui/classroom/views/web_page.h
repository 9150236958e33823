// WebPage: a recording as one page that plays in any browser, with nothing installed and nothing asked of any
// other place. What each moment shows is worked out here, in each language that the program speaks;
// resources/player draws it. GUI thread.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QJsonObject>

#include <functional>

namespace viv {

class WebPage {
    Q_DECLARE_TR_FUNCTIONS(WebPage)

  public:
    // A page with more is slow on a phone.
    static constexpr std::size_t kMostEvents = 20'000;

    static QByteArray of(const zk::recording::Recorded& recorded, const QString& title, double slowness);

  private:
    static QJsonObject words(const std::function<int(const QString&)>& say);
};

} // namespace viv
