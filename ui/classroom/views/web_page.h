// WebPage exports a recording as a self-contained HTML page that plays in any browser and makes no network
// requests. This class computes the state at each point in time, in every supported language, and the script
// in resources/player draws it. Use it on the GUI thread only.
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
    // A page with more events is slow on a phone.
    static constexpr std::size_t kMostEvents = 20'000;

    static QByteArray of(const zk::recording::Recorded& recorded, const QString& title, double slowness);

  private:
    static QJsonObject words(const std::function<int(const QString&)>& say);
};

} // namespace viv
